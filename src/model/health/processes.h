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
    bool isRequired = false; ///< its service must run, and so is no job
    bool isOurs = false;     ///< we ended it
    bool isStored = false;   ///< the services file has it as missing

    // Set by traceProcesses():
    int predecessor = -1;      ///< the index of the one that it replaced
    qint64 replacedAt = 0;     ///< the revision at which its replacement registered; 0: none has
    bool isSuperseded = false; ///< another key had its address when it ended, or has it now
    bool isTakenOver = false;  ///< its key moved to the lease of the next process
    bool isLooping = false;    ///< it belongs to a crash loop
    bool isJobRun = false;     ///< a short run of a service that is not a standing one
    bool isUsual = false;      ///< it went unobserved, and see ProcessTrace::isUsual

    bool isOpen() const { return exit != Exit::Running && replacedAt == 0 && !isSuperseded; }
    bool isOpenLoss() const { return isOpen() && hasFailed() && !isDismissed && !isOurs; }
};
using Processes = std::vector<Process>;

struct ProcessTrace
{
    int running = 0;            ///< processes, not keys
    bool isStanding = false;    ///< it is known to run all the time, unlike a job
    bool isUsual = false;       ///< the service has often been as small as now
    int restarts = 0;           ///< in crash loops
    int unobservedRestarts = 0; ///< of its running processes, on their keys
};

/// What the rest of a cluster adds to the lifetimes of one service.
struct ClusterPast
{
    std::vector<qint64> samples{};              ///< see startSamples()
    QHash<RegistryId, qint64> firstRevisions{}; ///< see RegistryPast
    QList<EpochMs> outages{};                   ///< see RecentPast
    OwnExits ownExits{};
};

/// A start or a departure in a cluster.
struct ClusterEvent
{
    qint64 revision = 0;
    bool isStart = false;
    int service = 0; ///< any number that identifies it
    size_t address = 0;
};

/// The revisions at which all counts are sampled, ascending: each start after the first departure.
/// Consecutive starts of one service count once, as do consecutive returns after a mass expiry.
std::vector<qint64> startSamples(std::vector<ClusterEvent> events);

/// Whether it ended when leases do that nobody renewed during an outage of etcd.
bool followsOutage(const Process &process, const QList<EpochMs> &outages);

size_t addressHash(const PackedInstance &instance); ///< identifies a process within its service

/// Pairs the departures of one service with their replacements, and finds its crash loops: the
/// current ones, or all if `clock` is null. Revisions give only the order. Pure; any thread.
ProcessTrace traceProcesses(Processes &processes, const ClusterPast &cluster, HealthClock *clock);

} // namespace EtcdRegistry
