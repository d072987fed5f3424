// SPDX-License-Identifier: MIT
#include "model/history/incidents/summaries.h"

#include "model/history/incidents/conditions.h"
#include "model/history/incidents/incidentreplay.h"
#include "model/history/incidents/summarytexts.h"

#include <deque>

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
        const QList<ServiceChange> versions = findVersionChanges(m_trace);
        const QList<PastIncident> conditions = findConditions(m_trace, m_context);
        for (const PastIncident &each : conditions)
            addIncident(each, versions);
        for (const QList<PastIncident> incidents = replayIncidents(m_trace, m_context);
             const PastIncident &each : incidents) {
            if (!wasOnlyAQuestion(each) && !repeats(each, conditions))
                addIncident(each, versions);
        }
        Summaries result{.hasLosses = m_trace.mayHaveRevocations};
        for (const QList<EventIndexes> actions = findOwnActions(m_trace);
             const EventIndexes &each : actions)
            addChange(HistorySummary::Kind::OwnAction, m_texts.ownAction(each), each);
        for (qsizetype i = 0; i < std::ssize(m_trace.events); ++i) {
            const TracedEvent &event = m_trace.events[i];
            result.hasLosses |= mayBeIncident(m_trace, i);
            if (event.action != OwnChange::None || event.isLooping)
                m_isExplained[i] = true;
        }
        for (const ServiceChange &each : versions) {
            const bool isFirst = each.remaining.isEmpty() && each.ended.isEmpty();
            addChange(isFirst ? HistorySummary::Kind::Count : HistorySummary::Kind::Version,
                      m_texts.change(each, m_isExplained), each.events, each.appeared);
        }
        for (const QList<ServiceChange> counts = findCountChanges(m_trace, m_isExplained);
             const ServiceChange &each : counts)
            addChange(HistorySummary::Kind::Count, m_texts.change(each, m_isExplained),
                      each.events);
        std::vector<Found *> shown;
        for (Found &each : m_found) {
            if (each.summary.isOngoing
                || (each.last >= 0 && !m_trace.events[each.last].event->isEarlier))
                shown.push_back(&each);
        }
        std::ranges::stable_sort(shown, {}, &Found::first);
        result.all.reserve(std::ssize(shown));
        for (Found *each : shown)
            result.all += std::move(each->summary);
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

    /// A version's row begins with its first instance, `appeared`, although it has earlier events.
    void addChange(HistorySummary::Kind kind, const QString &text, const EventIndexes &events,
                   qsizetype appeared = -1)
    {
        Found &found = add(kind, events);
        HistorySummary &summary = found.summary;
        found.first = std::max(found.first, appeared);
        if (const Stamp &began = m_trace.events[found.first].when; began.isExact())
            summary.when = began.bounds();
        summary.title = summary.text = text;
        summary.cause.kind = Cause::Kind::Service;
        setEnd(found, events.last());
        QSet<qsizetype> services;
        for (const qsizetype i : events) {
            const TracedEvent &event = m_trace.events[i];
            summary.cause.members.append(
                {.instance = event.instance, .ended = event.when, .exit = event.exit});
            if (!services.contains(event.service))
                summary.services.append(
                    {.service = m_trace.services[event.service].id,
                     .era = event.event->era,
                     .began = appeared < 0 ? event.when : m_trace.events[appeared].when});
            services.insert(event.service);
        }
    }

    /// A service that was smaller while nobody watched, and is no longer, has merely changed.
    static bool wasOnlyAQuestion(const PastIncident &incident)
    {
        return incident.cause.kind == Cause::Kind::Service && !incident.cause.isConfirmed
               && !incident.present && incident.missing == 0 && !incident.services.first().wasDown
               && !incident.services.first().began.isExact();
    }

    /// Whether it is only the outage that a condition has caused.
    static bool repeats(const PastIncident &incident, const QList<PastIncident> &conditions)
    {
        const AffectedService &own = incident.services.first();
        return std::ranges::any_of(conditions, [&](const PastIncident &each) {
            const AffectedService &other = each.services.first();
            return other.service == own.service && other.wasDown
                   && (own.wentDown.isNull()
                           ? other.isOngoing
                           : other.began.revision <= own.wentDown.revision
                                 && (other.restored.isNull()
                                     || own.wentDown.revision < other.restored.revision))
                   && std::ranges::all_of(incident.cause.members, [](const Lifetime &life) {
                          return life.exit == Exit::Running;
                      });
        });
    }

    void markIncident(HistorySummary &summary, const PastIncident &incident) const
    {
        summary.isIncident = true;
        summary.isOngoing |= incident.present.has_value();
        summary.isTrouble |= incident.cause.isConfirmed
                             && (!m_context.verdict.isDevelopment || incident.conditions
                                 || (!incident.cause.isLoop()
                                     && exitsOf(incident.cause.members).contains(Exit::Failed)));
        summary.isOutage =
            summary.isTrouble && std::ranges::any_of(summary.services, &AffectedService::wasDown);
        const auto isAccepted = [this](const Lifetime &loss) {
            const auto answers = m_context.verdict.accepted.values(ServiceId::of(*loss.instance));
            return std::ranges::any_of(
                answers, [&loss](const AcceptedDepartures &each) { return each.covers(loss); });
        };
        summary.isAccepted = !summary.isTrouble && !summary.isOngoing && incident.missing > 0
                             && std::ranges::all_of(incident.cause.members, isAccepted);
        summary.effect = m_texts.effect(summary, incident.missing);
    }

    void addIncident(const PastIncident &incident, const QList<ServiceChange> &versions)
    {
        Found &found = add(incident.conditions ? HistorySummary::Kind::Condition
                                               : HistorySummary::Kind::Losses,
                           incident.events);
        for (const qsizetype i : incident.recoveries)
            m_isExplained[i] = true;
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
        summary.title = m_texts.title(incident, versions);
        // The banner's text omits the services that have recovered.
        const std::optional<Cause> &present = incident.present;
        summary.isCurrentCause =
            present && present->kind != Cause::Kind::Service && present->kind == incident.cause.kind
            && present->down.size() + present->degraded.size() == incident.services.size()
            && (present->isLoop() ? incident.services.first().wasDown != present->down.isEmpty()
                                  : present->members.size() == incident.cause.members.size());
        summary.text = present && summary.isCurrentCause ? m_texts.currentCause(*present)
                                                         : m_texts.sentence(incident, summary);
    }

    const SummaryContext &m_context;
    const EventTrace m_trace;
    const SummaryTexts m_texts;
    std::vector<bool> m_isExplained;
    std::deque<Found> m_found;
};

} // namespace

Summaries summarize(const QList<HistoryEvent> &events, const SummaryContext &context)
{
    return Summarizer(events, context).run();
}

} // namespace EtcdRegistry
