// SPDX-License-Identifier: MIT
#pragma once

#include "keys/keyspace.h"
#include "layout/registryid.h"

namespace EtcdRegistry {

struct KeySample
{
    Api api = Api::V3;
    QList<Entry> entries;  ///< with values; the most likely home-made registration first
    RegistryId inferred{}; ///< what they suggest together; may be null
};

/// Reads a few entries from across the first page below the prefix, in the first store that has
/// any. It skips the keys of well-known programs, whose values may be secrets. Fails if it finds
/// none. The stores must outlive the context, and there must be at least one.
QFuture<Result<KeySample>> sampleKeys(const QList<Keyspace *> &stores, const QString &prefix,
                                      QObject *context);
Error noSampleError(const QString &prefix); ///< with which that fails

} // namespace EtcdRegistry
