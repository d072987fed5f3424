// SPDX-License-Identifier: MIT
#include "model/health/causes.h"

#include "model/health/deadplaces.h"
#include "model/health/signsoflife.h"

#include <span>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

bool hasExpired(const Process *process)
{
    return process->isLate || process->exit == Exit::Expired;
}

bool isEvident(const Process *process)
{
    return process->isLate || provesFailure(process->exit);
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
        m_places = findDeadPlaces(m_fleet, m_troubled, m_provenOutages, m_result.validUntil);
        if (mayBeMassLoss) {
            // One large zone can hold half of all leases, and a mass expiry can empty a host.
            QSet<const PackedInstance *> local;
            for (int i = 0; i < 2; ++i) {
                for (const ProcessGroup place = bestPlace(m_fleet, m_places, local).second;
                     const Process *each : place)
                    local.insert(each->instance.get());
            }
            if (isMassLoss(burst, local))
                addMassLoss(burst);
        }
        addPlaces({});
        addOutages();
        addBursts();
        return m_result;
    }

private:
    const EtcdOutage *electionBefore(const Process *process) const
    {
        const EtcdOutage *outage = outageBefore(*process, m_fleet.outages);
        return outage && outage->isElection() ? outage : nullptr;
    }

    ProcessGroup unexplained() const
    {
        ProcessGroup rest = m_troubled;
        std::erase_if(rest, [this](const Process *each) {
            return wasDeployed(each) || m_result.explained.contains(each->instance.get());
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
            const auto [trait, group] = bestPlace(m_fleet, m_places, ignored);
            if (group.empty())
                return;
            const DeadPlace place = m_places.extract(trait).mapped();
            add({.kind = trait.kind,
                 .where = trait.path.isEmpty() ? trait.value : trait.path + u'=' + trait.value,
                 .placeSize = place.size},
                place.members);
        }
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
        for (const auto &[trait, place] : m_places) {
            const ProcessGroup &group = place.losses;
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
               && std::ssize(burst) - *largest >= unaffected - m_fleet.healthyOf(largest.key());
    }

    const Fleet &m_fleet;
    ProcessGroup m_troubled;
    DeadPlaces m_places;
    std::set<const EtcdOutage *> m_provenOutages;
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
