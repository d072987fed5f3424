// SPDX-License-Identifier: MIT
#pragma once

#include <QStandardPaths>

namespace EtcdRegistry {

/// The user's settings. Not QSettings' default, which is the registry on Windows and a property
/// list on macOS.
inline QString settingsFile()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation)
           + QLatin1StringView("/etcd-registry-browser/etcd-registry-browser.conf");
}

} // namespace EtcdRegistry
