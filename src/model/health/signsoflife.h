// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/fleet.h"
#include "model/health/traits.h"

namespace EtcdRegistry {

// What the TTLs show about which processes were alive when others failed. Pure; any thread.

/// When its heartbeats stopped: between the last that was sent and the first that was missed.
TimeSpan stopOf(const ProcessGroup &group);

/// Whether a registered key may not have been renewed since its neighbours' heartbeats stopped. If
/// so, `validUntil` is lowered to when it will have outlived its TTL.
bool isUnproven(const Fleet &fleet, const PackedInstance &healthy, TimeSpan stopped,
                EpochMs &validUntil);

/// Adds to `counts` the processes that left each place after its first loss, and so did not fail
/// with it.
void countLaterStops(const Fleet &fleet, const std::map<Trait, ProcessGroup> &places,
                     Cause::Kind kind, std::map<Trait, int> &counts);

/// Whether they are two thirds of the keys that a stall as long as that silence would have expired.
bool provesStall(const Fleet &fleet, const EtcdOutage &outage, const ProcessGroup &group);

using HostRenewals = QHash<QString, EpochMs>; ///< the last heartbeat of each host's lost processes
void noteRenewal(HostRenewals &renewals, const Lifetime &lost);
/// Whether it had missed a heartbeat, or gone, while others on its host still sent theirs.
bool diedBeforeItsHost(const Lifetime &lost, const HostRenewals &renewals);

} // namespace EtcdRegistry
