// SPDX-License-Identifier: MIT
#include "model/history/incidents/versionchanges.h"

#include "layout/semantics.h"
#include "live/changekinds.h"

namespace EtcdRegistry {

namespace {

class StepFinder
{
public:
    StepFinder(const EventTrace &trace, const TracedService &service)
        : m_trace(trace)
    {
        for (const Row &row : service.first)
            ++m_running[versionOf(*row.instance)].instances;
        for (const qsizetype i : service.events)
            add(i);
        for (auto each = m_running.cbegin(); each != m_running.cend(); ++each)
            dropIfCanary(each.key(), each.value());
    }

    QList<VersionChange> steps() const
    {
        QList<VersionChange> steps;
        for (const std::optional<VersionChange> &step : m_steps) {
            if (step)
                steps += *step;
        }
        return steps;
    }

private:
    struct Version
    {
        qsizetype instances = 0;
        std::optional<qsizetype> addedAt{}; ///< in m_steps; empty if it ran first or alone
    };

    /// By how much the number of instances changes, not counting those of `version`.
    static int growthBeside(const QString &version, const VersionChange &change)
    {
        return int(change.arrived.value_or(version) != version)
               - int(change.departed.value_or(version) != version);
    }

    bool isDeliberate(qsizetype index) const
    {
        const TracedEvent &event = m_trace.events[index];
        const bool isCrash =
            event.hasFailed() && event.when.isExact() && !m_trace.isSoonReplaced(index);
        return !isCrash && !event.isLooping && event.event->ownChange == OwnChange::None;
    }

    void add(qsizetype index)
    {
        const TracedEvent &event = m_trace.events[index];
        VersionChange change{.event = index};
        (isGone(event.kind) ? change.departed : change.arrived) = versionOf(*event.instance);
        if (change.arrived && event.before)
            change.departed = versionOf(*event.before);
        if (change.arrived == change.departed)
            return;
        if (change.arrived) {
            Version &version = m_running[*change.arrived];
            if (version.instances++ == 0)
                version.addedAt = m_steps.size();
        }
        if (isDeliberate(index))
            m_steps += change;
        if (change.departed && --m_running[*change.departed].instances <= 0)
            dropIfCanary(*change.departed, m_running.take(*change.departed));
        if (m_running.size() == 1)
            m_running.first().addedAt.reset();
    }

    void dropIfCanary(const QString &name, const Version &version)
    {
        if (!version.addedAt || displacesOthers(name, *version.addedAt)
            || fillsVacancy(*version.addedAt))
            return;
        for (qsizetype i = *version.addedAt; i < m_steps.size(); ++i) {
            std::optional<VersionChange> &step = m_steps[i];
            if (step && (step->arrived == name || step->departed == name))
                step.reset();
        }
    }

    /// Whether there have been fewer other instances at any time since the step `first`.
    bool displacesOthers(const QString &version, qsizetype first) const
    {
        qsizetype growth = 0;
        for (qsizetype i = first; i < m_steps.size() && growth >= 0; ++i) {
            if (const std::optional<VersionChange> &step = m_steps[i])
                growth += growthBeside(version, *step);
        }
        return growth < 0;
    }

    /// Whether an instance was stopped just before the step `first`, and not for a restart.
    bool fillsVacancy(qsizetype first) const
    {
        const std::optional<VersionChange> arrival = m_steps.value(first);
        std::optional<qsizetype> growth;
        for (qsizetype i = first - 1; arrival && i >= 0; --i) {
            const std::optional<VersionChange> &step = m_steps[i];
            if (!step)
                continue;
            if (m_trace.pause(step->event, arrival->event) > rolloutPause
                || (!growth && step->arrived))
                break;
            growth = growth.value_or(0) + int(step->arrived.has_value())
                     - int(step->departed.has_value());
        }
        return growth.value_or(0) < 0;
    }

    const EventTrace &m_trace;
    QMap<QString, Version> m_running;            ///< sorted, so that results are repeatable
    QList<std::optional<VersionChange>> m_steps; ///< empty where a canary was dropped
};

} // namespace

QList<VersionChange> rolloutSteps(const EventTrace &trace, const TracedService &service)
{
    return StepFinder(trace, service).steps();
}

} // namespace EtcdRegistry
