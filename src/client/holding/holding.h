// SPDX-License-Identifier: MIT
#pragma once

#include "holding/joining.h"
#include "holding/leaving.h"
#include "holding/pausing.h"

namespace EtcdRegistry {

/// The registrations that a Registry holds, with their states and heartbeats. Brings together the
/// classes that join, keep alive, pause and leave them.
class Holding : public QObject
{
    Q_OBJECT
public:
    explicit Holding(Connection &connection);

    /// Stops all heartbeats and drops all registrations, for good. Call it before the store goes.
    void close();

    QFuture<Result<Registration>> join(const Service &service,
                                       WhenUnavailable whenUnavailable = WhenUnavailable::Fail)
    {
        return m_joining.join(service, whenUnavailable);
    }
    /// Writes another document at the key of this registration; see Registry::change().
    QFuture<Result<void>> change(qint64 id, const QByteArray &document);
    /// As Store::swap(). If the key is held, its registration keeps the result from then on.
    QFuture<Result<Swapped>> swap(const Swap &swap);
    Leaving::Ended leave(const QList<qint64> &ids, FailureReason failure)
    {
        return m_leaving.leave(ids, failure);
    }
    Leaving::Ended shutDown(const QTimer &limit) { return m_leaving.shutDown(limit); }
    void beatNow() { m_keepAlive.beatAllNow(); }
    void pause(qint64 id) { m_pausing.pause(id); }
    void resume(qint64 id) { m_pausing.resume(id); }

    const HeldTable &table() const { return m_table; }
    static Error notHeld();

Q_SIGNALS:
    void changed(const QList<EtcdRegistry::Registration> &registrations);
    void registered(); ///< a key was written for the first time
    void removed(qint64 id);
    void leftAgain(const EtcdRegistry::Registration &registration); ///< see LateWrites

private:
    friend class Handover;

    void reportCount();
    Registration adopt(Registration registration, bool isWithheld);

    Connection &m_connection;
    HeldTable m_table;
    LateWrites m_lateWrites;
    KeepAlive m_keepAlive;
    Joining m_joining;
    Pausing m_pausing;
    Leaving m_leaving;
    qsizetype m_reportedCount = 0;
};

} // namespace EtcdRegistry
