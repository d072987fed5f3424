// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"

namespace EtcdRegistry {

/// etcd rounds the remaining time of a lease down to this.
constexpr std::chrono::seconds leaseTimeResolution{1};
/// How far a deadline has to move. Many clients renew once as soon as they have registered.
constexpr std::chrono::milliseconds minRenewalStep =
    leaseTimeResolution + std::chrono::milliseconds(500);

enum class LeaseRenewal {
    Seen,
    NotSeen,
    /// An election lies between the readings or just before one. A new leader extends every lease,
    /// also those of dead owners, so compare further readings with the later one.
    Incomparable,
};

/// Whether the owner renewed a lease between two readings of it. A pure function; any thread.
LeaseRenewal renewalBetween(const LeaseTime &earlier, const LeaseTime &later);

} // namespace EtcdRegistry
