// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QSet>

namespace EtcdRegistry {

/// A drained instance as it was before.
struct DrainedInstance
{
    InstancePtr original;
    bool isDeleted = false; ///< the drain deleted its key, and its lease is alive
};

/// What this app knows about instances beyond what etcd has. A value; any thread.
struct RowOverlay
{
    QList<DrainedInstance> drained;
    Rows probed;                 ///< with their `reach` and `concern`
    QList<Instance> leftovers{}; ///< see SiblingKeys

    /// The sorted rows, in which drained instances keep their address or their row, and probed ones
    /// have their result. Only instances of `listed` registries are added.
    Rows over(Rows rows, const QSet<RegistryId> &listed) const;
};

/// Whether a probe's result for one version of a key holds for another: the address is the same,
/// and the process has not restarted.
bool isSameProcess(const PackedInstance &a, const PackedInstance &b);

/// Whether it has no address, and a drain may be the reason.
bool lacksAddress(const PackedInstance &instance);
bool lacksAddress(const Instance &instance);
/// The instance with the address that it had before a drain removed it.
Instance withAddressOf(Instance drained, const Instance &original);
QString addressText(const Instance &instance); ///< its URL, else its host, else its key; plain

} // namespace EtcdRegistry
