// SPDX-License-Identifier: MIT
#include "model/rows/servicetracker.h"
#include "layout/layouts.h"
#include "layout/servicenames.h"
#include "layout/valuerules.h"

#include <algorithm>
#include <span>

namespace EtcdRegistry {

namespace {

QDateTime timeAfter(const QDateTime &time, std::chrono::seconds span)
{
    return time.addSecs(span.count());
}

std::span<const Row> rowsOfService(const Rows &rows, const ServiceId &id)
{
    const auto serviceOf = [](const Row &row) { return ServiceId::of(*row.instance); };
    const Row *const end = rows.constData() + rows.size();
    const Row *const first =
        std::ranges::lower_bound(rows.constData(), end, id, std::less(), serviceOf);
    return {first, std::ranges::upper_bound(first, end, id, std::less(), serviceOf)};
}

/// Whether one key registers several services, whose names together are Instance::service.
bool hasSharedKeys(RegistryId registry)
{
    const LayoutDescription *layout = descriptionOf(registry);
    return layout && layout->servicesField >= 0;
}

/// A node that has no services, as while it starts or stops, is listed under its own name.
bool offersService(const Instance &instance)
{
    return isInTraffic(instance)
           && !(hasSharedKeys(instance.registry) && instance.key.endsWith(u'/' + instance.service));
}

/// Whether keys with other combinations of services offer all that this one did.
bool isServedElsewhere(const ServiceId &id, const Rows &rows)
{
    return hasSharedKeys(id.registry)
           && std::ranges::all_of(id.name.split(serviceSeparator), [&](const QString &name) {
                  return std::ranges::any_of(rows, [&](const Row &row) {
                      return row.instance->registry == id.registry && isInTraffic(*row.instance)
                             && hasName(*row.instance, name);
                  });
              });
}

bool serviceLacksWeight(const ServiceCounts &service, const Rows &rows)
{
    const LayoutDescription *layout = descriptionOf(service.registry);
    if (!layout || !layout->weight.needsPositiveSum)
        return false;
    PackedInstances instances;
    for (const Row &row : rowsOfService(rows, service.id()))
        instances += row.instance;
    return lacksWeight(instances);
}

bool isRowBefore(const Row &a, const Row &b)
{
    return clusterLess(*a.instance, *b.instance);
}

InstancePtr withoutDeadline(Instance instance)
{
    instance.expires.reset();
    instance.cutShort = {};
    return std::make_shared<const Instance>(std::move(instance));
}

} // namespace

void ServiceTracker::setListed(RegistryId registry, bool isListed)
{
    if (isListed)
        m_listed.insert(registry);
    else
        m_listed.remove(registry);
    m_isDirty = true;
}

void ServiceTracker::record(const Change &change, const QDateTime &now)
{
    if (change.kind == Change::Kind::Renewed || change.kind == Change::Kind::DeadlineRead)
        return;
    const InstancePtr &before = isGone(change.kind) ? change.live.instance : change.before;
    const bool wasIn = before && offersService(*before);
    const bool isIn = !isGone(change.kind) && offersService(*change.live.instance);
    if (wasIn && isIn && before->service == change.live.instance->service)
        return;
    if (isIn)
        arrive(*change.live.instance);
    if (wasIn) {
        const ServiceId id = ServiceId::of(*before);
        const bool isRenamed = id.name != change.live.instance->service;
        History &history = m_histories[id];
        (change.kind == Change::Kind::Expired ? history.expired : history.left)
            .append({before, now, isRenamed ? Change::Kind::Left : change.kind});
        m_touched.insert(id);
    }
}

void ServiceTracker::arrive(const Instance &instance)
{
    m_isDirty |= hasSharedKeys(instance.registry); // see isServedElsewhere()
    const auto found = m_histories.find(ServiceId::of(instance));
    if (found == m_histories.end())
        return;
    History &history = found->second;
    history.left.clear();
    if (!history.expired.isEmpty()) {
        const auto same = std::ranges::find_if(history.expired, [&](const Departure &each) {
            return each.instance->key == instance.key;
        });
        history.expired.removeAt(same == history.expired.end() ? 0
                                                               : same - history.expired.begin());
    }
    m_touched.insert(found->first);
}

void ServiceTracker::restore(const ServiceRecords &records)
{
    for (const auto &[id, outage] : records.outages)
        m_histories.try_emplace(id, History{.outage = outage});
    m_minimums.insert(records.minimums.begin(), records.minimums.end());
    m_isDirty = true;
}

void ServiceTracker::adopt(QList<InstancePtr> lastInstances, const TimeBounds &when)
{
    lastInstances.removeIf([](const InstancePtr &each) { return !offersService(*each); });
    if (lastInstances.isEmpty() || when.isExact() || !when.latest.isValid()) // it was seen live
        return;
    const ServiceId id = ServiceId::of(*lastInstances.constFirst());
    History &history = m_histories[id];
    if (!history.left.isEmpty() || !history.expired.isEmpty()
        || (history.outage.since.isValid() && history.outage.since > when.earliest))
        return;
    m_changes.outages[id] = history.outage = {when.latest, int(lastInstances.size()),
                                              lastInstances.mid(0, maxLastInstances), when};
    m_isDirty = true;
}

void ServiceTracker::dismiss(const ServiceId &service, const Rows &registered)
{
    m_histories.erase(service);
    m_changes.outages[service] = {};
    if (rowsOfService(registered, service).empty())
        setMinimum(service, 0);
    m_isDirty = true;
}

void ServiceTracker::setMinimum(const ServiceId &service, int minimum)
{
    if (minimum > 0)
        m_minimums[service] = minimum;
    else
        m_minimums.erase(service);
    m_changes.minimums[service] = minimum;
    m_isDirty = true;
}

bool ServiceTracker::isUpdateDue(const QDateTime &now) const
{
    return m_isDirty || !m_touched.empty() || (m_nextReview.isValid() && now >= m_nextReview);
}

ServiceRecords ServiceTracker::takeChanges()
{
    return std::exchange(m_changes, {});
}

RowsUpdate ServiceTracker::update(const Rows &before, const Rows &registered, const QDateTime &now)
{
    if (std::exchange(m_isDirty, false) || (m_nextReview.isValid() && now >= m_nextReview)) {
        m_nextReview = {};
        for (const auto &[id, history] : m_histories)
            m_touched.insert(m_touched.end(), id);
    }
    for (const ServiceId &id : std::exchange(m_touched, {})) {
        const auto found = m_histories.find(id);
        if (found == m_histories.end() || !m_listed.contains(id.registry))
            continue;
        History &history = found->second;
        review(id, history, registered, now);
        if (history.expired.isEmpty() && history.left.isEmpty() && !history.outage.since.isValid())
            m_histories.erase(found);
    }
    dropOldestOutages();
    RowsUpdate update = updateOf(before, withLastInstances(registered));
    update.registered = registered;
    assess(update);
    return update;
}

void ServiceTracker::review(const ServiceId &id, History &history, const Rows &registered,
                            const QDateTime &now)
{
    const auto serves = [](const Row &row) { return !row.ours && isInTraffic(*row.instance); };
    const bool isUp = std::ranges::any_of(rowsOfService(registered, id), serves)
                      || isServedElsewhere(id, registered);
    if (isUp && history.outage.since.isValid()) {
        m_changes.outages[id] = history.outage = {};
        history.graceEnd = {};
    } else if (!isUp && !history.outage.since.isValid()) {
        beginOutage(id, history);
    }
    if (history.graceEnd.isValid() && now >= history.graceEnd)
        history.graceEnd = {};
    wakeAt(history.graceEnd);
    for (const auto &[list, window] :
         {std::pair(&history.expired, lossWindow), std::pair(&history.left, shutdownWindow)}) {
        while (!list->isEmpty() && now >= timeAfter(list->constFirst().time, window))
            list->removeFirst();
        // At most once a second, as every history is reviewed then
        if (!list->isEmpty())
            wakeAt(std::max(timeAfter(list->constFirst().time, window), now.addSecs(1)));
    }
}

void ServiceTracker::beginOutage(const ServiceId &id, History &history)
{
    QList<Departure> last = history.expired;
    // Instances that left cleanly before a crash were scaled down or replaced.
    for (const Departure &each : std::as_const(history.left)) {
        if (history.expired.isEmpty() || each.how != Change::Kind::Left
            || each.time >= history.expired.constFirst().time)
            last.append(each);
    }
    if (last.isEmpty())
        return;
    std::ranges::stable_sort(last, std::greater(), &Departure::time);
    const Departure &latest = last.constFirst();
    history.outage = {.since = latest.time, .was = int(last.size())};
    for (qsizetype i = 0; i < std::min(last.size(), maxLastInstances); ++i)
        history.outage.instances.append(withoutDeadline(*last.at(i).instance));
    if (latest.how == Change::Kind::Left && history.expired.isEmpty())
        history.graceEnd = timeAfter(latest.time, restartGrace);
    m_changes.outages[id] = history.outage;
}

void ServiceTracker::dropOldestOutages()
{
    if (m_histories.size() <= maxOutages)
        return;
    std::vector<std::pair<QDateTime, ServiceId>> outages;
    for (const auto &[id, history] : m_histories) {
        if (history.outage.since.isValid())
            outages.emplace_back(history.outage.since, id);
    }
    if (outages.size() <= maxOutages)
        return;
    std::ranges::sort(outages, std::greater(), &std::pair<QDateTime, ServiceId>::first);
    for (size_t i = maxOutages; i < outages.size(); ++i) {
        m_histories.erase(outages[i].second);
        m_changes.outages[outages[i].second] = {};
    }
}

Rows ServiceTracker::withLastInstances(const Rows &registered) const
{
    Rows last;
    for (const auto &[id, history] : m_histories) {
        if (history.graceEnd.isValid() || !m_listed.contains(id.registry))
            continue;
        for (const InstancePtr &instance : history.outage.instances)
            last.append({LiveInstance{.instance = instance, .older = true}, InstanceState::Down});
    }
    if (last.isEmpty())
        return registered;
    std::ranges::sort(last, isRowBefore);
    Rows rows;
    rows.reserve(registered.size() + last.size());
    auto next = registered.cbegin();
    for (const Row &row : std::as_const(last)) {
        const auto place = std::upper_bound(next, registered.cend(), row, isRowBefore);
        std::copy(std::exchange(next, place), place, std::back_inserter(rows));
        if (rows.isEmpty() || isRowBefore(rows.constLast(), row)) // else it is still registered
            rows.append(row);
    }
    std::copy(next, registered.cend(), std::back_inserter(rows));
    return rows;
}

void ServiceTracker::assess(RowsUpdate &update) const
{
    QList<ServiceCounts> &services = update.services;
    const auto entryOf = [&services](const ServiceId &id) -> ServiceCounts & {
        const auto at = std::ranges::lower_bound(services, id, std::less(), &ServiceCounts::id)
                        - services.begin();
        if (at == services.size() || services.at(at).id() != id)
            services.insert(at, {id.nameSpace, id.name, {}, id.registry});
        return services[at];
    };
    for (const auto &[id, minimum] : m_minimums) {
        if (m_listed.contains(id.registry))
            entryOf(id).minimum = minimum;
    }
    QSet<ServiceId> excused; // restarting, or served under other names
    for (const auto &[id, history] : m_histories) {
        const bool hasOutage = history.outage.since.isValid();
        if (!m_listed.contains(id.registry) || (!hasOutage && history.expired.isEmpty()))
            continue;
        ServiceCounts &service = entryOf(id);
        if (history.graceEnd.isValid() || (!hasOutage && service.counts.rows() == 0))
            excused.insert(id);
        if (!history.graceEnd.isValid()) {
            service.downSince = history.outage.since;
            service.wentDown = history.outage.unobserved;
            service.lost = hasOutage ? history.outage.was : int(history.expired.size());
        }
    }
    for (ServiceCounts &service : services) {
        StateCounts &counts = service.counts;
        counts.downServices = service.downSince.isValid()
                              || (service.inTraffic == 0 && !excused.contains(service.id()));
        service.lacksWeight = serviceLacksWeight(service, update.registered);
        counts.shortServices =
            counts.downServices == 0
            && (service.lost > 0 || service.inTraffic < service.minimum || service.lacksWeight);
        update.counts.downServices += counts.downServices;
        update.counts.shortServices += counts.shortServices;
    }
}

void ServiceTracker::wakeAt(const QDateTime &time)
{
    if (time.isValid() && (!m_nextReview.isValid() || time < m_nextReview))
        m_nextReview = time;
}

} // namespace EtcdRegistry
