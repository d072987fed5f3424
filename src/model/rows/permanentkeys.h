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
