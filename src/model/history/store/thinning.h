// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/store/database.h"

#include <QHash>

namespace EtcdRegistry {

/// Deletes changes of documents that are not ChangeWeight::Major, up to the revision that `ends`
/// has for their era, and entries about changes in the older half of the journal. One call deletes
/// up to an eighth of each table. Every key keeps its first and its last version. Returns false if
/// there were none. Call it in a write transaction.
bool deleteOldChanges(Database &database, const QHash<qint64, qint64> &ends);

} // namespace EtcdRegistry
