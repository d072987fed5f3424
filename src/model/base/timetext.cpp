// SPDX-License-Identifier: MIT
#include "model/base/timetext.h"

#include <QCoreApplication>
#include <QLocale>

#include <atomic>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static std::atomic<bool> isUtc = false;

void showTimesInUtc(bool utc)
{
    isUtc = utc;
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

QString TimeBounds::text(QString (*format)(const QDateTime &)) const
{
    if (isExact())
        return format(latest);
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

} // namespace EtcdRegistry
