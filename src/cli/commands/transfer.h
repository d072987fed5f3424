// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "layout/service.h"
#include "layout/snapshot.h"

namespace EtcdRegistry::Cli {

// Instances as JSON Lines, in a file or on their way to another cluster; one object a line:
//
//   {"key":"services/shop/web/2ab1...","ttl":10,"document":{"name":"web",...}}
//
// ttl is in seconds, as granted; null stands for an instance that never expires. A line may
// lack the key, which follows from the document. Those of other registries than the native one have
// its layout, and its root if that is not the usual one.

/// True if the value is a document and the key is UTF-8; other instances can't be exported.
bool isWhole(const Instance &instance);

/// A line for each instance; those that are not whole are left out.
QByteArray toLines(const QList<Instance> &instances, const ConnectionString &connection = {});

/// The services to register so that the same instances are there again, in or below the namespace
/// of the connection, which has the TTL for lines without one. If `preset` names a layout they are
/// registered in that one, else each as it was. An instance that never expires stays permanent if
/// that is normal in both layouts. The error says which line is wrong, and why.
Result<QList<Service>> fromLines(const QByteArray &lines, const Service &preset,
                                 const ConnectionString &connection);

} // namespace EtcdRegistry::Cli
