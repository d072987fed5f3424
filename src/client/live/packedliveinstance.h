// SPDX-License-Identifier: MIT
#pragma once

#include "layout/packedinstance.h"
#include "live/beattimes.h"
#include "live/liveinstance.h"

namespace EtcdRegistry {

/// A LiveInstance whose instance is packed; both convert to each other. A cheap value; any thread.
struct PackedLiveInstance
{
    using Clock = Instance::Clock;

    PackedLiveInstance() = default;
    PackedLiveInstance(const LiveInstance &live)
        : instance(live.instance)
        , firstSeen(live.firstSeen)
        , changed(live.changed)
        , cadence(live.cadence)
        , ttlAtLeast(live.ttlAtLeast)
        , beats(live.beats)
        , older(live.older)
        , isUnchecked(live.isUnchecked)
    {}

    operator LiveInstance() const
    {
        return {instance, firstSeen, older, changed, beats, cadence, ttlAtLeast, isUnchecked};
    }

    bool operator==(const PackedLiveInstance &) const = default;

    PackedInstancePtr instance;
    Clock::time_point firstSeen{};
    Clock::time_point changed{};
    std::chrono::milliseconds cadence{0};
    std::chrono::milliseconds ttlAtLeast{0};
    int beats = 0;
    bool older = false;
    bool isUnchecked = false;
};

// As in liveinstance.h, without unpacking.
std::optional<Instance::Clock::time_point> lastBeat(const PackedInstance &instance);
std::optional<Instance::Clock::time_point> beatDue(const PackedLiveInstance &live);
Instance::Clock::time_point lookedAt(const PackedInstance &instance,
                                     Instance::Clock::time_point all);

} // namespace EtcdRegistry

Q_DECLARE_TYPEINFO(EtcdRegistry::PackedLiveInstance, Q_RELOCATABLE_TYPE);
