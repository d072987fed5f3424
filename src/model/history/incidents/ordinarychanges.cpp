// SPDX-License-Identifier: MIT
#include "model/history/incidents/ordinarychanges.h"

#include "layout/semantics.h"
#include "live/changekinds.h"
#include "model/history/incidents/versionchanges.h"

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

constexpr EpochMs actionPause = inMs(10s);

class RolloutFinder
{
public:
    RolloutFinder(const EventTrace &trace, const TracedService &service, QList<Rollout> &found)
        : m_trace(trace)
        , m_service(service)
        , m_rows(service.first)
        , m_found(found)
    {}

    void run()
    {
        for (const QList<VersionChange> steps = rolloutSteps(m_trace, m_service);
             const VersionChange &step : steps)
            follow(step.event, step.departed.value_or(QString()), step.arrived.value_or(QString()));
        finish();
    }

private:
    bool areClose(qsizetype first, qsizetype second) const
    {
        return m_trace.pause(first, second) <= rolloutPause;
    }

    void follow(qsizetype event, const QString &departed, const QString &arrived)
    {
        if (arrived == departed)
            return;
        if (arrived.isEmpty() && departed == m_rollout.version)
            return m_stopped.append(event);
        const bool isOther =
            !arrived.isEmpty() && !m_rollout.version.isEmpty() && arrived != m_rollout.version;
        if (!m_rollout.events.isEmpty()
            && (isOther || !areClose(m_rollout.events.constLast(), event))) {
            // The next rollout may have begun by stopping instances, before its first arrival.
            Rollout next{.version = {}, .events = isOther ? m_stopped : EventIndexes()};
            next.events.removeIf([&](qsizetype i) { return !areClose(i, event); });
            if (!next.events.isEmpty())
                next.former += m_rollout.version;
            finish();
            m_rollout = next;
            m_stopped.clear();
        }
        if (m_rollout.version.isEmpty() && m_rollout.former.contains(arrived)) { // only a restart
            m_rollout = {};
            return;
        }
        if (!arrived.isEmpty()) {
            m_rollout.version = arrived;
            m_stopped.clear();
        }
        if (!departed.isEmpty() && !m_rollout.former.contains(departed))
            m_rollout.former += departed;
        m_rollout.events += event;
    }

    void finish()
    {
        if (m_rollout.version.isEmpty() || m_rollout.former.isEmpty())
            return;
        Rollout &rollout = m_found.emplaceBack(m_rollout);
        // Further instances at the end only scale it up, or make up for an earlier loss.
        const auto isJoin = [this](qsizetype i) {
            return m_trace.events[i].kind == Change::Kind::Joined;
        };
        qsizetype surplus =
            2 * std::ranges::count_if(rollout.events, isJoin) - rollout.events.size();
        while (surplus-- > 0 && isJoin(rollout.events.constLast()))
            rollout.events.removeLast();
        const EventIndexes &all = m_service.events;
        for (; m_applied < all.size() && all[m_applied] <= rollout.events.constLast(); ++m_applied)
            applyEvent(m_rows, m_trace.events[all[m_applied]]);
        rollout.instances = m_rows.size();
        rollout.updated =
            std::ranges::count(std::as_const(m_rows), rollout.version,
                               [](const Row &row) { return versionOf(*row.instance); });
    }

    const EventTrace &m_trace;
    const TracedService &m_service;
    Rows m_rows;
    qsizetype m_applied = 0; ///< to m_rows
    QList<Rollout> &m_found;
    Rollout m_rollout;
    EventIndexes m_stopped; ///< departures of its version since the last arrival
};

} // namespace

QList<Rollout> findRollouts(const EventTrace &trace)
{
    QList<Rollout> rollouts;
    for (const TracedService &service : trace.services)
        RolloutFinder(trace, service, rollouts).run();
    return rollouts;
}

QList<EventIndexes> findOwnActions(const EventTrace &trace)
{
    QList<EventIndexes> groups;
    QSet<InstanceId> changed; // by the last group
    for (qsizetype i = 0; i < std::ssize(trace.events); ++i) {
        const HistoryEvent &event = *trace.events[i].event;
        if (event.ownChange == OwnChange::None)
            continue;
        const qsizetype previous = groups.isEmpty() ? -1 : groups.constLast().constLast();
        const bool follows = previous >= 0
                             && trace.events[previous].event->ownChange == event.ownChange
                             && trace.events[previous].event->era == event.era
                             && trace.pause(previous, i) <= actionPause;
        const bool isRepeated = changed.contains(event.instance->id());
        qsizetype counted = i;
        const bool endsMove = isGone(event.kind) && keepsInstance(event.ownChange);
        if (follows && endsMove && !trace.events[i].emptiesService) { // its new key stands for it
            if (!isRepeated || groups.constLast().size() == 1)
                continue;
            counted = groups.last().takeLast();
        }
        if (!follows || isRepeated) {
            groups.emplaceBack();
            changed.clear();
        }
        groups.last().append(counted);
        changed.insert(trace.events[counted].instance->id());
    }
    return groups;
}

QList<EventIndexes> findDepartures(const EventTrace &trace, const std::vector<bool> &isExplained)
{
    QList<EventIndexes> groups;
    for (const TracedService &service : trace.services) {
        bool continues = false;
        for (const qsizetype i : service.events) {
            const TracedEvent &event = trace.events[i];
            if (!isGone(event.kind) || isExplained[i] || event.isRoutine || event.isTest) {
                continues &=
                    event.when.isExact(); // else only the order shows what belongs together
                continue;
            }
            if (!std::exchange(continues, true)
                || trace.pause(groups.constLast().constLast(), i) > actionPause)
                groups.emplaceBack();
            groups.last() += i;
        }
    }
    groups.removeIf([&trace](const EventIndexes &group) {
        return group.size() == 1
               && !(trace.isLoss(group.first()) && trace.events[group.first()].when.isExact());
    });
    return groups;
}

} // namespace EtcdRegistry
