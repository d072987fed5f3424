// SPDX-License-Identifier: MIT
#pragma once

#include "base/bootclock.h"

#include <QDateTime>

#include <limits>

namespace EtcdRegistry {

/// Milliseconds since the epoch; 0: not known.
using EpochMs = qint64;

constexpr qint64 inMs(std::chrono::milliseconds duration)
{
    return duration.count();
}

/// The time of an assessment. It notes when the first of its answers will change.
struct HealthClock
{
    static constexpr EpochMs never = std::numeric_limits<EpochMs>::max();

    EpochMs now = QDateTime::currentMSecsSinceEpoch();
    BootClock::time_point bootNow = BootClock::now();
    EpochMs nextChange = never;

    bool isWithin(EpochMs time, std::chrono::milliseconds age)
    {
        const EpochMs end = time + age.count();
        if (now < end)
            nextChange = std::min(nextChange, end);
        return now < end;
    }
    BootClock::time_point bootTime(EpochMs time) const
    {
        return bootNow - std::chrono::milliseconds(now - time);
    }
};

} // namespace EtcdRegistry
