// SPDX-License-Identifier: MIT
#include "live/packedliveinstance.h"

#include <algorithm>

// When heartbeats came and are due, for instances in both forms.

namespace EtcdRegistry {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

namespace {

std::optional<Instance::Clock::time_point> lastBeatOf(const AnyInstance auto &instance)
{
    if (!instance.expires || !instance.ttl)
        return std::nullopt;
    return *instance.expires + instance.cutShort - *instance.ttl;
}

/// The part of the TTL that is certain: no instance is late because of a guess.
milliseconds certainTtl(const auto &live)
{
    const milliseconds ttl = *live.instance->ttl;
    return live.ttlAtLeast > 0ms ? std::min(live.ttlAtLeast, ttl) : ttl;
}

constexpr int minBeatsForCadence = 3; // a service may write twice as it starts

milliseconds beatIntervalOf(const auto &live)
{
    const milliseconds declared = certainTtl(live) * live.instance->heartbeatPercent / 100;
    if (live.beats >= minBeatsForCadence)
        return std::max(live.cadence, declared);
    // Off screen a lease is read closely only while it is late, so a single gap is likely a stall.
    const bool isSingleGap = live.instance->api == Api::V3 && live.beats == 1;
    return std::max({isSingleGap ? 0ms : live.cadence, declared, certainTtl(live) / 2});
}

std::optional<Instance::Clock::time_point> beatDueOf(const auto &live)
{
    const auto &instance = *live.instance;
    if (!instance.expires || !instance.ttl)
        return std::nullopt;
    const milliseconds ttl = certainTtl(live);
    const auto last = *instance.expires + instance.cutShort - ttl;
    const milliseconds cadence = beatIntervalOf(live);
    return last + std::min(cadence * 5 / 4 + 500ms, std::max(ttl * 4 / 5, cadence * 11 / 10));
}

Instance::Clock::time_point lastLookAt(const AnyInstance auto &instance,
                                       Instance::Clock::time_point all)
{
    return instance.api == Api::V2 ? std::max(instance.observed, all) : instance.observed;
}

} // namespace

std::optional<Instance::Clock::time_point> lastBeat(const Instance &instance)
{
    return lastBeatOf(instance);
}

std::optional<Instance::Clock::time_point> lastBeat(const PackedInstance &instance)
{
    return lastBeatOf(instance);
}

bool hasCadence(const LiveInstance &live)
{
    return live.beats >= minBeatsForCadence;
}

milliseconds beatInterval(const LiveInstance &live)
{
    return beatIntervalOf(live);
}

std::optional<Instance::Clock::time_point> beatDue(const LiveInstance &live)
{
    return beatDueOf(live);
}

std::optional<Instance::Clock::time_point> beatDue(const PackedLiveInstance &live)
{
    return beatDueOf(live);
}

Instance::Clock::time_point lookedAt(const Instance &instance, Instance::Clock::time_point all)
{
    return lastLookAt(instance, all);
}

Instance::Clock::time_point lookedAt(const PackedInstance &instance,
                                     Instance::Clock::time_point all)
{
    return lastLookAt(instance, all);
}

} // namespace EtcdRegistry
