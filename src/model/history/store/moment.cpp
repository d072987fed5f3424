// SPDX-License-Identifier: MIT
#include "model/history/store/moment.h"

#include "base/plaintext.h"
#include "base/typedtext.h"
#include "model/base/timeparser.h"
#include "model/base/timetext.h"

#include <QCoreApplication>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct MomentText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Moment)
};

} // namespace

QString Moment::toString() const
{
    return revision > 0 ? MomentText::tr("revision %1").arg(revision) : dateTimeText(time);
}

Result<Moment> Moment::parse(const QString &text, const QDateTime &now)
{
    const QString word = halfWidth(text).simplified().toLower();
    if (const qint64 revision = word.startsWith("rev:"_L1) ? word.sliced(4).toLongLong() : 0;
        revision > 0)
        return Moment{.revision = revision};
    const Result<QDateTime> time = parseTime(text, now);
    if (time && *time <= now)
        return Moment{.time = *time};
    const QString message =
        time ? MomentText::tr("\"%1\" is in the future.").arg(plainLine(text))
             : MomentText::tr("\"%1\" is not a time or a revision. Use an age such as 90m, a time "
                              "such as 18:02 or 2026-01-31T18:02, or rev:1234.")
                       .arg(plainLine(text))
                   + u' ' + time.error().detail;
    return Error{.code = Error::Code::InvalidArgument, .detail = message.trimmed()};
}

} // namespace EtcdRegistry
