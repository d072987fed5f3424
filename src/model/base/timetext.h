// SPDX-License-Identifier: MIT
#pragma once

#include <QDateTime>

/// How the window tells points in time: all of them local, or all of them in UTC. Any thread.
namespace EtcdRegistry {

QDateTime storedTime(qint64 ms); ///< from ms since the epoch; invalid for 0

void showTimesInUtc(bool utc);

/// The same point in time, local or in UTC, for a text that is made of it.
QDateTime shownTime(const QDateTime &time);

/// For scripts: "2026-01-31T13:20:41.000+01:00", which is unique also in a repeated hour.
QString isoTimeText(const QDateTime &time);
QString clockText(const QDateTime &time);      ///< "13:20:41"
QString dateTimeText(const QDateTime &time);   ///< "2026-01-31 13:20:41"
QString recentTimeText(const QDateTime &time); ///< the same, without the date if it is today
/// For the window: a text with dateTimeText() in it, as if that were recentTimeText().
QString withoutToday(QString text);

/// Labelled ticks for a time axis: round times that divide it into at most `maxSteps` steps.
QList<std::pair<QDateTime, QString>> roundTimes(const QDateTime &from, const QDateTime &to,
                                                int maxSteps);

/// When something happened: at one time, or at an unknown time between two. A value.
struct TimeBounds
{
    QDateTime earliest{}; ///< invalid: not known
    QDateTime latest{};

    bool isExact() const { return latest.isValid() && earliest == latest; }
    /// "13:20:41", "between 18:02:10 and 09:15:00", "before 09:15:00"
    QString text(QString (*format)(const QDateTime &) = recentTimeText) const;

    bool operator==(const TimeBounds &) const = default;
};

} // namespace EtcdRegistry
