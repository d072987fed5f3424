// SPDX-License-Identifier: MIT
#include "model/base/savefile.h"

#include "base/databasefile.h"
#include "base/sentence.h"
#include "platform/files.h"

#include <QCoreApplication>
#include <QDir>
#include <QLockFile>
#include <QSaveFile>

namespace EtcdRegistry {

namespace {

struct SaveFileText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::SaveFile)
};

} // namespace

static QString replaceFile(const QString &path, const QByteArray &content, bool isPrivate)
{
    const auto failure = [&path](const QString &reason) {
        return SaveFileText::tr("%1 can't be written: %2. Nothing was overwritten. Check the "
                                "folder, its permissions and the free space.")
            .arg(QDir::toNativeSeparators(path), withoutFullStop(reason));
    };
    if (isDatabaseFile(path))
        return SaveFileText::tr("%1 is part of a database, such as the history, and was not "
                                "overwritten. Select another file.")
            .arg(QDir::toNativeSeparators(path));
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly))
        return failure(file.errorString());
    if (isPrivate)
        Platform::preparePermissions(file);
    // commit() flushes and syncs too, but replaces the file even if that fails.
    if (file.write(content) != content.size() || !file.flush())
        return failure(file.errorString());
    if (const QString error = Platform::syncToDisk(file); !error.isEmpty())
        return failure(error);
    return file.commit() ? QString() : failure(file.errorString());
}

QString saveFile(const QString &path, const QByteArray &content)
{
    return replaceFile(path, content, true);
}

QString savePublicFile(const QString &path, const QByteArray &content)
{
    return replaceFile(path, content, false);
}

QString withFileLock(const QString &path, const std::function<QString()> &change)
{
    constexpr std::chrono::seconds maxWait{5};
    QDir().mkpath(QFileInfo(path).path());
    // Qt takes a second lock to remove a stale one, and would honour that for 30 s after a kill.
    QLockFile(path + QLatin1StringView(".lock.rmlock")).removeStaleLockFile();
    QLockFile lock(path + QLatin1StringView(".lock"));
    lock.setStaleLockTime(staleLockAge);
    // If the lock can't be created, neither can the file, and saveFile() reports the cause.
    if (!lock.tryLock(maxWait) && lock.error() == QLockFile::LockFailedError) {
        return SaveFileText::tr("%1 is locked by another process. Nothing was saved. Try again.")
            .arg(QDir::toNativeSeparators(path));
    }
    return change();
}

} // namespace EtcdRegistry
