// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

namespace EtcdRegistry {

// What a lower limit would delete from the histories in a folder, as sentences; none: nothing yet.
// These change nothing, and wait for the disk. Any thread.

QStringList lossByAge(const QString &folder, int maxDays);
QStringList lossBySize(const QString &folder, qint64 maxBytes);

} // namespace EtcdRegistry
