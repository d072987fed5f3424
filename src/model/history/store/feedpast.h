// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/store/feed.h"
#include "model/rows/past.h"

namespace EtcdRegistry {

// What the verdict needs of one feed. `services` are by their row IDs. Call these in a transaction.

/// The arrivals and departures that may have happened since that time.
RegistryPast readRegistryPast(const Feed &feed, const QHash<qint64, ServiceId> &services,
                              EpochMs since);

/// The keys with which an inherited feed ends may have gone before its successor began. The review
/// drops those that have not.
void addLastKeys(RegistryPast &past, const Feed &feed, const QHash<qint64, ServiceId> &services,
                 EpochMs now);

} // namespace EtcdRegistry
