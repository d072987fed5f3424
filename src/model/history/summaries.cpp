// SPDX-License-Identifier: MIT
#include "model/history/summaries.h"

#include "base/plaintext.h"
#include "layout/semantics.h"
#include "model/base/durationtext.h"
#include "model/health/causes.h"
#include "model/health/judgement.h"
#include "model/health/ownership.h"
#include "model/rows/headline.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"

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
        const QHash<ServiceId, EventIndexes> byService = indexEvents();
        for (const EventIndexes &indexes : byService)
            traceService(indexes);
        const QList<HistorySummary> current = currentCauses();
        findOwnActions();
        addLoops();
        for (const EventIndexes &indexes : byService)
            findRollouts(indexes);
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

    QString nameOf(const Instance &instance) const
    {
        const ServiceId service = ServiceId::of(instance);
        return m_context.titles ? m_context.titles->placeAndName(service)
                                : plainLine(servicePath(service));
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
            if (isGone(m_events[i].kind) && !m_ours.contains(i)
                && m_events[i].ownChange == OwnChange::None)
                m_events[i].role = EventRole::Crash;
        }
    }

    QString causeLabel(const Cause &cause) const
    {
        return cause.kind != Cause::Kind::Restarts
                   ? cause.evidence()
                   : SummariesText::tr("%1 restarted %2")
                         .arg(nameOf(*cause.members.first().instance), cause.evidence());
    }

    /// The last event of each service in the group that took it down.
    EventIndexes outagesIn(const EventIndexes &group) const
    {
        std::map<ServiceId, qsizetype> last;
        for (const qsizetype i : group) {
            if (m_outages.contains(i))
                last[ServiceId::of(*m_events[i].instance)] = i;
        }
        EventIndexes outages;
        for (const auto &[service, i] : last)
            outages += i;
        return outages;
    }

    QHash<ServiceId, EventIndexes> indexEvents()
    {
        QHash<ServiceId, EventIndexes> byService;
        for (qsizetype i = 0; i < m_events.size(); ++i) {
            if (m_events[i].kind == Change::Kind::Joined)
                m_joins.insert(m_events[i].revision, i);
            byService[ServiceId::of(*m_events[i].instance)].append(i);
        }
        return byService;
    }

    static bool serves(const InstancePtr &instance)
    {
        return instance && isServing(*PackedInstancePtr(instance));
    }

    /// The events that took a service's last key out of traffic, each with the event that ended
    /// this, or -1. It goes backwards from the instances after the last event.
    QHash<qsizetype, qsizetype> findGaps(const EventIndexes &indexes,
                                         const QList<Instance> &last) const
    {
        QHash<qsizetype, qsizetype> gaps;
        QSet<QString> serving;
        for (const Instance &each : last) {
            if (isServing(*PackedInstancePtr(each)))
                serving.insert(each.key);
        }
        qsizetype recovery = -1;
        for (qsizetype place = indexes.size() - 1; place >= 0; --place) {
            const qsizetype i = indexes[place];
            const HistoryEvent &event = m_events[i];
            const bool isEmpty = serving.isEmpty();
            if (event.kind != Change::Kind::Joined
                && serves(event.before && !isGone(event.kind) ? event.before : event.instance))
                serving.insert(event.instance->key);
            else
                serving.remove(event.instance->key);
            if (isEmpty && !serving.isEmpty())
                gaps.insert(i, recovery);
            else if (!isEmpty && serving.isEmpty())
                recovery = i;
        }
        return gaps;
    }

    /// Asks the health rules what the events of one service meant.
    void traceService(const EventIndexes &indexes)
    {
        if (std::ranges::all_of(
                indexes, [this](qsizetype i) { return m_events[i].kind == Change::Kind::Joined; }))
            return;
        const ServiceId id = ServiceId::of(*m_events[indexes.first()].instance);
        const QList<Instance> last = m_context.serviceAfter(m_events[indexes.last()]);
        const QHash<qsizetype, qsizetype> gaps = findGaps(indexes, last);
        ServiceRecord record{.hasMinimum = m_context.verdict.expectations.value(id).minimum > 0};
        const auto pastOf = [&record](const ServiceId &) -> ServicePast & { return record.past; };
        QHash<QString, EventIndexes> running;
        QHash<const PackedInstance *, EventIndexes> ended;
        SpentExits spent;
        for (const qsizetype i : indexes) {
            const HistoryEvent &event = m_events[i];
            running[event.instance->key] += i;
            if (const Lifetime *gone =
                    recordEvent(pastOf, event.kind, *event.instance, event.before.get(),
                                Stamp::of(event.revision, event.when))) {
                ended.insert(gone->instance.get(), running.take(event.instance->key));
                if (const Ownership own = ownershipOf(*gone, m_context.verdict.cluster, spent);
                    own.wasEnded)
                    m_ours.insert(i, own.isTest);
            }
            if (gaps.contains(i))
                judgeGap(i, gaps[i], record.past);
        }
        const ServiceReview review =
            reviewService(id, sortedRows(last), record, m_context.verdict.cluster, std::nullopt);
        EventIndexes loop;
        for (const Process &process : review.notable) {
            const bool isRunning = process.exit == Exit::Running;
            const EventIndexes own = isRunning ? running.value(process.instance->key())
                                               : ended.value(process.instance.get());
            if (own.isEmpty() || m_events[own.last()].ownChange != OwnChange::None)
                continue;
            m_events[own.last()].replacedAt = process.replacedAt;
            if (process.exit == Exit::Expired || process.isLooping)
                markCrashes(own);
            if (process.isLooping && (process.replacedAt != 0 || isRunning))
                loop += own;
            else if (process.isJobRun || (process.isSuperseded && !isRunning))
                m_replaced.insert(own.last());
            else if (process.hasFailed() && !process.isOurs)
                m_departures.insert(own.last(), process);
        }
        std::ranges::sort(loop);
        if (review.restarts && !loop.isEmpty())
            m_loops.emplace(id, std::pair(*review.restarts, loop));
    }

    /// For one of findGaps().
    void judgeGap(qsizetype i, qsizetype recovery, const ServicePast &past)
    {
        constexpr qsizetype maxDepartures = 50;
        HistoryEvent &event = m_events[i];
        const ServiceId id = ServiceId::of(*event.instance);
        const ServicePast recent{
            past.departures.last(std::min(past.departures.size(), maxDepartures)), past.starts,
            Stamp::of(event.revision, event.when)};
        const ServiceCounts verdict =
            judgePast(id, m_context.serviceAfter(event), recent,
                      m_context.verdict.expectations.value(id), m_context.verdict.cluster);
        if (releasedStateOf(verdict) != ServiceState::Down)
            return;
        m_outages.insert(i, recovery);
        event.isOutage = !isQuestion(verdict);
        event.recoveredAt = recovery >= 0 ? m_events[recovery].revision : 0;
    }

    bool hasRecovered(qsizetype event) const { return m_outages.value(event, -1) >= 0; }

    QList<HistorySummary> currentCauses()
    {
        QList<HistorySummary> summaries;
        for (const Cause &cause : m_context.verdict.causes) {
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
                hasComeBack |= !cause.isLoop() && hasRecovered(i);
            }
            if (group.isEmpty())
                continue;
            // The cause's own text omits the services that have recovered.
            if (!hasComeBack && affected.size() <= cause.down.size() + cause.degraded.size()) {
                summaries.append(
                    {HistorySummary::Kind::Cause, cause.isConfirmed,
                     m_context.titles ? causeText(cause, *m_context.titles) : cause.text(),
                     cause.when(), group.first(), cause.isConfirmed && !cause.down.isEmpty()});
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
            m_explained.insert(i);
            const bool follows = !groups.isEmpty()
                                 && m_events[groups.last().last()].ownChange == event.ownChange
                                 && areClose(groups.last().last(), i, lossPause);
            const bool isRepeated = changed.contains(event.instance->id());
            qsizetype counted = i;
            const bool endsMove = isGone(event.kind) && keepsInstance(event.ownChange);
            if (follows && endsMove && !m_outages.contains(i)) { // its new key stands for it
                if (!isRepeated || groups.last().size() == 1)
                    continue;
                counted = groups.last().takeLast();
            }
            if (!follows || isRepeated) {
                groups.emplaceBack();
                changed.clear();
            }
            groups.last().append(counted);
            changed.insert(m_events[counted].instance->id());
        }
        groups.remove(0, std::max<qsizetype>(groups.size() - maxSummaries, 0));
        for (const EventIndexes &group : std::as_const(groups)) {
            const EventIndexes down = outagesIn(group);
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

    void addLoops()
    {
        QList<Cause> loops;
        for (const auto &each : m_loops) {
            const auto &[cause, events] = each.second;
            if (std::ranges::none_of(events,
                                     [this](qsizetype i) { return m_explained.contains(i); }))
                loops += cause;
            m_explained += QSet(events.cbegin(), events.cend());
        }
        for (const QList<Cause> causes = mergeLoops(loops); const Cause &cause : causes) {
            EventIndexes group;
            for (const Lifetime &each : cause.members)
                group += std::exchange(m_loops[ServiceId::of(*each.instance)].second, {});
            std::ranges::sort(group);
            add(HistorySummary::Kind::Loss, true, causeLabel(cause), group);
            m_summaries.last().cause = causeLabel(cause);
        }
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
        Fleet fleet{.outages = m_context.verdict.cluster.outages};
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
        const auto outage =
            std::ranges::find_if(rollout.events, [this](qsizetype i) { return hasRecovered(i); });
        const bool wasDown = outage != rollout.events.end();
        if (wasDown)
            text = SummariesText::tr("%1; %2").arg(text, recoveryText({*outage}));
        add(HistorySummary::Kind::Rollout, wasDown, text, rollout.events);
        m_summaries.last().isOutage = wasDown;
        for (const qsizetype i : std::as_const(rollout.events))
            m_events[i].role = EventRole::Deploy;
        m_replaced += QSet(rollout.events.cbegin(), rollout.events.cend());
    }

    void findLosses()
    {
        QList<EventIndexes> groups;
        bool isInterrupted = true;
        for (qsizetype i = 0; i < m_events.size(); ++i) {
            const HistoryEvent &event = m_events[i];
            if (m_explained.contains(i) || m_ours.value(i))
                continue;
            // Without times, only the order tells that departures belong together.
            if ((!isGone(event.kind) && !m_outages.contains(i)) || m_replaced.contains(i)) {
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
        QSet<ServiceId> services;
        QSet<Change::Kind> kinds;
        for (const qsizetype i : group) {
            services.insert(ServiceId::of(*m_events[i].instance));
            kinds.insert(m_events[i].kind);
        }
        EventIndexes down;
        EventIndexes recovered;
        for (const EventIndexes outages = outagesIn(group); const qsizetype i : outages)
            (hasRecovered(i) ? recovered : down).append(i);
        const bool isOutage = !down.isEmpty() || !recovered.isEmpty();
        if (group.size() < 2 && !isOutage && cause.isEmpty())
            return;
        const QString subject = subjectOf(group);
        const Change::Kind kind = kinds.size() == 1 ? *kinds.cbegin() : Change::Kind::Gone;
        QString text = (kind == Change::Kind::Expired ? SummariesText::tr("%1 expired")
                        : !isGone(kind)               ? SummariesText::tr("%1 went out of traffic")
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
        if (const qsizetype rest = services.size() - down.size() - recovered.size();
            rest > 0 && !cause.isEmpty())
            text = rest == 1 ? SummariesText::tr("%1; 1 service lost instances").arg(text)
                             : SummariesText::tr("%1; %2 services lost instances")
                                   .arg(text, QString::number(rest));
        const bool hasEvidence =
            (kinds.contains(Change::Kind::Expired) || m_events[group.last()].when.isExact())
            && !std::ranges::all_of(group, [this](qsizetype i) { return m_ours.contains(i); });
        const bool isConfirmed =
            std::ranges::any_of(group, [this](qsizetype i) { return m_events[i].isOutage; });
        add(HistorySummary::Kind::Loss, isConfirmed || (hasEvidence && kind != Change::Kind::Left),
            text, group);
        m_summaries.last().isOutage = isConfirmed;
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

    /// `departures`: the last one of each service, from which it has recovered.
    QString recoveryText(const EventIndexes &departures) const
    {
        const QString services = servicesText(departures);
        const auto length = lengthOf({departures.first(), m_outages.value(departures.first())});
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
    QSet<qsizetype> m_replaced;    ///< departures that a rollout, a restart or a job explains
    QHash<qsizetype, bool> m_ours; ///< departures that we caused, and whether they ended a test
    /// Events after which their service was down or a question, with the one that ended this, or -1
    QHash<qsizetype, qsizetype> m_outages;
    std::map<ServiceId, std::pair<Cause, EventIndexes>> m_loops;
    QHash<qint64, qsizetype> m_joins; ///< by revision
    QList<HistorySummary> m_summaries;
};

} // namespace

QList<HistorySummary> summarize(QList<HistoryEvent> &events, const SummaryContext &context)
{
    return Summarizer(events, context).run();
}

} // namespace EtcdRegistry
