// SPDX-License-Identifier: MIT
#include "model/history/incidents/incidentreplay.h"

#include "layout/layouts.h"
#include "live/changekinds.h"
#include "model/health/incidents.h"
#include "model/health/judgement.h"

#include <set>

namespace EtcdRegistry {

namespace {

constexpr EpochMs replayGrace = inMs(HealthRules::restartGrace);
constexpr EpochMs openLossMemory = inMs(HealthRules::smallLossAlarm);

class IncidentReplay
{
public:
    IncidentReplay(const EventTrace &trace, const SummaryContext &context)
        : m_trace(trace)
        , m_events(trace.events)
        , m_context(context)
        , m_log(trace)
    {}

    QList<PastIncident> run()
    {
        const EpochMs now = m_context.verdict.now;
        for (qsizetype i = 0; i < std::ssize(m_events); ++i) {
            if (mayBeIncident(m_trace, i)) {
                replay(m_events[i].when.latest, now);
                break;
            }
        }
        m_log.notePresent(m_context.verdict.incidents, now);
        return m_log.incidents();
    }

private:
    /// The events whose services are judged. A cause is only looked for among the recent ones.
    enum class Scope : quint8 { Pending, Recent };
    struct Service
    {
        Rows rows{};
        ServiceRecord record{};
        std::optional<ServiceReview> review{}; ///< no value: it has changed since
        qsizetype lastExit = -1;               ///< the latest event that took a key out of traffic
    };
    struct LateKey
    {
        qsizetype service = 0;
        QString key{};
        EpochMs until = 0;
    };

    void replay(EpochMs firstLoss, EpochMs now)
    {
        for (const TracedService &each : m_trace.services) {
            m_services.push_back(
                {.rows = each.first,
                 .record = {.past = {.ttl = each.ttl},
                            .hasMinimum =
                                m_context.verdict.expectations.value(each.id).minimum > 0}});
            qint64 &era = m_eras[each.id.registry.api()];
            era = era == 0 ? each.era : std::min(era, each.era);
            m_maxTtl = std::max(m_maxTtl, inMs(each.ttl.value_or(HealthRules::assumedTtl)));
        }
        // A key with a long TTL does not expire if its host is soon back, but it was late.
        if (m_context.hasAllServices)
            m_lateEntries =
                m_context.entries(JournalEntry::Kind::Late, {firstLoss - m_maxTtl, now});
        for (; m_next < std::ssize(m_events); ++m_next) {
            const TracedEvent &event = m_events[m_next];
            passTimeUntil(event.when.latest);
            qint64 &era = m_eras[event.instance->api];
            if (era != event.event->era || (mayRepair(m_next) && !isTooSoon(event.when)))
                settle(event.when.latest);
            if (std::exchange(era, event.event->era) != event.event->era)
                m_recent.clear();
            apply(event);
        }
        passTimeUntil(now);
        settle(std::max(now, m_events.back().when.latest));
    }

    /// Whether it begins a revision with an arrival. A key that a restarted process moves to a new
    /// lease departs first, in the same revision.
    bool mayRepair(qsizetype event) const
    {
        const qint64 revision = m_events[event].when.revision;
        if (event == 0 || m_events[event - 1].when.revision == revision)
            return false;
        for (; event < std::ssize(m_events) && m_events[event].when.revision == revision; ++event) {
            if (!isGone(m_events[event].kind))
                return true;
        }
        return false;
    }

    void passTimeUntil(EpochMs time)
    {
        for (;;) {
            const EpochMs late = m_lateEntries.isEmpty()
                                     ? HealthClock::never
                                     : m_lateEntries.constFirst().time.toMSecsSinceEpoch();
            if (std::min(late, m_due) > time)
                return;
            late < m_due ? markLate(m_lateEntries.takeFirst()) : settle(m_due);
        }
    }

    bool isCurrent(const TracedService &service) const
    {
        return m_eras.at(service.id.registry.api()) == service.era;
    }

    void setState(const LateKey &late, InstanceState from, InstanceState to)
    {
        Service &service = m_services[late.service];
        for (Row &row : service.rows) {
            if (row.state == from && keyView(*row.instance) == late.key)
                row.state = to;
        }
        service.review.reset();
    }

    /// -1: it has none in the present era.
    qsizetype currentService(const ServiceId &id) const
    {
        const auto &all = m_trace.services;
        const auto end = std::ranges::upper_bound(all, id, std::less(), &TracedService::id);
        const auto found =
            std::find_if(std::ranges::lower_bound(all, id, std::less(), &TracedService::id), end,
                         [this](const TracedService &each) { return isCurrent(each); });
        return found == end ? -1 : found - all.begin();
    }

    void markLate(const JournalEntry &entry)
    {
        const qsizetype service = currentService(entry.serviceId().value_or(ServiceId()));
        if (service < 0)
            return;
        const EpochMs time = entry.time.toMSecsSinceEpoch();
        const auto ttl = m_trace.services[service].ttl.value_or(
            entry.duration ? 3 * *entry.duration : HealthRules::assumedTtl);
        m_late += LateKey{service, entry.key, time + inMs(ttl) * 2 / 3};
        setState(m_late.constLast(), InstanceState::Alive, InstanceState::Late);
        m_hasOtherNews = true;
        m_due = std::min(m_due, time + replayGrace);
    }

    void apply(const TracedEvent &event)
    {
        Service &service = m_services[event.service];
        applyEvent(service.rows, event);
        service.review.reset();
        const auto pastOf = [&](const ServiceId &) -> ServicePast & { return service.record.past; };
        if (const Lifetime *gone = recordEvent(pastOf, event.kind, *event.event->instance,
                                               event.before, event.when, event.instance)) {
            m_eventOf.insert(gone->instance.get(), m_next);
            m_log.noteDeparture(m_next);
        }
        if (event.emptiesService || event.exit != Exit::Running)
            service.lastExit = m_next;
        if (event.hasFailed() || mayBeIncident(m_trace, m_next)) {
            m_pending += m_next;
            m_recent += m_next;
            m_due = std::min(m_due, event.when.latest + replayGrace);
        }
    }

    /// As in the present, a loss of thousands is not explained again for each of them.
    bool isTooSoon(const Stamp &when) const
    {
        constexpr qsizetype many = 200;
        constexpr qsizetype share = 20;
        return m_recent.size() > many && m_pending.size() * share < m_recent.size()
               && when.latest - m_settledAt < inMs(std::chrono::seconds(1));
    }

    bool isOpen(qsizetype event) const
    {
        return m_events[event].replacedBy < 0 || m_events[event].replacedBy >= m_next;
    }

    /// Whether it can share an incident with the pending events.
    bool isRecent(qsizetype event) const
    {
        const Stamp &when = m_events[event].when;
        const bool open = isOpen(event);
        const EpochMs window = 2 * inMs(HealthRules::together) + m_maxTtl;
        return event >= m_horizon.first
               || (m_horizon.second - when.latest
                       <= std::min(open ? openLossMemory : window, openLossMemory)
                   && (when.isExact()
                       || m_horizon.first - event
                              <= (open ? HistoryRules::openLossEvents : HistoryRules::nearEvents)));
    }

    /// What was replaced before anybody looked raised no alarm, unless its service was down.
    bool mayHaveOwnIncident() const
    {
        return std::ranges::any_of(m_pending, [this](qsizetype i) {
            const TracedEvent &event = m_events[i];
            return mayBeIncident(m_trace, i)
                   && (event.emptiesService || event.isLooping || event.when.isExact()
                       || event.exit == Exit::Failed || event.replacedBy < 0
                       || m_trace.pause(i, event.replacedBy) > 0);
        });
    }

    /// Whether the only news is a failure that no rule can excuse, in a service that lacked
    /// nothing. Most incidents are such, and judging each of them would take too long.
    bool hasOnlyPlainLoss() const
    {
        const TracedEvent &event = m_events[m_pending.constFirst()];
        const auto isShort = [&](qsizetype i) {
            return m_events[i].service == event.service && isOpen(i);
        };
        return m_pending.size() == 1 && hasOnlyLosses() && provesFailure(event.exit)
               && !event.isYoung && isOpen(m_pending.constFirst())
               && !m_services[event.service].record.hasMinimum
               && std::ranges::count_if(m_recent, isShort) == 1;
    }

    void notePlainLoss(EpochMs now)
    {
        const qsizetype i = m_pending.constFirst();
        const Cause cause{.kind = Cause::Kind::Service};
        const Lifetime life{
            .instance = m_events[i].instance, .ended = m_events[i].when, .exit = m_events[i].exit};
        m_log.note(cause, {m_log.memberOf(cause, life, i, now)}, m_next);
    }

    /// Whether the only news are failures that leave their services up, and end no loop.
    bool hasOnlyLosses() const
    {
        return std::ranges::all_of(m_pending, [this](qsizetype i) {
            return m_trace.isLoss(i) && m_events[i].when.isExact() && !m_events[i].emptiesService
                   && !m_events[i].isLooping;
        });
    }

    bool mayShareCause() const
    {
        const auto open = std::ranges::count_if(m_recent, [this](qsizetype i) {
            return m_trace.isLoss(i) && isOpen(i)
                   && (m_events[i].when.isExact()
                       || m_horizon.first - i <= HistoryRules::nearEvents);
        });
        const auto maySharePlace = [&](qsizetype i) {
            const TracedEvent &event = m_events[i];
            const auto isBeside = [&](qsizetype other) {
                return other != i
                       && m_events[other].event->instance->hostname
                              == event.event->instance->hostname;
            };
            return (m_trace.isLoss(i) || provesFailure(event.exit))
                   && (open > 1 || std::ranges::any_of(m_recent, isBeside));
        };
        const auto followsOutage = [this](qsizetype i) {
            Process process{{.instance = m_events[i].instance,
                             .ended = m_events[i].when,
                             .exit = m_events[i].exit}};
            process.ttl = std::chrono::milliseconds(m_maxTtl);
            return outageBefore(process, m_trace.cluster.outages) != nullptr;
        };
        return open > 0 && m_context.hasAllServices
               && (m_hasOtherNews || std::ranges::any_of(m_pending, maySharePlace)
                   || std::ranges::any_of(m_pending, followsOutage));
    }

    void settle(EpochMs now)
    {
        if (m_due == HealthClock::never)
            return;
        m_settledAt = now;
        m_horizon = m_pending.isEmpty() ? std::pair(m_next, now)
                                        : std::pair(m_pending.constFirst(),
                                                    m_events[m_pending.constFirst()].when.latest);
        m_recent.removeIf([this](qsizetype i) { return !isRecent(i); });
        m_late.removeIf([&](const LateKey &each) {
            if (each.until < now)
                setState(each, InstanceState::Late, InstanceState::Alive);
            return each.until < now;
        });
        m_hasOtherNews |= m_explainedUntil <= now;
        if (m_explainedUntil <= now)
            m_explainedUntil = HealthClock::never;
        if (mayShareCause())
            assess(now, Scope::Recent);
        else if (mayHaveOwnIncident())
            hasOnlyPlainLoss() ? notePlainLoss(now)
                               : assess(now, hasOnlyLosses() ? Scope::Pending : Scope::Recent);
        m_hasOtherNews = false;
        // A service that was stopped is not down until it has had time to restart.
        m_pending.removeIf([&](qsizetype i) {
            const TracedEvent &event = m_events[i];
            return !event.emptiesService || event.hasFailed() || !event.when.isExact()
                   || event.when.latest + replayGrace <= now;
        });
        m_due = m_explainedUntil;
        for (const qsizetype i : std::as_const(m_pending))
            m_due = std::min(m_due, m_events[i].when.latest + replayGrace);
    }

    /// Some services are judged by the keys of others.
    Rows rowsFor(qsizetype index) const
    {
        const RegistryId registry = m_trace.services[index].id.registry;
        if (const LayoutDescription *layout = descriptionOf(registry);
            !hasSharedKeys(registry) && !(layout && layout->dns))
            return m_services[index].rows;
        Rows rows;
        for (size_t i = 0; i < m_services.size(); ++i) {
            if (m_trace.services[i].id.registry == registry && isCurrent(m_trace.services[i]))
                rows += m_services[i].rows;
        }
        return rows;
    }

    const ServiceReview &reviewOf(qsizetype index, EpochMs now)
    {
        Service &service = m_services[index];
        if (service.review && now < service.review->validUntil && !service.review->dependsOnOthers)
            return *service.review;
        QList<Lifetime> &departures = service.record.past.departures;
        while (departures.size() > HealthRules::minKeptDepartures) {
            const PackedInstance *oldest = departures.constFirst().instance.get();
            const qsizetype event = m_eventOf.value(oldest);
            if (isRecent(event)
                || (m_events[event].isLooping && m_events[event].when.isExact()
                    && now - m_events[event].when.latest < openLossMemory))
                break;
            m_eventOf.remove(oldest);
            departures.removeFirst();
        }
        return service.review.emplace(reviewService(m_trace.services[index].id, rowsFor(index),
                                                    service.record, m_trace.cluster,
                                                    HealthClock{.now = now}));
    }

    Explanation explainLosses(const std::set<qsizetype> &involved, EpochMs now)
    {
        const auto pastOf = [this](const ServiceId &id) -> const ServicePast & {
            return m_services[currentService(id)].record.past;
        };
        Fleet fleet{.outages = m_trace.cluster.outages, .clock = {.now = now}, .pastOf = pastOf};
        for (const qsizetype index : involved)
            addTroubled(fleet, reviewOf(index, now));
        std::erase_if(fleet.troubled, [this](const Process *each) {
            return !each->isLate && !isRecent(m_eventOf.value(each->instance.get()));
        });
        if (!m_context.hasAllServices || fleet.troubled.empty())
            return {};
        Processes stopped; // also of the services that are not involved
        for (qsizetype i = m_recent.value(0, m_next); i < m_next; ++i) {
            if (const TracedEvent &each = m_events[i]; each.exit == Exit::Clean
                                                       && each.when.isExact() && !each.isOurs
                                                       && !involved.contains(each.service))
                stopped.push_back({{.instance = each.instance, .ended = each.when}});
        }
        for (const Process &each : stopped)
            fleet.stopped.push_back(&each);
        for (size_t i = 0; i < m_services.size(); ++i) {
            if (const Rows &rows = m_services[i].rows; isCurrent(m_trace.services[i]))
                addHealthy(fleet, {rows.constData(), size_t(rows.size())});
        }
        return explain(fleet);
    }

    void assess(EpochMs now, Scope scope)
    {
        const bool isAlone = scope == Scope::Pending;
        std::set<qsizetype> involved;
        for (const qsizetype i : std::as_const(isAlone ? m_pending : m_recent))
            involved.insert(m_events[i].service);
        for (const LateKey &each : isAlone ? QList<LateKey>() : m_late)
            involved.insert(each.service);
        std::erase_if(involved, [this](qsizetype i) { return !isCurrent(m_trace.services[i]); });
        const Explanation explanation = isAlone ? Explanation() : explainLosses(involved, now);
        if (!isAlone)
            m_explainedUntil = explanation.validUntil;

        QList<ServiceCounts> verdicts;
        QHash<ServiceId, qsizetype> indexes;
        HealthClock clock{.now = now};
        for (const qsizetype index : involved) {
            const ServiceId &id = m_trace.services[index].id;
            ServiceCounts &verdict =
                verdicts.emplaceBack(ServiceCounts{id.nameSpace, id.name, {}, id.registry});
            verdict.expectation = m_context.verdict.expectations.value(id);
            for (const Row &row : std::as_const(m_services[index].rows))
                verdict.counts.add(row.state);
            judgeService(verdict, reviewOf(index, now), explanation, false, clock);
            indexes.insert(id, index);
        }
        const auto loopOf = [&](const ServiceId &id) {
            return reviewOf(indexes.value(id), now).restarts.value_or(Cause());
        };
        for (const QList<Cause> incidents = formIncidents(explanation, verdicts, loopOf);
             const Cause &cause : incidents) {
            QList<qsizetype> members;
            for (const Lifetime &life : cause.members) {
                const qsizetype event = m_eventOf.value(life.instance.get(), -1);
                if (event < 0 || cause.isLoop() || isRecent(event))
                    members += m_log.memberOf(cause, life, event, now);
            }
            m_log.note(cause, members, m_next);
        }
        for (const ServiceCounts &verdict : std::as_const(verdicts)) {
            const qsizetype exit = m_services[indexes.value(verdict.id())].lastExit;
            if (exit >= 0 && releasedStateOf(verdict) == ServiceState::Down)
                m_log.noteOutage(exit, !isQuestion(verdict), m_next);
        }
    }

    const EventTrace &m_trace;
    const std::vector<TracedEvent> &m_events;
    const SummaryContext &m_context;
    IncidentLog m_log;
    std::vector<Service> m_services; ///< in the order of the trace's
    std::map<Api, qint64> m_eras;
    QHash<const PackedInstance *, qsizetype> m_eventOf; ///< of the remembered departures
    QList<JournalEntry> m_lateEntries;                  ///< that are still to come
    QList<LateKey> m_late;
    qsizetype m_next = 0;
    EventIndexes m_pending; ///< since the last assessment
    EventIndexes m_recent;
    std::pair<qsizetype, EpochMs> m_horizon; ///< the first pending event, and its time
    bool m_hasOtherNews = false;
    EpochMs m_maxTtl = 0;
    EpochMs m_due = HealthClock::never;
    EpochMs m_settledAt = 0;
    EpochMs m_explainedUntil = HealthClock::never;
};

} // namespace

bool mayBeIncident(const EventTrace &trace, qsizetype event)
{
    const TracedEvent &each = trace.events[event];
    const bool restartsInTime =
        each.exit == Exit::Clean && each.servedAgainBy >= 0 && each.when.isExact()
        && trace.events[each.servedAgainBy].when.latest - each.when.latest < replayGrace;
    return trace.isLoss(event) || each.isLooping
           || (each.emptiesService && !each.isRoutine && !restartsInTime);
}

QList<PastIncident> replayIncidents(const EventTrace &trace, const SummaryContext &context)
{
    return IncidentReplay(trace, context).run();
}

} // namespace EtcdRegistry
