// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "layout/layoutdescription.h"

namespace EtcdRegistry {

// The rules `drained` and `failed` for the usual fields in which a home-made document says that its
// instance takes no traffic. Pure functions; any thread.

/// For a description without such rules. It bypasses the parser, which would delay each command.
void addUsualTrafficRules(LayoutDescription &about);

/// As fields of a layout file with `anyCase`: those for all top-level fields, which a healthy
/// instance often omits, and for the nested ones that some of the documents have, so that a file
/// stays readable.
Json::Fields trafficRulesFor(const QByteArrayList &documents);

} // namespace EtcdRegistry
