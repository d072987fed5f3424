// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/swap.h"
#include "holding/heartbeatlease.h"
#include "holding/keywrites.h"
#include "holding/registration.h"

#include <QDeadlineTimer>
#include <QMap>
#include <QSet>

#include <optional>

namespace EtcdRegistry {

/// Keeps the keys of one v3 lease alive, or a single key in v2, where each key has its own TTL. A
/// beat that finds the lease gone grants a new one, and a beat that finds keys gone puts them
/// again. Heartbeats decides when to beat. May be deleted at any time, but before its store.
///
/// After each change of the leader the keys move to a new v3 lease: before 3.4.29 and 3.5.11 a
/// former leader that hung may, when it goes on, revoke all leases that it has not seen renewed
/// (etcd-io/etcd#15247).
class Heartbeat : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;

    /// interval: at most half the TTL.
    Heartbeat(Store &store, std::chrono::milliseconds ttl, std::chrono::milliseconds interval,
              Service::WhenTaken whenTaken, const LeaseMark &mark, QObject *parent = nullptr);

    /// Writes the key, and again whenever a beat finds it missing, until release(). On
    /// Error::Code::Taken found() has told the other client's value that is at the key.
    QFuture<Result<void>> hold(const QString &key, const Kept &own,
                               WhenThere whenThere = WhenThere::Replace);

    /// Like hold(), but leaves the write to the next beat, which reports it as rejoined().
    void holdMissing(const QString &key, const Kept &own);

    /// Changes the value of a held key. Returns false if it is too early to write it by hold(), as
    /// the heartbeat is paused or the key is being written; a later beat writes the value then.
    bool change(const QString &key, const QByteArray &value);

    /// Carries out a swap of a held key and keeps its result: the new value, or the key's absence.
    /// It does not extend the key's life, so a paused key still expires.
    QFuture<Result<Swapped>> swap(Swap swap);
    /// A withheld key was deleted to drain it. It is not written, but its lease is renewed.
    bool isWithheld(const QString &key) const { return m_withheld.contains(key) || isDrained(key); }
    void withhold(const QString &key) { m_withheld.insert(key); }
    /// For a layout whose drain deletes the key. A key that another client drains is then withheld
    /// for as long as its lease lives, and elections do not replace that lease.
    void acceptDrains() { m_acceptsDrains = true; }

    Kept kept(const QString &key) const { return m_keys.value(key); }
    /// Stops keeping this key alive; the key itself is left alone.
    void release(const QString &key);

    /// Starts a beat, which ends in ended(), unless one is under way or no key is held.
    void beat();
    bool isBeating() const { return m_beating; }

    /// The next beat moves the keys to a new lease, and then revokes this one. False: they are
    /// being moved already.
    bool moveOn();

    /// While paused, a beat that is still under way puts no keys again.
    void setPaused(bool paused) { m_paused = paused; }

    /// Whether a write of this key may still be carried out, even if it failed or was given up.
    bool isUncertain(const QString &key) const { return m_writes.isUncertain(key); }
    QList<QFuture<void>> writesUnderWay(const QString &key) const { return m_writes.underWay(key); }

    /// The lease before the current one, as long as some keys may still be on it.
    std::optional<Lease> formerLease() const { return m_lease.former(); }
    /// Whether a beat found the key missing, and it has not been put again.
    bool isMissing(const QString &key) const { return m_missing.contains(key); }
    bool isAnyMissing() const { return !m_missing.isEmpty(); }
    /// Whether a lease was ever granted; without one nothing has been written yet.
    bool hasLease() const { return m_lease.hasBeenGranted(); }

    Store &store() const { return m_store; }
    std::chrono::milliseconds interval() const { return m_interval; }
    /// When the keys expire if no further beat gets through. A cautious estimate, as it counts from
    /// the time at which the last successful beat was sent.
    Clock::time_point expires() const { return m_lease.expires(); }
    Clock::time_point renewed() const { return m_lease.renewedAt(); } ///< when that beat was sent
    Clock::time_point lastEnded() const { return m_ended; } ///< when the last beat was over

    const Lease &lease() const { return m_lease.current(); }
    QStringList keys() const;
    bool isEmpty() const { return m_keys.isEmpty(); }

Q_SIGNALS:
    /// A beat got through, for all keys but those for which isMissing() is true.
    void gotThrough();
    /// A beat found these keys missing. Keys that no receiver releases are put again.
    void keysGone(const QStringList &keys, EtcdRegistry::Registration::Cause cause);
    /// Another client's value or lease was at the key when the heartbeat wanted to write it.
    void found(const QString &key, const EtcdRegistry::Written &written);
    void rejoined(const QStringList &keys); ///< after they had gone
    /// The beat is over. With an error it has failed: for `keys`, which could not be put again, or
    /// for all keys if `keys` is empty.
    void ended(const std::optional<EtcdRegistry::Error> &error, const QStringList &keys);

private:
    bool isDrained(const QString &key) const; ///< by another client
    QFuture<Result<void>> write(const QString &key, WhenThere whenThere = WhenThere::Replace,
                                bool again = true);
    Result<void> wrote(const QString &key, const Kept &sent, const Lease &lease,
                       const Result<Written> &put, Clock::time_point since);
    void putExpired();
    void beaten(Clock::time_point sent, const Result<Renewal> &renewal);
    void findDrained(const QStringList &taken, bool shouldMove);
    void acceptDrain(const QString &key, qint64 ownLease);
    void putBack(const QString &key);
    void gone(const QStringList &keys, Registration::Cause cause);
    void putAgain(const QStringList &keys);
    void end(const std::optional<Error> &error, const QStringList &keys = {});

    Store &m_store;
    std::chrono::milliseconds m_interval;
    Service::WhenTaken m_whenTaken;
    HeartbeatLease m_lease;
    QMap<QString, Kept> m_keys;    ///< the held keys; a QHash would take 4 KB for a single one
    mutable QStringList m_keyList; ///< cache of keys(), which each beat calls; empty: not filled
    KeyWrites m_writes;            ///< writes of these keys that may still be carried out
    QSet<QString> m_missing;       ///< keys that a beat found missing, until they are put again
    QSet<QString> m_changed;       ///< keys whose value is not yet written on the current lease
    /// Keys that were in m_changed when the beat began, or have changed since: the beat may find
    /// their old or their new value.
    QSet<QString> m_changedInBeat;
    QSet<QString> m_withheld;
    QMap<QString, qint64> m_drained; ///< the lease that each key had when it was deleted
    bool m_acceptsDrains = false;
    bool m_hasLeftDrained = false; ///< an undrain could put a released key back on this lease
    QDeadlineTimer m_noLook;       ///< until then: we had no right to read the keys of the lease
    bool m_wasThere = false;       ///< v2: the last write found our value at the key
    bool m_beating = false;
    bool m_paused = false;
    Clock::time_point m_ended;
};

} // namespace EtcdRegistry
