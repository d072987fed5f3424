// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "registry.h"

#include <QTimer>

#include <functional>
#include <map>

namespace EtcdRegistry {

/// Registers services that a restore has skipped (see Service::restores) once the owner of their
/// key proves to be gone, as after a killed import. Another program's lease is observed only until
/// its first renewal, so that an instance that deregisters later is not revived. Sends one lease
/// query at a time. Lives in the thread of the registry, which must outlive it.
class Standby : public QObject
{
    Q_OBJECT
public:
    using Joined = std::function<void(const Result<Registration> &)>;

    explicit Standby(Registry &registry);

    /// Calls `joined` at most once, with a held registration or an error that a retry can't fix.
    /// A join that completes after this object's destruction is undone.
    void add(const Registration &skipped, const Joined &joined);

private:
    using Clock = Instance::Clock;
    struct Waiter
    {
        Registration skipped;
        Joined joined;
    };
    struct Owner
    {
        QList<Waiter> waiters;
        std::optional<LeaseTime> reading; ///< the first one since the last election
    };

    void queryNext();
    void assess(qint64 lease, const Result<LeaseTime> &time);
    void join(const Waiter &waiter);

    Registry &m_registry;
    QHash<qint64, Owner> m_owners;                  ///< by lease
    std::multimap<Clock::time_point, qint64> m_due; ///< the next query of each lease
    QTimer m_timer;
    bool m_isQuerying = false;
};

} // namespace EtcdRegistry
