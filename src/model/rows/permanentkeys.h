// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

namespace EtcdRegistry {

// Keys without a TTL, which the user can accept as deliberate. Pure; any thread.

/// Whether it has no TTL, although its layout expects one.
inline bool lacksTtl(const PackedInstance &instance)
{
    return !instance.hasTtl && !instance.mayBePermanent;
}

inline bool canAcceptPermanent(const Row &row)
{
    return lacksTtl(*row.instance) && !row.isAcceptedPermanent;
}

/// Those of the instances for which canAcceptPermanent().
inline KeysByService keysToAccept(const Rows &rows, const QList<InstanceId> &instances)
{
    const QSet<InstanceId> wanted(instances.begin(), instances.end());
    KeysByService keys;
    for (const Row &row : rows) {
        if (canAcceptPermanent(row) && wanted.contains(row.instance->id()))
            keys[ServiceId::of(*row.instance)].insert(row.instance->key());
    }
    return keys;
}

inline QSet<InstanceId> acceptedPermanent(const Rows &rows)
{
    QSet<InstanceId> accepted;
    for (const Row &row : rows) {
        if (row.isAcceptedPermanent)
            accepted.insert(row.instance->id());
    }
    return accepted;
}

} // namespace EtcdRegistry
