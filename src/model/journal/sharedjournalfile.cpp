// SPDX-License-Identifier: MIT
#include "model/journal/sharedjournalfile.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QMutex>

namespace EtcdRegistry {

namespace {

/// Process-wide, like the lock files that it stands in front of.
struct JournalWriters
{
    struct Claim
    {
        const JournalFile *owner = nullptr;
        QDeadlineTimer end;
    };
    using Claims = QHash<size_t, Claim>; ///< by a hash of file and event

    QMutex mutex;
    Claims claims;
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
    journalWriters().claims.removeIf(
        [this](JournalWriters::Claims::iterator each) { return each->owner == &m_file; });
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

QList<JournalEntry> SharedJournalFile::claim(QList<JournalEntry> entries)
{
    const QMutexLocker lock(&journalWriters().mutex);
    JournalWriters::Claims &claims = journalWriters().claims;
    const auto now = QDeadlineTimer::current();
    claims.removeIf([now](JournalWriters::Claims::iterator each) { return each->end < now; });
    const JournalWriters::Claim ours{&m_file, now + std::chrono::seconds(5)};
    const size_t file = qHash(path());
    entries.removeIf([&](const JournalEntry &entry) {
        auto &claim = claims[qHashMulti(file, int(entry.kind), int(entry.what), entry.registry,
                                        entry.key, entry.instance)];
        if (claim.owner && claim.owner != &m_file)
            return true;
        claim = ours;
        return false;
    });
    return entries;
}

} // namespace EtcdRegistry
