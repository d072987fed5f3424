// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/processes.h"
#include "model/rows/verdict.h"

namespace EtcdRegistry {

/// The processes of a whole cluster. The pointers must stay valid while it is used.
struct Fleet
{
    std::vector<const Process *> troubled{};       ///< failed or late, and not in a crash loop
    std::vector<const PackedInstance *> healthy{}; ///< registered, and not late
    QList<EpochMs> quorumLosses{};                 ///< see RecentPast
};

struct Explanation
{
    QList<Cause> causes{}; ///< the largest first, without their services
    QSet<const PackedInstance *> explained{};
    /// Losses without a time, after which most of today's processes started.
    QSet<const PackedInstance *> old{};
};

/// Groups the open losses and late processes by what they share. Each has at most one cause. Pure;
/// any thread.
Explanation explain(const Fleet &fleet);

/// The crash loops among the traced processes of one service, which has `restarts` > 0.
Cause restartCause(const Processes &processes, int restarts);

} // namespace EtcdRegistry
