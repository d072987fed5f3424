// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"

namespace EtcdRegistry {

// The rules `drained` and `failed` for the usual fields in which a home-made document says that its
// instance takes no traffic, as fields of a layout file with `anyCase`. Pure functions; any thread.

Json::Fields usualTrafficRules();

/// Those for all top-level fields, which a healthy instance often omits, and for the nested ones
/// that some of the documents have, so that a file stays readable.
Json::Fields trafficRulesFor(const QByteArrayList &documents);

} // namespace EtcdRegistry
