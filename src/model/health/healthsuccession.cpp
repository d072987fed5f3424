// SPDX-License-Identifier: MIT
#include "model/health/healthmonitor.h"

#include "layout/layouts.h"
#include "layout/succession.h"

namespace EtcdRegistry {

// How the record of a service follows its keys to another layout.

/// The instance as it is read today; no value: no layout has its key any more.
static std::optional<Instance> currentReading(const Instance &stored,
                                              const QList<RegistryId> &listed)
{
    const Entry entry = entryOf(stored);
    const RegistryId registry = currentRegistry(stored.registry, entry, listed);
    const LayoutDescription *about = descriptionOf(registry);
    if (registry == stored.registry && (!about || about->isBuiltIn || !listed.contains(registry)))
        return stored;
    const Layout &layout = layoutOf(registry);
    if (!layout.has(entry.key) || !layout.owns(entry))
        return detectedRegistry(registry, entry).isNull() ? std::nullopt : std::optional(stored);
    Instance current = layout.decode(entry, registry.api(), {});
    current.hasTtl = stored.hasTtl;
    current.ttl = stored.ttl;
    return current;
}

/// For a service without keys whose registry is inferred differently now. Its minimum would not be
/// checked in the former one.
static ServiceId namesakeAmong(const std::map<ServiceId, ServiceId> &successors,
                               const QString &name)
{
    const auto same = std::ranges::find_if(
        successors, [&](const auto &each) { return each.second.name == name; });
    const ServiceId &neighbour = (same == successors.end() ? successors.begin() : same)->second;
    return {neighbour.registry, neighbour.nameSpace, name};
}

void HealthMonitor::handOver(const ServiceId &from, const ServiceId &to)
{
    Tracked &former = touch(from);
    Tracked &current = touch(to);
    // A minimum that cannot move stays, and so is reported.
    if (former.expectation != Expectation() && current.expectation == Expectation())
        expect(to, former.expectation);
    if (former.expectation != Expectation()
        && former.expectation.minimum <= current.expectation.minimum)
        expect(from, {});
    if (const Dismissal dismissal = std::exchange(former.dismissal, {}); !dismissal.isEmpty()) {
        Dismissal &both = current.dismissal;
        for (const AcceptedDeparture &each : dismissal.departures.all())
            both.departures.add(each);
        both.removedMinimum = std::max(both.removedMinimum, dismissal.removedMinimum);
        both.permanentKeys += dismissal.permanentKeys;
        m_changes.dismissals[from] = {};
        m_changes.dismissals[to] = both;
    }
}

void HealthMonitor::followDepartures()
{
    const QList<RegistryId> listed = m_listed.values();
    for (auto &[id, service] : m_services) {
        QList<Lifetime> &departures = service.past.departures;
        const auto stays = [&, own = id](const Lifetime &each) {
            const std::optional<Instance> current = currentReading(*each.instance, listed);
            return current && ServiceId::of(*current) == own;
        };
        if (departures.isEmpty() || id.registry.layout() == u"native"
            || (stays(departures.constFirst()) && stays(departures.constLast())))
            continue;
        std::map<ServiceId, ServiceRecord> moved;
        const Shortage stored = service.stored;
        for (const QList<Lifetime> all = std::exchange(departures, {}); Lifetime each : all) {
            const std::optional<Instance> current = currentReading(*each.instance, listed);
            const bool isStored =
                std::ranges::count(stored.departures, each.instance, &Lifetime::instance) > 0;
            // A loss that was observed or judged stands, even if a layout no longer lists its key.
            if (current ? ServiceId::of(*current) == id : each.ended.isExact() || isStored) {
                departures += each;
                continue;
            }
            if (!current)
                continue;
            service.stored.expected -= int(service.stored.departures.removeIf(
                [&](const Lifetime &other) { return other.instance == each.instance; }));
            each.instance = PackedInstancePtr(*current);
            ServiceRecord &record = moved[ServiceId::of(*current)];
            record.past.departures += each;
            if (isStored)
                record.stored.departures += each;
        }
        if (service.stored != stored)
            m_changes.shortages[id] = service.stored;
        for (auto &[to, record] : moved) {
            Tracked &current = touch(to);
            record.past.starts = service.past.starts;
            record.past.lastChange = service.past.lastChange;
            // A shortage knows its departures by their pointers, and those of the first past stay.
            if (current.stored.departures.isEmpty() && !record.stored.departures.isEmpty()) {
                record.stored.expected = stored.expected - int(stored.departures.size())
                                         + int(record.stored.departures.size());
                m_changes.shortages[to] = current.stored = record.stored;
                current.isRestored = true;
                std::swap(current.past, record.past);
            }
            current.past.merge(record.past);
            if (departures.isEmpty() && to.name == id.name && rowsOfService(m_rows, id).empty())
                handOver(id, to);
        }
        touch(id);
        m_needsSamples = true;
    }
}

/// For the minimums and dismissals of services that have neither a key nor a departure.
void HealthMonitor::followAnswers()
{
    const auto sampleOf = [this](const ServiceId &id, const Tracked &service) {
        if (const auto rows = rowsOfService(m_rows, id); !rows.empty())
            return rows.front().instance;
        return service.past.departures.isEmpty() ? PackedInstancePtr()
                                                 : service.past.departures.constLast().instance;
    };
    // For a layout and root: today's service for each one that it would have read. One that has
    // been split keeps its name, so that its minimum is reported instead of going to any of the
    // parts.
    using Successors = std::map<ServiceId, ServiceId>;
    std::map<std::pair<QString, std::optional<QString>>, Successors> known;
    const auto successors = [&](const QString &layout, const std::optional<QString> &root) {
        const auto [found, isNew] = known.try_emplace({layout, root});
        const LayoutDescription *former = descriptionOf(RegistryId(Api::V3, layout));
        for (auto each = m_services.cbegin(); isNew && former && each != m_services.cend();
             ++each) {
            const LayoutDescription *about = descriptionOf(each->first.registry);
            if (!about || (about->isBuiltIn && former->isBuiltIn)
                || !m_listed.contains(each->first.registry))
                continue;
            const PackedInstancePtr sample = sampleOf(each->first, each->second);
            const auto read = sample ? formerReading(*sample, layout, root) : std::nullopt;
            if (!read)
                continue;
            // If documents name the services, more of them may turn up in the past.
            const auto [to, isFirst] = found->second.emplace(ServiceId::of(*read), each->first);
            if (!isFirst || about->servicesField >= 0)
                to->second = {each->first.registry, to->second.nameSpace, read->service};
        }
        return &found->second;
    };
    for (const auto &[id, service] : m_services) {
        if ((service.expectation == Expectation() && service.dismissal.isEmpty())
            || sampleOf(id, service))
            continue;
        const Successors *byKeys = successors(id.registry.layout(), id.registry.root());
        const RegistryId byName = successorOf(id.registry);
        if (const auto found = byKeys->find(id); found != byKeys->end())
            handOver(id, found->second);
        else if (byName != id.registry && m_listed.contains(byName))
            handOver(id, {byName, id.nameSpace, id.name});
        else if (!byKeys->empty() && isInferred(id.registry) && !m_listed.contains(id.registry))
            handOver(id, namesakeAmong(*byKeys, id.name));
    }
    for (ExpectedService &entry : m_expected) {
        const auto isMeant = [&entry](const ServiceId &id) {
            return id.name == entry.name && entry.nameSpace.value_or(id.nameSpace) == id.nameSpace;
        };
        const Successors *byKeys = successors(entry.layout, entry.root);
        const auto found =
            std::ranges::find_if(*byKeys, [&](const auto &each) { return isMeant(each.first); });
        if (found == byKeys->end() || std::ranges::any_of(m_services, [&](const auto &each) {
                return isMeant(each.first) && entry.fits(each.first.registry)
                       && sampleOf(each.first, each.second);
            }))
            continue;
        entry.name = found->second.name;
        entry.nameSpace = found->second.nameSpace;
        entry.home = found->second.registry;
        entry.layout = entry.home.layout();
        entry.root = entry.home.root();
    }
}

} // namespace EtcdRegistry
