// SPDX-License-Identifier: MIT
#pragma once

#include "base/bootclock.h"
#include "base/result.h"

#include <chrono>

namespace EtcdRegistry {

constexpr std::chrono::seconds maxDuration{1'000'000'000}; ///< 31 years
/// The longest interval of a QTimer, 24 days.
constexpr std::chrono::milliseconds maxTimerDuration{2'147'483'647};

struct DurationRules
{
    QString name{}; ///< the subject of error messages, such as "--for" or "The ttl"
    std::chrono::milliseconds unit = std::chrono::seconds(1); ///< of a plain number: 1 s or 1 ms
    std::chrono::milliseconds min{0};
    std::chrono::milliseconds max = maxDuration;
};

/// Parses a duration as people and other programs write it: `30`, `2.5`, `500ms`, `2 min`, `1h30m`,
/// `1d`, `PT30S` or `01:30:00`. The result is rounded to milliseconds. Fails with InvalidArgument
/// and a sentence that says whether the text is invalid, ambiguous or out of range. Any thread.
Result<std::chrono::milliseconds> parseDuration(const QString &text, const DurationRules &rules);

inline std::chrono::milliseconds since(BootClock::time_point then)
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(BootClock::now() - then);
}

} // namespace EtcdRegistry
