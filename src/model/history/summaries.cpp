// SPDX-License-Identifier: MIT
#include "model/history/summaries.h"

#include "base/plaintext.h"
#include "layout/semantics.h"
#include "model/base/durationtext.h"
#include "model/health/causes.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

struct SummariesText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Summaries)
};

constexpr qsizetype maxSummaries = 100;
/// The instances of a dead host expire within one heartbeat interval of each other.
constexpr auto lossPause = 10s;
constexpr auto rolloutPause = 15min;

using EventIndexes = QList<qsizetype>;

class Summarizer
{
public:
    Summarizer(QList<HistoryEvent> &events, const SummaryContext &context)
        : m_events(events)
        , m_context(context)
    {}

    QList<HistorySummary> run()
    {
        findSurvived();
        const QHash<ServiceId, EventIndexes> byService = indexEvents();
        const QList<HistorySummary> current = currentCauses();
        findOwnActions();
        for (const EventIndexes &indexes : byService) {
            findLoops(indexes);
            findRollouts(indexes);
        }
        findLosses();
        std::ranges::sort(m_summaries, {}, &HistorySummary::firstEvent);
        return current + m_summaries.last(std::min(m_summaries.size(), maxSummaries));
    }

private:
    struct Rollout
    {
        QString version;
        EventIndexes events{};
        QStringList former{};
        EventIndexes stopped{}; ///< departures of `version` since its last arrival
    };

    static QString nameOf(const Instance &instance)
    {
        return plainLine(servicePath(ServiceId::of(instance)));
    }

    /// Events without a time count as close if nothing is known to separate them.
    bool areClose(qsizetype a, qsizetype b, std::chrono::milliseconds pause) const
    {
        const TimeBounds &first = m_events[a].when;
        const TimeBounds &second = m_events[b].when;
        return m_events[a].era == m_events[b].era
               && (!first.latest.isValid() || !second.earliest.isValid()
                   || first.latest.msecsTo(second.earliest) <= pause.count());
    }

    std::optional<std::chrono::milliseconds> lengthOf(const EventIndexes &group) const
    {
        const TimeBounds &first = m_events[group.first()].when;
        const TimeBounds &last = m_events[group.last()].when;
        if (!first.isExact() || !last.isExact())
            return std::nullopt;
        return std::max<std::chrono::milliseconds>(
            1s, std::chrono::ceil<std::chrono::seconds>(1ms * first.latest.msecsTo(last.latest)));
    }

    void add(HistorySummary::Kind kind, bool isTrouble, const QString &text,
             const EventIndexes &group)
    {
        const TimeBounds &first = m_events[group.first()].when;
        const TimeBounds when =
            first.isExact() ? first
                            : TimeBounds{first.earliest, m_events[group.last()].when.latest};
        m_summaries.append({kind, isTrouble, text, when, group.first()});
    }

    void markCrashes(const EventIndexes &group)
    {
        for (const qsizetype i : group) {
            if (isGone(m_events[i].kind)
                && !m_context.testKeys.contains(m_events[i].instance->id()))
                m_events[i].role = EventRole::Crash;
        }
    }

    static QString causeLabel(const Cause &cause)
    {
        return cause.kind != Cause::Kind::Restarts
                   ? cause.evidence()
                   : SummariesText::tr("%1 restarted %2")
                         .arg(nameOf(*cause.members.first().instance), cause.evidence());
    }

    bool wasLastInstance(qsizetype departure) const
    {
        return !m_survived.contains(departure)
               && m_context.serviceAfter(m_events[departure]).isEmpty();
    }

    QHash<ServiceId, EventIndexes> indexEvents()
    {
        QHash<ServiceId, EventIndexes> byService;
        for (qsizetype i = 0; i < m_events.size(); ++i) {
            EventIndexes &indexes = byService[ServiceId::of(*m_events[i].instance)];
            if (!indexes.isEmpty() && isGone(m_events[indexes.last()].kind)
                && m_events[i].kind == Change::Kind::Joined)
                m_nextJoins.insert(indexes.last(), i);
            if (m_events[i].kind == Change::Kind::Joined)
                m_joins.insert(m_events[i].revision, i);
            indexes.append(i);
        }
        return byService;
    }

    QList<HistorySummary> currentCauses()
    {
        QList<HistorySummary> summaries;
        for (const Cause &cause : m_context.causes) {
            QSet<std::pair<qint64, QString>> departures;
            for (const Lifetime &each : cause.members)
                departures.insert({each.ended.revision, each.instance->key()});
            EventIndexes group;
            QSet<ServiceId> affected;
            bool hasComeBack = false;
            for (qsizetype i = 0; i < m_events.size(); ++i) {
                if (!isGone(m_events[i].kind)
                    || !departures.contains({m_events[i].revision, m_events[i].instance->key}))
                    continue;
                group += *m_explained.insert(i);
                affected += ServiceId::of(*m_events[i].instance);
                hasComeBack |= cause.kind != Cause::Kind::Restarts && m_nextJoins.contains(i)
                               && wasLastInstance(i);
            }
            if (group.isEmpty())
                continue;
            // The cause's own text omits the services that have recovered.
            if (!hasComeBack && affected.size() <= cause.down.size() + cause.degraded.size()) {
                summaries.append({HistorySummary::Kind::Cause, cause.isConfirmed, cause.text(),
                                  cause.when(), group.first(),
                                  cause.isConfirmed && !cause.down.isEmpty()});
            } else {
                addLoss(group, cause.evidence());
                summaries.emplaceBack(m_summaries.takeLast()).kind = HistorySummary::Kind::Cause;
            }
            summaries.last().cause = causeLabel(cause);
            if (cause.isConfirmed)
                markCrashes(group);
        }
        return summaries;
    }

    void findOwnActions()
    {
        QList<EventIndexes> groups;
        QSet<InstanceId> changed; // by the last group
        for (qsizetype i = 0; i < m_events.size(); ++i) {
            const HistoryEvent &event = m_events[i];
            if (event.ownChange == OwnChange::None)
                continue;
            if (groups.isEmpty() || m_events[groups.last().last()].ownChange != event.ownChange
                || !areClose(groups.last().last(), i, lossPause)
                || changed.contains(event.instance->id())) {
                groups.emplaceBack();
                changed.clear();
            }
            groups.last().append(i);
            changed.insert(event.instance->id());
            m_explained.insert(i);
        }
        groups.remove(0, std::max<qsizetype>(groups.size() - maxSummaries, 0));
        for (const EventIndexes &group : std::as_const(groups)) {
            std::map<ServiceId, qsizetype> lastOfService;
            for (const qsizetype i : group)
                lastOfService[ServiceId::of(*m_events[i].instance)] = i;
            EventIndexes down;
            for (const auto &[service, i] : lastOfService) {
                if (isGone(m_events[i].kind) && wasLastInstance(i))
                    down.append(i);
            }
            QString text = ownChangeText(m_events[group.first()].ownChange, subjectOf(group));
            if (!down.isEmpty())
                text = SummariesText::tr("%1; %2 went down").arg(text, servicesText(down));
            add(HistorySummary::Kind::OwnAction, !down.isEmpty(), text, group);
        }
    }

    QString subjectOf(const EventIndexes &group) const
    {
        QSet<ServiceId> services;
        for (const qsizetype i : group)
            services.insert(ServiceId::of(*m_events[i].instance));
        const QString name = nameOf(*m_events[group.first()].instance);
        const QString count = QString::number(group.size());
        return group.size() == 1      ? SummariesText::tr("1 instance of %1").arg(name)
               : services.size() == 1 ? SummariesText::tr("%1 instances of %2").arg(count, name)
                                      : SummariesText::tr("%1 instances of %2 services")
                                            .arg(count, QString::number(services.size()));
    }

    void findLoops(const EventIndexes &indexes)
    {
        Processes processes;
        QList<EventIndexes> eventsOf;
        QHash<QString, qsizetype> running;
        for (const qsizetype i : indexes) {
            const HistoryEvent &event = m_events[i];
            if (event.ownChange != OwnChange::None)
                continue;
            if (!running.contains(event.instance->key)) {
                running.insert(event.instance->key, eventsOf.size());
                eventsOf.emplaceBack();
                processes.push_back({{event.instance}});
            }
            const qsizetype index = isGone(event.kind) ? running.take(event.instance->key)
                                                       : running[event.instance->key];
            Process &process = processes[index];
            eventsOf[index] += i;
            if (event.kind == Change::Kind::Joined) {
                process.began = Stamp::of(event.revision, event.when);
            } else if (isGone(event.kind)) {
                process.ended = Stamp::of(event.revision, event.when);
                process.exit = exitOf(event.kind, *PackedInstancePtr(event.instance));
            }
        }
        const int restarts = traceProcesses(processes, {}, nullptr).restarts;
        EventIndexes loop;
        for (qsizetype i = 0; i < eventsOf.size(); ++i) {
            const Process &process = processes[i];
            m_events[eventsOf[i].last()].replacedAt = process.replacedAt;
            if (process.exit == Exit::Expired || process.isLooping)
                markCrashes(eventsOf[i]);
            if (process.isLooping && (process.replacedAt != 0 || process.exit == Exit::Running))
                loop += eventsOf[i];
            else if (process.isJobRun || (process.isSuperseded && process.exit != Exit::Running))
                m_replaced.insert(eventsOf[i].last());
            else if (process.hasFailed())
                m_departures.insert(eventsOf[i].last(), process);
        }
        std::ranges::sort(loop);
        if (restarts > 0 && std::ranges::none_of(loop, [this](qsizetype i) {
                return m_explained.contains(i);
            })) {
            const QString label = causeLabel(restartCause(processes, restarts));
            add(HistorySummary::Kind::Loss, true, label, loop);
            m_summaries.last().cause = label;
        }
        m_explained += QSet(loop.cbegin(), loop.cend());
    }

    /// The causes of a group of departures, as they looked just after it. Call it for the latest
    /// group first.
    QList<Cause> causesOf(const EventIndexes &group)
    {
        Processes lost;
        for (const qsizetype i : group) {
            if (m_departures.contains(i)) {
                Process &process = lost.emplace_back(m_departures[i]);
                if (process.replacedAt > m_events[group.last()].revision)
                    process.replacedAt = 0;
            }
        }
        if (lost.size() < HealthRules::minCauseServices)
            return {};
        if (m_stateIndex < 0) {
            m_stateIndex = m_events.size() - 1;
            if (const std::optional<QList<Instance>> instances = m_context.clusterAfter()) {
                m_state.emplace();
                for (const Instance &each : *instances)
                    m_state->insert(each.id(), PackedInstancePtr(each));
            }
        }
        if (!m_state)
            return {};
        for (; m_stateIndex > group.last(); --m_stateIndex) {
            if (const HistoryEvent &event = m_events[m_stateIndex]; isGone(event.kind))
                m_state->insert(event.instance->id(), event.instance);
            else if (event.kind == Change::Kind::Joined)
                m_state->remove(event.instance->id());
        }
        Fleet fleet;
        for (const Process &each : lost)
            fleet.troubled.push_back(&each);
        for (const PackedInstancePtr &each : std::as_const(*m_state)) {
            if (each->hasTtl || !each->mayBePermanent)
                fleet.healthy.push_back(each.get());
        }
        return explain(fleet).causes;
    }

    void addLosses(EventIndexes group)
    {
        for (const QList<Cause> causes = causesOf(group); const Cause &cause : causes) {
            QSet<const PackedInstance *> members;
            for (const Lifetime &each : cause.members)
                members.insert(each.instance.get());
            const auto own = std::stable_partition(group.begin(), group.end(), [&](qsizetype i) {
                return !members.contains(m_departures.value(i).instance.get());
            });
            addLoss({own, group.end()}, cause.evidence());
            m_summaries.last().cause = causeLabel(cause);
            if (cause.isConfirmed)
                markCrashes({own, group.end()});
            group.resize(own - group.begin());
        }
        if (!group.isEmpty())
            addLoss(group, {});
    }

    /// An expiry belongs to a rollout only if its replacement had started or came at once, as with
    /// clients that never deregister. The start of a crash loop is no such replacement.
    bool isCrash(qsizetype event) const
    {
        const auto departure = m_departures.constFind(event);
        if (departure == m_departures.cend() || !departure->ended.isExact())
            return false;
        const qsizetype join = m_joins.value(departure->replacedAt, -1);
        return join < 0 || m_explained.contains(join)
               || !areClose(event, join, HealthRules::together);
    }

    /// A rollout is a run in which one version arrives and others depart, in either order.
    void findRollouts(const EventIndexes &indexes)
    {
        Rollout rollout;
        for (const qsizetype i : indexes) {
            const HistoryEvent &event = m_events[i];
            const QString version = versionOf(*event.instance);
            const QString departed = isGone(event.kind) ? version
                                     : event.before     ? versionOf(*event.before)
                                                        : QString();
            const QString arrived = isGone(event.kind) ? QString() : version;
            if (arrived == departed || m_explained.contains(i) || isCrash(i))
                continue;
            if (arrived.isEmpty() && departed == rollout.version) {
                rollout.stopped.append(i);
                continue;
            }
            const bool isOther =
                !arrived.isEmpty() && !rollout.version.isEmpty() && arrived != rollout.version;
            if (!rollout.events.isEmpty()
                && (isOther || !areClose(rollout.events.last(), i, rolloutPause))) {
                addRollout(rollout);
                rollout = isOther ? successorOf(rollout, i) : Rollout();
            }
            if (rollout.version.isEmpty() && rollout.former.contains(arrived)) { // only a restart
                rollout = {};
                continue;
            }
            if (!arrived.isEmpty()) {
                rollout.version = arrived;
                rollout.stopped.clear();
            }
            if (!departed.isEmpty() && !rollout.former.contains(departed))
                rollout.former.append(departed);
            rollout.events.append(i);
        }
        addRollout(rollout);
    }

    /// The next rollout may have begun by stopping instances, before its first arrival.
    Rollout successorOf(const Rollout &rollout, qsizetype arrival) const
    {
        Rollout next{.version = {}, .events = rollout.stopped};
        next.events.removeIf([&](qsizetype i) { return !areClose(i, arrival, rolloutPause); });
        if (!next.events.isEmpty())
            next.former.append(rollout.version);
        return next;
    }

    void addRollout(Rollout rollout)
    {
        if (rollout.version.isEmpty() || rollout.former.isEmpty())
            return;
        // Further instances at the end only scale it up, or make up for an earlier loss.
        const auto isJoin = [this](qsizetype i) {
            return m_events[i].kind == Change::Kind::Joined;
        };
        qsizetype surplus =
            2 * std::ranges::count_if(rollout.events, isJoin) - rollout.events.size();
        while (surplus-- > 0 && isJoin(rollout.events.last()))
            rollout.events.removeLast();
        const HistoryEvent &last = m_events[rollout.events.last()];
        const QList<Instance> after = m_context.serviceAfter(last);
        const auto updated = std::ranges::count(after, rollout.version, versionOf<Instance>);
        const QString name = nameOf(*last.instance);
        QString from = plainLine(rollout.former.join(u", "_s));
        if (std::ranges::all_of(rollout.former.first(), [](QChar c) { return c.isDigit(); }))
            from = SummariesText::tr("version %1").arg(from); // or it reads like a count
        const QString to = plainLine(rollout.version);
        const auto length = lengthOf(rollout.events);
        QString text =
            updated < after.size()
                ? SummariesText::tr("%1 began to go from %2 to %3: %4 of %5 instances")
                      .arg(name, from, to, QString::number(updated), QString::number(after.size()))
            : length ? SummariesText::tr("%1 went from %2 to %3 in %4")
                           .arg(name, from, to, wholeDurationText(*length))
                     : SummariesText::tr("%1 went from %2 to %3").arg(name, from, to);
        const auto outage = std::ranges::find_if(rollout.events, [this](qsizetype i) {
            return m_nextJoins.contains(i) && wasLastInstance(i);
        });
        const bool wasDown = outage != rollout.events.end();
        if (wasDown)
            text = SummariesText::tr("%1; %2").arg(text, recoveryText({*outage}));
        add(HistorySummary::Kind::Rollout, wasDown, text, rollout.events);
        m_summaries.last().isOutage = wasDown;
        for (const qsizetype i : std::as_const(rollout.events)) {
            m_events[i].role = EventRole::Deploy;
            m_events[i].isOutage = wasDown && i == *outage;
        }
        m_replaced += QSet(rollout.events.cbegin(), rollout.events.cend());
    }

    /// An instance that joined before an event and went after it saves a query for its service.
    void findSurvived()
    {
        QHash<std::pair<qint64, ServiceId>, qint64> earliestJoins;
        for (qsizetype i = m_events.size() - 1; i >= 0; --i) {
            const HistoryEvent &event = m_events[i];
            if (!isGone(event.kind))
                continue;
            qint64 &joined = earliestJoins[{event.era, ServiceId::of(*event.instance)}];
            if (joined != 0 && joined < event.revision)
                m_survived.insert(i);
            if (joined == 0 || event.instance->createRevision < joined)
                joined = event.instance->createRevision;
        }
    }

    void findLosses()
    {
        QList<EventIndexes> groups;
        bool isInterrupted = true;
        for (qsizetype i = 0; i < m_events.size(); ++i) {
            const HistoryEvent &event = m_events[i];
            if (m_explained.contains(i) || m_context.testKeys.contains(event.instance->id()))
                continue;
            // Without times, only the order tells that departures belong together.
            if (!isGone(event.kind) || m_replaced.contains(i)) {
                isInterrupted |= !event.when.isExact() && event.kind != Change::Kind::Changed;
                continue;
            }
            if (std::exchange(isInterrupted, false) || !areClose(groups.last().last(), i, lossPause)
                || m_events[groups.last().last()].when.isExact() != event.when.isExact())
                groups.append(EventIndexes());
            groups.last().append(i);
        }
        const qsizetype enough = m_summaries.size() + maxSummaries;
        constexpr qsizetype maxExamined = 1000;
        for (qsizetype i = groups.size() - 1;
             i >= std::max<qsizetype>(groups.size() - maxExamined, 0)
             && m_summaries.size() < enough;
             --i)
            addLosses(groups.at(i));
    }

    void addLoss(const EventIndexes &group, const QString &cause)
    {
        constexpr qsizetype maxChecked = 100;
        std::map<ServiceId, qsizetype> lastOfService;
        QSet<Change::Kind> kinds;
        for (const qsizetype i : group) {
            lastOfService[ServiceId::of(*m_events[i].instance)] = i;
            kinds.insert(m_events[i].kind);
        }
        EventIndexes down;
        EventIndexes recovered;
        for (const auto &[service, i] : lastOfService) {
            if (std::ssize(lastOfService) <= maxChecked && wasLastInstance(i))
                (m_nextJoins.contains(i) ? recovered : down).append(i);
        }
        const bool isOutage = !down.isEmpty() || !recovered.isEmpty();
        if (group.size() < 2 && !isOutage && cause.isEmpty())
            return;
        const QString subject = subjectOf(group);
        const Change::Kind kind = kinds.size() == 1 ? *kinds.cbegin() : Change::Kind::Gone;
        QString text = (kind == Change::Kind::Expired ? SummariesText::tr("%1 expired")
                        : kind == Change::Kind::Left  ? SummariesText::tr("%1 left")
                                                      : SummariesText::tr("%1 left or expired"))
                           .arg(subject);
        if (const auto length = lengthOf(group); length && group.size() > 1)
            text = SummariesText::tr("%1 within %2").arg(text, wholeDurationText(*length));
        if (!cause.isEmpty())
            text = cause;
        if (!down.isEmpty())
            text = SummariesText::tr("%1; %2 went down").arg(text, servicesText(down));
        if (!recovered.isEmpty())
            text = SummariesText::tr("%1; %2").arg(text, recoveryText(recovered));
        if (const qsizetype rest = std::ssize(lastOfService) - down.size() - recovered.size();
            rest > 0 && !cause.isEmpty())
            text = rest == 1 ? SummariesText::tr("%1; 1 service lost instances").arg(text)
                             : SummariesText::tr("%1; %2 services lost instances")
                                   .arg(text, QString::number(rest));
        const bool hasEvidence =
            kinds.contains(Change::Kind::Expired) || m_events[group.last()].when.isExact();
        add(HistorySummary::Kind::Loss, hasEvidence && (kind != Change::Kind::Left || isOutage),
            text, group);
        m_summaries.last().isOutage = hasEvidence && isOutage;
        for (const EventIndexes outages = down + recovered; const qsizetype i : outages)
            m_events[i].isOutage = hasEvidence;
    }

    QString servicesText(const EventIndexes &oneEach) const
    {
        constexpr qsizetype maxNames = 3;
        if (oneEach.size() > maxNames)
            return SummariesText::tr("%1 services").arg(oneEach.size());
        QStringList names;
        for (const qsizetype i : oneEach)
            names.append(nameOf(*m_events[i].instance));
        return names.join(u", "_s);
    }

    /// `departures`: the last one of each service, followed by a join.
    QString recoveryText(const EventIndexes &departures) const
    {
        const QString services = servicesText(departures);
        const auto length = lengthOf({departures.first(), m_nextJoins.value(departures.first())});
        return length && departures.size() == 1
                   ? SummariesText::tr("%1 went down and came back after %2")
                         .arg(services, wholeDurationText(*length))
                   : SummariesText::tr("%1 went down and came back").arg(services);
    }

    QList<HistoryEvent> &m_events;
    const SummaryContext &m_context;
    QHash<qsizetype, Process> m_departures;
    QSet<qsizetype> m_explained; ///< events of crash loops, current causes and own actions
    std::optional<QHash<InstanceId, PackedInstancePtr>> m_state; ///< after the event m_stateIndex
    qsizetype m_stateIndex = -1;
    QSet<qsizetype> m_replaced; ///< departures that a rollout, a restart or a job explains
    QSet<qsizetype> m_survived; ///< departures after which their service still had an instance
    QHash<qsizetype, qsizetype> m_nextJoins; ///< by departure, if that is its service's next event
    QHash<qint64, qsizetype> m_joins;        ///< by revision
    QList<HistorySummary> m_summaries;
};

} // namespace

QList<HistorySummary> summarize(QList<HistoryEvent> &events, const SummaryContext &context)
{
    return Summarizer(events, context).run();
}

} // namespace EtcdRegistry
