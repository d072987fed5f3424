// SPDX-License-Identifier: MIT
#pragma once

#include "base/bootclock.h"
#include "http/route.h"

#include <QElapsedTimer>
#include <QNetworkAccessManager>
#include <QTimer>

#include <cstdint>
#include <memory>
#include <vector>

namespace EtcdRegistry {

/// A QNetworkAccessManager whose connections all lead to one destination. Qt cannot close single
/// connections or change their TLS settings, so the whole manager is replaced instead. Delete its
/// replies first: its thread may be waiting for one of them.
struct Manager
{
    explicit Manager(const Route::Destination &target);

    QNetworkAccessManager network;
    const Route::Destination destination;
    int running = 0;        ///< requests
    bool isRetired = false; ///< it takes no further request
    bool hasResponded = false;
    bool hasFinished = false; ///< a request, whose connection Qt has probably kept
    /// By n: when a request last ended while n others were running. Qt prefers its first idle
    /// connection, so this is about when connection n was last used.
    std::vector<BootClock::time_point> lastUsed;

    // Qt reports a handshake to one reply, but fails all waiting replies with it.
    QString certificateError;
    QElapsedTimer encrypted; ///< since the latest TLS handshake
};

/// The managers of one endpoint. Each costs a thread, so they are created on demand and deleted
/// when idle. Lives in the thread that made it.
class ManagerPool : public QObject
{
public:
    /// Qt opens six connections to a host, and queues further requests. One stays spare for a
    /// connection that is still closing.
    static constexpr int maxRequests = 5;

    enum class Use : std::uint8_t {
        Calls,
        Streams, ///< each gets a new connection, which a balancer may lead to another member
    };

    explicit ManagerPool(Use use = Use::Calls);

    /// Whether a request would find a manager that probably has an open connection for it.
    bool isWarm();
    /// A manager with room for a request. Those of other destinations are retired.
    std::shared_ptr<Manager> managerFor(const Route::Destination &destination);

private:
    std::shared_ptr<Manager> firstWithRoom();
    void removeIdle();

    const Use m_use;
    std::vector<std::shared_ptr<Manager>> m_managers; ///< running requests share ownership
    QTimer m_idleTimer{this};
};

} // namespace EtcdRegistry
