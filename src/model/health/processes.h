// SPDX-License-Identifier: MIT
#pragma once

#include "layout/processidentity.h"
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
    bool isAcceptedByTeam = false; ///< only a shared answer dismisses it
    bool isRequired = false;       ///< its service must run, and so is no job
    bool isOurs = false;           ///< we ended it
    bool wasRegistered = false;    ///< by us
    bool isStored = false;         ///< the services file has it as missing
    QString movedTo{};             ///< see OwnExit

    // Set by traceProcesses():
    int predecessor = -1;      ///< the index of the one that it replaced
    qint64 replacedAt = 0;     ///< the revision at which its replacement registered; 0: none has
    bool isSuperseded = false; ///< another key had its address when it ended, or has it now
    bool hasReturned = false;  ///< the same version was soon back at its address
    bool isTakenOver = false;  ///< its key moved to the lease of the next process
    bool isLooping = false;    ///< it belongs to a crash loop
    bool isJobRun = false;     ///< a short run of a service that is not a standing one
    bool isMoved = false;      ///< the process that replaced it may have been an extra one
    bool isRollback = false;   ///< it was an extra one, and the service is as before it
    bool isUsual = false;      ///< it went unobserved, and see ProcessTrace::isUsual

    bool isOpen() const { return exit != Exit::Running && replacedAt == 0 && !isSuperseded; }
    bool isOpenLoss() const { return isOpen() && hasFailed() && !isDismissed && !isOurs; }
};
using Processes = std::vector<Process>;

struct ProcessTrace
{
    int running = 0;            ///< processes, not keys
    bool isStanding = false;    ///< it is known to run all the time, unlike a job
    bool isUsual = false;       ///< it has often been as small as now, or comes and goes
    int restarts = 0;           ///< in crash loops
    int unobservedRestarts = 0; ///< of its running processes, at their addresses
};

/// Pairs the departures of one service with their replacements, and finds its crash loops: the
/// current ones, or all if `clock` is null. Revisions give only the order. Pure; any thread.
ProcessTrace traceProcesses(Processes &processes, const ClusterPast &cluster, HealthClock *clock);

} // namespace EtcdRegistry
