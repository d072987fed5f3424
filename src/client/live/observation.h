// SPDX-License-Identifier: MIT
#pragma once

#include "live/packedliveinstance.h"

namespace EtcdRegistry {

/// One step of a followed registry, for those who record its revisions. A value; any thread.
struct Observation
{
    enum class Source {
        Events,  ///< `changes` are all that happened after `from`, up to `revision`
        Listing, ///< `changes` are the net difference: what came and went in between is missing
        Reset,   ///< the store was replaced, or other keys are followed: `from` means nothing
    };

    /// Observations come once a second. After a longer pause, as in a suspend, times are not known.
    static constexpr qint64 maxPauseMs = 6000;

    Source source = Source::Events;
    qint64 from = 0;
    qint64 revision = 0;
    QList<Change> changes{};
    /// The store is at `revision` now. False while catching up on events of an unknown age.
    bool isCurrent = false;
    /// v3: the latest revision at which a check found the store to agree with the watch; 0: none.
    qint64 storeRevision = 0;
    bool skipsEvents = false; ///< v3: a Listing that stands in for the events of an interruption
};

/// All instances of a followed registry at one revision. A value; any thread.
struct Baseline
{
    qint64 revision = 0;
    PackedInstances instances{}; ///< in no particular order
    QString prefix{};            ///< of the keys that are followed
    bool isPartial = false;      ///< the user may read only some of them
};

} // namespace EtcdRegistry
