// SPDX-License-Identifier: MIT
#include "paths.h"

#include <QDir>
#include <QFile>

namespace EtcdRegistry {

/// Lets every test, benchmark and tool find what installer/setup.sh and tests/etcds.sh unpacked.
[[maybe_unused]] static const bool serversFound = [] {
    QByteArray cache = qgetenv("XDG_CACHE_HOME");
    if (cache.isEmpty())
        cache = qgetenv("HOME") + "/.cache";
    cache += "/etcd-registry-browser";
    const QByteArray newest = cache + "/etcd-sid";
    if (qEnvironmentVariableIsEmpty("ETCD_NEWEST_BINARY")
        && QFile::exists(QFile::decodeName(newest)))
        qputenv("ETCD_NEWEST_BINARY", newest);
    const char separator = QDir::listSeparator().toLatin1();
    return qputenv("PATH", qgetenv("PATH") + separator + "/usr/sbin" + separator + cache + "/bin");
}();

QString sourcePath(const char *relative)
{
    return QStringLiteral(SOURCE_DIR "/") + QString::fromUtf8(relative);
}

QString buildPath()
{
    return QStringLiteral(BUILD_DIR);
}

QString programPath(const char *name)
{
    return QStringLiteral(BUILD_DIR "/bin/") + QString::fromUtf8(name);
}

} // namespace EtcdRegistry
