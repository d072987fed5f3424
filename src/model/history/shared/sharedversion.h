// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "layout/allowlist.h"
#include "model/history/shared/sharedbatch.h"
#include "model/history/store/valuemark.h"

namespace EtcdRegistry {

// A key's version on its way through a shared history. Pure; any thread.

/// Leaves only what other readers may have of its key and its value. `allowed`: the registry's.
/// False: the key still contains a secret.
bool stripVersion(RegistryId registry, const AllowList &allowed, SharedEvent &version);
QByteArray strippedKey(RegistryId registry, const QByteArray &key, qint64 created);
bool holdsSecret(const QByteArray &key);

/// Strips the batches of format 1 in their order, and keeps every event.
class BatchStripper
{
public:
    explicit BatchStripper(RegistryId registry);
    SharedBatch stripped(SharedBatch batch);

private:
    void strip(SharedEvent &version);

    RegistryId m_registry;
    AllowList m_allowed;
    QHash<QByteArray, qint64> m_created; ///< by key, for the notes
};

/// What a shared feed stores as its value: the mark of a stripped document, and the document.
QByteArray markedValue(const SharedEvent &version);

} // namespace EtcdRegistry
