// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "system.h"

#include <QDir>
#include <QStandardPaths>

#include <winsock2.h>

namespace EtcdRegistry {

[[noreturn]] static void unsupported()
{
    qFatal("Windows has no fork() and no file size limit. Use SKIP_ON_WINDOWS.");
}

bool isWindows()
{
    return true;
}

/// No variable moves these folders, so all test processes share one, and must run one at a time.
void isolateUserFiles(const QString &)
{
    QStandardPaths::setTestModeEnabled(true);
    QDir(QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)
         + QLatin1StringView("/etcd-registry-browser"))
        .removeRecursively();
}

void resetOnClose(qintptr socket)
{
    const linger now{1, 0};
    ::setsockopt(SOCKET(socket), SOL_SOCKET, SO_LINGER, reinterpret_cast<const char *>(&now),
                 sizeof now);
}

FullDisk::FullDisk(qint64, AtLimit)
{
    unsupported();
}

bool hasForeignLock(const QString &)
{
    unsupported();
}

Fork::Fork(const std::function<bool(const Report &)> &)
{
    unsupported();
}

std::optional<qint64> Fork::nextReport()
{
    unsupported();
}

void Fork::kill()
{
    unsupported();
}

Fork::End Fork::wait()
{
    unsupported();
}

} // namespace EtcdRegistry

#endif
