// SPDX-License-Identifier: MIT
#include "model/health/causes.h"

#include "base/jsonpath.h"
#include "layout/semantics.h"

#include <QHostAddress>

#include <set>
#include <span>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

using ProcessGroup = std::vector<const Process *>;

/// Something that processes can share. A field is named by the last part of its path, as frameworks
/// nest the same zone differently.
struct Trait
{
    Cause::Kind kind = Cause::Kind::Host;
    QString name{};
    QString value{};
    QString path{};

    bool operator<(const Trait &other) const
    {
        return std::tie(kind, name, value) < std::tie(other.kind, other.name, other.value);
    }
};

/// The narrowest first; -1: the field is not a location.
qsizetype locationRank(const QString &field)
{
    static const QStringList locations{u"node"_s,       u"nodename"_s, u"node_name"_s, u"rack"_s,
                                       u"zone"_s,       u"az"_s,       u"dc"_s,        u"idc"_s,
                                       u"datacenter"_s, u"region"_s};
    return locations.indexOf(field);
}

QString subnetOf(const QString &hostname)
{
    const QString bare =
        hostname.startsWith(u'[') ? hostname.mid(1, hostname.size() - 2) : hostname;
    const QHostAddress address(bare);
    if (address.isNull())
        return {};
    if (address.protocol() == QHostAddress::IPv4Protocol)
        return QHostAddress(address.toIPv4Address() & ~0xffU).toString() + "/24"_L1;
    return QHostAddress::parseSubnet(bare + "/64"_L1).first.toString() + "/64"_L1;
}

std::set<Trait> traitsOf(const PackedInstance &instance, Cause::Kind kind)
{
    std::set<Trait> traits;
    if (kind != Cause::Kind::Field) {
        const QString value =
            kind == Cause::Kind::Host ? instance.hostname() : subnetOf(instance.hostname());
        if (!value.isEmpty())
            traits.insert({kind, {}, value});
    } else if (const Result<Json::Fields> fields = Json::flattened(fieldsOf(instance))) {
        const QStringList columns = defaultColumns(instance.registry);
        for (const auto &[path, json] : *fields) {
            const QString name = path.sliced(path.lastIndexOf(u'.') + 1).toLower();
            const bool isKnown = locationRank(name) >= 0 || name == "version"_L1
                                 || columns.contains(path, Qt::CaseInsensitive);
            if (isKnown && json != "null" && json != "\"\"" && json != "{}")
                traits.insert({kind, name, Json::text(json), path});
        }
    }
    return traits;
}

QHash<ServiceId, qsizetype> countsByService(const ProcessGroup &group)
{
    QHash<ServiceId, qsizetype> counts;
    for (const Process *each : group)
        ++counts[ServiceId::of(*each->instance)];
    return counts;
}

bool needsCause(const Process *process)
{
    return process->isLate || (process->isOpenLoss() && !process->isSurplus);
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
        for (const PackedInstance *each : fleet.healthy)
            ++m_healthy[ServiceId::of(*each)];
    }

    Explanation run()
    {
        const ProcessGroup burst = largestBurst();
        const bool mayBeMassLoss = isMassLoss(burst, {});
        findOld(mayBeMassLoss ? burst : ProcessGroup());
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
        if (const ProcessGroup group = afterQuorumLoss(); isLargeEnough(group))
            add(Cause::Kind::Etcd, u"etcd"_s, group);
        return m_result;
    }

private:
    void add(Cause::Kind kind, const QString &where, const ProcessGroup &group, int count = 0)
    {
        Cause cause{.kind = kind, .where = where, .count = count};
        for (const Process *each : group) {
            if (!m_result.explained.contains(each->instance.get()))
                cause.members.append(*each);
            m_result.explained.insert(each->instance.get());
        }
        if (!cause.members.isEmpty())
            m_result.causes.append(cause);
    }

    void addPlaces(QSet<const PackedInstance *> ignored)
    {
        for (;;) {
            const auto [trait, group] = bestPlace(ignored += m_result.explained);
            if (group.empty())
                return;
            add(trait.kind, trait.path.isEmpty() ? trait.value : trait.path + u'=' + trait.value,
                m_places.extract(trait).mapped());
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

    /// The most processes that failed together.
    ProcessGroup largestBurst() const
    {
        ProcessGroup timed;
        std::vector<std::pair<qint64, const Process *>> untimed; // null: a replacement
        for (const Process *each : m_fleet.troubled) {
            if (each->isLate
                || (each->ended.isExact()
                    && (each->exit == Exit::Expired || !each->isSuperseded))) {
                timed.push_back(each);
            } else if (!each->isSuperseded
                       && (each->replacedAt == 0 || each->replacedAt > each->ended.revision)) {
                untimed.emplace_back(each->ended.revision, each);
                if (each->replacedAt != 0)
                    untimed.emplace_back(each->replacedAt, nullptr);
            }
        }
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
        // Without times, the steepest fall: a rollout replaces each process before the next goes.
        std::ranges::stable_sort(untimed, {}, [](const auto &each) { return each.first; });
        std::span<std::pair<qint64, const Process *>> fall;
        qsizetype depth = 0;
        qsizetype maxDepth = std::ssize(window);
        for (auto first = untimed.begin(), last = first; last != untimed.end(); ++last) {
            depth = std::max<qsizetype>(depth + (last->second ? 1 : -2), 0);
            if (depth == 0)
                first = last + 1;
            else if (depth > maxDepth)
                fall = {first, last + 1};
            maxDepth = std::max(maxDepth, depth);
        }
        ProcessGroup burst(window.begin(), fall.empty() ? window.end() : window.begin());
        for (const auto &[revision, process] : fall) {
            if (process)
                burst.push_back(process);
        }
        return burst;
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
               && std::ssize(burst) - *largest >= unaffected - m_healthy.value(largest.key());
    }

    /// Without times, the starts of today's processes serve as a clock. Only v3 has their order.
    void findOld(const ProcessGroup &massLoss)
    {
        QSet<qint64> returns;
        for (const Process *each : massLoss)
            returns.insert(each->replacedAt);
        for (const PackedInstance *each : m_fleet.healthy) {
            if (each->api == Api::V3 && !returns.contains(each->createRevision))
                m_starts.push_back(each->createRevision);
        }
        std::ranges::sort(m_starts);
        for (const Process *each : m_fleet.troubled) {
            const qsizetype newer = startsAfter(*each);
            if (each->missingAt == 0
                && each->ended.latest - each->ended.earliest > inMs(HealthRules::lossLifetime)
                && newer >= HealthRules::minCauseProcesses
                && 2 * newer > std::ssize(m_fleet.healthy))
                m_result.old.insert(each->instance.get());
        }
    }

    qsizetype startsAfter(const Process &process) const
    {
        return process.isLate || process.instance->api == Api::V2
                   ? 0
                   : m_starts.end() - std::ranges::upper_bound(m_starts, process.ended.revision);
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
        const qsizetype maxStarts = std::ssize(group) + std::ssize(m_starts) / 10;
        std::erase_if(group, [&](const Process *each) {
            return !areCloseInTime(*each, *last)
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
            for (const Process *each : m_fleet.troubled) {
                const bool isEvidence =
                    !each->isSuperseded && (each->replacedAt == 0 || each->exit == Exit::Expired);
                if (!isEvidence || m_result.old.contains(each->instance.get()))
                    continue;
                for (const Trait &trait : traitsOf(*each->instance, kind))
                    places[trait].push_back(each);
            }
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
                return !hasOtherValues.contains(each.first.name);
            });
            m_places.merge(places);
        }
    }

    /// What only a dead service had, such as its version, does not explain its death.
    bool isPlausible(const Trait &trait, ProcessGroup group) const
    {
        const bool isLocation = trait.kind != Cause::Kind::Field || locationRank(trait.name) >= 0;
        if (!isLocation)
            std::erase_if(group, [](const Process *each) { return each->isSurplus; });
        if (!isLargeEnough(group))
            return false;
        const auto services = countsByService(group);
        return trait.kind == Cause::Kind::Host || (isLocation && services.size() > 1)
               || std::any_of(services.keyBegin(), services.keyEnd(),
                              [this](const ServiceId &id) { return m_healthy.contains(id); });
    }

    /// The one that explains most of the other processes; an empty group: none does.
    std::pair<Trait, ProcessGroup> bestPlace(const QSet<const PackedInstance *> &explained) const
    {
        const auto rank = [](const Trait &trait, const ProcessGroup &group) {
            return std::tuple(-std::ranges::count(group, false, &Process::isSurplus), trait.kind,
                              size_t(locationRank(trait.name)));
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

    /// A new leader renews all leases once, so they expire a TTL later.
    ProcessGroup afterQuorumLoss() const
    {
        ProcessGroup group;
        for (const Process *each : m_fleet.troubled) {
            const auto follows = [each](EpochMs time) {
                const qint64 delay = inMs(HealthRules::together + each->ttl);
                return time <= each->ended.latest && each->ended.latest - time <= delay;
            };
            if (each->hasFailed() && !each->isSuperseded
                && !m_result.explained.contains(each->instance.get())
                && std::ranges::any_of(m_fleet.quorumLosses, follows))
                group.push_back(each);
        }
        return group;
    }

    const Fleet &m_fleet;
    QHash<ServiceId, qsizetype> m_healthy;
    std::vector<qint64> m_starts;
    std::map<Trait, ProcessGroup> m_places;
    Explanation m_result;
};

} // namespace

Explanation explain(const Fleet &fleet)
{
    return std::ranges::any_of(fleet.troubled, needsCause) ? CauseFinder(fleet).run()
                                                           : Explanation();
}

Cause restartCause(const Processes &processes, int restarts)
{
    Cause cause{.kind = Cause::Kind::Restarts, .count = restarts};
    QSet<QString> versions;
    for (const Process &each : processes) {
        if (each.isLooping) {
            cause.members.append(each);
            versions.insert(versionOf(*each.instance));
        }
    }
    if (versions.size() == 1)
        cause.where = *versions.cbegin();
    return cause;
}

} // namespace EtcdRegistry
