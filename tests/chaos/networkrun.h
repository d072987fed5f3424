// SPDX-License-Identifier: MIT
#pragma once

#include "networkschedule.h"
#include "peernetwork.h"
#include "referencecluster.h"

#include <QElapsedTimer>
#include <QMap>

#include <array>

namespace EtcdRegistry {

struct Seen;

/// Keeps registrations and a live view on the reference cluster, through one name that leads to a
/// round-robin balancer, while episodes of faults occur. The store itself is read directly, without
/// our client. Prints what it does. Blocks while the event loop runs.
class NetworkRun
{
public:
    static constexpr std::chrono::seconds viewLimit{10}; ///< after the end of an episode

    struct Result
    {
        int episodes = 0;
        int absences = 0; ///< registrations that were missing, or were created again
        int staleViews = 0;
        std::chrono::milliseconds slowestView{0};
    };

    /// Episodes begin until `duration` is over. No value: see error().
    std::optional<Result> run(quint32 seed, std::chrono::milliseconds duration, int registrations);
    const QString &error() const { return m_error; }

private:
    using Keys = QMap<QString, QString>; ///< and the revisions of their creation

    bool begin(const NetworkFault &fault);
    bool end(const NetworkFault &fault);
    bool inflict(const Episode &episode);
    bool changeStore();
    bool check(const Seen &seen, Result &result);
    void openBalancer();
    bool post(const QString &path, const QJsonObject &object);
    std::optional<Keys> readStore();
    void say(const QString &text) const;

    PeerNetwork m_peers;
    ReferenceCluster m_cluster{m_peers.route()};
    QList<quint16> m_members; ///< their client ports
    quint16 m_port = 0;       ///< of each balancer
    int m_moves = 0;
    std::unique_ptr<Relay> m_balancer;
    std::unique_ptr<Relay> m_formerBalancer;
    std::chrono::milliseconds m_roundTrip{0};
    int m_isolated = -1;
    int m_changes = 0;
    Keys m_registered;
    QElapsedTimer m_clock;
    QString m_error;
};

} // namespace EtcdRegistry
