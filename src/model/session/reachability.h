// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/probe.h"

#include <QTimer>

namespace EtcdRegistry {

class Session;

/// What the user's reachability checks have found in one session. It repeats each check that failed
/// until the instance answers or goes, and starts no other. Nothing is stored. Lives in the
/// session's thread; the session must outlive it.
class Reachability : public QObject
{
    Q_OBJECT
public:
    static constexpr std::chrono::minutes repeatInterval{1};

    explicit Reachability(Session &session);

    /// The results replace earlier ones of their instances, and their dismissals.
    void add(const CheckMethod &check, const QList<ProbeResult> &results);
    /// The instances stay unreachable, but no longer count against their services.
    void dismiss(const QList<InstanceId> &instances);

    /// Whether any instance has responded, if only with an error. If none has, this machine may be
    /// outside the services' network.
    bool hasResponse() const { return m_hasResponse; }
    static QString noResponseText(); ///< says so, in sentences
    Rows rows() const;               ///< for RowOverlay::probed

Q_SIGNALS:
    void changed();

private:
    struct Outcome
    {
        ProbeResult result;
        CheckMethod check;
        bool isDismissed = false;
    };

    qsizetype dropOutdated(); ///< returns how many
    void repeat();
    void update(const ProbeResult &result);

    Session &m_session;
    QHash<InstanceId, Outcome> m_outcomes;
    bool m_hasResponse = false;
    QTimer m_timer;
};

} // namespace EtcdRegistry
