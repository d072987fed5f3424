// SPDX-License-Identifier: MIT
#include "etcd/leaserenewal.h"

namespace EtcdRegistry {

LeaseRenewal renewalBetween(const LeaseTime &earlier, const LeaseTime &later)
{
    if (earlier.term != later.term || earlier.left > earlier.granted || later.left > later.granted)
        return LeaseRenewal::Incomparable;
    // An overdue lease stays at zero until the leader gets round to revoking it.
    if (later.left < leaseTimeResolution && later.granted > leaseTimeResolution)
        return LeaseRenewal::NotSeen;
    const auto earliestDeadline = later.observed - later.roundTrip + later.left;
    return earliestDeadline > earlier.observed + earlier.left + minRenewalStep
               ? LeaseRenewal::Seen
               : LeaseRenewal::NotSeen;
}

} // namespace EtcdRegistry
