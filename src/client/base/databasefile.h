// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

/// Whether an existing file is an SQLite database, its log or the log's index, or links to one.
/// Only SQLite may open those: closing any descriptor cancels all locks of the process on that
/// file, and another process then deletes the log that is in use. It opens no file; any thread.
bool isDatabaseFile(const QString &path);

} // namespace EtcdRegistry
