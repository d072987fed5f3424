// SPDX-License-Identifier: MIT
#include "model/health/ownership.h"

#include "etcd/leaseid.h"
#include "model/health/rules.h"

#include <algorithm>

namespace EtcdRegistry {

/// The record of this very lifetime's end; null: there is none.
static const OwnExit *ownExitOf(const Lifetime &departure, const OwnExits &exits)
{
    const PackedInstance &instance = *departure.instance;
    const auto [first, last] = exits.equal_range(exits.isEmpty() ? QString() : instance.key());
    const auto found = std::find_if(first, last, [&](const OwnExit &exit) {
        const qint64 margin = inMs(HealthRules::shutdownWindow);
        // A lease of ours needs no clock: a busy recorder can see the start after the exit.
        const bool isThisLife =
            (exit.wasHeld && exit.lease != 0) || exit.time >= departure.began.earliest;
        return exit.lease == instance.lease && isThisLife
               && exit.time >= departure.ended.earliest - margin
               && exit.time <= departure.ended.latest;
    });
    return found == last ? nullptr : &*found;
}

static Ownership ownershipOfExit(const Lifetime &departure, const OwnExits &exits)
{
    if (departure.exit == Exit::Expired)
        return Ownership::Other;
    if (markOf(departure.instance->lease).mode == WriteMode::Restore // a scenario, on any machine
        && (departure.exit == Exit::Clean || !departure.ended.isExact()))
        return Ownership::Held;
    const OwnExit *exit = ownExitOf(departure, exits);
    return !exit ? Ownership::Other : exit->wasHeld ? Ownership::Held : Ownership::Ended;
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
    const EpochMs until = std::max(began.latest + margin, departure.ended.earliest - margin);
    const auto [first, last] = joins.equal_range(departure.instance->id());
    return std::any_of(first, last, [&](EpochMs time) { return time > after && time <= until; });
}

Ownership ownershipOf(const Lifetime &departure, const ClusterPast &cluster)
{
    if (departure.isTest || isTestJoin(departure, cluster.testJoins))
        return Ownership::Test;
    return ownershipOfExit(departure, cluster.ownExits);
}

QString movedKeyOf(const Lifetime &departure, const ClusterPast &cluster)
{
    const OwnExit *exit = ownExitOf(departure, cluster.ownExits);
    return exit ? exit->movedTo : QString();
}

} // namespace EtcdRegistry
