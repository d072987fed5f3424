// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "model/transfer/importrecords.h"

namespace EtcdRegistry {

// Finds the registry that a record of a file came from. The layout and root of `connection` are
// tried where the file does not say. Pure functions; any thread.

bool isDump(const ImportRecord &record);

/// Moves an exported record to the saved or inferred layout that has its key today. Unless
/// `mayBeReadOnly`, it stays where that would prevent an import.
void followRegistry(ImportRecord &record, bool mayBeReadOnly);

/// The registry that the record came from.
ConnectionString sourceOf(const ImportRecord &record, const ConnectionString &connection);

/// Finds the layout and root that the file omits. False: the key is in no known registry.
bool locate(ImportRecord &record, const ConnectionString &connection);

/// A document is enough if it is native, or repeats all parts of its key.
Result<void> locateDocument(ImportRecord &record, const ConnectionString &connection);

/// The value in etcd; an error if the registry's values are documents, and this is none.
Result<QByteArray> valueOf(const ImportRecord &record, const ConnectionString &from);

} // namespace EtcdRegistry
