// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"
#include "holding/heartbeats.h"
#include "holding/heldtable.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace EtcdRegistry {

inline WriteMode heldMode(const Service &service)
{
    return service.restores ? WriteMode::Restore : WriteMode::Join;
}

/// What a heartbeat knows of the registration's key before its first write.
inline Kept unwritten(const Registration &registration)
{
    const Service &service = registration.service;
    return {.value = registration.document,
            .revision = service.abandonedRevision,
            .mode = heldMode(service),
            .yields = service.yieldsToOwner,
            .takesOver = service.whenThere == WhenThere::TakeOver};
}

void logWaiting(const Registration &registration); ///< see Registration::Cause::Permanent

/// Keeps the held registrations alive: gives each one its heartbeat, and writes into the table what
/// the heartbeats report, and what they cannot report: that no beat was sent in time.
class KeepAlive : public QObject
{
    Q_OBJECT
public:
    KeepAlive(Connection &connection, HeldTable &table);

    /// v3: services of one namespace with the same TTL and interval share one heartbeat, and so one
    /// lease, unless they want one of their own. Not those of others: a user who may not
    /// read one key of a lease is not told of any of them. Precondition: the connection is open.
    std::shared_ptr<Heartbeat> heartbeatFor(const Service &service);
    /// A new heartbeat, which is not shared.
    std::shared_ptr<Heartbeat> newHeartbeat(const Service &service);
    bool isShared(const std::shared_ptr<Heartbeat> &heartbeat) const
    {
        return std::ranges::any_of(
            m_shared, [&](const auto &shared) { return shared.second.lock() == heartbeat; });
    }
    /// Moves the registrations that share this lease to another, and revokes it: no late write can
    /// bring a key back onto it.
    void moveFrom(const Lease &lease);

    void begin(Heartbeat &heartbeat) { m_heartbeats.add(heartbeat); } ///< starts its beats
    void end(Heartbeat &heartbeat) { m_heartbeats.remove(heartbeat); }
    void beatNow(Heartbeat &heartbeat) { m_heartbeats.beatNow(heartbeat); }
    void beatAllNow() { m_heartbeats.beatAllNow(); }
    /// Takes the registration from its heartbeat, which ends if this was its last one.
    void release(HeldRegistration &held);

    void startReviews(); ///< looks for overdue beats until nothing is held

private:
    using Cause = Registration::Cause;

    void beaten(const Heartbeat &heartbeat, const QStringList &keys, RegistrationEvent what,
                const std::optional<Error> &error = {});
    void tellBeaten();
    void found(const QString &key, const Written &written);
    void keysGone(const QStringList &keys, Cause cause);
    void review();
    std::optional<RegistrationEvent> missedBy(const Heartbeat &heartbeat,
                                              Heartbeat::Clock::time_point now) const;
    bool miss(HeldRegistration &held, RegistrationEvent missed);

    Connection &m_connection;
    HeldTable &m_table;
    Heartbeats m_heartbeats;
    /// What the services that share a heartbeat have in common.
    using Sharers = std::tuple<QString, std::chrono::milliseconds, std::chrono::milliseconds,
                               Service::WhenTaken, WriteMode, bool, bool>;
    std::multimap<Sharers, std::weak_ptr<Heartbeat>> m_shared;
    QList<qint64> m_beaten; ///< registrations with beats that changed() has yet to tell
    QTimer m_reviewTimer;
    Heartbeat::Clock::time_point m_reviewed;
};

} // namespace EtcdRegistry
