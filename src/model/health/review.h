// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/causes.h"
#include "model/rows/row.h"

#include <span>

namespace EtcdRegistry {

// The rules for one service. Pure; any thread.

/// What follows from a service's own rows and past, which is costly enough to keep.
struct ServiceReview
{
    Processes notable{}; ///< the departed and late ones, the latest departure last
    ProcessTrace trace{};
    QSet<QString> replacedKeys{}; ///< a newer key has their address
    int testProcesses = 0;        ///< ours, which neither cause an outage nor end one
    int lifeless = 0;             ///< see lacksSignOfLife()
    bool hasKeys = false;         ///< other than ours
    bool isTextOnly = false;      ///< a DNS name whose records imply no address
    bool dependsOnOthers = false; ///< outdated when the rows of any service change
    bool lacksWeight = false;
    bool lacksLeader = false;
    std::optional<Cause> restarts{};
    qint64 lastRevision = 0; ///< of an arrival or a departure
    EpochMs validUntil = 0;
};

/// Whether one key registers several services, whose names together are Instance::service.
bool hasSharedKeys(RegistryId registry);
/// Whether clients can decode and dial it, and it is neither drained nor without its sign of life.
bool isServing(const PackedInstance &instance);
/// Whether it is a DNS record with text and no address, and so not a process.
bool isTextRecord(const PackedInstance &instance);

std::span<const Row> rowsOfService(const Rows &rows, const ServiceId &id);

/// `rows`: of the whole cluster. `firstRevision`: see RegistryPast.
ServiceReview reviewService(const ServiceId &id, const Rows &rows, const ServicePast &past,
                            const Dismissal &dismissal, qint64 firstRevision, HealthClock clock);

/// Completes a service whose counts, expectation and statistics are set. Returns false if there is
/// nothing to show of it.
bool judgeService(ServiceCounts &service, const ServiceReview &review,
                  const Explanation &explanation, HealthClock &clock);

} // namespace EtcdRegistry
