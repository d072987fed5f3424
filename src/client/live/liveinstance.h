// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QList>
#include <QMetaType>

namespace EtcdRegistry {

/// An instance, and what watching it has told beyond what a listing says. A cheap value; any
/// thread.
struct LiveInstance
{
    using Clock = Instance::Clock;

    InstancePtr instance;          ///< never changed, only replaced; null only in a default value
    Clock::time_point firstSeen{}; ///< by this client, which watches
    bool older = false;            ///< it was there already when the watching began
    /// When it joined, or its document changed, while we watched; the epoch if neither happened.
    Clock::time_point changed{};
    int beats = 0; ///< number of beats that were seen
    /// The usual time between two beats of this instance; zero until one was seen. In v2 a write of
    /// another document counts as a beat.
    std::chrono::milliseconds cadence{0};
    /// v2: a lower bound of the granted TTL, as the instance's TTL may be a guess.
    std::chrono::milliseconds ttlAtLeast{0};
    /// v3: the instance has a lease, and it is not known whether that is being renewed: the lease
    /// has not been checked yet, or not recently enough.
    bool isUnchecked = false;

    bool operator==(const LiveInstance &) const = default;
};

/// A change of one instance.
struct Change
{
    enum class Kind {
        Joined,
        Changed,      ///< its document changed
        Renewed,      ///< a beat: nothing but its deadline moved
        DeadlineRead, ///< only the time that it has left was read again
        Left,         ///< it was deleted before its TTL ran out
        Expired,      ///< its TTL ran out
        Gone,         ///< left or expired: the store does not say which
        Forgotten,    ///< it is not in the rebuilt cluster, or may no longer be read
    };

    Kind kind = Kind::Joined;
    LiveInstance live;  ///< the instance now, or as it was before it went
    InstancePtr before; ///< the instance before the change; null if it joined or has gone
    Instance::Clock::time_point at;
    /// Joined: for how long the instance had been away, if it was seen to go and to return.
    std::optional<std::chrono::milliseconds> away{};
    /// Of the write or the deletion; for a deletion that only a listing showed, the listing's.
    /// 0: the instance's key did not change.
    qint64 revision = 0;

    bool operator==(const Change &) const = default;
};

namespace DebugOutputPrivate {
QDebug print(QDebug debug, Change::Kind kind);
} // namespace DebugOutputPrivate

/// For qDebug(). Since 1.4.0.
template <typename = void>
QDebug operator<<(QDebug debug, Change::Kind kind)
{
    return DebugOutputPrivate::print(std::move(debug), kind);
}

} // namespace EtcdRegistry

Q_DECLARE_TYPEINFO(EtcdRegistry::LiveInstance, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(EtcdRegistry::Change, Q_RELOCATABLE_TYPE);
Q_DECLARE_METATYPE(EtcdRegistry::Change)
