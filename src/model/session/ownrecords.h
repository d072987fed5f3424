// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "model/rows/past.h"

namespace EtcdRegistry {

// etcd does not record who wrote or deleted a key, so the programs on one machine note theirs in
// the folder of the services files. These wait for the disk; any thread.

Result<KeyClaims> readClaims(const QString &folder);
[[nodiscard]] QString addClaims(const QString &folder, const KeyClaims &keys); ///< as addOwnExits()

Result<OwnExits> readOwnExits(const QString &folder);
/// `time`: before the first was deleted. `wereHeld`, and `movedTo` for each: see OwnExit. Returns
/// an error in sentences, or nothing.
[[nodiscard]] QString addOwnExits(const QString &folder, const QList<Instance> &instances,
                                  EpochMs time, bool wereHeld = false,
                                  const QStringList &movedTo = {});

} // namespace EtcdRegistry
