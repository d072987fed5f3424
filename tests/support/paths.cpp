// SPDX-License-Identifier: MIT
#include "paths.h"

namespace EtcdRegistry {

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
