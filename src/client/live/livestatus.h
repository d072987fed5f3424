// SPDX-License-Identifier: MIT
#pragma once

#include "base/error.h"
#include "cluster/cluster.h"
#include "live/liveinstance.h"

#include <QDateTime>
#include <QMetaType>
#include <QString>

#include <optional>

namespace EtcdRegistry {

/// How fresh a live registry is.
struct LiveStatus
{
    enum class Freshness {
        Connecting, ///< nothing was listed yet; `error` says why, once it is known
        CatchingUp, ///< listed, but not all events since then are known (`error`: why)
        Live,
        Stale, ///< no node answers as needed: `error`; the instances are as of `heardAt`
    };
    enum class Means {
        Watch,    ///< v3: one watch, from the revision of the listing on
        Stream,   ///< v2: a stream of events, and a listing where it may have lost some
        Listings, ///< v2: there are too many events for a stream, so everything is listed often
        Polls,    ///< no node's events arrive, though reads do: every 2 s it is checked whether
                  ///< anything has changed, and if so everything is listed
    };

    Freshness freshness = Freshness::Connecting;
    Means means = Means::Watch;
    std::optional<Error> error;
    std::optional<Cluster> cluster;      ///< once it is known
    QString endpoint;                    ///< the node whose events or listings are used
    Instance::Clock::time_point heard{}; ///< last sign of life of the node that is followed
    QDateTime heardAt;                   ///< the same by the wall clock
    bool isPartial = false; ///< only the keys that the user's roles allow reading are followed
    bool isOnSpare = false; ///< `endpoint` is a spare member: see Node::isSpare. Since 1.4.0.

    /// The time for which states and countdowns hold. It stands still while nothing is heard:
    /// without a leader nothing expires, and instances may beat although we do not hear of it.
    Instance::Clock::time_point time(Instance::Clock::time_point now) const;

    /// Whether what is known is of `heardAt`, and nothing has been heard since: no node answers as
    /// needed, or for longer than it takes while all is well.
    bool isSilent(Instance::Clock::time_point now) const;

    bool operator==(const LiveStatus &) const = default;
};

namespace DebugOutputPrivate {
QDebug print(QDebug debug, const LiveStatus &status);
QDebug print(QDebug debug, LiveStatus::Freshness freshness);
} // namespace DebugOutputPrivate

/// For qDebug(). The text is for people, and may change. Since 1.4.0.
template <typename = void>
QDebug operator<<(QDebug debug, const LiveStatus &status)
{
    return DebugOutputPrivate::print(std::move(debug), status);
}
template <typename = void>
QDebug operator<<(QDebug debug, LiveStatus::Freshness freshness)
{
    return DebugOutputPrivate::print(std::move(debug), freshness);
}

/// Something that happened to the live registry itself, for the journal.
struct LiveEvent
{
    enum class Kind {
        Connected,      ///< everything was listed for the first time: `count` instances
        Moved,          ///< events come from another node from now on; `error`: why
        Resynchronised, ///< the watch could not go on, so all was listed again: `count` changes
        Repaired,       ///< a listing showed `count` changes that no event had told
        CutOff,         ///< no node answers as needed: `error`
        Recovered,      ///< nodes answer again, after CutOff: `count` changes meanwhile
        Paced,          ///< v2: too many events for a stream, so everything is listed often
        Streaming,      ///< events are followed again, after Paced or HeldBack
        HeldBack,       ///< something between here and etcd holds back events: `error`
        NoLeader,       ///< the cluster has no leader, so nothing expires: `error`
        Led,            ///< the cluster has a leader again: `count` changes meanwhile
        Replaced,       ///< the cluster was rebuilt: it has `count` instances
    };

    Kind kind = Kind::Connected;
    QString endpoint;
    std::optional<Error> error;
    int count = 0;
    Instance::Clock::time_point at;

    bool operator==(const LiveEvent &) const = default;
};

} // namespace EtcdRegistry

Q_DECLARE_METATYPE(EtcdRegistry::LiveStatus)
Q_DECLARE_METATYPE(EtcdRegistry::LiveEvent)
