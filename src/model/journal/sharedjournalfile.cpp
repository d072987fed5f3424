// SPDX-License-Identifier: MIT
#include "model/journal/sharedjournalfile.h"

#include <QHash>
#include <QMutex>

namespace EtcdRegistry {

namespace {

/// Process-wide, like the lock files that it stands in front of.
struct JournalWriters
{
    QMutex mutex;
    QHash<QString, JournalFile *> byPath;
};

JournalWriters &journalWriters()
{
    static JournalWriters writers;
    return writers;
}

} // namespace

SharedJournalFile::SharedJournalFile(const QString &folder, const QString &cluster, qint64 limit)
    : m_file(folder, cluster, limit)
{}

SharedJournalFile::~SharedJournalFile()
{
    moveTo({}, 0, 0); // releases the lock file before another session can take over
}

void SharedJournalFile::moveTo(const QString &folder, qint64 limit, int days)
{
    const QMutexLocker lock(&journalWriters().mutex);
    if (journalWriters().byPath.value(path()) == &m_file)
        journalWriters().byPath.remove(path());
    m_file.moveTo(folder, limit, days);
}

QList<QByteArray> SharedJournalFile::lastLines(int count) const
{
    const QMutexLocker lock(&journalWriters().mutex);
    return m_file.lastLines(count);
}

QString SharedJournalFile::append(const QByteArray &lines)
{
    const QMutexLocker lock(&journalWriters().mutex);
    JournalFile *&writer = journalWriters().byPath[path()];
    if (!writer)
        writer = &m_file;
    return writer->append(lines);
}

bool SharedJournalFile::hasOtherWriter() const
{
    const QMutexLocker lock(&journalWriters().mutex);
    const JournalFile *writer = journalWriters().byPath.value(path());
    return writer && writer != &m_file;
}

} // namespace EtcdRegistry
