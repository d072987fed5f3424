// SPDX-License-Identifier: MIT
#include "model/rows/servicestats.h"

#include "layout/semantics.h"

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

void ServiceStats::addSample(int count, std::chrono::minutes minute)
{
    const int previous = samples.isEmpty() ? count : samples.constLast().last;
    if (!samples.isEmpty() && previous == count)
        return;
    if (samples.isEmpty() || samples.constLast().minute != minute)
        samples.append({minute, previous, previous});
    samples.last() = {minute, previous < 0 ? count : std::min(samples.constLast().minimum, count),
                      count};
    while (samples.size() > 1 && samples.at(1).minute <= minute - ServiceStats::window)
        samples.removeFirst();
}

void ServiceStats::countVersion(const PackedInstance &instance, int delta)
{
    const QString version = versionOf(instance);
    const bool isUnreadable = version.isEmpty() && instance.problem != Instance::Problem::None;
    if (!isUnreadable && (versions[version] += delta) == 0)
        versions.remove(version);
}

void ServiceStats::addPast(const ServicePast &past,
                           const QList<std::pair<EpochMs, EpochMs>> &observed,
                           const HealthClock &clock)
{
    const auto minuteAt = [&](EpochMs time) { return minuteOf(clock.bootTime(time)); };
    std::multimap<EpochMs, int, std::greater<>> steps;
    for (const Stamp &start : past.starts)
        steps.emplace(start.earliest, 1);
    for (const Lifetime &each : past.departures)
        steps.insert(
            {{each.began.earliest, 1}, {each.ended.earliest == 0 ? 0 : each.ended.latest, -1}});
    if (samples.isEmpty())
        addSample(0, minuteAt(clock.now));
    int count = samples.constLast().last;
    auto step = steps.cbegin();
    QList<TimeSpan> recent;
    std::ranges::copy_if(observed, std::back_inserter(recent), [&](const TimeSpan &each) {
        return clock.now - each.second <= inMs(window + std::chrono::minutes(1));
    });
    QList<CountSample> earlier;
    for (auto minute = minuteAt(clock.now); minute > minuteAt(clock.now) - window; --minute) {
        CountSample sample{minute, count, count};
        for (; step != steps.cend() && step->first != 0 && minuteAt(step->first) >= minute;
             ++step) {
            count -= step->second;
            sample.minimum = std::max(std::min(sample.minimum, count), 0);
        }
        if (minute >= samples.constFirst().minute)
            continue;
        const auto covers = [&](const auto &span) {
            return minuteAt(span.first) <= minute && minute <= minuteAt(span.second);
        };
        earlier.prepend(std::ranges::any_of(recent, covers) ? sample : CountSample{minute, -1, -1});
    }
    int previous = -1;
    earlier.removeIf([&](const CountSample &each) {
        return std::exchange(previous, each.last) == each.last && each.minimum == each.last;
    });
    samples = earlier + samples;
}

} // namespace EtcdRegistry
