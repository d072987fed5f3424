// SPDX-License-Identifier: MIT
#pragma once

#include "base/error.h"
#include "layout/instance.h"
#include "layout/service.h"

#include <QDateTime>

#include <optional>

namespace EtcdRegistry {

/// A registration that this client holds: what it registered, and how its heartbeat fares. See
/// registrationstate.h for what leads from one state to another.
struct Registration
{
    enum class State {
        Joining,
        Alive,
        Late,      ///< the last beat failed, or is overdue; its TTL has not run out
        Lost,      ///< no beat within its TTL: it may have expired
        Rejoining, ///< its key has gone and is being put again
        Paused,    ///< held, and not beaten: it expires by itself
        Leaving,
        Left,   ///< no longer held
        Failed, ///< no longer held: it could not be joined, or not be left (then it expires)
    };

    /// Why the registration is in its state.
    enum class Cause {
        Asked,         ///< the caller asked for it
        Beat,          ///< a beat, or the write of the key, got through
        BeatFailed,    ///< see lastError
        Overdue,       ///< no beat was sent in time: this machine was asleep, or is too busy
        Expired,       ///< no beat got through within its TTL
        KeyGone,       ///< its key was deleted or replaced by somebody else
        LeaseGone,     ///< v3: its lease was revoked by somebody else
        DirectoryGone, ///< v2: the directory of its key has expired, or was deleted
        Refused,       ///< joining or leaving failed: see lastError
        /// It waits, as Joining or Rejoining, because its key is a permanent entry (`found`).
        /// Since 2.0.0.
        Permanent,
        /// Its former owner has the key again. While Leaving, that owner's heartbeat is awaited,
        /// and the key is deleted if none comes. Since 2.0.0.
        GivenBack,
        /// It is Alive, but its key is deleted, which is a drain in its layout. After another
        /// client's drain, it registers again if its lease ends. Since 2.0.0.
        Drained,
    };

    qint64 id = 0; ///< unique within the Registry, never used again
    Service service;
    QString key;
    QByteArray document; ///< as written
    State state = State::Joining;
    Cause cause = Cause::Asked;
    QDateTime joinedAt;             ///< UTC, as all times
    QDateTime lastBeat;             ///< time of the last successful beat (joining counts)
    int beatsSent = 0;              ///< attempted, successful or not
    int beatsMissed = 0;            ///< failed
    int rejoins = 0;                ///< how often the key had gone and was put again
    qint64 lease = 0;               ///< v3: the id of its lease
    std::optional<Error> lastError; ///< of the last beat or try to join; none after success
    /// The last instance with another document that was at the key when we wrote it; null: none.
    InstancePtr found;
    /// Whether `found` came back after we had replaced it: two owners fight over the key.
    bool contested = false;
    qint64 takenLease = 0; ///< v3: another client's lease that the key was moved from; 0: none
    /// v2: etcd's createdIndex of the key that we wrote; 0: not written yet. Since 1.4.0.
    qint64 createRevision = 0;

    bool isHeld() const { return state != State::Left && state != State::Failed; }

    bool operator==(const Registration &) const = default;
};

namespace DebugOutputPrivate {
QDebug print(QDebug debug, const Registration &registration);
QDebug print(QDebug debug, Registration::State state);
} // namespace DebugOutputPrivate

/// For qDebug(). The text is for people, and may change. Since 1.4.0.
template <typename = void>
QDebug operator<<(QDebug debug, const Registration &registration)
{
    return DebugOutputPrivate::print(std::move(debug), registration);
}
template <typename = void>
QDebug operator<<(QDebug debug, Registration::State state)
{
    return DebugOutputPrivate::print(std::move(debug), state);
}

} // namespace EtcdRegistry
