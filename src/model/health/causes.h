// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/fleet.h"
#include "model/rows/verdict.h"

namespace EtcdRegistry {

struct Explanation
{
    QList<Cause> causes{};                           ///< the largest first, without their services
    QHash<const PackedInstance *, bool> explained{}; ///< with Cause::isConfirmed
    EpochMs validUntil = HealthClock::never;
};

/// Groups the open losses and late processes by what they share. Each has at most one cause. Pure;
/// any thread.
Explanation explain(const Fleet &fleet);

void countNeighbours(Cause &cause); ///< sets Cause::neighbours by its members

} // namespace EtcdRegistry
