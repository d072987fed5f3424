// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/store/database.h"

#include <QDateTime>
#include <QFileInfo>
#include <QSet>

#include <memory>

namespace EtcdRegistry {

// The database file of one cluster; historyfile.cpp describes its tables. These functions
// wait for the disk; any thread.

constexpr int historySchemaVersion = 1;

/// The cluster's file in the folder, which may not exist yet. See findClusterFile().
QString findHistoryFile(const QString &folder, quint64 clusterId, const QSet<QString> &addresses);

/// For a cluster whose ID can't be read: the files with one of its addresses, the latest first.
QStringList historyFilesAt(const QString &folder, const QSet<QString> &addresses);

/// Opens a history, and in Mode::ReadWrite creates it with private permissions and adds the
/// addresses. An empty path gives one in memory. A damaged, foreign or newer file is not changed.
Result<std::shared_ptr<Database>> openHistory(const QString &path, Database::Mode mode,
                                              const QSet<QString> &addresses);

/// Selects a write-ahead log, or on a network file system a rollback journal: the index of that log
/// is shared memory, which programs on different hosts cannot share. openHistory() calls it.
Result<void> setJournalMode(Database &database, bool isOnNetwork);

QFileInfoList historyFilesIn(const QString &folder); ///< judged by their names
/// The histories and former journals in the folder that were last written before `oldest`.
QFileInfoList oldHistories(const QString &folder, const QDateTime &oldest);
/// Deletes oldHistories(), except those that any process has open and those that are unusable.
void removeOldHistories(const QString &folder, const QDateTime &oldest);

} // namespace EtcdRegistry
