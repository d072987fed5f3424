// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/rules.h"
#include "model/rows/past.h"

#include <vector>

namespace EtcdRegistry {

/// A lifetime in relation to the others of its service. A process is a service and an address, so
/// several keys with one address count once.
struct Process : Lifetime
{
    std::chrono::milliseconds ttl = HealthRules::assumedTtl;
    bool isLate = false;
    bool isDismissed = false;

    // Set by traceProcesses():
    int predecessor = -1;      ///< the index of the one that it replaced
    qint64 replacedAt = 0;     ///< the revision at which its replacement registered; 0: none has
    bool isSuperseded = false; ///< another key had its address when it ended, or has it now
    bool isSurplus = false;    ///< its loss looks like the end of a rollout or of a peak
    bool isLooping = false;    ///< it belongs to a crash loop
    bool endsJob = false;      ///< see ProcessTrace::isJob

    bool isOpenLoss() const
    {
        return hasFailed() && replacedAt == 0 && !isSuperseded && !isDismissed;
    }
};
using Processes = std::vector<Process>;

struct ProcessTrace
{
    int running = 0;    ///< processes, not keys
    bool isJob = false; ///< the service has no process, after a short run that ended normally
    int restarts = 0;   ///< in crash loops
};

size_t addressHash(const PackedInstance &instance);

/// Pairs the departures of one service with their replacements, and finds its crash loops: the
/// current ones, or all if `clock` is null. `firstRevision`: see RegistryPast. Pure; any thread.
ProcessTrace traceProcesses(Processes &processes, qint64 firstRevision, HealthClock *clock);

} // namespace EtcdRegistry
