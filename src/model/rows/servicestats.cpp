// SPDX-License-Identifier: MIT
#include "model/rows/servicestats.h"

#include "layout/semantics.h"
#include "model/rows/servicestate.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

std::chrono::minutes minuteOf(Instance::Clock::time_point time)
{
    return std::chrono::floor<std::chrono::minutes>(time.time_since_epoch());
}

QList<int> ServiceStats::lastHour(Instance::Clock::time_point now) const
{
    QList<int> counts;
    auto next = samples.cbegin();
    int current = -1;
    for (auto minute = minuteOf(now) - window + 1min; minute <= minuteOf(now); ++minute) {
        int lowest = current;
        for (; next != samples.cend() && next->minute <= minute; ++next) {
            current = next->last;
            lowest = next->minute == minute ? next->minimum : current;
        }
        counts.append(lowest);
    }
    counts.last() = current;
    return counts;
}

static void addCountSample(QList<CountSample> &samples, int count, std::chrono::minutes minute)
{
    const int previous = samples.isEmpty() ? count : samples.constLast().last;
    if (!samples.isEmpty() && previous == count)
        return;
    if (samples.isEmpty() || samples.constLast().minute != minute)
        samples.append({minute, previous, previous});
    samples.last() = {minute, std::min(samples.constLast().minimum, count), count};
    while (samples.size() > 1 && samples.at(1).minute <= minute - ServiceStats::window)
        samples.removeFirst();
}

static bool changesInstances(const RowsUpdate &update)
{
    return !update.added.empty() || !update.changed.empty()
           || std::ssize(update.newIndexes) != update.rows.size();
}

void ServiceStatsTracker::count(const Row &row, int delta, Instance::Clock::time_point changed)
{
    if (row.state == InstanceState::Down)
        return;
    ServiceStats &stats = m_stats[ServiceId::of(*row.instance)];
    const QString version = versionOf(*row.instance);
    const bool isUnreadable = version.isEmpty() && row.instance->problem != Instance::Problem::None;
    if (!isUnreadable && (stats.versions[version] += delta) == 0)
        stats.versions.remove(version);
    if (changed > stats.lastChange.value_or(Instance::Clock::time_point()))
        stats.lastChange = changed;
}

void ServiceStatsTracker::apply(const RowsUpdate &update, Instance::Clock::time_point now)
{
    if (!m_rows.isEmpty() && !changesInstances(update)) {
        m_rows = update.rows; // releases the instances that lease checks have replaced
        return;
    }
    auto nextChanged = update.changed.cbegin();
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        const int index = update.newIndexes[size_t(i)];
        if (index < 0) {
            count(m_rows.at(i), -1, now);
        } else if (nextChanged != update.changed.cend() && *nextChanged == index) {
            ++nextChanged;
            const Row &row = update.rows.at(index);
            count(m_rows.at(i), -1, row.state == InstanceState::Down ? now : row.changed);
            count(row, 1, row.changed);
        }
    }
    for (const int index : update.added)
        count(update.rows.at(index), 1, update.rows.at(index).changed);
    m_rows = update.rows;

    for (const ServiceCounts &service : update.services)
        addCountSample(m_stats[service.id()].samples, service.inTraffic, minuteOf(now));
    if (m_stats.size() > update.services.size())
        m_stats.removeIf([&](QHash<ServiceId, ServiceStats>::iterator each) {
            return !findService(update.services, each.key());
        });
}

} // namespace EtcdRegistry
