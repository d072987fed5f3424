// SPDX-License-Identifier: MIT
#pragma once

#include "system.h"

#include <QFile>

namespace EtcdRegistry {

inline QByteArray bytesInFile(const QString &path)
{
    QFile file(path);
    return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace EtcdRegistry
