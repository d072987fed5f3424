// SPDX-License-Identifier: MIT
#include "model/base/timetext.h"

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

} // namespace EtcdRegistry
