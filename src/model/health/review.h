// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/causes.h"
#include "model/rows/row.h"

#include <functional>
#include <span>

namespace EtcdRegistry {

// The evidence about one service. Pure; any thread.

struct ServiceRecord
{
    ServicePast past;
    Dismissal dismissal;
    Shortage stored; ///< in the services file
    bool hasMinimum = false;
    AcceptedDepartures acceptedByTeam{};
};

/// What follows from a service's own rows and past, which is costly enough to keep.
struct ServiceReview
{
    Processes notable{}; ///< the departed and late ones, the latest departure last
    ProcessTrace trace{};
    QSet<QString> replacedKeys{}; ///< a newer key has their address
    QSet<QString> testKeys{};     ///< of other programs
    int testProcesses = 0;        ///< which neither cause an outage nor end one
    int othersTests = 0;          ///< of those, the ones from other machines
    EpochMs othersTestEnded = 0;  ///< when the last such test did
    bool hasKeys = false;         ///< other than tests
    bool hasOthersKeys = false;   ///< see ServiceCounts
    bool isTextOnly = false;      ///< a DNS name whose records imply no address
    bool dependsOnOthers = false; ///< outdated when the rows of any service change
    bool wasAbsent = false;       ///< the stored departures left it without a process
    bool lacksWeight = false;
    EpochMs leaderLostAt = 0; ///< set by HealthMonitor; 0: that was not observed
    EpochMs stoppedAt = 0;    ///< likewise: by when a member had reported that it is stopped
    Symptoms symptoms{};
    std::optional<Cause> restarts{};
    qint64 lastRevision = 0; ///< of an arrival or a departure
    EpochMs validUntil = 0;
};

/// Whether clients can decode and dial it, and it is neither drained nor without its sign of life.
bool isServing(const PackedInstance &instance);
/// Whether it is a DNS record with text and no address, and so not a process.
bool isTextRecord(const PackedInstance &instance);

std::span<const Row> rowsOfService(const Rows &rows, const ServiceId &id);

/// The DNS names whose queries read an invalid record: its own name, and all of its parents.
QSet<ServiceId> unresolvableNames(const QList<ServiceCounts> &services, const Rows &rows);
Rows sortedRows(const QList<Instance> &instances); ///< for a past moment: none is late

/// Adds a live or stored event to the past of its service. Returns the lifetime that it has ended,
/// which is valid until that past changes; null: none. `packed`: a stored `instance`, if the
/// caller has packed it already.
Lifetime *recordEvent(const std::function<ServicePast &(const ServiceId &)> &pastOf,
                      Change::Kind kind, const Instance &instance, const Instance *before,
                      const Stamp &when, const PackedInstancePtr &packed = {});

/// Turns rows and lifetimes into processes, with their ownership and etcd's outages. `rows`: of the
/// whole cluster. Without a clock it is for the history: every process is notable, and crash loops
/// that have ended count too.
ServiceReview reviewService(const ServiceId &id, const Rows &rows, const ServiceRecord &record,
                            const ClusterPast &cluster, std::optional<HealthClock> clock);

} // namespace EtcdRegistry
