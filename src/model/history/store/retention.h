// SPDX-License-Identifier: MIT
#pragma once

#include "live/observation.h"
#include "model/history/store/feed.h"

namespace EtcdRegistry {

// Deleting the oldest part of a history. Call these in a write transaction.

qint64 usedBytes(Database &database);
/// Whether the baseline and the current instances of the other sources that are being recorded fit
/// into `maxBytes` together. Otherwise shrinkTo() would delete one to make room for the next.
bool baselineFits(Database &database, const HistorySource &source, const Baseline &baseline,
                  qint64 maxBytes);
void forgetBefore(Database &database, qint64 time); ///< in ms since the epoch
/// Does nothing within the limit. Beyond it, frees a little more than is needed: first the changes
/// of documents in the older half of the events, and then the oldest events.
void shrinkTo(Database &database, qint64 maxBytes);

} // namespace EtcdRegistry
