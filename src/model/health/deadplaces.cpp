// SPDX-License-Identifier: MIT
#include "model/health/deadplaces.h"

#include "model/health/signsoflife.h"

namespace EtcdRegistry {

namespace {

/// What only a dead service had, such as its version, does not explain its death.
bool isPlausible(const Fleet &fleet, const Trait &trait, ProcessGroup group)
{
    // Jobs and previews end all the time, and one service that scales down can empty a host.
    std::erase_if(group, [&fleet](const Process *each) {
        return each->isUsual && fleet.healthyOf(ServiceId::of(*each->instance)) == 0;
    });
    if (std::ranges::all_of(group, &Process::isUsual)
        && countsByService(group).size() < HealthRules::minCauseProcesses)
        return false;
    const bool isLocation = trait.kind != Cause::Kind::Field || locationRank(trait.name) >= 0;
    // A deploy replaces a version, also where the old keys are left to expire.
    const auto isReplaced = [](const Process *each) { return each->replacedAt != 0; };
    if (!isLargeEnough(group) || (!isLocation && std::ranges::any_of(group, isReplaced)))
        return false;
    const auto services = countsByService(group);
    return trait.kind == Cause::Kind::Host || (isLocation && services.size() > 1)
           || std::any_of(services.keyBegin(), services.keyEnd(),
                          [&fleet](const ServiceId &id) { return fleet.healthyOf(id) > 0; });
}

class PlaceFinder
{
public:
    PlaceFinder(const Fleet &fleet, const ProcessGroup &troubled,
                const std::set<const EtcdOutage *> &stalls, EpochMs &validUntil)
        : m_fleet(fleet)
        , m_troubled(troubled)
        , m_stalls(stalls)
        , m_validUntil(validUntil)
    {}

    DeadPlaces run()
    {
        DeadPlaces found;
        for (const Cause::Kind kind :
             {Cause::Kind::Host, Cause::Kind::Subnet, Cause::Kind::Field}) {
            std::map<Trait, ProcessGroup> places;
            for (const Process *each : m_troubled) {
                if (each->isSuperseded || (each->replacedAt != 0 && !provesFailure(each->exit)))
                    continue;
                for (const Trait &trait : traitsOf(*each->instance, kind))
                    places[trait].push_back(each);
            }
            std::erase_if(places, [](const auto &each) { return !isLargeEnough(each.second); });
            for (auto &[trait, group] : places)
                keepLastBurst(group);
            std::erase_if(places, [this](const auto &each) {
                return !isPlausible(m_fleet, each.first, each.second);
            });
            std::map<Trait, TimeSpan> stops;
            for (const auto &[trait, group] : places)
                stops[trait] = stopOf(group);
            countLaterStops(m_fleet, places, kind, m_unproven);
            QSet<QString> hasOtherValues;
            for (auto each = m_fleet.healthy.begin();
                 each != m_fleet.healthy.end() && !places.empty(); ++each) {
                for (const Trait &trait : traitsOf(**each, kind)) {
                    if (places.contains(trait)
                        && isUnproven(m_fleet, **each, stops.at(trait), m_validUntil)) {
                        ++m_unproven[trait];
                        continue;
                    }
                    places.erase(trait);
                    hasOtherValues.insert(trait.name);
                }
            }
            std::erase_if(places, [&](const auto &each) {
                return !hasOtherValues.contains(each.first.name)
                       || !hasLostEnough(each.first, each.second)
                       || isEmptiedByEtcd(each.second, m_unproven[each.first] == 0);
            });
            for (const auto &[trait, group] : places)
                found.emplace(trait, placeOf(trait, group));
        }
        return found;
    }

private:
    /// Of the healthy processes in v3, which alone has their order.
    const std::vector<qint64> &starts() const
    {
        if (!m_starts) {
            m_starts.emplace();
            for (const PackedInstance *each : m_fleet.healthy) {
                if (each->api == Api::V3)
                    m_starts->push_back(each->createRevision);
            }
            std::ranges::sort(*m_starts);
        }
        return *m_starts;
    }

    qsizetype startsAfter(const Process &process) const
    {
        return process.isLate || process.instance->api == Api::V2
                   ? 0
                   : starts().end() - std::ranges::upper_bound(starts(), process.ended.revision);
    }

    /// What had gone before the others missed a heartbeat was an earlier change.
    static bool wasEarlier(const Process &first, const Process &last)
    {
        return !first.ended.isExact() && !first.isLate && (last.ended.isExact() || last.isLate)
               && last.ended.latest - first.ended.latest > last.ttl.count();
    }

    void keepLastBurst(ProcessGroup &group) const
    {
        const Process *last = std::ranges::max(group, {}, [this](const Process *each) {
            return std::pair(-startsAfter(*each), each->ended.latest);
        });
        const qsizetype maxStarts = std::ssize(group) + std::ssize(starts()) / 10;
        std::erase_if(group, [&](const Process *each) {
            return !areCloseInTime(*each, *last) || wasEarlier(*each, *last)
                   || (!each->ended.isExact()
                       && startsAfter(*each) - startsAfter(*last) > maxStarts);
        });
        HostRenewals renewals;
        for (const Process *each : group)
            noteRenewal(renewals, *each);
        std::erase_if(group,
                      [&](const Process *each) { return diedBeforeItsHost(*each, renewals); });
    }

    /// A few crashes among many keys that prove nothing yet are no sign of a dead place.
    bool hasLostEnough(const Trait &trait, const ProcessGroup &group)
    {
        const qsizetype lost = std::ssize(group);
        const int unproven = m_unproven[trait];
        if (trait.kind == Cause::Kind::Host)
            return lost >= HealthRules::minCauseProcesses
                   || lost * HealthRules::unprovenPerLoss >= unproven;
        if (unproven == 0 || (trait.kind == Cause::Kind::Field && locationRank(trait.name) < 0))
            return unproven == 0;
        // Nor is one dead host a sign of a dead zone.
        QHash<QString, qsizetype> hosts;
        for (const Process *each : group)
            ++hosts[each->instance->hostname()];
        return lost > unproven
               && (lost - std::ranges::max(hosts)) * HealthRules::unprovenPerLoss > unproven;
    }

    /// etcd's trouble expires keys at random, which can empty a place. It is only taken for dead if
    /// its registries were spared elsewhere, or if it stays empty against the odds.
    bool isEmptiedByEtcd(const ProcessGroup &place, bool isEmpty)
    {
        const auto troubleBefore = [this](const Process *each) {
            const EtcdOutage *outage = outageBefore(*each, m_fleet.outages);
            return outage && (outage->isElection() || m_stalls.contains(outage)) ? outage : nullptr;
        };
        const EtcdOutage *trouble = troubleBefore(place.front());
        const auto follows = [&](const Process *each) { return troubleBefore(each) == trouble; };
        if (!trouble || !std::ranges::all_of(place, follows))
            return false;
        if (!isEmpty)
            return true;
        const Process *last = std::ranges::max(place, {}, endOf);
        const EpochMs settled = last->ended.latest + inMs(HealthRules::together);
        const bool isEarly = m_fleet.clock.now < settled;
        const QSet<const Process *> own(place.begin(), place.end());
        QHash<RegistryId, double> elsewhere;
        for (const Process *each : m_troubled) {
            if (!own.contains(each) && (isEarly || needsCause(each)) && follows(each))
                ++elsewhere[each->instance->registry];
        }
        double expected = double(m_fleet.healthy.size() + m_troubled.size()) / double(place.size());
        for (const Process *each : place) {
            const double lost = elsewhere.value(each->instance->registry);
            if (lost == 0)
                return false;
            expected *= lost / (lost + double(m_fleet.healthyIn(each->instance->registry)));
        }
        if (isEarly)
            m_validUntil = std::min(m_validUntil, settled);
        return isEarly || expected > HealthRules::maxExpectedPlaces;
    }

    /// Not every framework has a field such as the zone, but its hosts are in that zone anyway.
    ProcessGroup withNeighbours(const Trait &trait, ProcessGroup group) const
    {
        if (trait.kind != Cause::Kind::Field || locationRank(trait.name) < 0)
            return group;
        QSet<QString> hosts;
        for (const Process *each : group)
            hosts.insert(each->instance->hostname());
        for (const TimeSpan stopped = stopOf(group); const PackedInstance *each : m_fleet.healthy) {
            if (hosts.contains(each->hostname())
                && !isUnproven(m_fleet, *each, stopped, m_validUntil))
                hosts.remove(each->hostname());
        }
        const Process *last = std::ranges::max(group, {}, endOf);
        for (const Process *each : m_troubled) {
            if (!wasDeployed(each) && hosts.contains(each->instance->hostname())
                && areCloseInTime(*each, *last) && !wasEarlier(*each, *last)
                && std::ranges::count(traitsOf(*each->instance, trait.kind), trait.name,
                                      &Trait::name)
                       == 0)
                group.push_back(each);
        }
        return group;
    }

    /// Adds those that went unobserved at the same moment, and that later starts have replaced.
    ProcessGroup withReplaced(const Trait &trait, ProcessGroup group) const
    {
        std::set<qsizetype> moments;
        for (const Process *each : group) {
            if (!each->ended.isExact() && each->instance->api == Api::V3)
                moments.insert(startsAfter(*each));
        }
        if (moments.empty())
            return group;
        std::ranges::copy_if(m_troubled, std::back_inserter(group), [&](const Process *each) {
            return each->exit == Exit::Unknown && !each->ended.isExact() && !each->isSuperseded
                   && each->replacedAt > each->ended.revision && each->instance->api == Api::V3
                   && moments.contains(startsAfter(*each))
                   && traitsOf(*each->instance, trait.kind).contains(trait);
        });
        return group;
    }

    DeadPlace placeOf(const Trait &trait, const ProcessGroup &group)
    {
        DeadPlace place{.losses = withNeighbours(trait, group)};
        place.members = withReplaced(trait, place.losses);
        place.size = m_unproven[trait]
                     + int(std::ranges::count_if(place.members, [&trait](const Process *each) {
                           return traitsOf(*each->instance, trait.kind).contains(trait);
                       }));
        return place;
    }

    const Fleet &m_fleet;
    const ProcessGroup &m_troubled;
    const std::set<const EtcdOutage *> &m_stalls;
    EpochMs &m_validUntil;
    mutable std::optional<std::vector<qint64>> m_starts;
    std::map<Trait, int> m_unproven; ///< see isUnproven()
};

} // namespace

DeadPlaces findDeadPlaces(const Fleet &fleet, const ProcessGroup &troubled,
                          const std::set<const EtcdOutage *> &stalls, EpochMs &validUntil)
{
    return PlaceFinder(fleet, troubled, stalls, validUntil).run();
}

std::pair<Trait, ProcessGroup> bestPlace(const Fleet &fleet, const DeadPlaces &places,
                                         const QSet<const PackedInstance *> &explained)
{
    const auto rank = [](const Trait &trait, const ProcessGroup &group) {
        return std::tuple(-std::ssize(group), trait.kind, size_t(locationRank(trait.name)));
    };
    std::pair<Trait, ProcessGroup> best;
    for (const auto &[trait, place] : places) {
        if (rank(trait, place.losses) >= rank(best.first, best.second))
            continue;
        ProcessGroup rest = place.losses;
        std::erase_if(
            rest, [&](const Process *each) { return explained.contains(each->instance.get()); });
        if (rank(trait, rest) < rank(best.first, best.second) && isPlausible(fleet, trait, rest))
            best = {trait, rest};
    }
    return best;
}

} // namespace EtcdRegistry
