// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "layout/claims.h"

namespace EtcdRegistry {

// Layouts for home-made registries. The name of an inferred layout spells out its key pattern, so
// it means the same in every program and stored file. Pure functions; any thread.

/// The registry of an entry that expires and has an address, whether or not a framework claims it.
/// With a score of 0, it counts only beside more convincing entries.
std::optional<Claim> inferredClaim(const Entry &entry, Api api);

/// Null if it is not the name of an inferred layout. The result lives as long as the program.
const LayoutDescription *inferredLayout(const QString &name);

/// The fields of a layout file that follow from a KeyRoles.
Json::Fields layoutFieldsFor(const QString &pattern, const QString &nameField);

} // namespace EtcdRegistry
