// SPDX-License-Identifier: MIT
#include "base/databasefile.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>
#include <filesystem>

namespace EtcdRegistry {

bool isDatabaseFile(const QString &path)
{
    static const QRegularExpression name(QStringLiteral("\\.sqlite(-wal|-shm|-journal)?$"));
    const QFileInfo file(path);
    if (!file.isFile())
        return false;
    if (path.contains(name) || file.canonicalFilePath().contains(name))
        return true;
    // A hard link can have any name, so it is compared with the files that this process has open.
    std::error_code error;
    const std::filesystem::path link = path.toStdU16String();
    return hard_link_count(link, error) > 1 && !error
           && std::ranges::any_of(QDir(QStringLiteral("/proc/self/fd")).entryInfoList(QDir::Files),
                                  [&](const QFileInfo &open) {
                                      return open.symLinkTarget().contains(name)
                                             && equivalent(link, open.filePath().toStdU16String(),
                                                           error);
                                  });
}

} // namespace EtcdRegistry
