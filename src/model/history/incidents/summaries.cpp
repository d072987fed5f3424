// SPDX-License-Identifier: MIT
#include "model/history/incidents/summaries.h"

#include "model/history/incidents/incidentreplay.h"
#include "model/history/incidents/summarytexts.h"

namespace EtcdRegistry {

namespace {

class Summarizer
{
public:
    Summarizer(const QList<HistoryEvent> &events, const SummaryContext &context)
        : m_context(context)
        , m_trace(traceEvents(events, context))
        , m_texts(m_trace, context)
        , m_isExplained(m_trace.events.size())
    {}

    Summaries run()
    {
        for (const QList<EventIndexes> actions = findOwnActions(m_trace);
             const EventIndexes &each : actions)
            addChange(HistorySummary::Kind::OwnAction, m_texts.ownAction(each), each);
        for (const QList<Rollout> rollouts = findRollouts(m_trace); const Rollout &each : rollouts)
            addChange(HistorySummary::Kind::Rollout, m_texts.rollout(each), each.events);
        for (const QList<PastIncident> incidents = replayIncidents(m_trace, m_context);
             const PastIncident &each : incidents) {
            if (!isDeploy(each) && !joinsChange(each))
                addIncident(each);
        }
        Summaries result;
        for (qsizetype i = 0; i < std::ssize(m_trace.events); ++i) {
            result.hasLosses |= mayBeIncident(m_trace, i);
            if (m_trace.events[i].event->ownChange != OwnChange::None)
                m_isExplained[i] = true;
        }
        for (const QList<EventIndexes> groups = findDepartures(m_trace, m_isExplained);
             const EventIndexes &each : groups)
            addChange(HistorySummary::Kind::Losses, m_texts.departures(each), each);
        std::ranges::stable_sort(m_found, {}, &Found::first);
        for (Found &each : m_found) {
            if (each.summary.isOngoing
                || (each.last >= 0 && !m_trace.events[each.last].event->isEarlier))
                result.all += std::move(each.summary);
        }
        return result;
    }

private:
    struct Found
    {
        HistorySummary summary;
        qsizetype first = -1;
        qsizetype last = -1;
    };

    Found &add(HistorySummary::Kind kind, const EventIndexes &events)
    {
        Found &found = m_found.emplace_back(Found{.summary = {.kind = kind}});
        if (events.isEmpty())
            return found;
        found.first = events.first();
        found.last = events.last();
        const TracedEvent &first = m_trace.events[found.first];
        HistorySummary &summary = found.summary;
        summary.when = first.when.bounds();
        if (!first.when.isExact())
            summary.when.latest = m_trace.events[found.last].when.bounds().latest;
        summary.before = {.time = first.event->when.earliest.addMSecs(-1),
                          .revision = first.when.revision - 1,
                          .era = first.event->era};
        for (const qsizetype i : events)
            m_isExplained[i] = true;
        return found;
    }

    void setEnd(Found &found, qsizetype event) const
    {
        found.last = std::max(found.last, event);
        found.summary.ended = event < 0 ? TimeBounds() : m_trace.events[found.last].when.bounds();
        found.summary.last = event < 0 ? Moment() : m_trace.events[found.last].event->moment();
    }

    void addChange(HistorySummary::Kind kind, const QString &text, const EventIndexes &events)
    {
        Found &found = add(kind, events);
        HistorySummary &summary = found.summary;
        summary.title = summary.text = text;
        summary.cause.kind = Cause::Kind::Service;
        setEnd(found, events.last());
        QSet<qsizetype> services;
        for (const qsizetype i : events) {
            const TracedEvent &event = m_trace.events[i];
            summary.cause.members.append(
                {.instance = event.instance, .ended = event.when, .exit = event.exit});
            if (event.emptiesService)
                m_changeOf.insert(i, std::ssize(m_found) - 1);
            if (!services.contains(event.service))
                summary.services.append({.service = m_trace.services[event.service].id,
                                         .era = event.event->era,
                                         .began = event.when});
            services.insert(event.service);
        }
    }

    /// A service that stayed up while it was deployed had no incident.
    bool isDeploy(const PastIncident &incident) const
    {
        return incident.cause.kind == Cause::Kind::Service && !incident.present
               && incident.outages.isEmpty()
               && std::ranges::all_of(incident.events, [this](qsizetype i) {
                      return m_trace.mayBeDeploy(i) || m_isExplained[i];
                  });
    }

    void markIncident(HistorySummary &summary, const PastIncident &incident) const
    {
        summary.isIncident = true;
        summary.isOngoing |= incident.present.has_value();
        summary.isTrouble |= incident.cause.isConfirmed
                             && (!m_context.verdict.isDevelopment
                                 || (!incident.cause.isLoop()
                                     && exitsOf(incident.cause.members).contains(Exit::Failed)));
        summary.isOutage =
            summary.isTrouble && std::ranges::any_of(summary.services, &AffectedService::wasDown);
        summary.effect = m_texts.effect(summary, incident.missing);
    }

    /// Merges an outage into the deploy or action of ours that caused it.
    bool joinsChange(const PastIncident &incident)
    {
        const qsizetype index = incident.cause.kind == Cause::Kind::Service
                                    ? m_changeOf.value(incident.outages.value(0, -1), -1)
                                    : -1;
        if (index < 0)
            return false;
        Found &found = m_found[index];
        HistorySummary &summary = found.summary;
        summary.services.removeIf([&](const AffectedService &each) {
            return !each.wasDown || each.service == incident.services.first().service;
        });
        summary.services += incident.services;
        summary.text = m_texts.withOutages(summary.title, summary.services);
        for (const qsizetype i : incident.events)
            m_isExplained[i] = true;
        // Unobserved, every deploy that stops the old version first looks like an outage.
        if (!incident.cause.isConfirmed && !incident.present)
            return true;
        const bool isOpen = incident.end < 0 || !summary.ended.latest.isValid();
        setEnd(found, isOpen ? -1 : incident.end);
        markIncident(summary, incident);
        return true;
    }

    void addIncident(const PastIncident &incident)
    {
        Found &found = add(HistorySummary::Kind::Losses, incident.events);
        HistorySummary &summary = found.summary;
        summary.cause = incident.cause;
        summary.services = incident.services;
        if (incident.events.isEmpty()) {
            summary.when = incident.cause.when();
            if (const EpochMs late = incident.services.first().began.latest;
                !summary.when.latest.isValid())
                summary.when = {storedTime(late), storedTime(late)};
            summary.before.time = summary.when.earliest.addMSecs(-1);
        }
        setEnd(found, incident.end);
        if (incident.cause.isLoop() && incident.present && incident.missing == 0
            && !incident.events.isEmpty())
            summary.lastRestart =
                m_trace.events[m_trace.events[incident.events.last()].replacedBy].when.bounds();
        summary.background = m_texts.background(incident);
        markIncident(summary, incident);
        summary.title = m_texts.title(incident);
        // The banner's text omits the services that have recovered.
        const std::optional<Cause> &present = incident.present;
        summary.isCurrentCause =
            present && present->kind != Cause::Kind::Service && present->kind == incident.cause.kind
            && present->down.size() + present->degraded.size() == incident.services.size()
            && (present->isLoop() || present->members.size() == incident.cause.members.size());
        summary.text = present && summary.isCurrentCause ? m_texts.currentCause(*present)
                                                         : m_texts.sentence(incident);
    }

    const SummaryContext &m_context;
    const EventTrace m_trace;
    const SummaryTexts m_texts;
    std::vector<bool> m_isExplained;
    std::vector<Found> m_found;
    QHash<qsizetype, qsizetype> m_changeOf; ///< of the events that emptied a service
};

} // namespace

Summaries summarize(const QList<HistoryEvent> &events, const SummaryContext &context)
{
    return Summarizer(events, context).run();
}

} // namespace EtcdRegistry
