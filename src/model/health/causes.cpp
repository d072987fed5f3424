// SPDX-License-Identifier: MIT
#include "model/health/causes.h"

#include "model/health/traits.h"

#include <set>
#include <span>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

using ProcessGroup = std::vector<const Process *>;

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

    void addOutages()
    {
        std::map<const EtcdOutage *, ProcessGroup, std::greater<>> groups;
        for (const Process *each : m_troubled) {
            const bool wasDeployed =
                each->replacedAt != 0 && each->replacedAt < each->ended.revision;
            if (const EtcdOutage *outage = outageBefore(*each, m_fleet.outages);
                outage && !each->isSuperseded && !wasDeployed
                && !m_result.explained.contains(each->instance.get()))
                groups[outage].push_back(each);
        }
        const auto isOpenExpiry = [](const Process *each) {
            return each->isOpenLoss() && each->exit == Exit::Expired;
        };
        for (const auto &[outage, group] : groups) {
            if (!isLargeEnough(group)
                && !(outage->isElection() && std::ranges::any_of(group, isOpenExpiry)))
                continue;
            add(Cause::Kind::Etcd, u"etcd"_s, group);
            m_result.causes.last().isElection = outage->isElection();
        }
    }

    /// An election expires keys at random, which can empty a place. It is only taken for dead if
    /// the election spared its registries elsewhere, or if it stays empty against the odds.
    bool isEmptiedByElection(const ProcessGroup &place)
    {
        constexpr double maxExpectedPlaces = 0.01;
        const EtcdOutage *election = electionBefore(place.front());
        const auto follows = [&](const Process *each) { return electionBefore(each) == election; };
        if (!election || !std::ranges::all_of(place, follows))
            return false;
        const Process *last =
            std::ranges::max(place, {}, [](const Process *each) { return each->ended.latest; });
        const EpochMs settled = last->ended.latest + inMs(HealthRules::together);
        const bool isEarly = m_fleet.now < settled;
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
            m_result.validUntil = std::min(m_result.validUntil, settled);
        return isEarly || expected > maxExpectedPlaces;
    }

    void add(Cause::Kind kind, const QString &where, const ProcessGroup &group, int count = 0)
    {
        Cause cause{.kind = kind, .where = where, .count = count};
        cause.isConfirmed = kind == Cause::Kind::Etcd || std::ranges::any_of(group, isEvident);
        for (const Process *each : group) {
            if (m_result.explained.contains(each->instance.get()))
                continue;
            cause.members.append(*each);
            m_result.explained.insert(each->instance.get(), cause.isConfirmed);
        }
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
            add(trait.kind, trait.path.isEmpty() ? trait.value : trait.path + u'=' + trait.value,
                withReplaced(trait, m_places.extract(trait).mapped()));
        }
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
        add(Cause::Kind::Etcd, u"etcd"_s, burst, int(populationOf(burst)));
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
        std::ranges::stable_sort(timed, {}, [](const Process *each) { return each->ended.latest; });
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

    void keepLastBurst(ProcessGroup &group) const
    {
        const Process *last = std::ranges::max(group, {}, [this](const Process *each) {
            return std::pair(-startsAfter(*each), each->ended.latest);
        });
        const qsizetype maxStarts = std::ssize(group) + std::ssize(starts()) / 10;
        std::erase_if(group, [&](const Process *each) {
            // What had gone before the others missed a heartbeat was an earlier change.
            const bool wasEarlier = !each->ended.isExact() && last->ended.isExact()
                                    && last->ended.latest - each->ended.latest > last->ttl.count();
            return !areCloseInTime(*each, *last) || wasEarlier
                   || (!each->ended.isExact()
                       && startsAfter(*each) - startsAfter(*last) > maxStarts);
        });
    }

    /// Those that have no healthy process left, while others do.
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
            QSet<QString> hasOtherValues;
            for (auto each = m_fleet.healthy.begin();
                 each != m_fleet.healthy.end() && !places.empty(); ++each) {
                for (const Trait &trait : traitsOf(**each, kind)) {
                    places.erase(trait);
                    hasOtherValues.insert(trait.name);
                }
            }
            std::erase_if(places, [&](const auto &each) {
                return !hasOtherValues.contains(each.first.name)
                       || isEmptiedByElection(each.second);
            });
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
    Explanation m_result;
};

} // namespace

Explanation explain(const Fleet &fleet)
{
    return std::ranges::any_of(fleet.troubled, needsCause) ? CauseFinder(fleet).run()
                                                           : Explanation();
}

} // namespace EtcdRegistry
