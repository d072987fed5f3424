// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/processes.h"
#include "model/rows/verdict.h"

namespace EtcdRegistry {

/// The processes of a whole cluster. The pointers must stay valid while it is used.
struct Fleet
{
    std::vector<const Process *> troubled{};       ///< failed or late, and not in a crash loop
    std::vector<const PackedInstance *> healthy{}; ///< registered and not late, sorted by service
    EtcdOutages outages{};
    EpochMs now = 0;
};

struct Explanation
{
    QList<Cause> causes{};                           ///< the largest first, without their services
    QHash<const PackedInstance *, bool> explained{}; ///< with Cause::isConfirmed
    EpochMs validUntil = HealthClock::never;
};

/// Groups the open losses and late processes by what they share. Each has at most one cause. Pure;
/// any thread.
Explanation explain(const Fleet &fleet);

} // namespace EtcdRegistry
