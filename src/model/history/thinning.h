// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/database.h"

namespace EtcdRegistry {

/// Deletes the oldest changes of documents that are not ChangeWeight::Major, and the oldest journal
/// entries about changes: up to an eighth of each table. Every key keeps its first and its last
/// version. Returns false if there were none. Call it in a write transaction.
bool deleteOldChanges(Database &database);

} // namespace EtcdRegistry
