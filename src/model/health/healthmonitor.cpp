// SPDX-License-Identifier: MIT
#include "model/health/healthmonitor.h"

#include "layout/semantics.h"
#include "model/rows/servicestate.h"

#include <set>

namespace EtcdRegistry {

using namespace std::chrono_literals;

constexpr qsizetype maxDepartures = 50'000; ///< that are closed, in all services
constexpr qsizetype maxDeparturesPerService = 500;
constexpr qsizetype minDeparturesPerService = 20;

static bool showsLostInstances(const ServiceCounts &service)
{
    return service.downSince.isValid() || service.reasons.testFlag(Reason::Lost);
}

static Rows withLastInstances(const Rows &registered, const QList<ServiceCounts> &services)
{
    const auto isBefore = [](const Row &a, const Row &b) {
        return clusterLess(*a.instance, *b.instance);
    };
    Rows last;
    for (const ServiceCounts &service : services) {
        if (!showsLostInstances(service))
            continue;
        for (const Lifetime &each : service.missing.last(
                 std::min(service.missing.size(), HealthMonitor::maxLastInstances))) {
            Row &row = last.emplaceBack(Row{{}, InstanceState::Down});
            row.instance = each.instance;
            row.older = true;
        }
    }
    if (last.isEmpty())
        return registered;
    std::ranges::sort(last, isBefore);
    Rows rows;
    rows.reserve(registered.size() + last.size());
    auto next = registered.cbegin();
    for (const Row &row : std::as_const(last)) {
        const auto place = std::upper_bound(next, registered.cend(), row, isBefore);
        std::copy(std::exchange(next, place), place, std::back_inserter(rows));
        if (rows.isEmpty() || isBefore(rows.constLast(), row)) // else it is still registered
            rows.append(row);
    }
    std::copy(next, registered.cend(), std::back_inserter(rows));
    return rows;
}

HealthMonitor::Tracked &HealthMonitor::touch(const ServiceId &id)
{
    Tracked &service = m_services[id];
    service.review.validUntil = 0;
    m_isDirty = true;
    return service;
}

void HealthMonitor::setListed(RegistryId registry, bool isListed)
{
    if (isListed)
        m_listed.insert(registry);
    else
        m_listed.remove(registry);
    m_isDirty = m_needsExplanation = true;
}

void HealthMonitor::record(const Change &change, const Stamp &when, qint64 lastSeen)
{
    if (!isNews(change.kind) && !isGone(change.kind))
        return;
    const Instance &instance = *change.live.instance;
    const bool isRenamed = change.before && change.before->service != instance.service;
    const bool isReplaced =
        isRenamed
        || (change.before && !change.before->hostname.isEmpty() && instance.hostname.isEmpty()
            && isTextRecord(*PackedInstancePtr(instance)));
    if (isGone(change.kind) || isReplaced) {
        Instance last = isReplaced ? *change.before : instance;
        last.expires.reset();
        last.cutShort = {};
        ServicePast &past = touch(ServiceId::of(last)).past;
        Lifetime gone{.instance = PackedInstancePtr(last),
                      .began = past.starts.take(last.key),
                      .ended = when,
                      .lastSeen = lastSeen};
        gone.exit =
            exitOf(change.kind == Change::Kind::Forgotten ? Change::Kind::Gone : change.kind,
                   *gone.instance);
        if (last.api == Api::V3)
            gone.began.revision = last.createRevision;
        past.departures.append(gone);
    }
    ServicePast &past = touch(ServiceId::of(instance)).past;
    if (change.kind == Change::Kind::Joined || isRenamed)
        past.starts.insert(instance.key, when);
    if (!change.before || !isNoise(*change.before, instance))
        past.lastChange = when;
}

void HealthMonitor::recordQuorumLoss(EpochMs time)
{
    m_quorumLosses.removeIf([time](EpochMs each) {
        return time - each > inMs(HealthRules::lossLifetime) || each == time;
    });
    m_quorumLosses.append(time);
}

void HealthMonitor::rewind(RegistryId registry, qint64 revision, EpochMs now)
{
    for (auto &[id, service] : m_services) {
        for (Lifetime &each : service.past.departures) {
            if (id.registry == registry && each.ended.revision > revision
                && each.ended.latest <= now) {
                each.began.revision = -1;
                each.ended.revision = each.lastSeen = each.missingAt = 0;
                touch(id);
            }
        }
    }
}

void HealthMonitor::merge(const RecentPast &past, const HealthClock &clock)
{
    QHash<RegistryId, const RegistryPast *> latest;
    for (const RegistryPast &registry : past.registries) {
        latest.insert(registry.registry, &registry);
        m_firstRevisions.insert(registry.registry, registry.firstRevision);
        for (const auto &[id, stored] : registry.services) {
            ServicePast added = stored;
            added.departures.removeIf(
                [&](const Lifetime &each) { return past.testKeys.contains(each.instance->id()); });
            touch(id).past.merge(added);
        }
    }
    for (const RegistryPast *registry : std::as_const(latest)) {
        // With a margin for another program that was ahead of our recorder.
        if (!registry->observed.isEmpty())
            rewind(registry->registry, registry->lastRevision,
                   registry->observed.last().second - 1000);
    }
    for (auto &[id, service] : m_services) {
        if (const RegistryPast *registry = latest.value(id.registry))
            service.stats.addPast(service.past, registry->observed, clock);
    }
    for (const EpochMs time : past.quorumLosses)
        recordQuorumLoss(time);
    m_explainedAt = 0;
    m_isDirty = true;
}

void HealthMonitor::restore(const ServiceRecords &records)
{
    for (const auto &[id, shortage] : records.shortages) {
        Tracked &service = touch(id);
        service.past.merge({shortage.departures});
        service.stored = shortage;
        service.isRestored = true;
    }
    for (const auto &[id, expectation] : records.expectations)
        touch(id).expectation = expectation;
    for (const auto &[id, dismissal] : records.dismissals)
        touch(id).dismissal = dismissal;
    m_explainedAt = 0;
}

void HealthMonitor::dismiss(const ServiceId &id, const QList<Lifetime> &only)
{
    Tracked &service = touch(id);
    Dismissal &dismissal = service.dismissal;
    const bool isAbsent = rowsOfService(m_rows, id).empty();
    if (only.isEmpty() && dismissal.fingerprints.size() > 10 * maxDeparturesPerService)
        dismissal = {};
    for (const Lifetime &each :
         only.isEmpty() || isAbsent ? std::as_const(service.past.departures) : only) {
        if (each.exit != Exit::Running && ServiceId::of(*each.instance) == id) {
            dismissal.fingerprints.insert(each.fingerprint());
            dismissal.revision = std::max(dismissal.revision, each.instance->modRevision + 1);
        }
    }
    m_changes.dismissals[id] = dismissal;
    if (isAbsent && only.isEmpty() && service.expectation.minimum > 0)
        expect(id, {});
    m_explainedAt = 0;
}

void HealthMonitor::expect(const ServiceId &id, const Expectation &expectation)
{
    m_changes.expectations[id] = touch(id).expectation = expectation;
}

void HealthMonitor::setExpected(const ExpectedServices &entries)
{
    m_expected = entries;
    m_isDirty = true;
}

ResolvedExpectations HealthMonitor::trackExpected(const QList<ServiceCounts> &registered)
{
    if (m_expected.isEmpty())
        return {};
    QList<ServiceId> departed;
    for (const auto &[id, service] : m_services) {
        const bool isKnown =
            !service.past.departures.isEmpty() || service.expectation != Expectation();
        if (isKnown && m_listed.contains(id.registry) && !findService(registered, id))
            departed += id;
    }
    ResolvedExpectations resolved = resolveExpectations(m_expected, registered, departed);
    for (const auto &entry : resolved.services)
        m_services.try_emplace(entry.first);
    return resolved;
}

/// Reads only the documents that have changed.
void HealthMonitor::follow(const RowsUpdate &difference, const HealthClock &clock)
{
    std::pair<ServiceId, Tracked *> last;
    const auto count = [&](const Row &row, int delta) {
        if (const ServiceId id = ServiceId::of(*row.instance); !last.second || id != last.first)
            last = {id, &touch(id)};
        last.second->stats.countVersion(*row.instance, delta);
        if (row.ours && clock.bootNow - row.changed < 2s) // record() is not called for it
            last.second->past.lastChange = {0, clock.now, clock.now};
    };
    auto changed = difference.changed.cbegin();
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        const int index = difference.newIndexes[i];
        const bool hasChanged = changed != difference.changed.cend() && *changed == index;
        if (index < 0 || hasChanged)
            count(m_rows.at(i), -1);
        if (hasChanged)
            count(difference.rows.at(*changed++), 1);
    }
    for (const int index : difference.added)
        count(difference.rows.at(index), 1);
    m_rows = difference.rows;
}

void HealthMonitor::review(const ServiceId &id, Tracked &service, const HealthClock &clock)
{
    // v2 does not show when a key registered, so only their number can close stored losses.
    if (std::exchange(service.isRestored, false) && id.registry.api() == Api::V2) {
        qsizetype open = service.stored.expected - std::ssize(rowsOfService(m_rows, id));
        service.past.departures.removeIf(
            [&](const Lifetime &each) { return each.missingAt != 0 && --open < 0; });
    }
    service.review = reviewService(id, m_rows, service.past, service.dismissal,
                                   m_firstRevisions.value(id.registry), clock);
    m_needsExplanation = true;
}

void HealthMonitor::explainLosses(const Rows &rows, HealthClock &clock)
{
    constexpr qsizetype manyRows = 5000; // it may read all their documents
    if (!m_needsExplanation || (rows.size() > manyRows && clock.isWithin(m_explainedAt, 1s)))
        return;
    Fleet fleet{.quorumLosses = m_quorumLosses};
    for (const auto &[id, service] : m_services) {
        for (const Process &each : service.review.notable) {
            if ((each.isLate || each.hasFailed()) && !each.isLooping
                && (!service.review.trace.isJob || each.exit == Exit::Expired)
                && m_listed.contains(id.registry))
                fleet.troubled.push_back(&each);
        }
    }
    for (qsizetype i = 0; i < rows.size() && !fleet.troubled.empty(); ++i) {
        const Row &row = rows[i];
        // A permanent key says nothing about its host.
        if (row.instance->hasTtl && !row.ours && !row.isReplaced && row.state != InstanceState::Late
            && row.state != InstanceState::Expiring)
            fleet.healthy.push_back(row.instance.get());
    }
    m_explanation = explain(fleet);
    m_explainedAt = clock.now;
    m_needsExplanation = false;
}

/// Stores what the service is missing, and forgets old departures that no longer matter.
void HealthMonitor::remember(Tracked &service, ServiceCounts &verdict, const HealthClock &clock)
{
    QList<Lifetime> &departures = service.past.departures;
    if (departures.isEmpty() && service.stored.departures.isEmpty())
        return;
    Shortage shortage{verdict.missing.last(std::min(verdict.missing.size(), maxLastInstances)),
                      verdict.inTraffic + int(verdict.missing.size())};
    if (std::ranges::equal(shortage.departures, service.stored.departures, {}, &Lifetime::instance,
                           &Lifetime::instance)) {
        if (verdict.downSince.isValid() && verdict.inTraffic == 0
            && shortage.departures.size() == maxLastInstances)
            verdict.lost = std::max(verdict.lost, service.stored.expected - verdict.inTraffic);
    } else {
        for (Lifetime &each : shortage.departures)
            each.missingAt = service.review.lastRevision;
        m_changes.shortages[verdict.id()] = service.stored = shortage;
    }

    const qsizetype limit =
        std::clamp<qsizetype>(maxDepartures / std::ssize(m_services) + verdict.inTraffic,
                              minDeparturesPerService, maxDeparturesPerService);
    const auto isOutdated = [&](const Lifetime &each) {
        return clock.now - each.ended.latest > inMs(HealthRules::lossLifetime + 1h);
    };
    const auto isUnsettled = [](const Lifetime &each) {
        return !each.ended.isExact() && each.missingAt == 0;
    };
    const qsizetype closed = departures.size() - verdict.missing.size();
    const bool prunes = closed > 2 * limit
                        || std::ranges::count_if(departures, isOutdated)
                               > std::ranges::count_if(verdict.missing, isOutdated);
    // A loss that was reported must not turn old just because other processes restart.
    if (!prunes && (m_needsExplanation || std::ranges::none_of(verdict.missing, isUnsettled)))
        return;
    QSet<const PackedInstance *> missing;
    for (const Lifetime &each : std::as_const(verdict.missing))
        missing.insert(each.instance.get());
    for (Lifetime &each : departures) {
        if (missing.contains(each.instance.get()))
            each.missingAt = std::max<qint64>(service.review.lastRevision, 1);
    }
    if (prunes) {
        std::ranges::stable_sort(departures, {},
                                 [](const Lifetime &each) { return each.ended.revision; });
        qsizetype excess = closed - limit;
        departures.removeIf([&](const Lifetime &each) {
            return !missing.contains(each.instance.get()) && (excess-- > 0 || isOutdated(each));
        });
    }
    service.review.validUntil = 0;
}

/// A cause is shown for as long as it explains an alarm.
QList<Cause> HealthMonitor::causesOf(const QList<ServiceCounts> &services) const
{
    QList<Cause> causes = m_explanation.causes;
    QSet<const PackedInstance *> alarming;
    for (const ServiceCounts &service : services) {
        if (service.reasons.testFlag(Reason::Restarting))
            causes += m_services.at(service.id()).review.restarts.value_or(Cause());
        for (qsizetype i = 0; i < service.missing.size() && service.reasons.testFlag(Reason::Lost);
             ++i)
            alarming.insert(service.missing[i].instance.get());
    }
    for (Cause &cause : causes) {
        std::set<ServiceId> affected;
        for (const Lifetime &each : std::as_const(cause.members)) {
            if (cause.kind == Cause::Kind::Restarts || each.exit == Exit::Running
                || alarming.contains(each.instance.get()))
                affected.insert(ServiceId::of(*each.instance));
        }
        for (const ServiceId &id : affected) {
            if (const ServiceCounts *service = findService(services, id))
                (service->counts.downServices > 0 ? cause.down : cause.degraded).append(id);
        }
    }
    causes.removeIf(
        [](const Cause &each) { return each.down.isEmpty() && each.degraded.isEmpty(); });
    std::ranges::stable_sort(causes, {}, [](const Cause &each) { return each.down.isEmpty(); });
    return causes;
}

void HealthMonitor::dropOldestAbsent()
{
    std::vector<std::pair<EpochMs, ServiceId>> absent;
    for (const auto &[id, service] : m_services) {
        if (!service.review.hasKeys && service.review.validUntil != 0
            && service.review.testProcesses == 0 && !service.review.notable.empty()
            && service.expectation == Expectation())
            absent.emplace_back(-service.review.notable.back().ended.latest, id);
    }
    std::ranges::sort(absent, {}, [](const auto &each) { return each.first; });
    for (size_t i = maxAbsentServices; i < absent.size(); ++i) {
        m_services.erase(absent[i].second);
        m_changes.shortages[absent[i].second] = {};
    }
}

RowsUpdate HealthMonitor::update(const Rows &before, const Rows &registered, HealthClock clock)
{
    const bool isSameBase = before.constData() == m_rows.constData();
    RowsUpdate update = updateOf(m_rows, registered);
    follow(update, clock);
    if (std::ssize(m_services) > update.services.size() + maxAbsentServices)
        dropOldestAbsent();
    const ResolvedExpectations expected = trackExpected(update.services);

    Rows rows = registered;
    for (auto &[id, service] : m_services) {
        if (!m_listed.contains(id.registry))
            continue;
        if (clock.now >= service.review.validUntil || (m_isDirty && service.review.dependsOnOthers))
            review(id, service, clock);
        clock.nextChange = std::min(clock.nextChange, service.review.validUntil);
        if (service.review.replacedKeys.isEmpty())
            continue;
        for (const Row &row : rowsOfService(registered, id)) {
            if (service.review.replacedKeys.contains(row.instance->key()))
                rows[&row - registered.constData()] = {row, InstanceState::Alive, row.ours,
                                                       row.reach, true};
        }
    }
    explainLosses(rows, clock);

    const QList<ServiceCounts> present = rows.constData() == registered.constData()
                                             ? update.services
                                             : updateOf(rows, rows).services;
    auto next = present.cbegin();
    QList<ServiceId> dormant;
    QList<ServiceCounts> services;
    services.reserve(std::ssize(m_services));
    for (auto each = m_services.begin(); each != m_services.end();) {
        auto &[id, service] = *each;
        const bool isPresent = next != present.cend() && next->id() == id;
        ServiceCounts verdict =
            isPresent ? *next++ : ServiceCounts{id.nameSpace, id.name, {}, id.registry};
        const bool isInFile = expected.services.contains(id);
        if (isPresent || isInFile || m_listed.contains(id.registry)) {
            service.stats.lastChange = service.past.lastChange;
            service.stats.addSample(service.review.trace.running + service.review.testProcesses,
                                    minuteOf(clock.bootNow));
            verdict.stats = service.stats;
            verdict.expectation = isInFile ? expected.services.at(id) : service.expectation;
            const bool isShown = judgeService(verdict, service.review, m_explanation, clock);
            remember(service, verdict, clock);
            if (isShown)
                services.append(std::move(verdict));
            else if (verdict.expectation.isOptional)
                dormant.append(id);
        }
        const bool isUnused = !isPresent && !isInFile && service.past.departures.isEmpty()
                              && service.expectation == Expectation()
                              && service.dismissal.revision == 0;
        each = isUnused ? m_services.erase(each) : std::next(each);
    }

    if (const Rows shown = withLastInstances(rows, services);
        !isSameBase || shown.constData() != registered.constData())
        update = updateOf(before, shown);
    for (ServiceCounts &service : services) {
        if (const ServiceCounts *shown =
                showsLostInstances(service) ? findService(update.services, service.id()) : nullptr)
            service.counts.of = shown->counts.of;
        update.counts.downServices += service.counts.downServices;
        update.counts.shortServices += service.counts.shortServices;
    }
    update.registered = rows;
    update.dormant = dormant;
    update.ambiguities = expected.ambiguities;
    update.causes = causesOf(services);
    update.services = std::move(services);
    m_nextUpdate = clock.nextChange;
    m_isDirty = false;
    return update;
}

} // namespace EtcdRegistry
