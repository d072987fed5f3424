// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "model/history/store/feed.h"
#include "model/rows/serviceid.h"

namespace EtcdRegistry {

// How a history follows keys that have another layout now; see layout/succession.h. Call these in
// a transaction.

struct StoredService
{
    qint64 id = 0;
    qint64 feed = 0;
    QString viewer;
    ServiceId name; ///< as it is stored
    Entry sample;   ///< its last version
};

QList<StoredService> storedServices(Database &database); ///< except those of native registries

/// Each registry that has had instances in the current era, with those that have its keys today.
RegistryMoves recordedRegistries(Database &database);

/// What detection would infer if all stored services that a field has named were running.
QList<RegistryId> recordedInferences(Database &database);

/// If the source has no feed yet, gives it that of the registry whose keys it has taken over. Files
/// its versions under the names that their services have today.
void adoptFeed(Database &database, const HistorySource &source);

} // namespace EtcdRegistry
