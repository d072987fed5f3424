// SPDX-License-Identifier: MIT
#include "model/health/ownership.h"

#include "etcd/leaseid.h"
#include "model/health/rules.h"

#include <algorithm>

namespace EtcdRegistry {

static bool isOwnExit(const Lifetime &departure, const OwnExits &exits)
{
    const PackedInstance &instance = *departure.instance;
    if (departure.exit == Exit::Expired)
        return false;
    if (markOf(instance.lease).mode == WriteMode::Restore // a scenario, on any machine
        && (departure.exit == Exit::Clean || !departure.ended.isExact()))
        return true;
    const auto [first, last] = exits.equal_range(exits.isEmpty() ? QString() : instance.key());
    return std::any_of(first, last, [&](const std::pair<qint64, EpochMs> &exit) {
        const qint64 margin = inMs(HealthRules::shutdownWindow);
        return exit.first == instance.lease && exit.second >= departure.began.earliest
               && exit.second >= departure.ended.earliest - margin
               && exit.second <= departure.ended.latest;
    });
}

static bool isTestJoin(const Lifetime &departure, const TestJoins &joins)
{
    const Stamp &began = departure.began;
    if (joins.isEmpty())
        return false;
    constexpr EpochMs margin = 1000; // the journal takes its own time
    // A test may also be in the first listing that the history has.
    const EpochMs after = began.earliest == 0 ? began.latest - inMs(HealthRules::shutdownWindow)
                          : began.isExact()   ? began.earliest - margin
                                              : began.earliest;
    const auto [first, last] = joins.equal_range(departure.instance->id());
    return std::any_of(first, last,
                       [&](EpochMs time) { return time > after && time <= began.latest + margin; });
}

Ownership ownershipOf(const Lifetime &departure, const ClusterPast &cluster)
{
    if (departure.isTest || isTestJoin(departure, cluster.testJoins))
        return Ownership::Test;
    return isOwnExit(departure, cluster.ownExits) ? Ownership::Ended : Ownership::Other;
}

} // namespace EtcdRegistry
