// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/past.h"

#include <QHash>
#include <QMap>

namespace EtcdRegistry {

/// Instances in traffic during one minute and, until the next sample, after it.
struct CountSample
{
    std::chrono::minutes minute{}; ///< on Instance::Clock
    int minimum = 0;
    int last = 0; ///< -1: not observed

    bool operator==(const CountSample &) const = default;
};

/// What is known about a service beyond its current counts. A cheap value; any thread.
struct ServiceStats
{
    static constexpr std::chrono::minutes window{60};

    QMap<QString, int> versions; ///< registered instances by version, which may be empty
    QList<CountSample> samples;  ///< the oldest first
    Stamp lastChange;            ///< when an instance last joined, changed or went

    void countVersion(const PackedInstance &instance, int delta);
    void addSample(int count, std::chrono::minutes minute);
    /// Adds the `observed` minutes before the first sample, counting back from the last one.
    void addPast(const ServicePast &past, const QList<std::pair<EpochMs, EpochMs>> &observed,
                 const HealthClock &clock);
    /// One count per minute up to `now`: the lowest, so that short dips show, but the current count
    /// for the current minute. -1: not observed.
    QList<int> lastHour(Instance::Clock::time_point now) const;

    bool operator==(const ServiceStats &) const = default;
};

std::chrono::minutes minuteOf(Instance::Clock::time_point time);

} // namespace EtcdRegistry
