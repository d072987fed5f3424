// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

/// The command by which etcd is installed on this system, which the file describes as os-release(5)
/// says; empty: not known.
QString commandToInstallEtcd(const QString &osRelease = QStringLiteral("/etc/os-release"));
/// Advice for users on getting etcd. It ends with that command, if there is one.
QString howToInstallEtcd(const QString &osRelease = QStringLiteral("/etc/os-release"));

} // namespace EtcdRegistry
