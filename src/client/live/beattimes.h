// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveinstance.h"

namespace EtcdRegistry {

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

} // namespace EtcdRegistry
