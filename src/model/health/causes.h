// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/outages.h"
#include "model/rows/verdict.h"

namespace EtcdRegistry {

/// The processes of a whole cluster. The pointers must stay valid while it is used.
struct Fleet
{
    ProcessGroup troubled{};                       ///< failed or late, and not in a crash loop
    ProcessGroup stopped{};                        ///< seen to leave cleanly, and not by our doing
    std::vector<const PackedInstance *> healthy{}; ///< registered and not late, sorted by service
    EtcdOutages outages{};
    HealthClock clock{};
    std::function<const ServicePast &(const ServiceId &)> pastOf{}; ///< of a healthy one's service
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

void countNeighbours(Cause &cause); ///< sets Cause::neighbours by its members

} // namespace EtcdRegistry
