// SPDX-License-Identifier: MIT
#include "model/rows/presence.h"

namespace EtcdRegistry::Presence {

Steps lastHour(const RowsUpdate &update, const PackedInstance &instance, bool isHere, EpochMs now)
{
    const ServicePast past = update.pasts.value(ServiceId::of(instance));
    const QString key = instance.key();
    QList<TimeSpan> lives;
    for (const Lifetime &each : past.departures) {
        if (each.instance->key() == key)
            lives.append({each.began.earliest, each.ended.latest});
    }
    if (isHere)
        lives.append({past.starts.value(key).earliest, HealthClock::never});
    const QList<TimeSpan> late = past.lateSpans.values(key);
    Steps steps{};
    EpochMs from = (now / inMs(stepTime) - stepCount) * inMs(stepTime);
    for (quint8 &seen : steps) {
        from += inMs(stepTime);
        const EpochMs to = std::min(from + inMs(stepTime) - 1, now);
        const auto touches = [=](TimeSpan span) { return span.first <= to && span.second >= from; };
        const auto covers = [=](TimeSpan span) { return span.first <= from && span.second > to; };
        if (std::ranges::any_of(update.observed, touches) && !lives.isEmpty())
            seen = (std::ranges::any_of(lives, covers) ? Nothing : Absent)
                   | (std::ranges::any_of(late, touches) ? Late : Nothing)
                   | (std::ranges::any_of(lives, touches) && std::ranges::none_of(late, covers)
                          ? Present
                          : Nothing);
    }
    return steps;
}

} // namespace EtcdRegistry::Presence
