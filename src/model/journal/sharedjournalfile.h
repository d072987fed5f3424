// SPDX-License-Identifier: MIT
#pragma once

#include "model/journal/journalentry.h"
#include "model/journal/journalfile.h"

namespace EtcdRegistry {

/// A JournalFile that several sessions of one process may have open, each in its own thread.
class SharedJournalFile
{
    Q_DISABLE_COPY_MOVE(SharedJournalFile)
public:
    // See JournalFile.
    SharedJournalFile(const QString &folder, const QString &cluster, qint64 limit);
    ~SharedJournalFile();
    void setLegacyName(const QString &cluster) { m_file.setLegacyName(cluster); }
    QString path() const { return m_file.path(); }
    void moveTo(const QString &folder, qint64 limit, int days);
    QList<QByteArray> lastLines(int count) const;
    QString append(const QByteArray &lines);

    /// Returns the entries for this session to write: those that no other has just claimed.
    QList<JournalEntry> claim(QList<JournalEntry> entries);

private:
    JournalFile m_file;
};

} // namespace EtcdRegistry
