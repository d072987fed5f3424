// SPDX-License-Identifier: MIT
#pragma once

#include "model/keys/keyowners.h"

#include <QMap>

namespace EtcdRegistry {

class ClusterKeys;

/// Names the registries and programs that have keys at or below a prefix. Unlike KeyOwners, it
/// also finds inferred registries and those without a root, from the services that the session
/// shows now. It is for display, and decides no write. A value; any thread, once it is made.
class KeyUsers
{
public:
    KeyUsers(const ClusterKeys &keys, Api api);

    QString ofPrefix(const QString &prefix) const; ///< a plain line; empty: none is known
    QString ofKey(const QString &key) const;

private:
    QString textOf(const QString &text, bool isPrefix) const;

    KeyOwners m_owners;
    QMap<RegistryId, QStringList> m_prefixes; ///< sorted
};

} // namespace EtcdRegistry
