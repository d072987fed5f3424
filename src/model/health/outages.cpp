// SPDX-License-Identifier: MIT
#include "model/health/outages.h"

namespace EtcdRegistry {

EtcdOutage EtcdOutage::election(EpochMs time, std::optional<std::chrono::milliseconds> after)
{
    constexpr std::chrono::milliseconds usualDelay = HealthRules::nodePolling;
    return {.began = time - inMs(std::min(after.value_or(usualDelay), 2 * usualDelay)),
            .ended = time,
            .hasSilence = false,
            .hasElection = true};
}

bool EtcdOutage::isElection() const
{
    return hasElection && (!lackedLeader || ended - began <= inMs(HealthRules::maxElection));
}

EpochMs EtcdOutage::settled() const
{
    const EpochMs limit = ended + inMs(HealthRules::maxLeaderHang);
    return !hadHungLeader          ? ended
           : leaderAnsweredAt == 0 ? limit
                                   : std::clamp(leaderAnsweredAt, ended, limit);
}

void addOutage(EtcdOutages &outages, EtcdOutage added)
{
    constexpr EpochMs maxPause = inMs(HealthRules::outagePause);
    outages.removeIf([&added](const EtcdOutage &each) {
        if (each.began > added.ended + maxPause || added.began > each.ended + maxPause)
            return false;
        added = {std::min(each.began, added.began),
                 std::max(each.ended, added.ended),
                 each.hasSilence || added.hasSilence,
                 each.lackedLeader || added.lackedLeader,
                 each.hasElection || added.hasElection,
                 each.hadHungLeader || added.hadHungLeader,
                 std::max(each.leaderAnsweredAt, added.leaderAnsweredAt)};
        return true;
    });
    outages.insert(
        std::ranges::upper_bound(std::as_const(outages), added.began, {}, &EtcdOutage::began),
        added);
}

static const EtcdOutage *outageAt(const Process &process, const EtcdOutages &outages)
{
    const Stamp &ended = process.ended;
    const auto fits = [&](const EtcdOutage &outage) {
        // A new leader renews all leases once, so they expire a TTL later.
        const auto delay = outage.lackedLeader || !outage.isElection() ? HealthRules::together
                                                                       : HealthRules::afterElection;
        if (ended.latest > outage.settled() + inMs(delay + process.ttl)
            || (outage.isElection() && process.began.earliest > outage.settled()))
            return false;
        if (process.isLate)
            return outage.isElection();
        // A stalled etcd revokes them when it wakes. The stall is noticed only after a timeout.
        return ended.isExact()
               || (ended.earliest >= outage.began - inMs(HealthRules::together)
                   && ended.earliest <= outage.ended
                   && ended.latest - ended.earliest
                          >= process.instance->ttl.value_or(std::chrono::seconds(0)).count());
    };
    constexpr qsizetype maxOverlapping = 5;
    const auto end = std::ranges::upper_bound(outages, ended.latest, {}, &EtcdOutage::began);
    const std::reverse_iterator oldest(end - std::min(end - outages.begin(), maxOverlapping));
    const auto found = std::find_if(std::reverse_iterator(end), oldest, fits);
    return found == oldest ? nullptr : &*found;
}

const EtcdOutage *outageBefore(const Process &process, const EtcdOutages &outages)
{
    const bool mayHaveExpired =
        process.isLate || (process.hasFailed() && process.exit != Exit::Failed);
    return mayHaveExpired ? outageAt(process, outages) : nullptr;
}

bool hasHungLeaderIn(const EtcdOutage &outage, const EtcdOutages &outages)
{
    return std::ranges::any_of(outages, [&outage](const EtcdOutage &each) {
        return each.hadHungLeader && each.began < outage.began && each.settled() >= outage.began;
    });
}

std::vector<ProcessGroup> burstsIn(ProcessGroup departed, int minServices)
{
    constexpr EpochMs burst = inMs(HealthRules::burst);

    std::ranges::stable_sort(departed, {}, endOf);
    std::vector<ProcessGroup> bursts;
    QHash<ServiceId, int> services; // from `recent` on
    auto first = departed.begin();
    auto recent = first;
    bool hasMany = false;
    for (auto each = first; each != departed.end(); ++each) {
        ++services[ServiceId::of(*(*each)->instance)];
        for (; endOf(*each) - endOf(*recent) > burst; ++recent) {
            if (const ServiceId id = ServiceId::of(*(*recent)->instance); --services[id] == 0)
                services.remove(id);
        }
        hasMany |= services.size() >= minServices;
        const auto next = each + 1;
        if (next != departed.end() && endOf(*next) - endOf(*each) <= burst)
            continue;
        const auto isElsewhere = [host = (*first)->instance->hostname()](const Process *other) {
            return other->instance->hostname() != host;
        };
        if (std::exchange(hasMany, false) && std::any_of(first, next, isElsewhere))
            bursts.emplace_back(first, next);
        first = next;
    }
    return bursts;
}

bool mayBeRevoked(const Process &process, const EtcdOutages &outages)
{
    if (process.exit != Exit::Clean || !process.ended.isExact() || process.isOurs
        || process.instance->lease == 0 || process.instance->isDrained)
        return false;
    const EtcdOutage *outage = outageAt(process, outages);
    return outage && outage->hasElection;
}

QList<TimeSpan> findRevocations(const ProcessGroup &suspects)
{
    QList<TimeSpan> revocations;
    for (const std::vector<ProcessGroup> bursts =
             burstsIn(suspects, HealthRules::minRevokedServices);
         const ProcessGroup &burst : bursts) {
        // Not all clients register again, and a blue/green switch has none that does.
        ProcessGroup returned = burst;
        std::erase_if(returned, [](const Process *each) { return !each->hasReturned; });
        if (!burstsIn(returned, HealthRules::minRevokedServices).empty())
            revocations.append({burst.front()->ended.latest, burst.back()->ended.latest});
    }
    return revocations;
}

} // namespace EtcdRegistry
