// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

/// The path of the etcd program that `name`, or else ETCD_BINARY, names. Without either, it is the
/// one in PATH, or else the one that installer/setup.sh provided. Empty: there is none.
QString findEtcd(const QString &name = {});

/// The command by which etcd is installed on this system, which the file describes as os-release(5)
/// says; empty: not known.
QString commandToInstallEtcd(const QString &osRelease = QStringLiteral("/etc/os-release"));
/// Advice for users on getting etcd. It ends with that command, if there is one.
QString howToInstallEtcd(const QString &osRelease = QStringLiteral("/etc/os-release"));

} // namespace EtcdRegistry
