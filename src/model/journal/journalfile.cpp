// SPDX-License-Identifier: MIT
#include "model/journal/journalfile.h"

#include "model/base/savefile.h"
#include "model/journal/journalentry.h"
#include "platform/files.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDir>
#include <QRegularExpression>

#include <algorithm>
#include <tuple>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct JournalFileText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::JournalFile)
};

QString errorText(const QString &path, const QString &reason)
{
    return JournalFileText::tr("%1: %2.").arg(QDir::toNativeSeparators(path), reason);
}

/// Prepends lines from the end of a file until there are `count`.
void prependLines(const QString &path, qsizetype count, QList<QByteArray> &lines)
{
    constexpr qint64 longest = 1 << 20; // bytes, more than a thousand lines; no more is read
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return;
    const bool fromStart = file.size() <= longest;
    if (!fromStart)
        file.seek(file.size() - longest);
    QList<QByteArray> here = file.read(longest).split('\n');
    if (!fromStart)
        here.removeFirst(); // it may be only part of a line
    here.removeAll(QByteArray());
    lines = here.mid(std::max<qsizetype>(here.size() + lines.size() - count, 0)) + lines;
}

/// Removes the lines that were written before `oldest` from the beginning of a file.
void forgetBefore(const QDateTime &oldest, const QString &path)
{
    const QByteArray first = "{\"time\":\"" + oldest.toUTC().toString(Qt::ISODate).toLatin1();
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return;
    qint64 from = 0;
    for (QByteArray line = file.readLine(); !line.isEmpty() && line < first; line = file.readLine())
        from = file.pos();
    if (from == 0)
        return;
    file.seek(from);
    std::ignore = saveFile(path, file.readAll()); // on failure the lines stay until the next open()
}

/// Whether this program wrote the file, judged by its name and its first line. The folder may be
/// shared with other files, including exports and renamed copies of journals.
bool isJournal(const QFileInfo &info)
{
    static const QRegularExpression name(
        uR"(^(https?|discovery|srv)_[\w.-]*-[0-9a-f]{10}\.jsonl(\.1)?$)"_s);
    constexpr qint64 maxLine = 1 << 20;
    QFile file(info.filePath());
    return info.isFile() && !info.isSymLink() && name.match(info.fileName()).hasMatch()
           && file.open(QIODevice::ReadOnly)
           && (file.atEnd() || JournalEntry::fromJson(file.readLine(maxLine)));
}

} // namespace

JournalFile::JournalFile(const QString &folder, const QString &cluster, qint64 limit)
    : m_folder(folder)
    , m_file(QDir(folder).filePath(nameOf(cluster)))
    , m_limit(limit)
{}

JournalFile::~JournalFile() = default;

QString JournalFile::nameOf(const QString &cluster)
{
    static const QRegularExpression unsafe(u"[^A-Za-z0-9.-]+"_s);
    constexpr qsizetype longest = 60;
    const QByteArray hash =
        QCryptographicHash::hash(cluster.toUtf8(), QCryptographicHash::Sha1).toHex().first(10);
    return QString(cluster).replace(unsafe, u"_"_s).left(longest) + u'-' + QString::fromLatin1(hash)
           + u".jsonl"_s;
}

void JournalFile::moveTo(const QString &folder, qint64 limit, int days)
{
    m_file.close();
    m_lock.reset();
    m_file.setFileName(QDir(folder).filePath(QFileInfo(path()).fileName()));
    m_folder = folder;
    m_limit = limit;
    m_days = days;
}

QList<QByteArray> JournalFile::lastLines(int count) const
{
    QList<QByteArray> lines;
    if (m_folder.isEmpty())
        return lines;
    for (const QString &file : files()) {
        if (lines.size() < count)
            prependLines(file, count, lines);
    }
    return lines;
}

/// The newest first.
QStringList JournalFile::files() const
{
    QStringList files{path(), previousPath()};
    if (const QString legacy = QDir(m_folder).filePath(m_legacyName);
        !m_legacyName.isEmpty() && legacy != path())
        files += {legacy, legacy + ".1"_L1};
    return files;
}

QString JournalFile::append(const QByteArray &lines)
{
    if (m_folder.isEmpty())
        return {};
    // Too many lines for one file are written in parts, each of whole lines.
    for (qsizetype from = 0; from < lines.size();) {
        qsizetype size = std::min<qsizetype>(lines.size() - from, m_limit / 2);
        if (from + size < lines.size()) {
            const qsizetype end = QByteArrayView(lines).sliced(from, size).lastIndexOf('\n');
            size = end >= 0 ? end + 1 : lines.indexOf('\n', from) + 1 - from;
        }
        if (const QString error = appendPart(lines.mid(from, size)); !error.isEmpty())
            return error;
        from += size;
    }
    return {};
}

QString JournalFile::appendPart(const QByteArray &lines)
{
    if (m_opened != QDate::currentDate())
        m_file.close();
    if (!m_file.isOpen()) {
        if (const QString error = open(); !error.isEmpty())
            return error;
    }
    if (m_file.size() > 0 && m_file.size() + lines.size() > m_limit / 2) {
        m_file.close();
        if (const QString error = Platform::renameOver(path(), previousPath()); !error.isEmpty())
            return errorText(previousPath(), error);
        if (const QString error = open(); !error.isEmpty())
            return error;
    }
    const qint64 intact = m_file.size();
    if (m_file.write(lines) == lines.size() && m_file.flush())
        return {};
    const QString error = errorText(path(), m_file.errorString());
    m_file.close();
    QFile::resize(path(), intact); // removes a partial line
    return error;
}

/// Opens the file, and makes its folder if needed. As journals contain values of documents, only
/// the user may read them, including those that former versions left readable for others.
QString JournalFile::open()
{
    constexpr auto ours = QFile::ReadOwner | QFile::WriteOwner;
    const QDir folder(m_folder);
    if (!folder.exists()) {
        const QString above = QFileInfo(folder.absolutePath()).path();
        if (!QDir().mkpath(above) || !QDir().mkdir(folder.absolutePath(), ours | QFile::ExeOwner))
            return errorText(m_folder, JournalFileText::tr("the folder can't be created"));
    }
    bool isShared = false;
    const QFileInfoList entries = folder.entryInfoList(QDir::AllEntries | QDir::NoDotAndDotDot);
    for (const QFileInfo &entry : entries) {
        if (isJournal(entry))
            Platform::restrictToOwner(entry.filePath());
        else if (entry.suffix() != "lock"_L1)
            isShared = true;
    }
    if (!isShared)
        Platform::restrictToOwner(m_folder);
    if (!m_lock) {
        auto lock = std::make_unique<QLockFile>(path() + ".lock"_L1);
        lock->setStaleLockTime(staleLockAge);
        if (!lock->tryLock()) {
            return lock->error() == QLockFile::LockFailedError
                       ? JournalFileText::tr("another window is writing this cluster's journal.")
                       : errorText(m_folder,
                                   JournalFileText::tr(
                                       "the folder can't be written to, or the disk is full"));
        }
        m_lock = std::move(lock);
    }
    m_opened = QDate::currentDate();
    if (m_days > 0)
        forgetOld();
    // It is opened for reading, too, to see whether a crash has left half a line at its end.
    if (!m_file.open(QIODevice::ReadWrite | QIODevice::Append, ours))
        return errorText(path(), m_file.errorString());
    if (m_file.size() > 0 && m_file.seek(m_file.size() - 1) && m_file.read(1) != "\n")
        m_file.write("\n");
    return {};
}

/// Other windows may be writing the journals of other clusters, which therefore go as a whole.
void JournalFile::forgetOld() const
{
    const QDateTime oldest = QDateTime::currentDateTime().addDays(-m_days);
    for (const QString &file : files())
        forgetBefore(oldest, file);
    const QFileInfoList entries = QDir(m_folder).entryInfoList(QDir::Files);
    for (const QFileInfo &file : entries) {
        if (file.lastModified() >= oldest || !isJournal(file))
            continue;
        QString journal = file.filePath();
        if (journal.endsWith(".1"_L1))
            journal.chop(2);
        QLockFile lock(journal + ".lock"_L1);
        lock.setStaleLockTime(staleLockAge);
        if (lock.tryLock(0))
            QFile::remove(file.filePath());
    }
}

} // namespace EtcdRegistry
