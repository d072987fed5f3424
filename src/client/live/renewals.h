// SPDX-License-Identifier: MIT
#pragma once

#include "live/follower.h"
#include "live/lister.h"

#include <QTimer>

#include <functional>

namespace EtcdRegistry {

/// v2: finds out which instances still renew their TTLs, as a refresh causes no event. Lists the
/// registry when an instance seems late. For v3 see LeaseChecker.
class Renewals : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;

    /// mayAsk: whether the cluster is well enough to be asked. A slow one has better things to do.
    Renewals(const LiveTable &table, Lister &lister, const Follower &follower,
             std::function<bool()> mayAsk);

    void start();

private:
    void look(); ///< looks at late instances, and again when the next one is late

    const LiveTable &m_table;
    Lister &m_lister;
    const Follower &m_follower;
    std::function<bool()> m_mayAsk;
    QTimer m_timer;
    QTimer m_overdueTimer; ///< until the next instance is late, if that is before m_timer's turn
};

} // namespace EtcdRegistry
