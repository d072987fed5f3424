// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "layout/layoutdescription.h"

namespace EtcdRegistry {

// A saved layout shares its root with other data, such as locks and sessions. The key, its TTL and
// the fields that the layout reads tell them apart; a document's other fields play no part. Pure
// functions; any thread.

enum class SavedKey : quint8 {
    Other,
    BrokenAmongInstances, ///< it is other data unless its directory has instances
    Broken,
    Instance,
};

/// For a layout that isSaved(). `key` is the entry's, without the root.
SavedKey savedKeyOf(const LayoutDescription &about, QStringView key, const Entry &entry);

/// Whether the document has the very field in which such a layout reads the host.
bool hasAddressField(const LayoutDescription &about, const QByteArray &value);

} // namespace EtcdRegistry
