// SPDX-License-Identifier: MIT
#pragma once

#include <QDate>
#include <QFile>
#include <QLockFile>

#include <memory>

namespace EtcdRegistry {

/// A file of lines that does not grow for ever: at half of the limit it is renamed to `<file>.1`,
/// which replaces the former one, and a new file begins. Only one window at a time can write the
/// file of a cluster; in a second one append() fails. Use it in one thread only; it waits for the
/// disk.
class JournalFile
{
public:
    /// Does not touch the disk yet. An empty `folder`: nothing is ever read or written. `limit`: of
    /// both files, in bytes.
    JournalFile(const QString &folder, const QString &cluster, qint64 limit);
    ~JournalFile();

    /// The name of a cluster's file. People can tell it from others, and any file system takes it.
    static QString nameOf(const QString &cluster);

    /// Continues the journal that an earlier release kept under another name for the cluster.
    void setLegacyName(const QString &cluster) { m_legacyName = nameOf(cluster); }

    QString path() const { return m_file.fileName(); }
    /// What is appended from now on goes to this folder; what was written before stays where it is.
    /// `days`: lines that are older go, from the journals of other clusters, too; 0: none.
    void moveTo(const QString &folder, qint64 limit, int days = 0);
    /// The last lines, `count` at most, the oldest first. If needed, the former file is read, too.
    QList<QByteArray> lastLines(int count) const;
    /// Appends whole lines and hands them to the operating system. Returns an empty text, or the
    /// error in the user's language: then the lines are lost, and the next call tries again.
    QString append(const QByteArray &lines);

private:
    QString appendPart(const QByteArray &lines);
    QString open();
    QStringList files() const;
    void forgetOld() const;
    QString previousPath() const { return path() + QLatin1StringView(".1"); }

    QString m_folder;
    QString m_legacyName;
    QFile m_file;
    qint64 m_limit;
    int m_days = 0;
    QDate m_opened; ///< old lines go once a day
    std::unique_ptr<QLockFile> m_lock;
};

} // namespace EtcdRegistry
