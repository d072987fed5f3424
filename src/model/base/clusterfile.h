// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QJsonObject>
#include <QSet>

#include <functional>

namespace EtcdRegistry {

// JSON files that belong to one cluster: a version, the cluster's addresses and one list. A file
// belongs to a cluster if the ID and one address match, as IDs are not unique. These wait for the
// disk; any thread.

/// The file that has one of the addresses; else an unreadable one, which may; else a new one.
QString findClusterFile(const QString &folder, quint64 clusterId, const QSet<QString> &addresses);
/// The same for files of another format. `addressesOf` returns no value for an unreadable one.
QString findClusterFile(
    const QString &folder, quint64 clusterId, const QSet<QString> &addresses,
    QLatin1StringView suffix,
    const std::function<std::optional<QSet<QString>>(const QString &path)> &addressesOf);

/// An error in the words of readUserFile(). `reason` has no full stop.
Error invalidClusterFile(const QString &path, const QString &reason);
/// Empty if there is no such file. The error's detail is a sentence that names the path.
Result<QJsonObject> readClusterFile(const QString &path, int maxVersion, QLatin1StringView list);
QSet<QString> addressesIn(const QJsonObject &file);
QByteArray clusterFileJson(int version, const QSet<QString> &addresses, QLatin1StringView list,
                           const QJsonArray &entries);

} // namespace EtcdRegistry
