// SPDX-License-Identifier: MIT
#include "model/history/incidents/changes.h"

#include "layout/semantics.h"
#include "live/changekinds.h"

namespace EtcdRegistry {

namespace {

/// An event shares no row with one whose time is known in another way, or it would lose its own.
bool areClose(const EventTrace &trace, qsizetype first, qsizetype second)
{
    const Stamp &earlier = trace.events[first].when;
    const Stamp &later = trace.events[second].when;
    return earlier.isExact()
               ? later.isExact() && trace.pause(first, second) <= inMs(HistoryRules::changePause)
               : !later.isExact() && (earlier.latest == 0 || later.earliest < earlier.latest);
}

int growthBy(const TracedEvent &event)
{
    return event.isTest ? 0 : int(event.kind == Change::Kind::Joined) - int(isGone(event.kind));
}

class VersionFollower
{
public:
    VersionFollower(const EventTrace &trace, QList<ServiceChange> &found)
        : m_trace(trace)
        , m_found(found)
    {}

    void follow(const TracedService &service)
    {
        for (const Row &row : service.first)
            count(m_running, versionOf(*row.instance), 1);
        m_lastRunning = m_running.keys();
        for (const qsizetype i : service.events) {
            const TracedEvent &event = m_trace.events[i];
            Step step{.event = i};
            (isGone(event.kind) ? step.departed : step.arrived) = versionOf(*event.instance);
            if (event.before && !isGone(event.kind))
                step.departed = versionOf(*event.before);
            if (step.arrived != step.departed && !event.isTest)
                take(step);
        }
        close(m_steps.size());
    }

private:
    using Counts = QMap<QString, qsizetype>; ///< of the running versions
    struct Step
    {
        qsizetype event = 0;
        QString departed{};
        QString arrived{};
    };
    struct Absence
    {
        qsizetype since = 0; ///< an event
        bool hasOthers = false;
    };

    static void count(Counts &counts, const QString &version, int growth)
    {
        if (!version.isEmpty() && (counts[version] += growth) <= 0)
            counts.remove(version);
    }

    bool hadNotGone(const Step &step) const
    {
        const auto absence = m_absences.constFind(step.arrived);
        return absence != m_absences.cend()
               && (!absence->hasOthers
                   || (m_trace.events[step.event].when.isExact()
                       && areClose(m_trace, absence->since, step.event)
                       && (!m_row || m_row->version == step.arrived
                           || m_earlier.contains(step.arrived))));
    }

    void take(const Step &step)
    {
        if (m_row && m_decidedAt >= 0
            && !areClose(m_trace, m_steps[m_decidedAt].event, step.event)) {
            // A version that returns to an empty service had not gone.
            qsizetype end = m_steps.size();
            while (m_running.isEmpty() && step.arrived == m_row->version && end > m_decidedAt + 1
                   && m_steps[end - 1].arrived.isEmpty())
                --end;
            close(end);
        }
        if (!step.arrived.isEmpty() && !m_running.contains(step.arrived)) {
            if (!hadNotGone(step))
                open(step);
            m_absences.remove(step.arrived);
            for (const QString &each : std::as_const(m_lastRunning)) {
                if (m_absences.contains(each))
                    m_absences[each].hasOthers = true;
            }
        }
        m_steps += step;
        count(m_running, step.arrived, 1);
        count(m_running, step.departed, -1);
        if (!step.departed.isEmpty() && !m_running.contains(step.departed))
            m_absences.insert(step.departed, {step.event, !m_running.isEmpty()});
        if (!m_running.isEmpty())
            m_lastRunning = m_running.keys();
        if (!m_row)
            return;
        const qsizetype own = m_running.value(m_row->version);
        m_row->most = std::max(m_row->most, own);
        const bool isDecided = own == 0 || m_running.size() == 1;
        m_decidedAt = !isDecided ? -1 : m_decidedAt < 0 ? m_steps.size() - 1 : m_decidedAt;
    }

    /// The departures just before the version belong to it, and not to a row that was decided.
    void open(const Step &step)
    {
        qsizetype first = m_steps.size();
        const qsizetype free = m_row ? std::max(m_decidedAt + 1, m_first + 1) : m_first;
        while (first > free && m_steps[first - 1].arrived.isEmpty()
               && areClose(m_trace, m_steps[first - 1].event, step.event))
            --first;
        close(m_decidedAt >= 0 ? first : m_steps.size());
        m_row = ServiceChange{.version = step.arrived, .appeared = step.event};
        m_first = first;
        m_earlier = m_lastRunning;
        for (qsizetype i = first; i < m_steps.size(); ++i)
            m_earlier += m_steps[i].departed;
        m_earlier.removeAll(step.arrived);
        m_earlier.removeDuplicates();
    }

    /// The open row ends before that step.
    void close(qsizetype end)
    {
        if (!m_row)
            return;
        // A failure just after a deploy is no part of it.
        const auto isFailure = [this](const Step &step) {
            return step.arrived.isEmpty() && m_trace.events[step.event].hasFailed();
        };
        while (m_decidedAt >= 0 && end > m_decidedAt + 1 && isFailure(m_steps[end - 1]))
            --end;
        Counts running = m_running;
        for (qsizetype i = m_steps.size() - 1; i >= end; --i)
            count(running, m_steps[i].departed, 1);
        ServiceChange &row = m_found.emplaceBack(*std::exchange(m_row, std::nullopt));
        row.instances = running.value(row.version);
        row.after = std::accumulate(running.cbegin(), running.cend(), qsizetype(0));
        for (qsizetype i = std::exchange(m_first, end); i < end; ++i) {
            row.events += m_steps[i].event;
            if (row.instances == 0 && m_steps[i].departed == row.version)
                row.vanished = m_steps[i].event;
        }
        for (const QString &each : std::as_const(m_earlier))
            (running.contains(each) ? row.remaining : row.ended) += each;
        m_decidedAt = -1;
    }

    const EventTrace &m_trace;
    QList<ServiceChange> &m_found;
    QList<Step> m_steps;
    Counts m_running;
    QStringList m_lastRunning; ///< the versions that run, or else that ran last
    QHash<QString, Absence> m_absences;
    std::optional<ServiceChange> m_row;
    QStringList m_earlier;      ///< than the open row's version
    qsizetype m_first = 0;      ///< step of the open row; without one, the first after the last row
    qsizetype m_decidedAt = -1; ///< the step since which its version is gone or alone
};

} // namespace

QList<ServiceChange> findVersionChanges(const EventTrace &trace)
{
    QList<ServiceChange> changes;
    for (const TracedService &service : trace.services) {
        if (!service.events.isEmpty())
            VersionFollower(trace, changes).follow(service);
    }
    return changes;
}

QList<ServiceChange> findCountChanges(const EventTrace &trace, const std::vector<bool> &isExplained)
{
    QList<ServiceChange> changes;
    for (const TracedService &service : trace.services) {
        qsizetype count = service.first.size();
        QSet<QString> joined; // since the last change began
        bool isOpen = false;
        for (const qsizetype i : service.events) {
            const int growth = growthBy(trace.events[i]);
            const QString &key = trace.events[i].event->instance->key;
            count += growth;
            if (growth == 0 || isExplained[i]) {
                // Without times, only the order shows what belongs together.
                isOpen &= growth == 0 || trace.events[i].when.isExact();
                continue;
            }
            if (!std::exchange(isOpen, true)
                || !areClose(trace, changes.constLast().events.constLast(), i)) {
                changes.append({.before = count - growth});
                joined.clear();
            }
            ServiceChange &change = changes.last();
            change.events += i;
            change.after = count;
            change.most = std::max(change.most, count);
            if (growth > 0)
                joined.insert(key);
            else if (!joined.remove(key))
                ++change.replaced;
        }
    }
    return changes;
}

QList<EventIndexes> findOwnActions(const EventTrace &trace)
{
    QList<EventIndexes> groups;
    QSet<InstanceId> changed; // by the last group
    for (qsizetype i = 0; i < std::ssize(trace.events); ++i) {
        const HistoryEvent &event = *trace.events[i].event;
        const OwnChange action = trace.events[i].action;
        if (action == OwnChange::None)
            continue;
        const qsizetype previous = groups.isEmpty() ? -1 : groups.constLast().constLast();
        const bool follows = previous >= 0 && trace.events[previous].action == action
                             && trace.events[previous].event->era == event.era
                             && trace.pause(previous, i) <= inMs(HistoryRules::actionPause);
        const bool isRepeated = changed.contains(event.instance->id());
        qsizetype counted = i;
        const bool endsMove = isGone(event.kind) && keepsInstance(action);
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

} // namespace EtcdRegistry
