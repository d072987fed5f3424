// SPDX-License-Identifier: MIT
#include "model/base/durationtext.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace EtcdRegistry {

namespace {

struct DurationText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Duration)
};

} // namespace

QString durationText(std::chrono::milliseconds duration)
{
    using namespace std::chrono;
    const auto ms = std::max<qint64>(duration.count(), 0);
    const auto seconds = ms / 1000;
    const auto minutes = seconds / 60;
    const auto hours = minutes / 60;
    // Cut, not rounded: 9.97 s would show as "10.0 s", and "60 s" would come before "1 min".
    if (seconds < 10) {
        const qint64 tenths = ms / 100;
        return DurationText::tr("%1 s").arg(QLocale().toString(double(tenths) / 10, 'f', 1));
    }
    if (seconds < 60)
        return DurationText::tr("%1 s").arg(seconds);
    if (minutes < 60)
        return DurationText::tr("%1 min").arg(minutes);
    if (hours < 24)
        return minutes % 60 ? DurationText::tr("%1 h %2 min").arg(hours).arg(minutes % 60)
                            : DurationText::tr("%1 h").arg(hours);
    return hours % 24 ? DurationText::tr("%1 d %2 h").arg(hours / 24).arg(hours % 24)
                      : DurationText::tr("%1 d").arg(hours / 24);
}

QString wholeDurationText(std::chrono::milliseconds duration)
{
    const auto seconds = std::max<qint64>(duration.count() / 1000, 0);
    return seconds < 10 ? DurationText::tr("%1 s").arg(seconds) : durationText(duration);
}

} // namespace EtcdRegistry
