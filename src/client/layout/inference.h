// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "layout/roots.h"

#include <QSet>

namespace EtcdRegistry {

// Recognises home-made registries. Pure functions; any thread.

/// What an entry that expires and has an address suggests alone, whether or not a framework claims
/// it. With a score of 0, it counts only beside more convincing entries.
std::optional<Claim> inferredClaim(const Entry &entry, Api api);

/// Whether an entry belongs to an inferred registry. The name of its service plays no part.
bool isInferredInstance(const Entry &entry, Api api, const LayoutDescription &about,
                        const QString &root);

struct InferredRegistry
{
    Claim claim;
    QList<Entry> entries{};      ///< the most typical first
    QSet<RegistryId> replaced{}; ///< other readings of some of them
    bool isUncertain = false;    ///< they are all in one directory
    /// Those of `replaced` in which a field names the services. They have all of its entries, and
    /// are right instead if they once told more services apart. Usually empty.
    QSet<RegistryId> rivals{};
};

/// Decides once for all entries of a shape: the reading that covers the most directories wins. A
/// field outranks a segment as the name only where it tells apart services that the segment merges.
QList<InferredRegistry> inferRegistries(const QList<Entry> &entries, Api api);

} // namespace EtcdRegistry
