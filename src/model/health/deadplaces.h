// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/fleet.h"
#include "model/health/traits.h"

namespace EtcdRegistry {

// The hosts, subnets and fields that may explain losses. Pure; any thread.

struct DeadPlace
{
    ProcessGroup losses{};  ///< by which it competes with other places
    ProcessGroup members{}; ///< those, and what went with them unobserved and was replaced since
    int size = 0;           ///< see Cause::placeSize
};

using DeadPlaces = std::map<Trait, DeadPlace>;

/// Those that have no process left that is known to live, while others do. `stalls`: the outages
/// that are known to have expired keys. Lowers `validUntil` to when time alone changes the result.
DeadPlaces findDeadPlaces(const Fleet &fleet, const ProcessGroup &troubled,
                          const std::set<const EtcdOutage *> &stalls, EpochMs &validUntil);

/// The one that explains most of the other processes, with them; an empty group: none does.
std::pair<Trait, ProcessGroup> bestPlace(const Fleet &fleet, const DeadPlaces &places,
                                         const QSet<const PackedInstance *> &explained);

} // namespace EtcdRegistry
