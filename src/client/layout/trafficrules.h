// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"

namespace EtcdRegistry {

// The rules `drained` and `failed` for the usual fields in which a home-made document says that its
// instance takes no traffic, as fields of a layout file with `anyCase`. Pure functions; any thread.

Json::Fields usualTrafficRules();

/// Those for the fields that some of the documents have, so that a file stays short. It always has
/// those for `status` and `draining`, which a healthy instance often omits.
Json::Fields trafficRulesFor(const QByteArrayList &documents);

} // namespace EtcdRegistry
