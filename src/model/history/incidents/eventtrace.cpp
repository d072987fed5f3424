// SPDX-License-Identifier: MIT
#include "model/history/incidents/eventtrace.h"

#include "live/changekinds.h"
#include "live/observation.h"
#include "model/health/ownership.h"
#include "model/health/review.h"

namespace EtcdRegistry {

namespace {

/// The TTLs of v2 are not stored, and most keys there have one.
PackedInstancePtr packedFromHistory(const Instance &instance)
{
    if (instance.api == Api::V3 || instance.mayBePermanent)
        return PackedInstancePtr(instance);
    Instance expiring = instance;
    expiring.hasTtl = true;
    return PackedInstancePtr(expiring);
}

Row pastRow(const PackedInstancePtr &instance)
{
    Row row{{}, instance->isDrained ? InstanceState::Drained : InstanceState::Alive};
    row.instance = instance;
    return row;
}

void setRow(Rows &rows, const PackedInstancePtr &instance, bool exists)
{
    const auto place = std::partition_point(rows.cbegin(), rows.cend(), [&](const Row &row) {
        return clusterLess(*row.instance, *instance);
    });
    const qsizetype index = place - rows.cbegin();
    if (place == rows.cend() || !isSameRow(*place->instance, *instance)) {
        if (exists)
            rows.insert(index, pastRow(instance));
    } else if (exists) {
        rows[index] = pastRow(instance);
    } else {
        rows.removeAt(index);
    }
}

/// A busy v2 registry is listed every few seconds instead of watched. The verdict took those
/// changes for observed ones, and the journal has how each key ended.
void refineListedEvents(std::vector<TracedEvent> &events, const SummaryContext &context)
{
    QMultiHash<InstanceId, TracedEvent *> gone;
    TimeSpan times{HealthClock::never, 0};
    for (TracedEvent &each : events) {
        if (each.when.isExact() || each.when.earliest == 0 || each.instance->api != Api::V2
            || each.when.latest - each.when.earliest >= Observation::maxPauseMs)
            continue;
        times = {std::min(times.first, each.when.earliest),
                 std::max(times.second, each.when.latest)};
        each.when.earliest = each.when.latest;
        if (each.kind == Change::Kind::Gone)
            gone.insert(each.instance->id(), &each);
    }
    if (gone.isEmpty())
        return;
    for (const auto &[noted, kind] : {std::pair(JournalEntry::Kind::Expired, Change::Kind::Expired),
                                      std::pair(JournalEntry::Kind::Left, Change::Kind::Left)}) {
        for (const QList<JournalEntry> entries =
                 context.entries(noted, {times.first, times.second + Observation::maxPauseMs});
             const JournalEntry &entry : entries) {
            for (auto [each, end] = gone.equal_range({entry.registry, entry.key}); each != end;
                 ++each) {
                if (std::abs(entry.time.toMSecsSinceEpoch() - (*each)->when.latest)
                    < Observation::maxPauseMs)
                    (*each)->kind = kind;
            }
        }
    }
}

/// Asks the health rules what ended each process, and what replaced it. `service` still has its
/// last rows. Returns the processes that mayBeRevoked().
Processes traceProcessesOf(const TracedService &service, EventTrace &trace,
                           const HistoryVerdict &verdict)
{
    const Rows &last = service.first;
    std::vector<TracedEvent> &events = trace.events;
    ServiceRecord record{.past = {.ttl = service.ttl},
                         .hasMinimum = verdict.expectations.value(service.id).minimum > 0};
    const auto pastOf = [&record](const ServiceId &) -> ServicePast & { return record.past; };
    QHash<QString, EventIndexes> running;
    QHash<const PackedInstance *, EventIndexes> ended;
    const auto markTest = [&events](const EventIndexes &own) {
        for (const qsizetype i : own)
            events[i].isTest = true;
    };
    SpentExits spent;
    for (const qsizetype i : service.events) {
        TracedEvent &each = events[i];
        const Instance &instance = *each.event->instance;
        running[instance.key] += i;
        const Lifetime *gone =
            recordEvent(pastOf, each.kind, instance, each.before, each.when, each.instance);
        if (!gone)
            continue;
        const EventIndexes &own = *ended.insert(gone->instance.get(), running.take(instance.key));
        const Ownership ownership = ownershipOf(*gone, trace.cluster, spent);
        // A drain is no OwnExit, as its service still lacks the instance.
        each.isOurs = ownership.wasEnded || each.action == OwnChange::Drained;
        // The edit log adds only what was changed.
        if (isGone(each.kind) && (!each.isOurs || each.action == OwnChange::None))
            each.action = ownership.wasRemoved ? OwnChange::Deregistered : OwnChange::None;
        if (ownership.isTest)
            markTest(own);
    }
    for (const Row &row : last) {
        if (ownershipOf({row.instance}, verdict.cluster).isTest)
            markTest(running.value(row.instance->key()));
    }
    const ServiceReview review =
        reviewService(service.id, last, record, trace.cluster, std::nullopt);
    EventIndexes lasting;
    Processes suspects;
    for (const Process &process : review.notable) {
        const bool isRunning = process.exit == Exit::Running;
        if (isRunning && !process.isLooping)
            continue;
        const EventIndexes own = isRunning ? running.value(process.instance->key())
                                           : ended.value(process.instance.get());
        for (const qsizetype i : own)
            events[i].isLooping = process.isLooping;
        if (own.isEmpty() || isRunning)
            continue;
        TracedEvent &end = events[own.last()];
        end.exit = process.exit;
        end.isYoung =
            process.began.isExact()
            && process.ended.latest - process.began.latest <= inMs(HealthRules::maxRollback);
        if (mayBeRevoked(process, trace.cluster.outages))
            suspects.push_back(process);
        end.isRoutine = process.isJobRun || process.isSuperseded;
        if (process.isSuperseded
            || (process.replacedAt != 0 && process.replacedAt <= end.when.revision)) {
            end.replacedBy = own.last();
        } else if (process.replacedAt != 0) {
            const auto next = std::ranges::partition_point(service.events, [&](qsizetype i) {
                return events[i].when.revision < process.replacedAt;
            });
            const auto arrival = std::find_if(next, service.events.end(),
                                              [&](qsizetype i) { return !isGone(events[i].kind); });
            end.replacedBy = arrival == service.events.end() ? own.last() : *arrival;
        }
        if (process.isLooping
            && process.ended.earliest - process.began.latest > inMs(HealthRules::restartWindow))
            lasting += own.last();
    }
    // The process with which a loop ended may go much later, for any reason.
    for (const qsizetype i : std::as_const(lasting))
        events[i].isLooping = events[i].replacedBy > i && events[events[i].replacedBy].isLooping;
    return suspects;
}

/// Goes back from the last rows of a service to its first, and finds the times when none served.
void rewindService(TracedService &service, std::vector<TracedEvent> &events)
{
    QSet<QString> serving;
    for (const Row &row : std::as_const(service.first)) {
        if (isServing(*row.instance))
            serving.insert(row.instance->key());
    }
    for (const qsizetype i : std::as_const(service.events)) {
        if (events[i].isTest)
            serving.remove(events[i].event->instance->key);
    }
    qsizetype recovery = -1;
    for (auto i = service.events.crbegin(); i != service.events.crend(); ++i) {
        TracedEvent &each = events[*i];
        const bool existed = each.kind != Change::Kind::Joined;
        const PackedInstancePtr former =
            each.before && !isGone(each.kind) ? packedFromHistory(*each.before) : each.instance;
        setRow(service.first, former, existed);
        const bool isEmpty = serving.isEmpty();
        if (existed && !each.isTest && isServing(*former))
            serving.insert(each.event->instance->key);
        else
            serving.remove(each.event->instance->key);
        if (!isEmpty && serving.isEmpty())
            recovery = *i;
        // A key that moves to another lease ends and begins in one revision.
        if (isEmpty && !serving.isEmpty()
            && (recovery < 0 || events[recovery].when.revision != each.when.revision)) {
            each.emptiesService = true;
            each.servedAgainBy = recovery;
        }
    }
}

} // namespace

EpochMs EventTrace::pause(qsizetype first, qsizetype second) const
{
    const EpochMs from = events[first].when.latest;
    const EpochMs to = events[second].when.earliest;
    return from == 0 || to == 0 ? 0 : to - from;
}

bool EventTrace::isLoss(qsizetype event) const
{
    const TracedEvent &each = events[event];
    return each.hasFailed() && each.replacedBy != event
           && (each.replacedBy < 0 || !each.when.isExact()
               || (each.kind == Change::Kind::Left && each.exit == Exit::Unknown)
               || events[each.replacedBy].when.latest - each.when.latest
                      >= inMs(HistoryRules::minShortage));
}

EventTrace traceEvents(const QList<HistoryEvent> &events, const SummaryContext &context)
{
    EventTrace trace{.cluster = context.verdict.cluster};
    QHash<std::pair<ServiceId, qint64>, TracedService> services;
    const auto serviceOf = [&services](const Instance &instance, qint64 era) -> TracedService & {
        const ServiceId id = ServiceId::of(instance);
        TracedService &service = services[{id, era}];
        service.id = id;
        service.era = era;
        return service;
    };
    trace.events.reserve(events.size());
    for (const HistoryEvent &event : events) {
        const bool isRenamed = event.before && event.before->service != event.instance->service;
        serviceOf(*event.instance, event.era).events += std::ssize(trace.events);
        trace.events.push_back({.event = &event,
                                .instance = packedFromHistory(*event.instance),
                                .before = isRenamed ? nullptr : event.before.get(),
                                .kind = isRenamed ? Change::Kind::Joined : event.kind,
                                .when = Stamp::of(event.revision, event.when),
                                .action = event.ownChange});
    }
    refineListedEvents(trace.events, context);
    for (const InstancesByEra last = context.lastInstances(); const auto &[era, instances] : last) {
        for (const Instance &each : instances)
            serviceOf(each, era).first += pastRow(packedFromHistory(each));
    }
    trace.services.assign(services.cbegin(), services.cend());
    services.clear();
    std::ranges::sort(trace.services, [](const TracedService &a, const TracedService &b) {
        return a.id == b.id ? a.era < b.era : a.id < b.id;
    });
    Processes suspects;
    for (qsizetype index = 0; index < std::ssize(trace.services); ++index) {
        TracedService &service = trace.services[index];
        std::ranges::sort(service.first, [](const Row &a, const Row &b) {
            return clusterLess(*a.instance, *b.instance);
        });
        if (const auto stored = context.ttls.constFind(service.id); stored != context.ttls.cend())
            service.ttl = *stored;
        for (const Row &row : rowsOfService(context.verdict.rows, service.id))
            service.ttl = std::max(service.ttl, row.instance->ttl);
        for (const qsizetype i : std::as_const(service.events))
            trace.events[i].service = index;
        if (!service.events.isEmpty())
            std::ranges::move(traceProcessesOf(service, trace, context.verdict),
                              std::back_inserter(suspects));
    }
    ProcessGroup group;
    for (const Process &each : suspects)
        group.push_back(&each);
    const QList<TimeSpan> revocations = findRevocations(group);
    trace.cluster.revocations += revocations;
    trace.mayHaveRevocations = !suspects.empty();
    for (TracedService &service : trace.services) {
        if (!revocations.isEmpty())
            traceProcessesOf(service, trace, context.verdict);
        if (!service.events.isEmpty())
            rewindService(service, trace.events);
    }
    return trace;
}

void applyEvent(Rows &rows, const TracedEvent &event)
{
    setRow(rows, event.instance, !isGone(event.kind));
}

} // namespace EtcdRegistry
