// SPDX-License-Identifier: MIT
#include "model/history/incidents/conditions.h"

#include "layout/usability.h"
#include "layout/valuerules.h"
#include "live/changekinds.h"
#include "model/health/incidents.h"
#include "model/health/judgement.h"

#include <set>

namespace EtcdRegistry {

namespace {

/// Judging takes long, so only services with such an instance are judged.
bool isSuspect(const PackedInstancePtr &instance)
{
    return instance->problem != Instance::Problem::None
           || selfReportOf(*instance) != SelfReport::None || hasUnusableEndpoint(*instance)
           || hasIgnoredKey(*instance) || lacksWeight({instance});
}

class ConditionFollower
{
public:
    ConditionFollower(const EventTrace &trace, const SummaryContext &context,
                      const TracedService &service)
        : m_trace(trace)
        , m_context(context)
        , m_service(service)
    {}

    QList<PastIncident> run()
    {
        const EventIndexes &events = m_service.events;
        const auto joinsSuspect = [this](qsizetype i) {
            return !isGone(m_trace.events[i].kind) && isSuspect(m_trace.events[i].instance);
        };
        for (const Row &row : m_service.first) {
            if (isSuspect(row.instance))
                m_suspects.insert(row.instance->key(), row.instance);
        }
        if (m_suspects.isEmpty() && std::ranges::none_of(events, joinsSuspect))
            return {};
        Rows rows = m_service.first;
        qsizetype previous = -1;
        for (const qsizetype i : events) {
            const TracedEvent &event = m_trace.events[i];
            if (previous < 0 || m_trace.events[previous].when.revision != event.when.revision)
                assess(rows, previous, event.when.earliest);
            applyEvent(rows, event);
            if (joinsSuspect(previous = i))
                m_suspects.insert(event.instance->key(), event.instance);
            else
                m_suspects.remove(event.instance->key());
        }
        assess(rows, previous, m_context.verdict.now);
        if (m_isOpen && m_context.reachesPresent
            && !rowsOfService(m_context.verdict.rows, m_service.id).empty()) {
            m_found.last().present = m_found.last().cause;
            m_found.last().services.first().isOngoing = true;
        }
        return m_found;
    }

private:
    /// `since`: the event that led to these rows; -1: none did. They lasted `until` at least.
    ServiceCounts judge(const Rows &rows, qsizetype since, EpochMs until)
    {
        const ServiceId &id = m_service.id;
        ServiceCounts verdict{id.nameSpace, id.name, {}, id.registry};
        if (m_suspects.isEmpty())
            return verdict;
        for (const Row &row : rows)
            verdict.counts.add(stateOf(row, {}, {}, false));
        HealthClock clock{.now = until};
        ServiceReview review = reviewService(id, rows, {}, m_trace.cluster, clock);
        review.stoppedAt = since < 0 ? 0 : m_trace.events[since].when.latest;
        judgeService(verdict, review, {}, false, clock);
        return verdict;
    }

    void assess(const Rows &rows, qsizetype since, EpochMs until)
    {
        const ServiceCounts verdict = judge(rows, since, until);
        const Reasons reasons = conditionsOf(verdict);
        const Stamp when = since < 0 ? Stamp() : m_trace.events[since].when;
        if (reasons && !std::exchange(m_isOpen, true)) {
            m_found.append(
                {.cause = {.kind = Cause::Kind::Service},
                 .services = {{.service = m_service.id, .era = m_service.era, .began = when}}});
            m_members.clear();
        }
        if (!m_isOpen)
            return;
        PastIncident &incident = m_found.last();
        AffectedService &service = incident.services.first();
        const bool isDown = reasons.testFlag(Reason::Unusable);
        if (isDown && !std::exchange(service.wasDown, true))
            service.wentDown = when;
        const auto serves = [](const Row &row) { return isServing(*row.instance); };
        if (isDown)
            service.cameBack = {};
        else if (service.wasDown && service.cameBack.isNull() && std::ranges::any_of(rows, serves))
            service.cameBack = when;
        if (!reasons) {
            m_isOpen = false;
            incident.end = since;
            service.restored = when;
            return;
        }
        incident.conditions |= reasons;
        if (since >= 0 && !service.began.isNull() && incident.events.isEmpty())
            incident.events += since;
        for (const PackedInstancePtr &each : std::as_const(m_suspects)) {
            const bool hasOnlyStopped = selfReportOf(*each) == SelfReport::Stopped
                                        && !verdict.symptoms.failed.contains(each);
            if (!hasOnlyStopped && m_members.insert(each->key()).second)
                incident.cause.members.append({.instance = each});
        }
        service.instances = int(m_members.size());
    }

    const EventTrace &m_trace;
    const SummaryContext &m_context;
    const TracedService &m_service;
    QMap<QString, PackedInstancePtr> m_suspects; ///< that are registered, by key
    std::set<QString> m_members;                 ///< the keys of the last incident
    QList<PastIncident> m_found;
    bool m_isOpen = false;
};

} // namespace

QList<PastIncident> findConditions(const EventTrace &trace, const SummaryContext &context)
{
    QList<PastIncident> incidents;
    for (const TracedService &service : trace.services)
        incidents += ConditionFollower(trace, context, service).run();
    return incidents;
}

} // namespace EtcdRegistry
