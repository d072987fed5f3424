// SPDX-License-Identifier: MIT
#include "platform/files.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QSaveFile>
#include <QStorageInfo>

#include <cerrno>
#include <unistd.h>

namespace EtcdRegistry::Platform {

bool restrictToOwner(const QString &path)
{
    constexpr auto owner = QFile::ReadOwner | QFile::WriteOwner;
    return QFile::setPermissions(path, QFileInfo(path).isDir() ? owner | QFile::ExeOwner : owner);
}

void preparePermissions(QSaveFile &file)
{
    if (!QFile::exists(file.fileName())) // Qt copies those of an existing file
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
}

QString syncToDisk(QFileDevice &file)
{
    // EINVAL: the file system has no sync
    return ::fsync(file.handle()) == 0 || errno == EINVAL ? QString() : errnoText(errno);
}

bool isOnNetwork(const QString &path)
{
    // FUSE does not say what is behind it. Local disks are "fuseblk".
    static const QRegularExpression shared(
        QStringLiteral("^(nfs.*|cifs|smb.*|afs|afpfs|webdav|9p|virtiofs|vboxsf|ceph|lustre|gpfs|"
                       "beegfs|gfs2|ocfs2|fuse(\\..*)?)$"));
    return shared.match(QString::fromLatin1(QStorageInfo(path).fileSystemType())).hasMatch();
}

QString errnoText(int error)
{
    return qt_error_string(error);
}

} // namespace EtcdRegistry::Platform
