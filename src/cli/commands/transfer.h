// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "layout/snapshot.h"

namespace EtcdRegistry::Cli {

// Instances as JSON Lines, in a file or on their way to another cluster; one object a line:
//
//   {"key":"services/shop/web/2ab1...","ttl":10,"document":{"name":"web",...},"api":"v2"}
//
// ttl is in seconds, as granted; null stands for an instance that never expires. A line may
// lack the key, which follows from the document. Those of other registries than the native one have
// its layout, and its root if that is not the usual one.

/// True if the value is a document and the key is UTF-8; other instances can't be exported.
bool isWhole(const Instance &instance);

/// A line for each instance; those that are not whole are left out. Planned instances have no API.
QByteArray toLines(const QList<Instance> &instances, const ConnectionString &connection = {},
                   std::optional<Api> api = {});

} // namespace EtcdRegistry::Cli
