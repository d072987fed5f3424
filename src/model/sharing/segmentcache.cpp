// SPDX-License-Identifier: MIT
#include "model/sharing/segmentcache.h"

#include "model/history/shared/segments.h"
#include "model/sharing/sharedkeys.h"
#include "platform/files.h"

#include <QCryptographicHash>
#include <QDir>
#include <QDirIterator>
#include <QStandardPaths>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QString cacheNameOf(const QString &text)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha1).toHex().left(24));
}

static QString cacheRoot()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation)
           + "/etcd-registry-browser/shared-history/"_L1;
}

QString SegmentCache::folderFor(quint64 clusterId, const QSet<QString> &addresses)
{
    QStringList sorted = addresses.values();
    sorted.sort();
    return cacheRoot() + cacheNameOf(QString::number(clusterId) + sorted.join(u' '));
}

QString SegmentCache::pathOf(const QString &key) const
{
    return m_folder + u'/' + cacheNameOf(key) + ".segment"_L1;
}

QStringList SegmentCache::mirror(const QList<Entry> &listed)
{
    const QMap<QString, Entry> known = std::exchange(m_segments, {});
    m_keyCounts.clear();
    for (const Entry &each : listed)
        ++m_keyCounts[registryOfSegment(each.key)];
    m_oversized.removeIf([this](QMap<RegistryId, qsizetype>::iterator each) {
        return m_keyCounts.value(each.key()) < *each;
    });
    QStringList missing;
    for (Entry each : listed) {
        if (!m_oversized.isEmpty() && m_oversized.contains(registryOfSegment(each.key)))
            continue;
        if (const Entry former = known.value(each.key); former.modRevision == each.modRevision) {
            each = former;
        } else if (QFile file(pathOf(each.key));
                   m_folder.isEmpty() || !file.open(QIODevice::ReadOnly)
                   || (each.value = file.read(maxSegmentBytes), !isIntactSegment(each))) {
            missing += each.key;
            continue;
        }
        m_segments.insert(each.key, each);
    }
    return missing;
}

void SegmentCache::prune(const QList<Entry> &present) const
{
    if (m_folder.isEmpty())
        return;
    QSet<QString> paths;
    for (const Entry &each : present)
        paths += pathOf(each.key);
    for (const QFileInfoList files = QDir(m_folder).entryInfoList({u"*.segment"_s}, QDir::Files);
         const QFileInfo &file : files) {
        if (!paths.contains(file.filePath()))
            QFile::remove(file.filePath());
    }
}

void SegmentCache::pruneOutdated(const QString &ownFolder)
{
    for (QDirIterator files(cacheRoot(), {u"*.segment"_s}, QDir::Files,
                            QDirIterator::Subdirectories);
         files.hasNext();) {
        if (QFile file(files.next()); files.fileInfo().dir() != QDir(ownFolder)
                                      && file.open(QIODevice::ReadOnly)
                                      && isOutdatedSegment(file.read(64)))
            file.remove();
    }
}

void SegmentCache::add(const QList<Entry> &fetched)
{
    if (!m_folder.isEmpty() && !fetched.isEmpty() && QDir().mkpath(m_folder))
        Platform::restrictToOwner(m_folder);
    const QList<Entry> known = fetched.isEmpty() ? QList<Entry>() : m_segments.values();
    for (const QSet<RegistryId> oversized = oversizedIn(known + fetched);
         const RegistryId registry : oversized) {
        m_oversized.insert(registry, m_keyCounts.value(registry));
        m_segments.removeIf(
            [prefix = sharedPrefixOf(registry)](QMap<QString, Entry>::iterator each) {
                return each.key().startsWith(prefix);
            });
    }
    for (QList<Entry> entries = fetched; Entry & each : entries) {
        if (m_oversized.contains(registryOfSegment(each.key)))
            continue;
        // Without its value it counts as damaged, and is not fetched again.
        if (!isIntactSegment(each))
            each.value.truncate(64);
        m_segments.insert(each.key, each);
        if (QFile file(pathOf(each.key));
            !m_folder.isEmpty() && isIntactSegment(each)
            && file.open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::WriteOwner))
            file.write(each.value);
    }
}

qint64 SegmentCache::lastLease() const
{
    const auto last = std::ranges::max_element(m_segments, {}, &Entry::modRevision);
    return last == m_segments.end() ? 0 : leaseOfSegment(last->value);
}

} // namespace EtcdRegistry
