// SPDX-License-Identifier: MIT
#pragma once

#include <QDateTime>

/// How the window tells points in time: all of them local, or all of them in UTC. Any thread.
namespace EtcdRegistry {

void showTimesInUtc(bool utc);

/// The same point in time, local or in UTC, for a text that is made of it.
QDateTime shownTime(const QDateTime &time);

QString clockText(const QDateTime &time); ///< "13:20:41"

} // namespace EtcdRegistry
