// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "model/rows/past.h"

namespace EtcdRegistry {

// etcd does not record who wrote or deleted a key, so the programs on one machine note theirs in
// the folder of the services files. These wait for the disk; any thread.

Result<KeyClaims> readClaims(const QString &folder);
[[nodiscard]] QString addClaims(const QString &folder, const KeyClaims &keys); ///< as addOwnExits()

/// The cluster on which keys were deleted. Clusters that are deployed alike have the same ID.
struct ExitSite
{
    quint64 clusterId = 0;     ///< 0: unknown
    QSet<QString> addresses{}; ///< see addressesOf()
};

/// Those of this cluster, and those that name none.
Result<OwnExits> readOwnExits(const QString &folder, const ExitSite &site);
/// Returns an error in sentences, or nothing.
[[nodiscard]] QString addOwnExits(const QString &folder, const OwnExits &exits,
                                  const ExitSite &site);

} // namespace EtcdRegistry
