// SPDX-License-Identifier: MIT
#include "model/base/timeparser.h"

#include "base/duration.h"
#include "base/typedtext.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QTimeZone>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

/// Takes the parts that it knows out of the text. Nothing may be left over.
class TimeParser
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Moment)

public:
    TimeParser(const QString &text, QDateTime now)
        : m_rest(halfWidth(text).remove(u'"').trimmed())
        , m_now(std::move(now))
    {}

    Result<QDateTime> parse()
    {
        if (take(u"^(now|现在)$"_s))
            return m_now;
        // Seconds to nanoseconds. A shorter number could be a revision.
        if (take(uR"(^@?([1-9]\d{9})(?|\.(\d+)|((?:\d{3}){0,3}))$)"_s))
            return inZone(m_match.captured(1).toLongLong() * 1000 + milliseconds(2));
        static const QRegularExpression age(
            uR"(^(?:now ?- ?|-|last |最近|过去)?([^:+-]*?\p{L})(?: ago|[之以]?前)?$)"_s,
            QRegularExpression::CaseInsensitiveOption);
        if (const auto duration = parseDuration(age.match(m_rest).captured(1), {}))
            return m_now.addMSecs(-duration->count());
        if (take(uR"(^(now-|-)?\d+(?-i:M)\b)"_s))
            return refusal(tr("M is ambiguous: write m for minutes, or d for days."));
        return dateAndTime();
    }

    static Error refusal(const QString &why = {})
    {
        return {.code = Error::Code::InvalidArgument, .detail = why};
    }

private:
    bool take(const QString &pattern)
    {
        const QRegularExpression regex(pattern, QRegularExpression::CaseInsensitiveOption);
        m_match = regex.match(m_rest);
        if (m_match.hasMatch())
            m_rest.replace(m_match.capturedStart(), m_match.capturedLength(), u' ');
        return m_match.hasMatch();
    }
    int number(int group) const { return m_match.captured(group).toInt(); }
    int milliseconds(int group) const
    {
        return m_match.captured(group).leftJustified(3, u'0', true).toInt();
    }
    QDateTime inZone(qint64 ms) const { return m_now.addMSecs(ms - m_now.toMSecsSinceEpoch()); }

    QDateTime startOf(QDate date) const { return date.startOfDay(m_now.timeZone()); }

    Result<QDateTime> dateAndTime()
    {
        take(uR"( m=[+-][\d.]+$)"_s); // Go's monotonic clock
        const bool hasWeekday =
            take(uR"(^(mon|tue|wed|thu|fri|sat|sun)\b,?|(星期|周)[一二三四五六日天])"_s);
        m_rest = withAsciiDigits(m_rest);
        std::optional<QDate> date = takeNumericDate();
        const std::optional<QTime> time = takeTime(date.has_value());
        takeOffset();
        if (!date)
            date = takeNamedDate();
        if (take(uR"(\b(z|utc|[a-z]{2,3}t|msk)\b)"_s))
            m_zone = m_match.captured(1).toUpper();
        if (!m_rest.trimmed().isEmpty() || (!date && (!time || hasWeekday))
            || (date && !date->isValid()) || (time && !time->isValid()))
            return refusal();
        if (date && !time && !m_offset && m_zone.isEmpty()) // it may skip or repeat midnight
            return startOf(*date);
        if (date)
            return resolved(date->addDays(m_endsDay ? 1 : 0), time.value_or(QTime(0, 0)));
        if (m_offset.value_or(0) < 0 && m_zone.isEmpty()) // 4:00-5:00 is more likely a range
            return refusal();
        // In another zone, it may be tomorrow already.
        const bool isLocal = !m_offset && m_zone.isEmpty();
        for (QDate day = m_now.date().addDays(isLocal ? 0 : 1);; day = day.addDays(-1)) {
            if (Result<QDateTime> result = resolved(day, *time); !result || *result <= m_now)
                return result;
        }
    }

    QDate dateOf(int year, int month, int day) const
    {
        const QDate date(year != 0 ? year : m_now.date().year(), month, day);
        return year == 0 && date > m_now.date() ? QDate(date.year() - 1, month, day) : date;
    }

    std::optional<QDate> takeNumericDate()
    {
        if (take(uR"(^ *([1-9]\d{3})[-/.](\d\d?)[-/.](\d\d?)(t|,? |$))"_s)
            || take(uR"(^(?:([1-9]\d{3}) ?年)? ?(\d\d?) ?月 ?(\d\d?) ?[日号])"_s))
            return dateOf(number(1), number(2), number(3));
        if (take(u"^(?:(today|今)|(yesterday|昨)|前(?=[天日晚]))[天日]?"_s))
            return m_now.date().addDays(m_match.hasCaptured(1)   ? 0
                                        : m_match.hasCaptured(2) ? -1
                                                                 : -2);
        return std::nullopt;
    }

    std::optional<QDate> takeNamedDate()
    {
        static const QString months = u"jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec"_s;
        if (!take(uR"(\b(%1)\b)"_s.arg(months)))
            return std::nullopt;
        const auto month = int(months.indexOf(m_match.captured(1).toLower()) / 4 + 1);
        const int year = take(uR"(\b([1-9]\d{3})\b,?)"_s) ? number(1) : 0;
        return dateOf(year, month, take(uR"(\b(\d\d?)\b,?)"_s) ? number(1) : 0);
    }

    std::optional<QTime> takeTime(bool hasDate)
    {
        m_rest.replace(u"点半"_s, u"点30"_s);
        if (!take(uR"((?<![\d+-])(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?(?!\d))"_s)
            && !take(uR"((?<!\d)(\d\d?) ?[点时][钟整]? ?(?:(\d\d?) ?分? ?(?:(\d\d?) ?秒)?)?)"_s)
            && !take(uR"(\b(\d\d?)(?= ?[ap]m))"_s) && !(hasDate && take(uR"(^ (\d\d)(?!\d))"_s)))
            return std::nullopt;
        int hour = number(1);
        const int minute = number(2), second = number(3), ms = milliseconds(4);
        m_endsDay = hour == 24 && minute + second + ms == 0;
        // An hour that does not fit its part of the day becomes invalid.
        if (take(uR"(\bam\b|凌晨)"_s))
            hour = hour <= 12 ? hour % 12 : -1;
        else if (take(u"上午|早[上晨]?"_s))
            hour = hour < 12 ? hour : -1;
        else if (take(u"中午"_s))
            hour = hour < 3 ? hour + 12 : hour;
        else if (take(uR"(\bpm\b|下午)"_s))
            hour = hour < 12 ? hour + 12 : hour;
        else if (take(u"傍?晚上?"_s))
            hour = hour % 12 < 5 ? -1 : hour < 12 ? hour + 12 : hour;
        return QTime(m_endsDay ? 0 : hour, minute, second, ms);
    }

    void takeOffset()
    {
        // For a zone without a name, Go repeats the offset.
        if (take(uR"(([+-])(0?\d|1[0-4])(?::?([0-5]\d))?(?: \1\2\d*)?(?= |$))"_s))
            m_offset = (m_match.captured(1) == u'-' ? -60 : 60) * (60 * number(2) + number(3));
    }

    Result<QDateTime> resolved(QDate date, QTime time) const
    {
        static const QHash<QString, int> zoneHours{
            {u"Z"_s, 0},    {u"UTC"_s, 0},  {u"GMT"_s, 0},  {u"CET"_s, 1},
            {u"CEST"_s, 2}, {u"EET"_s, 2},  {u"EEST"_s, 3}, {u"MSK"_s, 3},
            {u"HKT"_s, 8},  {u"JST"_s, 9},  {u"KST"_s, 9},  {u"EDT"_s, -4},
            {u"EST"_s, -5}, {u"MDT"_s, -6}, {u"MST"_s, -7}, {u"PDT"_s, -7}};
        const QDateTime asUtc = inZone(QDateTime(date, time, QTimeZone::utc()).toMSecsSinceEpoch());
        if (m_offset || zoneHours.contains(m_zone))
            return asUtc.addSecs(-m_offset.value_or(3600 * zoneHours.value(m_zone)));
        // When daylight saving time begins or ends, a local time occurs never or twice.
        QList<QDateTime> matches;
        for (const int seconds : {-86'400, 86'400}) {
            const QDateTime local = asUtc.addSecs(-asUtc.addSecs(seconds).offsetFromUtc());
            if (local.time() == time && !matches.contains(local)
                && (m_zone.isEmpty() || m_zone == local.timeZoneAbbreviation()))
                matches += local;
        }
        if (matches.size() != 1)
            return refusal(tr("Its time zone is ambiguous: add an offset such as +08:00."));
        return matches.first();
    }

    QString m_rest;
    const QDateTime m_now;
    QRegularExpressionMatch m_match;
    std::optional<int> m_offset; ///< seconds east of UTC
    QString m_zone;
    bool m_endsDay = false; ///< ISO 8601's 24:00
};

} // namespace

Result<QDateTime> parseTime(const QString &text, const QDateTime &now)
{
    constexpr qsizetype maxLength = 200;
    return text.size() > maxLength ? TimeParser::refusal()
                                   : TimeParser(text.simplified(), now).parse();
}

} // namespace EtcdRegistry
