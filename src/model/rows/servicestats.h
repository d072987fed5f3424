// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QHash>
#include <QMap>

namespace EtcdRegistry {

/// Instances in traffic during one minute and, until the next sample, after it.
struct CountSample
{
    std::chrono::minutes minute{}; ///< on Instance::Clock
    int minimum = 0;
    int last = 0;
};

/// What is known about a service beyond its current counts. A cheap value; any thread.
struct ServiceStats
{
    static constexpr std::chrono::minutes window{60};

    QMap<QString, int> versions; ///< registered instances by version, which may be empty
    QList<CountSample> samples;  ///< the oldest first
    /// When an instance last joined, changed or went; no value: not while we were connected.
    std::optional<Instance::Clock::time_point> lastChange;

    /// One count per minute up to `now`: the lowest, so that short dips show, but the current count
    /// for the current minute. -1: not observed.
    QList<int> lastHour(Instance::Clock::time_point now) const;
};

std::chrono::minutes minuteOf(Instance::Clock::time_point time);

/// Keeps ServiceStats up to date, reading only the documents that have changed. Pure logic; one
/// thread at a time.
class ServiceStatsTracker
{
public:
    /// Each update must follow the previous one.
    void apply(const RowsUpdate &update, Instance::Clock::time_point now);

    const QHash<ServiceId, ServiceStats> &stats() const { return m_stats; }

private:
    void count(const Row &row, int delta, Instance::Clock::time_point changed);

    Rows m_rows;
    QHash<ServiceId, ServiceStats> m_stats;
};

} // namespace EtcdRegistry
