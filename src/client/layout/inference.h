// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "layout/claims.h"
#include "layout/keyroles.h"

namespace EtcdRegistry {

// Layouts for home-made registries. The name of an inferred layout spells out its key pattern, so
// it means the same in every program and stored file. Pure functions; any thread.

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
    QSet<RegistryId> replaced{}; ///< what some of them suggest alone
    bool isUncertain = false;    ///< they are all in one directory
};

/// Decides once for all entries of a shape: the reading that covers the most directories wins.
QList<InferredRegistry> inferRegistries(const QList<Entry> &entries, Api api);

/// Has only characters that need no quoting in a shell, a URL or a path of a service.
QString inferredNameOf(const KeyRoles &roles);
bool isInferredName(const QString &name);

/// Null if it is not the name of an inferred layout. The result lives as long as the program.
const LayoutDescription *inferredLayout(const QString &name);

/// The fields of a layout file that follow from a KeyRoles.
Json::Fields layoutFieldsFor(const QString &pattern, const QString &nameField);

} // namespace EtcdRegistry
