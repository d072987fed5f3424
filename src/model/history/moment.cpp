// SPDX-License-Identifier: MIT
#include "model/history/moment.h"

#include "base/duration.h"
#include "base/plaintext.h"
#include "model/base/timetext.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct MomentText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Moment)
};

QDateTime parsedTime(const QString &text, const QDateTime &now)
{
    static const QRegularExpression clock(
        uR"(^(?:(today|yesterday) *)?(?:(\d\d?):(\d\d)(?::(\d\d))?)?$)"_s);
    static const QRegularExpression age(uR"(^-?(\d[^:-]*?[a-z])(?: +ago)?$)"_s);
    static const QRegularExpression date(
        uR"(^(\d{4}-\d\d-\d\d)(?:[ t]([\d:.,]+) ?(z|utc|[+-][\d:]+)?)?$)"_s);
    if (text == "now"_L1)
        return now;
    if (const auto match = clock.match(text); match.hasMatch() && !text.isEmpty()) {
        QDateTime time = now;
        time.setTime(
            QTime(match.captured(2).toInt(), match.captured(3).toInt(), match.captured(4).toInt()));
        if (!QTime::isValid(match.captured(2).toInt(), match.captured(3).toInt(),
                            match.captured(4).toInt()))
            return {};
        const bool isYesterday =
            match.captured(1) == "yesterday"_L1 || (match.captured(1).isEmpty() && time > now);
        return isYesterday ? time.addDays(-1) : time;
    }
    if (const auto match = date.match(text); match.hasMatch()) {
        const QString time = match.hasCaptured(2) ? match.captured(2) : u"00:00"_s;
        return QDateTime::fromString(match.captured(1) + u'T' + time
                                         + match.captured(3).toUpper().replace("UTC"_L1, "Z"_L1),
                                     Qt::ISODateWithMs);
    }
    const auto match = age.match(text); // a plain number could be a revision
    if (const auto duration = parseDuration(match.captured(1), {}); match.hasMatch() && duration)
        return now.addMSecs(-duration->count());
    return {};
}

} // namespace

QString Moment::toString() const
{
    return revision > 0 ? MomentText::tr("revision %1").arg(revision) : dateTimeText(time);
}

Result<Moment> Moment::parse(const QString &text, const QDateTime &now)
{
    const QString word = text.simplified().toLower();
    if (const qint64 revision = word.startsWith("rev:"_L1) ? word.sliced(4).toLongLong() : 0;
        revision > 0)
        return Moment{.revision = revision};
    const QDateTime time = parsedTime(word, now);
    if (time.isValid() && time <= now)
        return Moment{.time = time};
    const QString message =
        time.isValid()
            ? MomentText::tr("\"%1\" is in the future.")
            : MomentText::tr("\"%1\" is not a time or a revision. Use an age such as 90m, a time "
                             "such as 18:02 or 2026-01-31T18:02, or rev:1234.");
    return Error{.code = Error::Code::InvalidArgument, .detail = message.arg(plainLine(text))};
}

} // namespace EtcdRegistry
