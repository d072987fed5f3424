// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/store/database.h"
#include "model/journal/journalentry.h"
#include "model/rows/past.h"

#include <QMultiHash>

namespace EtcdRegistry {

/// One session's access to the journal entries in a history. Call its functions in a transaction.
class JournalTable
{
public:
    JournalTable();

    /// Skips entries that another session has just written, as it saw the same.
    void append(Database &database, const QList<JournalEntry> &entries);
    void rolledBack() { m_lastRead = -1; }

    /// Copies the entries of a former journal file that the history lacks. The file stays.
    /// Returns their number.
    static qint64 import(Database &database, const QString &path);
    QList<JournalEntry> last(Database &database,
                             int count) const; ///< of other sessions; the oldest first
    /// Those that stored versions do not repeat: about the cluster, or imported. Times are in ms
    /// since the epoch; the oldest come first. Those up to the ID `afterId` are left out.
    static QList<JournalEntry> notes(Database &database, qint64 from, qint64 to, qint64 limit,
                                     qint64 afterId = 0);

    /// The entries of one kind about instances, likewise.
    static QList<JournalEntry> ofKind(Database &database, JournalEntry::Kind kind, qint64 from,
                                      qint64 to, qint64 limit, qint64 afterId = 0);

    static qint64 lastIdAfter(Database &database, qint64 time); ///< 0: no entry is that late

    static TestJoins testJoins(Database &database); ///< the recent ones

private:
    void readClaims(Database &database, qint64 since);

    const qint64 m_writer;
    qint64 m_lastRead = -1;              ///< the ID up to which others' entries are in m_claims
    QMultiHash<size_t, qint64> m_claims; ///< times of others' recent entries, by what they say
};

} // namespace EtcdRegistry
