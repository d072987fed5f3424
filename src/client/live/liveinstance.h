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

/// Returns the TTL that the instance was granted; nothing if it has none, or v3 was not asked.
/// Where v2 has told only what is left, it is a guess: `atLeast` (the connection's TTL) if that is
/// enough, else the next TTL that people choose and `writtenAfter` allows.
std::optional<std::chrono::milliseconds>
grantedTtl(const Instance &instance, std::chrono::milliseconds atLeast = {},
           std::optional<Instance::Clock::time_point> writtenAfter = {});

/// When the last beat of the instance came, as far as its TTL and expiry tell.
std::optional<Instance::Clock::time_point> lastBeat(const Instance &instance);

/// Whether enough beats were seen to rely on the instance's cadence.
bool hasCadence(const LiveInstance &live);

/// The time after a beat at which the next one is expected: the instance's cadence, or half of its
/// TTL while the cadence is not known; at least what its layout declares. Precondition: its TTL is
/// known.
std::chrono::milliseconds beatInterval(const LiveInstance &live);

/// When the next beat becomes late: a beatInterval() and a quarter after the last one, but no later
/// than when a fifth of the TTL is left, unless the instance usually beats after that. No value if
/// it has no TTL, or if its TTL or expiry is not known.
std::optional<Instance::Clock::time_point> beatDue(const LiveInstance &live);

/// Up to when it is certain whether the instance has beaten. `all`: the same for all v2 ones.
Instance::Clock::time_point lookedAt(const Instance &instance, Instance::Clock::time_point all);

/// What continued() has to know besides the instance before and after.
struct Continuation
{
    /// Until then the cluster was in trouble: beats from that time tell no cadence.
    Instance::Clock::time_point wellSince{};
    Instance::Clock::time_point looked{}; ///< see lookedAt(): a new write came after that
};

/// Returns what is known of an instance after a new listing or event. Takes over from `before` what
/// these do not say: when it was first seen, its cadence, and in v2 its TTL. If `before` has no
/// instance, it joined at `now`, or was there when the watching began (`older`).
LiveInstance continued(const LiveInstance &before, Instance instance,
                       Instance::Clock::time_point now, bool older = false,
                       const Continuation &how = {});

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

/// Whether people want to be told of such a change.
inline bool isNews(Change::Kind kind)
{
    return kind != Change::Kind::Renewed && kind != Change::Kind::DeadlineRead
           && kind != Change::Kind::Forgotten;
}

inline bool isGone(Change::Kind kind)
{
    return kind == Change::Kind::Left || kind == Change::Kind::Expired || kind == Change::Kind::Gone
           || kind == Change::Kind::Forgotten;
}

int newsIn(const QList<Change> &changes); ///< number of changes that are news

} // namespace EtcdRegistry

Q_DECLARE_TYPEINFO(EtcdRegistry::LiveInstance, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(EtcdRegistry::Change, Q_RELOCATABLE_TYPE);
Q_DECLARE_METATYPE(EtcdRegistry::Change)
