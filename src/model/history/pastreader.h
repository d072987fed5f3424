// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/store/feed.h"
#include "model/rows/past.h"

namespace EtcdRegistry {

// Call these in a transaction of each database.

/// The arrivals and departures that may have happened in the last day.
RecentPast readRecentPast(Database &database, const QList<HistorySource> &sources, EpochMs now);

/// Copies what a recorder needs to go on from where a history ends into an empty one.
void copyLastState(Database &from, Database &to);

} // namespace EtcdRegistry
