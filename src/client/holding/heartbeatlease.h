// SPDX-License-Identifier: MIT
#pragma once

#include "base/waiters.h"
#include "etcd/store.h"
#include "layout/instance.h"

#include <QObject>

#include <optional>

namespace EtcdRegistry {

/// The lease that a heartbeat renews. It is granted once for all callers that wait for it, and anew
/// when it has gone. The former lease is remembered until all keys are on the new one. In v2, where
/// each key has its own TTL, the lease has no id, but still a TTL and a time of renewal.
class HeartbeatLease : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;

    HeartbeatLease(Store &store, std::chrono::milliseconds ttl, const LeaseMark &mark);

    /// Makes the first lease a successor of the one from which a key moves here.
    void follow(qint64 predecessor) { m_mark.predecessor = predecessor; }
    /// Grants a lease unless the current one is alive.
    QFuture<Result<void>> ensure();
    /// Retires the current lease: ensure() grants a new one, and the caller moves the keys there.
    void moveOn();
    void lost() { m_isGranted = false; } ///< the current lease has gone
    void renewed(Clock::time_point sent) { m_renewed = std::max(m_renewed, sent); }
    /// Revokes the former lease, so that no late write can bring a key back onto it.
    void revokeFormer();

    const Lease &current() const { return m_current; } ///< the lease that was granted last
    bool hasBeenGranted() const { return m_current.ttl.count() > 0; }
    bool isGranted() const { return m_isGranted; } ///< whether it is alive, as far as is known
    bool isV2() const { return m_isGranted && m_current.id == 0; }
    const std::optional<Lease> &former() const { return m_former; }
    Clock::time_point renewedAt() const { return m_renewed; }
    /// When the lease expires; a cautious estimate, counted from the sending of the last renewal.
    Clock::time_point expires() const { return m_renewed + m_current.ttl; }

private:
    Store &m_store;
    std::chrono::milliseconds m_ttl;
    LeaseMark m_mark;
    Lease m_current;
    bool m_isGranted = false;
    std::optional<Lease> m_former;
    Clock::time_point m_renewed;
    Waiters<Result<void>> m_waiters;
};

} // namespace EtcdRegistry
