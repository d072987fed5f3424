// SPDX-License-Identifier: MIT
#include "model/history/incidents/incidentlog.h"

#include "layout/processidentity.h"
#include "model/health/causes.h"
#include "model/health/signsoflife.h"

namespace EtcdRegistry {

static void keepEarlier(Stamp &known, const Stamp &other)
{
    if (known.isNull()
        || std::tie(other.latest, other.revision) < std::tie(known.latest, known.revision))
        known = other;
}

static void keepLater(Stamp &known, const Stamp &other)
{
    if (std::tie(other.latest, other.revision) > std::tie(known.latest, known.revision))
        known = other;
}

/// A long loop has more members than any one moment remembers.
static int loopCount(const Cause &last, const QList<Lifetime> &members)
{
    if (last.kind == Cause::Kind::Restarts)
        return std::max(last.count, last.count + int(members.size() - last.members.size()));
    int count = last.count;
    QHash<std::pair<ServiceId, size_t>, int> ends;
    for (const Lifetime &each : members) {
        if (each.hasFailed())
            count = std::max(count,
                             ++ends[{ServiceId::of(*each.instance), addressHash(*each.instance)}]);
    }
    return count;
}

/// A late process that outlasts its TTL has recovered, and so has a loop that pauses.
EpochMs IncidentLog::memoryOf(const Member &member) const
{
    if (member.isLoopHead)
        return inMs(HealthRules::restartWindow);
    const auto service = std::ranges::lower_bound(
        m_trace.services, ServiceId::of(*member.life.instance), std::less(), &TracedService::id);
    return inMs((service == m_trace.services.end() ? std::nullopt : service->ttl)
                    .value_or(HealthRules::assumedTtl));
}

qsizetype IncidentLog::memberOf(const Cause &cause, const Lifetime &life, qsizetype event,
                                EpochMs now)
{
    const bool isRunning = event < 0 && life.exit == Exit::Running;
    qsizetype index = m_byEvent.value(event, -1);
    if (index < 0) {
        const qsizetype earlier = isRunning        ? m_running.value(life.instance->id(), -1)
                                  : cause.isLoop() ? m_loopHeads.value(event, -1)
                                                   : -1;
        const bool isSame =
            earlier >= 0 && m_members.at(earlier).isLoopHead == cause.isLoop()
            && now - m_members.at(earlier).namedAt <= memoryOf(m_members.at(earlier));
        index = isSame ? earlier : m_members.size();
        m_members.resize(std::max(m_members.size(), index + 1));
        m_members[index].event = event;
        m_members[index].isLoopHead = isRunning && cause.isLoop();
    }
    if (isRunning)
        m_running.insert(life.instance->id(), index);
    else if (event >= 0)
        m_byEvent.insert(event, index);
    m_members[index].life = life;
    m_members[index].namedAt = now;
    return index;
}

/// Otherwise the process recovered, and has gone for another reason.
bool IncidentLog::endsLateness(qsizetype late, const TracedEvent &departure) const
{
    const Member &member = m_members.at(late);
    Process process{
        {.instance = departure.instance, .ended = departure.when, .exit = departure.exit}};
    process.ttl = departure.instance->ttl.value_or(std::chrono::milliseconds(memoryOf(member)));
    const qsizetype incident = m_tracker.incidentOf(late);
    return departure.hasFailed() && departure.when.latest - member.namedAt <= inMs(process.ttl)
           && (incident < 0 || !m_tracker.incidents().at(incident).cause.isElection
               || outageBefore(process, m_trace.cluster.outages));
}

void IncidentLog::noteDeparture(qsizetype event)
{
    const TracedEvent &departure = m_trace.events[event];
    const auto running = m_running.constFind(departure.instance->id());
    if (running == m_running.cend())
        return;
    Member &member = m_members[*running];
    if (member.isLoopHead) {
        m_loopHeads.insert(event, *running);
    } else if (endsLateness(*running, departure)) {
        m_byEvent.insert(event, *running);
        member.event = event;
        member.life.ended = departure.when;
        member.life.exit = exitOf(departure.kind, *departure.instance);
    }
    m_running.erase(running);
}

qsizetype IncidentLog::recoveryOf(const Member &member) const
{
    if (member.event < 0)
        return -1;
    const TracedEvent &event = m_trace.events[member.event];
    return event.exit == Exit::Running ? event.servedAgainBy : event.replacedBy;
}

void IncidentLog::note(const Cause &cause, const QList<qsizetype> &members, qsizetype next)
{
    m_tracker.note(cause, members, [&](qsizetype member) {
        const qsizetype recovery = recoveryOf(m_members.at(member));
        return recovery >= 0 && recovery < next;
    });
}

void IncidentLog::noteOutage(qsizetype event, bool isConfirmed, qsizetype next)
{
    const TracedEvent &traced = m_trace.events[event];
    qsizetype member = m_byEvent.value(event, -1);
    if (member < 0)
        member =
            memberOf({}, {.instance = traced.instance, .ended = traced.when, .exit = traced.exit},
                     event, traced.when.latest);
    m_members[member].tookDown = true;
    note({.kind = Cause::Kind::Service, .isConfirmed = isConfirmed}, {member}, next);
}

void IncidentLog::notePresent(const QList<Cause> &incidents, EpochMs now)
{
    if (incidents.isEmpty())
        return;
    m_present = incidents;
    const qsizetype next = std::ssize(m_trace.events);
    QMultiHash<InstanceId, qsizetype> departures;
    QHash<ServiceId, qsizetype> absences;
    for (qsizetype i = 0; i < next; ++i) {
        const TracedEvent &each = m_trace.events[i];
        if (each.exit != Exit::Running)
            departures.insert(each.event->instance->id(), i);
        if (each.emptiesService && each.servedAgainBy < 0)
            absences.insert(m_trace.services[each.service].id, i);
    }
    // Where it was not observed, the verdict and the history may differ about the revision.
    const auto eventOf = [&](const Lifetime &life) -> qsizetype {
        const EventIndexes latestFirst = departures.values(life.instance->id());
        const auto same = std::ranges::find_if(latestFirst, [&](qsizetype i) {
            const TracedEvent &each = m_trace.events[i];
            return each.when.revision == life.ended.revision
                   || (each.instance->api == Api::V3
                       && each.instance->modRevision == life.instance->modRevision);
        });
        if (same != latestFirst.end())
            return *same;
        const qsizetype last = latestFirst.value(0, -1);
        return last >= 0 && m_trace.events[last].replacedBy < 0 ? last : -1;
    };
    for (qsizetype index = 0; index < incidents.size(); ++index) {
        const Cause &cause = incidents[index];
        QList<qsizetype> members;
        for (const Lifetime &life : cause.members)
            members += memberOf(cause, life, life.exit == Exit::Running ? -1 : eventOf(life), now);
        note(cause, members, next);
        for (const ServiceId &id : cause.down) {
            if (const qsizetype event = absences.value(id, -1); event >= 0) {
                noteOutage(event, cause.isConfirmed, next);
                members += m_byEvent.value(event);
            }
        }
        if (members.isEmpty())
            m_withoutEvents += cause;
        const QList<ServiceId> affected = cause.down + cause.degraded;
        const QSet<ServiceId> services(affected.cbegin(), affected.cend());
        for (const qsizetype each : std::as_const(members)) {
            Member &member = m_members[each];
            if (recoveryOf(member) < 0 && member.present < 0
                && services.contains(ServiceId::of(*member.life.instance)))
                member.present = index;
        }
    }
}

void IncidentLog::addMember(PastIncident &incident, const Member &member,
                            QMap<ServiceId, AffectedService> &services,
                            QSet<ServiceId> &incomplete) const
{
    const ServiceId id = ServiceId::of(*member.life.instance);
    AffectedService &service = services[id];
    service.service = id;
    ++service.instances;
    incident.cause.members += member.life;
    if (!member.life.ended.isNull())
        keepEarlier(service.began, member.life.ended);
    if (member.life.hasFailed())
        service.failures += member.life.ended;
    if (member.present >= 0) {
        incident.present = m_present.at(member.present);
        service.isOngoing = true;
        service.wasDown |= member.event < 0 && incident.present->down.contains(id);
    }
    const qsizetype recovery = recoveryOf(member);
    if (recovery >= 0) {
        keepLater(service.restored, m_trace.events[recovery].when);
        incident.end = std::max(incident.end, recovery);
        incident.recoveries += recovery;
    } else if (member.event >= 0 || member.life.exit != Exit::Running) {
        incomplete.insert(id);
        ++incident.missing;
    }
    if (member.event < 0)
        return;
    const TracedEvent &event = m_trace.events[member.event];
    incident.events += member.event;
    service.era = event.event->era;
    // A new leader renews the leases itself, so they show no heartbeat of their owners.
    const auto ttl =
        event.instance->ttl ? event.instance->ttl : m_trace.services[event.service].ttl;
    const EpochMs heartbeat =
        ttl && incident.cause.kind != Cause::Kind::Etcd ? member.life.lastHeartbeat(*ttl) : 0;
    if (service.instances == 1)
        service.firstSilent = heartbeat;
    if (!service.wasDown)
        service.lastHeartbeat =
            std::max(service.lastHeartbeat, heartbeat != 0 ? heartbeat : event.when.latest);
    if (!member.tookDown)
        return;
    // Members come in the order of their events, so the last outage says whether it is back.
    const qsizetype back = event.emptiesService ? event.servedAgainBy : recovery;
    incident.recoveries += back;
    incident.end = std::max(incident.end, back);
    service.wasDown = true;
    keepEarlier(service.wentDown, event.when);
    service.cameBack = back >= 0 ? m_trace.events[back].when : Stamp();
}

PastIncident IncidentLog::finished(const IncidentTracker::Incident &tracked) const
{
    PastIncident incident{.cause = tracked.cause};
    incident.cause.members.clear();
    incident.cause.down.clear();
    incident.cause.degraded.clear();
    QList<qsizetype> members = tracked.members;
    std::ranges::stable_sort(members, {},
                             [this](qsizetype each) { return size_t(m_members.at(each).event); });
    QMap<ServiceId, AffectedService> services;
    QSet<ServiceId> incomplete;
    for (const qsizetype member : std::as_const(members))
        addMember(incident, m_members.at(member), services, incomplete);
    bool hasEnded = !incident.present;
    for (AffectedService &service : services) {
        if (service.isOngoing || incomplete.contains(service.service))
            service.restored = {};
        if (!service.wasDown || service.wentDown.isNull())
            service.lastHeartbeat = service.firstSilent;
        else if (service.lastHeartbeat >= service.wentDown.earliest)
            service.lastHeartbeat = 0;
        hasEnded &= !service.wasDown || !service.cameBack.isNull();
        incident.services += service;
    }
    std::ranges::stable_sort(incident.services, std::greater(), &AffectedService::wasDown);
    if (!hasEnded)
        incident.end = -1;
    // An earlier incident may have kept the rest of a subnet.
    const QString host = incident.cause.members.constFirst().instance->hostname();
    const auto isOnHost = [&host](const Lifetime &each) {
        return each.instance->hostname() == host;
    };
    if (incident.cause.kind == Cause::Kind::Subnet && members.size() < tracked.cause.members.size()
        && std::ranges::all_of(incident.cause.members, isOnHost)) {
        incident.cause.kind = Cause::Kind::Host;
        incident.cause.where = host;
        incident.cause.placeSize = 0;
    }
    // An unobserved departure is no longer evidence once it has lost its shared cause.
    if (incident.cause.kind == Cause::Kind::Service && !incident.services.constFirst().wasDown)
        incident.cause.isConfirmed &=
            (incident.present && incident.present->isConfirmed)
            || std::ranges::any_of(std::as_const(incident.cause.members), &Lifetime::isEvidence);
    countNeighbours(incident.cause);
    incident.recoveries.removeAll(-1);
    if (incident.cause.isLoop())
        incident.cause.count = loopCount(tracked.cause, incident.cause.members);
    return incident;
}

QList<PastIncident> IncidentLog::incidents() const
{
    QList<PastIncident> incidents;
    for (const Cause &cause : m_withoutEvents)
        incidents.append(
            {.cause = cause,
             .services = {{.service = cause.down.value(0), .wasDown = true, .isOngoing = true}},
             .present = cause});
    for (const IncidentTracker::Incident &tracked : m_tracker.incidents()) {
        IncidentTracker::Incident rest = tracked;
        // The last keys of a host can show that its first loss was a crash of its own.
        HostRenewals renewals;
        for (const qsizetype each :
             tracked.cause.kind < Cause::Kind::Etcd && !tracked.cause.isLoop() ? tracked.members
                                                                               : QList<qsizetype>())
            noteRenewal(renewals, m_members.at(each).life);
        rest.cause.placeSize -= int(rest.members.removeIf([&](qsizetype each) {
            const bool isApart = diedBeforeItsHost(m_members.at(each).life, renewals);
            if (isApart)
                incidents += finished({.cause = {.kind = Cause::Kind::Service}, .members = {each}});
            return isApart;
        }));
        if (!rest.members.isEmpty())
            incidents += finished(rest);
    }
    return incidents;
}

} // namespace EtcdRegistry
