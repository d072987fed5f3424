// SPDX-License-Identifier: MIT
#pragma once

#include "layout/layout.h"

#include <optional>

namespace EtcdRegistry {

// A registry keeps its identity when its keys get another layout: one that the user has saved or
// corrected, or that a later release prefers. These functions lead from what was stored or typed to
// today's registry. Any thread.

/// The custom layout that has replaced an inferred one, judging by its name alone; else `stored`.
RegistryId successorOf(RegistryId stored);

/// Whether a registry is that of a custom layout which has replaced the inferred one of this name
/// at its root. The plain name "inferred" stands for any.
bool wasSavedFrom(RegistryId registry, const QString &layout);

/// The one of `shown` that has the entry today; `stored` if that still has it, or if none does.
RegistryId currentRegistry(RegistryId stored, const Entry &entry, const QList<RegistryId> &shown);
/// The same among all that detection could find. Null: none has it any more.
RegistryId detectedRegistry(RegistryId stored, const Entry &entry);

/// The instance as a layout that no longer has it would read it; no value: that would not.
/// Without a root, the layout's usual ones and that of the instance are tried.
std::optional<Instance> formerReading(const Instance &instance, const QString &layout,
                                      const std::optional<QString> &root);

/// The entry that an instance was read from. It expires if it may have, which v2 does not store.
Entry entryOf(const Instance &instance);

} // namespace EtcdRegistry
