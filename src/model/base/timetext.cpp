// SPDX-License-Identifier: MIT
#include "model/base/timetext.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <atomic>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static std::atomic<bool> isUtc = false;

void showTimesInUtc(bool utc)
{
    isUtc = utc;
}

/// Qt examines the zone's file for each local time, so an offset is kept for its minute.
static int localOffsetAt(const QDateTime &time)
{
    struct alignas(qint64) Offset // or clang needs libatomic
    {
        qint32 minute = -1;
        qint32 seconds = 0;
    };
    static std::atomic<Offset> known;
    const auto minute = qint32(time.toSecsSinceEpoch() / 60);
    Offset offset = known;
    if (offset.minute != minute)
        known = offset = {minute, time.toLocalTime().offsetFromUtc()};
    return offset.seconds;
}

QString isoTimeText(const QDateTime &time)
{
    return time.toOffsetFromUtc(localOffsetAt(time)).toString(Qt::ISODateWithMs);
}

QDateTime shownTime(const QDateTime &time)
{
    return isUtc ? time.toUTC() : time.toLocalTime();
}

QString clockText(const QDateTime &time)
{
    return QLocale().toString(shownTime(time).time(), u"HH:mm:ss"_s);
}

QString dateTimeText(const QDateTime &time)
{
    return shownTime(time).date().toString(Qt::ISODate) + u' ' + clockText(time);
}

QString recentTimeText(const QDateTime &time)
{
    const bool isToday = shownTime(time).date() == shownTime(QDateTime::currentDateTime()).date();
    return isToday ? clockText(time) : dateTimeText(time);
}

QString withoutToday(QString text)
{
    const QString today = shownTime(QDateTime::currentDateTime()).date().toString(Qt::ISODate);
    return text.contains(today) ? text.remove(QRegularExpression(today + uR"( (?=\d\d:\d\d:))"_s))
                                : text;
}

QString TimeBounds::text(QString (*format)(const QDateTime &)) const
{
    if (isExact())
        return format(latest);
    if (format == recentTimeText && earliest.isValid() && latest.isValid()
        && shownTime(earliest).date() != shownTime(latest).date())
        format = dateTimeText; // a bare time would seem to be of the earlier day
    if (earliest.isValid() && latest.isValid())
        return QCoreApplication::translate("EtcdRegistry::TimeBounds", "between %1 and %2")
            .arg(format(earliest), format(latest));
    if (latest.isValid())
        return QCoreApplication::translate("EtcdRegistry::TimeBounds", "before %1")
            .arg(format(latest));
    if (earliest.isValid())
        return QCoreApplication::translate("EtcdRegistry::TimeBounds", "after %1")
            .arg(format(earliest));
    return QCoreApplication::translate("EtcdRegistry::TimeBounds", "at an unknown time");
}

QDateTime storedTime(qint64 ms)
{
    // Later Qt versions deprecate the Qt::UTC argument, and Qt 6.4 lacks its replacement.
    static const QDateTime epoch = QDateTime::fromMSecsSinceEpoch(0).toUTC();
    return ms == 0 ? QDateTime() : epoch.addMSecs(ms);
}

QList<std::pair<QDateTime, QString>> roundTimes(const QDateTime &from, const QDateTime &to,
                                                int maxSteps)
{
    if (maxSteps < 1 || from >= to)
        return {};
    constexpr int minute = 60, hour = 60 * minute, day = 24 * hour;
    constexpr std::array steps{1,           2,           5,          10,         15,
                               30,          minute,      2 * minute, 5 * minute, 10 * minute,
                               15 * minute, 30 * minute, hour,       2 * hour,   3 * hour,
                               6 * hour,    12 * hour};
    const qint64 least = (from.msecsTo(to) - 1) / 1000 / maxSteps + 1;
    const auto found = std::ranges::lower_bound(steps, least);
    const int step = found == steps.end() ? day : *found;
    const QDateTime start = shownTime(from);
    const QDate today = shownTime(QDateTime::currentDateTime()).date();
    QList<std::pair<QDateTime, QString>> ticks;
    // By the clock of each day, so that ticks stay round when daylight saving time changes.
    int second = start.time().msecsSinceStartOfDay() / 1000 / step * step;
    for (QDate date = start.date();; date = date.addDays((least - 1) / day + 1), second = 0) {
        for (; second < day; second += step) {
            QDateTime time = start;
            time.setDate(date);
            time.setTime(QTime(0, 0).addSecs(second));
            if (time.isValid() && time > to)
                return ticks;
            const bool hasDate =
                second == 0 || (ticks.isEmpty() && date != today && step >= minute);
            if (time.isValid() && time >= from)
                ticks.append({time, time.toString(step == day     ? u"yyyy-MM-dd"
                                                  : hasDate       ? u"MM-dd HH:mm"
                                                  : step < minute ? u"HH:mm:ss"
                                                                  : u"HH:mm")});
        }
    }
}

} // namespace EtcdRegistry
