// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"

#include <QMap>

namespace EtcdRegistry {

/// A visitor's copy of the segments that etcd has, so that each is fetched once. A file that is
/// missing or damaged is fetched again, so nothing reports an error. Waits for the disk; one thread
/// at a time.
class SegmentCache
{
public:
    /// The folder of one cluster, below the user's cache.
    static QString folderFor(quint64 clusterId, const QSet<QString> &addresses);

    /// `folder`: empty to keep the segments in memory only.
    void setFolder(const QString &folder) { m_folder = folder; }
    /// Forgets what is not listed, and returns the keys that it lacks.
    QStringList mirror(const QList<Entry> &listed);
    /// Deletes the files of all other keys. `present` includes the registries that are not shown.
    void prune(const QList<Entry> &present) const;
    /// Deletes the outdated segments in the folders of all other clusters and addresses, as those
    /// may never be pruned again.
    static void pruneOutdated(const QString &ownFolder);
    /// A registry that then exceeds SharedKeys::maxFetchedBytes is dropped, and is not fetched
    /// again until it has fewer keys.
    void add(const QList<Entry> &fetched);
    QList<RegistryId> oversized() const { return m_oversized.keys(); }
    QList<Entry> segments() const { return m_segments.values(); } ///< sorted by key
    qint64 lastLease() const; ///< of the segment that was written last; 0: none

private:
    QString pathOf(const QString &key) const;

    QString m_folder;
    QMap<QString, Entry> m_segments;
    QHash<RegistryId, qsizetype> m_keyCounts; ///< as listed
    QMap<RegistryId, qsizetype> m_oversized;  ///< with those counts
};

} // namespace EtcdRegistry
