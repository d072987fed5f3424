// SPDX-License-Identifier: MIT
#include "model/health/healthmonitor.h"

#include "base/keyvalues.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"
#include "layout/semantics.h"
#include "model/base/thismachine.h"
#include "model/health/incidents.h"
#include "model/health/judgement.h"
#include "model/health/ownership.h"
#include "model/health/samples.h"
#include "model/rows/servicestate.h"

namespace EtcdRegistry {

using namespace std::chrono_literals;

constexpr qsizetype maxDepartures = 50'000; ///< that are closed, in all services
constexpr qsizetype maxDeparturesPerService = 500;

static bool showsLostInstances(const ServiceCounts &service)
{
    return service.counts.questions == 0
           && (service.downSince.isValid() || service.reasons.testFlag(Reason::Lost));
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
            row.isShared = each.isShared;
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
    const auto [place, isNew] = m_services.try_emplace(id);
    Tracked &service = place->second;
    m_hasNewServices |= isNew;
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
    m_isDirty = m_needsExplanation = m_mayHaveMoved = true;
}

void HealthMonitor::record(const Change &change, const Stamp &when, qint64 lastSeen)
{
    const auto pastOf = [&](const ServiceId &id) -> ServicePast & {
        m_needsSamples |= !when.isExact();
        return touch(id).past;
    };
    if (Lifetime *ended =
            recordEvent(pastOf, change.kind, *change.live.instance, change.before.get(), when))
        ended->lastSeen = lastSeen;
}

void HealthMonitor::addClaims(const KeyClaims &keys)
{
    restore({.claims = keys});
    m_changes.claims += keys;
}

void HealthMonitor::recordOutage(const EtcdOutage &outage)
{
    m_cluster.outages.removeIf([&](const EtcdOutage &each) {
        return outage.ended - each.ended > inMs(HealthRules::memory);
    });
    addOutage(m_cluster.outages, outage);
    m_isDirty = m_needsExplanation = true;
    // Keys may have expired before the election was noticed, and then seemed to restart.
    for (auto &[id, service] : m_services) {
        if (service.review.restarts)
            touch(id);
    }
}

/// Only the whole cluster shows that leases were revoked, so their services are reviewed again.
void HealthMonitor::reviewRevocations(const HealthClock &clock)
{
    if (!m_needsExplanation || m_cluster.outages.isEmpty())
        return;
    ProcessGroup suspects;
    for (const auto &[id, service] : m_services) {
        for (const Process &each : service.review.notable) {
            if (mayBeRevoked(each, m_cluster.outages))
                suspects.push_back(&each);
        }
    }
    const QList<TimeSpan> found = findRevocations(suspects);
    if (found.isEmpty())
        return;
    m_cluster.revocations += found;
    QSet<ServiceId> affected;
    for (const Process *each : suspects)
        affected.insert(ServiceId::of(*each->instance));
    for (const ServiceId &id : std::as_const(affected))
        review(id, m_services.at(id), clock);
}

void HealthMonitor::rewind(RegistryId registry, qint64 revision, EpochMs now)
{
    for (auto &[id, service] : m_services) {
        for (Lifetime &each : service.past.departures) {
            if (id.registry == registry && each.ended.revision > revision
                && each.ended.latest <= now) {
                each.began.revision = -1;
                each.ended.revision = each.lastSeen = each.checkpoint = 0;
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
        m_cluster.firstRevisions.insert(registry.registry, registry.firstRevision);
        for (const auto &[id, stored] : registry.services)
            touch(id).past.merge(stored);
    }
    m_cluster.testJoins = past.testJoins;
    m_recording = past.recording;
    for (const RegistryId registry : past.abandoned)
        forgetShared(registry);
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
    for (const EtcdOutage &outage : past.outages)
        recordOutage(outage);
    m_explainedAt = 0;
    m_isDirty = m_needsSamples = m_mayHaveMoved = m_hasNewPast = true;
}

/// The departures that only a shared history has shown.
void HealthMonitor::forgetShared(RegistryId registry)
{
    for (auto &[id, service] : m_services) {
        const auto isShared = std::mem_fn(&Lifetime::isShared);
        if (id.registry != registry || service.past.departures.removeIf(isShared) == 0)
            continue;
        service.stored.expected -= int(service.stored.departures.removeIf(isShared));
        touch(id);
    }
}

Stamp HealthMonitor::startOf(const PackedInstance &instance) const
{
    const auto service = m_services.find(ServiceId::of(instance));
    return service == m_services.end() || service->second.past.starts.isEmpty()
               ? Stamp()
               : service->second.past.starts.value(instance.key());
}

void HealthMonitor::restore(const ServiceRecords &records)
{
    m_mayHaveMoved |= !records.shortages.empty();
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
    m_cluster.ownExits = records.ownExits.value_or(m_cluster.ownExits);
    m_hasOwnNews |= records.ownExits.has_value();
    for (const auto &[key, own] : keyValues(records.claims)) {
        if (!m_cluster.claims.contains(key, own)) {
            m_cluster.claims.insert(key, own);
            m_hasOwnNews = true;
        }
    }
    m_isDirty |= m_hasOwnNews;
    if (!records.isEmpty())
        m_explainedAt = 0;
}

/// Reads only the documents that have changed.
void HealthMonitor::follow(const RowsUpdate &difference)
{
    std::pair<ServiceId, Tracked *> last;
    const auto count = [&](const Row &row, int delta) {
        if (const ServiceId id = ServiceId::of(*row.instance); !last.second || id != last.first)
            last = {id, &touch(id)};
        last.second->stats.countVersion(*row.instance, delta);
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

/// v2 does not show when a key registered, so only their number can close stored losses. A test
/// closes none, and its mark may be read after its key.
void HealthMonitor::closeStoredLosses(const ServiceId &id, Tracked &service) const
{
    auto &[losses, keys, needed] = service.closed;
    if (std::exchange(service.isRestored, false) && id.registry.api() == Api::V2) {
        service.closed = {.needed = service.stored.expected};
        for (const Row &row : rowsOfService(m_rows, id))
            keys += row.instance;
        for (const Lifetime &each : std::exchange(service.past.departures, {})) {
            const bool isClosed = each.checkpoint != 0 && needed <= keys.size();
            needed -= each.checkpoint != 0 && !isClosed ? 1 : 0;
            (isClosed ? losses : service.past.departures) += each;
        }
    }
    if (losses.isEmpty()) {
        keys.clear();
        return;
    }
    const auto isReal = [this](const PackedInstancePtr &key) {
        return !ownershipOf({key}, m_cluster).isTest;
    };
    for (const qsizetype real = std::ranges::count_if(std::as_const(keys), isReal);
         needed > real && !losses.isEmpty(); --needed)
        service.past.merge({{losses.takeFirst()}});
}

void HealthMonitor::review(const ServiceId &id, Tracked &service, const HealthClock &clock)
{
    closeStoredLosses(id, service);
    // Its start may not be known, but a process that follows an absence must prove itself.
    for (const Row &row :
         service.stored.isAbsence() ? rowsOfService(m_rows, id) : std::span<const Row>()) {
        if (Stamp &start = service.past.starts[row.instance->key()]; start.latest == 0)
            start.latest = clock.now;
    }
    m_pasts.insert(id, service.past);
    const ServiceReview before =
        std::exchange(service.review, reviewService(id, m_rows, service, m_cluster, clock));
    if (service.review.symptoms.lacksLeader && before.hasKeys)
        service.review.leaderLostAt = before.symptoms.lacksLeader ? before.leaderLostAt : clock.now;
    if (!service.review.symptoms.stopped.isEmpty()) {
        const auto orNow = [&](EpochMs time) { return time != 0 ? time : clock.now; };
        service.review.stoppedAt =
            std::min(orNow(before.stoppedAt), orNow(service.past.lastChange.latest));
    }
    m_needsExplanation = true;
}

/// v2 has no past from which to learn what is usual.
void HealthMonitor::sampleStarts()
{
    ClusterEvents events;
    if (std::ranges::all_of(m_services,
                            [](const auto &each) { return each.second.past.departures.isEmpty(); }))
        return;
    QList<ServiceId> services;
    for (auto &[id, service] : m_services) {
        if (id.registry.api() != Api::V3)
            continue;
        const int number = int(services.size());
        const auto add = [&](const Lifetime &each, qint64 start) {
            if (ownershipOf(each, m_cluster).wasRegistered)
                return;
            events.push_back({start, true, number, addressHash(*each.instance)});
            if (each.exit != Exit::Running)
                events.push_back({each.ended.revision, false, number, addressHash(*each.instance)});
        };
        for (const Lifetime &each : std::as_const(service.past.departures)) {
            add(each, each.began.revision);
            service.review.validUntil = 0;
        }
        for (const Row &row : rowsOfService(m_rows, id))
            add({row.instance}, row.instance->createRevision);
        services += id;
    }
    std::ranges::sort(events, {}, [](const ClusterEvent &each) {
        return std::tuple(each.revision, each.isStart, each.service);
    });
    m_cluster.samples = startSamples(events);
    m_cluster.deploys = deploySamples(events);
    m_cluster.numbered = numberedServices(events, services);
}

bool HealthMonitor::isAllLocal() const
{
    bool hasHost = false;
    QString known;
    const auto isLocal = [&](const PackedInstance &instance) {
        const QString host = instance.hostname();
        if (host.isEmpty() || host == known)
            return true;
        hasHost = true;
        known = host;
        return isThisMachine(host);
    };
    return std::ranges::all_of(m_rows,
                               [&](const Row &row) { return row.ours || isLocal(*row.instance); })
           && std::ranges::all_of(
               m_services,
               [&](const auto &service) {
                   return std::ranges::all_of(
                       service.second.past.departures, [&](const Lifetime &each) {
                           return isLocal(*each.instance) || ownershipOf(each, m_cluster).isTest;
                       });
               })
           && hasHost;
}

void HealthMonitor::explainLosses(const Rows &rows, HealthClock &clock)
{
    constexpr qsizetype manyRows = 5000; // it may read all their documents
    m_needsExplanation |= clock.now >= m_explanation.validUntil;
    if (!m_needsExplanation || (rows.size() > manyRows && clock.isWithin(m_explainedAt, 1s)))
        return;
    Fleet fleet{.outages = m_cluster.outages,
                .clock = clock,
                .pastOf = [this](const ServiceId &id) -> const ServicePast & {
                    return m_services.at(id).past;
                }};
    for (const auto &[id, service] : m_services) {
        if (m_listed.contains(id.registry))
            addTroubled(fleet, service.review);
    }
    if (!fleet.troubled.empty())
        addHealthy(fleet, {rows.constData(), size_t(rows.size())});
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
                      verdict.inTraffic - verdict.testsInTraffic + int(verdict.missing.size())};
    // An absence stays stored until the service has recovered.
    const bool isOnProbation = service.stored.isAbsence() && service.review.trace.running > 0
                               && std::ranges::any_of(service.review.notable, &Process::isStored);
    const bool isSame = std::ranges::equal(shortage.departures, service.stored.departures, {},
                                           &Lifetime::instance, &Lifetime::instance)
                        && (shortage.isAbsence() == service.stored.isAbsence()
                            || shortage.departures.size() == maxLastInstances);
    if (isOnProbation || isSame) {
        if (verdict.downSince.isValid() && verdict.inTraffic == 0
            && shortage.departures.size() == maxLastInstances)
            verdict.lost = std::max(verdict.lost, service.stored.expected - verdict.inTraffic);
    } else {
        for (Lifetime &each : shortage.departures) {
            // What this machine has stored stays as it is; see takeChanges().
            const QList<Lifetime> &stored = service.stored.departures;
            if (const auto own = std::ranges::find(stored, each.instance, &Lifetime::instance);
                each.isShared && own != stored.end())
                each = *own;
            each.checkpoint = service.review.lastRevision;
        }
        m_changes.shortages[verdict.id()] = service.stored = shortage;
        service.review.validUntil = 0;
    }

    const qsizetype limit =
        std::clamp<qsizetype>(maxDepartures / std::ssize(m_services) + verdict.inTraffic,
                              HealthRules::minKeptDepartures, maxDeparturesPerService);
    const auto isOutdated = [&](const Lifetime &each) {
        return clock.now - each.ended.latest > inMs(HealthRules::memory);
    };
    const auto isKept = [&](const Process &each) {
        return each.isStored || (each.isOpen() && !each.isDismissed && !isOutdated(each));
    };
    qsizetype excess =
        departures.size() - std::ranges::count_if(service.review.notable, isKept) - limit;
    if (service.review.validUntil == 0 // the review lacks what was just stored
        || (excess <= limit
            && std::ranges::count_if(departures, isOutdated) <= service.stored.departures.size()))
        return;
    QHash<const PackedInstance *, bool> kept; // whether it is open
    for (const Process &each : service.review.notable) {
        if (isKept(each))
            kept.insert(each.instance.get(), each.isOpen());
    }
    std::ranges::stable_sort(departures, {},
                             [](const Lifetime &each) { return each.ended.revision; });
    for (Lifetime &each : departures) {
        if (kept.value(each.instance.get()))
            each.checkpoint = std::max<qint64>(service.review.lastRevision, 1);
    }
    departures.removeIf([&](const Lifetime &each) {
        return !kept.contains(each.instance.get()) && (excess-- > 0 || isOutdated(each));
    });
    service.review.validUntil = 0;
}

void HealthMonitor::dropOldestAbsent()
{
    std::vector<std::pair<EpochMs, ServiceId>> absent;
    for (const auto &[id, service] : m_services) {
        if (!service.review.hasKeys && service.review.validUntil != 0
            && service.review.testProcesses == 0 && !service.past.departures.isEmpty()
            && service.expectation == Expectation() && !service.shared)
            absent.emplace_back(-service.past.departures.constLast().ended.latest, id);
    }
    std::ranges::sort(absent, {}, [](const auto &each) { return each.first; });
    for (size_t i = maxAbsentServices; i < absent.size(); ++i) {
        m_services.erase(absent[i].second);
        m_pasts.remove(absent[i].second);
        m_changes.shortages[absent[i].second] = {};
    }
}

RowsUpdate HealthMonitor::update(const Rows &before, const Rows &registered, HealthClock clock)
{
    const bool isSameBase = before.constData() == m_rows.constData();
    RowsUpdate update = updateOf(m_rows, registered);
    follow(update);
    if (m_mayHaveMoved)
        followDepartures();
    if (m_mayHaveMoved || m_hasNewServices)
        followAnswers();
    m_mayHaveMoved = m_hasNewServices = false;
    if (std::ssize(m_services) > update.services.size() + maxAbsentServices)
        dropOldestAbsent();
    const ResolvedExpectations expected = trackExpected(update.services);

    const bool hasOwnNews = std::exchange(m_hasOwnNews, false);
    if (std::exchange(m_needsSamples, false) || (hasOwnNews && !m_cluster.samples.isEmpty()))
        sampleStarts();
    const bool isDevelopment = m_isDevelopment ? *m_isDevelopment : isAllLocal();

    Rows rows = registered;
    for (auto &[id, service] : m_services) {
        if (!m_listed.contains(id.registry))
            continue;
        const bool hasMinimum = settingOf(id, service, expected).minimum > 0;
        if (std::exchange(service.hasMinimum, hasMinimum) != hasMinimum || hasOwnNews
            || clock.now >= service.review.validUntil
            || (m_isDirty && service.review.dependsOnOthers))
            review(id, service, clock);
        clock.nextChange = std::min(clock.nextChange, service.review.validUntil);
        markRows(rows, id, service);
    }
    reviewRevocations(clock);
    explainLosses(rows, clock);

    const QList<ServiceCounts> present = rows.constData() == registered.constData()
                                             ? update.services
                                             : updateOf(rows, rows).services;
    const QSet<ServiceId> unresolvable = unresolvableNames(present, rows);
    auto next = present.cbegin();
    QList<ServiceId> dormant;
    QHash<ServiceId, Dismissal> dismissals;
    QList<ServiceId> patterns;
    QList<ServiceId> orphanedMinimums;
    QList<ServiceCounts> unlisted;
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
            verdict.hasInvalidRecord = unresolvable.contains(id);
            verdict.hasRecorder = m_recording.contains(id.registry);
            verdict.expectation = settingOf(id, service, expected);
            if (service.shared && service.shared->accepted.isSet())
                verdict.answers.append(
                    {AnswerNote::Kind::Accepted, service.shared->accepted.by, 0, true});
            if (service.hasSharedPermanent)
                verdict.answers.append(
                    {AnswerNote::Kind::Permanent, service.shared->permanent.by, 0, true});
            const bool isShown =
                judgeService(verdict, service.review, m_explanation, isDevelopment, clock);
            remember(service, verdict, clock);
            const bool isDormant =
                !isShown && verdict.expectation.isOptional && !verdict.expectation.isPattern;
            if (isDormant)
                dormant.append(id);
            if (isShown)
                services.append(std::move(verdict));
            else if (hasTeamNote(verdict)
                     || (!isDormant && verdict.departed > 0
                         && clock.isWithin(verdict.lastDeparture.latest,
                                           HealthRules::lossLifetime)))
                unlisted.append(std::move(verdict));
        }
        if (!service.dismissal.isEmpty())
            dismissals.insert(id, service.dismissal);
        if (service.expectation.isPattern
            || (service.shared && service.shared->setting.value.isPattern))
            patterns += id;
        if (service.expectation.minimum > 0 && !m_listed.contains(id.registry)
            && id.registry != nativeLayout().id(id.registry.api()) && !descriptionOf(id.registry))
            orphanedMinimums += id;
        const bool isUnused = !isPresent && !isInFile && service.past.departures.isEmpty()
                              && service.expectation == Expectation() && service.dismissal.isEmpty()
                              && !service.shared;
        if (isUnused)
            m_pasts.remove(id);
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
        update.counts.questions += service.counts.questions;
    }
    update.registered = rows;
    update.dormant = dormant;
    update.pasts = m_pasts;
    update.cluster = m_cluster;
    update.dismissals = dismissals;
    update.sharedAnswers = m_shared;
    update.patterns = patterns;
    update.orphanedMinimums = orphanedMinimums;
    update.unlisted = unlisted;
    update.ambiguities = expected.ambiguities;
    update.isDevelopment = isDevelopment;
    update.incidents = formIncidents(isDevelopment ? Explanation() : m_explanation, services,
                                     [this](const ServiceId &id) {
                                         return m_services.at(id).review.restarts.value_or(Cause());
                                     });
    update.causes = update.incidents;
    update.causes.removeIf([](const Cause &each) { return each.kind == Cause::Kind::Service; });
    update.services = std::move(services);
    m_nextUpdate = m_needsExplanation ? clock.nextChange
                                      : std::min(clock.nextChange, m_explanation.validUntil);
    m_isDirty = false;
    return update;
}

} // namespace EtcdRegistry
