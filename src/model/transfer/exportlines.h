// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "layout/instance.h"

namespace EtcdRegistry {

// Instances as JSON Lines, in a file or on their way to another cluster; one object a line:
//
//   {"key":"services/shop/web/2ab1...","ttl":10,"document":{"name":"web",...},"api":"v2"}
//
// ttl is in seconds, as granted; null stands for an instance that never expires. A line may
// lack the key, which follows from the document. Those of other registries than the native one have
// its layout, and its root if that is not the usual one.

/// The document as JSON; a string where the registry's values are not JSON.
QByteArray documentJson(const Instance &instance);

/// A line for each instance, unless its value is invalid or its key is not UTF-8. Planned instances
/// have no API.
QByteArray toLines(const QList<Instance> &instances, const ConnectionString &connection = {},
                   std::optional<Api> api = {});

/// Empty if all TTLs are known. Only the leader knows those of v3's leases.
QString unknownTtlsNote(const QList<Instance> &instances, const ConnectionString &connection);

/// toLines() for the instances of one registry, with their granted TTLs. Appends sentences about
/// what is left out or guessed to `notes`. Any thread.
QByteArray exportLines(QList<Instance> instances, const ConnectionString &connection,
                       QStringList &notes);

} // namespace EtcdRegistry
