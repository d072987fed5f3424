// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <optional>

/// How keys and lease IDs are shown and typed. Pure functions; any thread.
namespace EtcdRegistry {

/// The key of an Entry as one plain line. A backslash is doubled, and each byte that is not UTF-8
/// or belongs to an invisible character is written as \xNN.
QString keyText(const QString &key);
QString keyLine(const QString &key); ///< the same, cut to the length of a label
/// The reverse of keyText(). No value: a backslash begins neither \\ nor \xNN.
std::optional<QString> keyFromText(const QString &text);

QString leaseIdText(qint64 id); ///< 16 hexadecimal digits, as etcdctl prints them
/// The IDs that the text can mean, as a hexadecimal and as a decimal number.
QList<qint64> leaseIdsFromText(const QString &text);

QString keyCountText(qint64 count); ///< "1 key", "1,200 keys"

} // namespace EtcdRegistry
