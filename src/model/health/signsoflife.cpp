// SPDX-License-Identifier: MIT
#include "model/health/signsoflife.h"

#include "live/packedliveinstance.h"

namespace EtcdRegistry {

TimeSpan stopOf(const ProcessGroup &group)
{
    EpochMs last = 0;
    for (const Process *each : group)
        last = std::max(last, each->lastHeartbeat(each->ttl));
    return {last,
            last + inMs(std::ranges::min(group, {}, &Process::ttl)->ttl / 2 + HealthRules::burst)};
}

bool isUnproven(const Fleet &fleet, const PackedInstance &healthy, TimeSpan stopped,
                EpochMs &validUntil)
{
    const HealthClock &clock = fleet.clock;
    const auto ttl = healthy.ttl.value_or(
        fleet.pastOf(ServiceId::of(healthy)).ttl.value_or(HealthRules::assumedLongTtl));
    const EpochMs outlived = stopped.first + inMs(ttl - HealthRules::burst);
    if (stopped.first == 0 || clock.now >= outlived
        || lastBeat(healthy) > clock.bootTime(stopped.second)
        || fleet.pastOf(ServiceId::of(healthy)).starts.value(healthy.key()).earliest
               > stopped.second)
        return false;
    validUntil = std::min(validUntil, outlived);
    return true;
}

void countLaterStops(const Fleet &fleet, const std::map<Trait, ProcessGroup> &places,
                     Cause::Kind kind, std::map<Trait, int> &counts)
{
    std::map<Trait, EpochMs> firstLosses;
    EpochMs earliest = HealthClock::never;
    for (const auto &[trait, group] : places) {
        firstLosses[trait] = std::ranges::min(group, {}, endOf)->ended.latest;
        earliest = std::min(earliest, firstLosses[trait]);
    }
    for (const Process *each : fleet.stopped) {
        for (const Trait &trait :
             endOf(each) > earliest ? traitsOf(*each->instance, kind) : std::set<Trait>()) {
            if (const auto first = firstLosses.find(trait);
                first != firstLosses.end() && endOf(each) > first->second)
                ++counts[trait];
        }
    }
}

bool provesStall(const Fleet &fleet, const EtcdOutage &outage, const ProcessGroup &group)
{
    const auto length =
        std::chrono::milliseconds(outage.ended - outage.began) + HealthRules::nodePolling;
    const auto wouldExpire = [&](const PackedInstance *each) {
        return each->ttl.value_or(fleet.pastOf(ServiceId::of(*each)).ttl.value_or(length))
               <= length;
    };
    const QSet<const Process *> lost(group.begin(), group.end());
    const auto failedLater = [&](const Process *each) {
        return !lost.contains(each) && (each->isLate || each->ended.earliest > outage.ended)
               && wouldExpire(each->instance.get());
    };
    const auto spared = std::ranges::count_if(fleet.healthy, wouldExpire)
                        + std::ranges::count_if(fleet.troubled, failedLater);
    const auto returned =
        std::ranges::count_if(group, [](const Process *each) { return each->hasReturned; });
    return outage.hasSilence && group.size() >= HealthRules::minCauseProcesses
           && std::ssize(group) > HealthRules::stallLossesPerSpared * (spared - returned);
}

void noteRenewal(HostRenewals &renewals, const Lifetime &lost)
{
    if (EpochMs &last = renewals[lost.instance->hostname()]; lost.instance->ttl)
        last = std::max(last, lost.lastHeartbeat(*lost.instance->ttl));
}

bool diedBeforeItsHost(const Lifetime &lost, const HostRenewals &renewals)
{
    const auto &ttl = lost.instance->ttl;
    if (lost.exit == Exit::Unknown && !lost.ended.isExact() && lost.ended.latest != 0)
        return lost.ended.latest < renewals.value(lost.instance->hostname());
    return ttl && lost.lastHeartbeat(*ttl) != 0
           && lost.lastHeartbeat(*ttl) + inMs(*ttl / 2 + HealthRules::burst)
                  < renewals.value(lost.instance->hostname());
}

} // namespace EtcdRegistry
