// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QStringList>

namespace EtcdRegistry {

constexpr qsizetype maxConnectionLength = 16'384; ///< in characters

struct UnwrappedConnection
{
    QString text; ///< may contain a password
    QStringList warnings{};
};

/// Rewrites etcdctl flags, environment files, frameworks' configuration, quoted text and `etcd://`
/// URLs as a connection string, without validating it. Other text is only trimmed. Fails if the
/// text is too long or ambiguous. Any thread.
Result<UnwrappedConnection> unwrapConnection(const QString &text);

} // namespace EtcdRegistry
