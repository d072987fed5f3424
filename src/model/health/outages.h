// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/processes.h"

namespace EtcdRegistry {

// What etcd's own trouble may have done to the keys. Pure; any thread.

using ProcessGroup = std::vector<const Process *>;

inline EpochMs endOf(const Process *process)
{
    return process->ended.latest;
}

/// The latest outage after which it failed when a key does that could not be renewed; null: none.
const EtcdOutage *outageBefore(const Process &process, const EtcdOutages &outages);

/// Whether a leader that had hung before it may have woken meanwhile, and revoked leases.
bool hasHungLeaderIn(const EtcdOutage &outage, const EtcdOutages &outages);

/// The runs of observed departures in which many services lost keys at once, on several hosts. Each
/// is in the order of time.
std::vector<ProcessGroup> burstsIn(ProcessGroup departed, int minServices);

/// Whether it seemed to leave while a former leader may have been revoking leases.
bool mayBeRevoked(const Process &process, const EtcdOutages &outages);
/// The times at which such processes left in a burst, and came back. A clean exit then is none.
QList<TimeSpan> findRevocations(const ProcessGroup &suspects);

} // namespace EtcdRegistry
