// SPDX-License-Identifier: MIT
#include "model/health/causes.h"

#include "model/health/signsoflife.h"

#include <set>
#include <span>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

QHash<ServiceId, qsizetype> countsByService(const ProcessGroup &group)
{
    QHash<ServiceId, qsizetype> counts;
    for (const Process *each : group)
        ++counts[ServiceId::of(*each->instance)];
    return counts;
}

bool needsCause(const Process *process)
{
    return process->isLate || process->isOpenLoss();
}

bool hasExpired(const Process *process)
{
    return process->isLate || process->exit == Exit::Expired;
}

bool isEvident(const Process *process)
{
    return process->isLate || provesFailure(process->exit);
}

bool isLargeEnough(const ProcessGroup &group)
{
    return std::ranges::any_of(group, needsCause)
           && (group.size() >= HealthRules::minCauseProcesses
               || countsByService(group).size() >= HealthRules::minCauseServices);
}

class CauseFinder
{
public:
    explicit CauseFinder(const Fleet &fleet)
        : m_fleet(fleet)
    {
        // A process that expired again and again counts once.
        const auto identityOf = [](const Process *each) {
            return std::pair(ServiceId::of(*each->instance), addressHash(*each->instance));
        };
        QHash<std::pair<ServiceId, size_t>, const Process *> latest;
        for (const Process *each : fleet.troubled) {
            if (const Process *&known = latest[identityOf(each)]; !known || !known->isLate)
                known = each;
        }
        std::ranges::copy_if(fleet.troubled, std::back_inserter(m_troubled),
                             [&](const Process *each) {
                                 return needsCause(each) || latest.value(identityOf(each)) == each;
                             });
    }

    Explanation run()
    {
        for (const auto &[outage, group] : byOutage()) {
            if (outage->lackedLeader || provesStall(m_fleet, *outage, group))
                m_provenOutages.insert(outage);
        }
        const ProcessGroup burst = largestBurst();
        const bool mayBeMassLoss = isMassLoss(burst, {});
        findDeadPlaces();
        if (mayBeMassLoss) {
            // One large zone can hold half of all leases, and a mass expiry can empty a host.
            QSet<const PackedInstance *> local;
            for (int i = 0; i < 2; ++i) {
                for (const ProcessGroup place = bestPlace(local).second;
                     const Process *each : place)
                    local.insert(each->instance.get());
            }
            if (isMassLoss(burst, local))
                addMassLoss(burst);
        }
        addPlaces({});
        addOutages();
        addBursts();
        m_result.validUntil = m_validUntil;
        return m_result;
    }

private:
    template <typename Value>
    qsizetype healthyWith(const Value &value, Value (*valueOf)(const PackedInstance &)) const
    {
        const auto own = [valueOf](const PackedInstance *each) { return valueOf(*each); };
        return std::ranges::upper_bound(m_fleet.healthy, value, std::less(), own)
               - std::ranges::lower_bound(m_fleet.healthy, value, std::less(), own);
    }
    qsizetype healthyOf(const ServiceId &id) const
    {
        return healthyWith(
            id, +[](const PackedInstance &each) { return ServiceId::of(each); });
    }
    qsizetype healthyIn(RegistryId id) const
    {
        return healthyWith(
            id, +[](const PackedInstance &each) { return each.registry; });
    }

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

    const EtcdOutage *electionBefore(const Process *process) const
    {
        const EtcdOutage *outage = outageBefore(*process, m_fleet.outages);
        return outage && outage->isElection() ? outage : nullptr;
    }

    ProcessGroup unexplained() const
    {
        ProcessGroup rest = m_troubled;
        std::erase_if(rest, [this](const Process *each) {
            const bool wasDeployed =
                each->replacedAt != 0 && each->replacedAt < each->ended.revision;
            return each->isSuperseded || wasDeployed
                   || m_result.explained.contains(each->instance.get());
        });
        return rest;
    }

    std::map<const EtcdOutage *, ProcessGroup, std::greater<>> byOutage() const
    {
        std::map<const EtcdOutage *, ProcessGroup, std::greater<>> groups;
        for (const ProcessGroup rest = m_fleet.outages.isEmpty() ? ProcessGroup() : unexplained();
             const Process *each : rest) {
            if (const EtcdOutage *outage = outageBefore(*each, m_fleet.outages))
                groups[outage].push_back(each);
        }
        return groups;
    }

    /// Our own silence proves nothing, and a new leader nothing of what was not observed.
    void addOutages()
    {
        const auto isOpenExpiry = [](const Process *each) {
            return each->isOpenLoss() && each->exit == Exit::Expired;
        };
        for (auto &[outage, group] : byOutage()) {
            // The proof may have rested on losses that a place has explained since.
            const bool isProven =
                outage->lackedLeader
                || (m_provenOutages.contains(outage) && provesStall(m_fleet, *outage, group));
            if (!isProven)
                std::erase_if(group, [&, &election = *outage](const Process *each) {
                    return !election.hasElection || !(each->isLate || each->ended.isExact());
                });
            const bool isElection =
                !isProven || outage->isElection() || hasHungLeaderIn(*outage, m_fleet.outages);
            if (!isLargeEnough(group) && !(isElection && std::ranges::any_of(group, isOpenExpiry)))
                continue;
            add({.kind = Cause::Kind::Etcd, .where = u"etcd"_s, .isElection = isElection}, group);
        }
    }

    void addBursts()
    {
        ProcessGroup expired = unexplained();
        std::erase_if(expired, [](const Process *each) {
            return each->exit != Exit::Expired || !each->ended.isExact();
        });
        for (const std::vector<ProcessGroup> bursts =
                 burstsIn(expired, HealthRules::minBurstServices);
             const ProcessGroup &burst : bursts) {
            if (isLargeEnough(burst))
                addMassExpiry(burst);
        }
    }

    void addMassExpiry(const ProcessGroup &burst)
    {
        add({.kind = Cause::Kind::Etcd, .where = u"etcd"_s, .count = int(populationOf(burst))},
            burst);
    }

    /// etcd's trouble expires keys at random, which can empty a place. It is only taken for dead if
    /// its registries were spared elsewhere, or if it stays empty against the odds.
    bool isEmptiedByEtcd(const ProcessGroup &place, bool isEmpty)
    {
        const auto troubleBefore = [this](const Process *each) {
            const EtcdOutage *outage = outageBefore(*each, m_fleet.outages);
            return outage && (outage->isElection() || m_provenOutages.contains(outage)) ? outage
                                                                                        : nullptr;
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
            expected *= lost / (lost + double(healthyIn(each->instance->registry)));
        }
        if (isEarly)
            m_validUntil = std::min(m_validUntil, settled);
        return isEarly || expected > HealthRules::maxExpectedPlaces;
    }

    void add(Cause cause, const ProcessGroup &group)
    {
        cause.isConfirmed =
            cause.kind == Cause::Kind::Etcd || std::ranges::any_of(group, isEvident);
        for (const Process *each : group) {
            if (m_result.explained.contains(each->instance.get()))
                continue;
            cause.members.append(*each);
            m_result.explained.insert(each->instance.get(), cause.isConfirmed);
        }
        countNeighbours(cause);
        if (!cause.members.isEmpty())
            m_result.causes.append(cause);
    }

    void addPlaces(QSet<const PackedInstance *> ignored)
    {
        for (;;) {
            ignored += QSet(m_result.explained.keyBegin(), m_result.explained.keyEnd());
            const auto [trait, group] = bestPlace(ignored);
            if (group.empty())
                return;
            const ProcessGroup all = withReplaced(trait, m_places.extract(trait).mapped());
            add({.kind = trait.kind,
                 .where = trait.path.isEmpty() ? trait.value : trait.path + u'=' + trait.value,
                 .placeSize = m_unproven[trait]
                              + int(std::ranges::count_if(
                                  all,
                                  [&, &own = trait](const Process *each) {
                                      return traitsOf(*each->instance, own.kind).contains(own);
                                  }))},
                all);
        }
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
        for (const ProcessGroup rest = unexplained(); const Process *each : rest) {
            if (hosts.contains(each->instance->hostname()) && areCloseInTime(*each, *last)
                && !wasEarlier(*each, *last)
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
        std::ranges::copy_if(m_troubled, std::back_inserter(group), [&](const Process *each) {
            return each->exit == Exit::Unknown && !each->ended.isExact() && !each->isSuperseded
                   && each->replacedAt > each->ended.revision && each->instance->api == Api::V3
                   && moments.contains(startsAfter(*each))
                   && traitsOf(*each->instance, trait.kind).contains(trait);
        });
        return group;
    }

    /// A place is a cause of its own if services that came back elsewhere did not come back there.
    void addMassLoss(const ProcessGroup &burst)
    {
        ProcessGroup returned = burst;
        std::erase_if(returned, [](const Process *each) { return each->replacedAt == 0; });
        const auto returning = countsByService(returned);
        QSet<const PackedInstance *> ignored;
        for (const Process *each : burst) {
            if (each->replacedAt != 0 || !returning.contains(ServiceId::of(*each->instance)))
                ignored.insert(each->instance.get());
        }
        const auto isWitness = [ignored](const Process *each) {
            return needsCause(each) && !ignored.contains(each->instance.get());
        };
        for (const auto &[trait, group] : m_places) {
            // One such process can be chance among many small places, but not in a large one.
            constexpr size_t largeShare = 8;
            if (group.size() * largeShare < burst.size() || std::ranges::none_of(group, isWitness))
                continue;
            for (const Process *each : group)
                ignored.remove(each->instance.get());
        }
        addPlaces(ignored);
        addMassExpiry(burst);
    }

    /// The most processes that were seen to fail together.
    ProcessGroup largestBurst() const
    {
        ProcessGroup timed = m_troubled;
        std::erase_if(timed, [this](const Process *each) {
            return electionBefore(each) || each->exit == Exit::Failed
                   || (!each->isLate
                       && (!each->ended.isExact() || (each->isSuperseded && !hasExpired(each))));
        });
        std::ranges::stable_sort(timed, {}, endOf);
        std::span<const Process *> window;
        qsizetype open = 0;
        for (auto first = timed.begin(), last = first; last != timed.end(); ++last) {
            open += needsCause(*last) ? 1 : 0;
            while (!areCloseInTime(**first, **last))
                open -= needsCause(*first++) ? 1 : 0;
            if (open > 0 && last - first >= std::ssize(window))
                window = {first, last + 1};
        }
        QSet<QString> hosts;
        for (const Process *each : window) {
            if (hasExpired(each))
                hosts.insert(each->instance->hostname());
        }
        return hosts.size() > 1 ? ProcessGroup(window.begin(), window.end()) : ProcessGroup();
    }

    qsizetype populationOf(const ProcessGroup &burst) const
    {
        const auto missing =
            std::ranges::count_if(burst, [](const Process *each) { return each->replacedAt == 0; });
        return std::max(std::ssize(m_fleet.healthy) + missing, std::ssize(burst));
    }

    /// Whether half of all processes failed, also without `local` and without the largest service.
    bool isMassLoss(ProcessGroup burst, const QSet<const PackedInstance *> &local) const
    {
        const qsizetype unaffected = populationOf(burst) - std::ssize(burst);
        std::erase_if(burst,
                      [&](const Process *each) { return local.contains(each->instance.get()); });
        const auto counts = countsByService(burst);
        if (counts.size() < HealthRules::minCauseServices
            || burst.size() <= HealthRules::minCauseProcesses)
            return false;
        const auto largest = std::max_element(counts.cbegin(), counts.cend());
        return std::ssize(burst) >= unaffected
               && std::ssize(burst) - *largest >= unaffected - healthyOf(largest.key());
    }

    qsizetype startsAfter(const Process &process) const
    {
        return process.isLate || process.instance->api == Api::V2
                   ? 0
                   : starts().end() - std::ranges::upper_bound(starts(), process.ended.revision);
    }

    static bool areCloseInTime(const Process &first, const Process &last)
    {
        return last.ended.earliest - first.ended.latest <= inMs(HealthRules::together + last.ttl);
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
            return lost >= HealthRules::minCauseProcesses || 2 * lost >= unproven;
        if (unproven == 0 || (trait.kind == Cause::Kind::Field && locationRank(trait.name) < 0))
            return unproven == 0;
        // Nor is one dead host a sign of a dead zone.
        QHash<QString, qsizetype> hosts;
        for (const Process *each : group)
            ++hosts[each->instance->hostname()];
        return lost > unproven && 2 * (lost - std::ranges::max(hosts)) > unproven;
    }

    /// Those that have no process left that is known to live, while others do.
    void findDeadPlaces()
    {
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
            std::erase_if(
                places, [this](const auto &each) { return !isPlausible(each.first, each.second); });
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
            for (auto &[trait, group] : places)
                group = withNeighbours(trait, group);
            m_places.merge(places);
        }
    }

    /// What only a dead service had, such as its version, does not explain its death.
    bool isPlausible(const Trait &trait, ProcessGroup group) const
    {
        // Jobs and previews end all the time, and one service that scales down can empty a host.
        std::erase_if(group, [this](const Process *each) {
            return each->isUsual && healthyOf(ServiceId::of(*each->instance)) == 0;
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
                              [this](const ServiceId &id) { return healthyOf(id) > 0; });
    }

    /// The one that explains most of the other processes; an empty group: none does.
    std::pair<Trait, ProcessGroup> bestPlace(const QSet<const PackedInstance *> &explained) const
    {
        const auto rank = [](const Trait &trait, const ProcessGroup &group) {
            return std::tuple(-std::ssize(group), trait.kind, size_t(locationRank(trait.name)));
        };
        std::pair<Trait, ProcessGroup> best;
        for (const auto &[trait, all] : m_places) {
            if (rank(trait, all) >= rank(best.first, best.second))
                continue;
            ProcessGroup rest = all;
            std::erase_if(rest, [&](const Process *each) {
                return explained.contains(each->instance.get());
            });
            if (rank(trait, rest) < rank(best.first, best.second) && isPlausible(trait, rest))
                best = {trait, rest};
        }
        return best;
    }

    const Fleet &m_fleet;
    ProcessGroup m_troubled;
    mutable std::optional<std::vector<qint64>> m_starts;
    std::map<Trait, ProcessGroup> m_places;
    std::set<const EtcdOutage *> m_provenOutages;
    std::map<Trait, int> m_unproven; ///< see isUnproven()
    mutable EpochMs m_validUntil = HealthClock::never;
    Explanation m_result;
};

} // namespace

void countNeighbours(Cause &cause)
{
    if (cause.kind != Cause::Kind::Field)
        return;
    const QString name = cause.where.section(u'=', 0, 0).section(u'.', -1).toLower();
    cause.neighbours =
        int(std::ranges::count_if(std::as_const(cause.members), [&](const Lifetime &each) {
            return std::ranges::count(traitsOf(*each.instance, cause.kind), name, &Trait::name)
                   == 0;
        }));
}

Explanation explain(const Fleet &fleet)
{
    return std::ranges::any_of(fleet.troubled, needsCause) ? CauseFinder(fleet).run()
                                                           : Explanation();
}

} // namespace EtcdRegistry
