// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/database.h"

namespace EtcdRegistry {

// Deleting the oldest part of a history. Call these in a write transaction.

qint64 usedBytes(Database &database);
void forgetBefore(Database &database, qint64 time); ///< in ms since the epoch
/// Does nothing within the limit. Beyond it, frees a little more than is needed.
void shrinkTo(Database &database, qint64 maxBytes);

} // namespace EtcdRegistry
