// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "model/edit/edit.h"

#include <QMutex>
#include <QSet>

#include <functional>

namespace EtcdRegistry {

/// Stores a cluster's edits in a JSON file, which windows and the command line share. Open drains
/// are always kept; other edits up to the limits below. A damaged or newer file is reported and
/// never overwritten. Waits for the disk; thread-safe.
class EditLog
{
public:
    static constexpr int formatVersion = 2;
    static constexpr int maxDays = 30;
    static constexpr qsizetype maxBytes = 16 << 20; ///< of documents, with 500 bytes added per edit

    EditLog() = default; ///< in memory only
    /// See findClusterFile().
    EditLog(QString folder, quint64 clusterId, QSet<QString> addresses);

    Result<Edits> read(); ///< cheap if the file is unchanged
    /// Calls `change` with the current edits while no other process does, and saves the result.
    Result<Edits> change(const std::function<void(Edits &edits)> &change);

private:
    QString path() const;
    Result<void> load(const QString &path);

    QMutex m_mutex;
    QString m_folder;
    quint64 m_clusterId = 0;
    QSet<QString> m_addresses;
    QSet<QString> m_storedAddresses;
    Edits m_edits;
    QString m_loadedPath;
    std::pair<QDateTime, qint64> m_loadedStamp; ///< time and size of that file
};

} // namespace EtcdRegistry
