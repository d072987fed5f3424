// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/feed.h"
#include "model/history/historyevent.h"
#include "model/rows/past.h"

namespace EtcdRegistry {

// Call these in a transaction of each database.

/// The arrivals and departures that may have happened in the last day.
RecentPast readRecentPast(Database &database, const QList<HistorySource> &sources, EpochMs now);

/// Copies what a recorder needs to go on from where a history ends into an empty one.
void copyLastState(Database &from, Database &to);

/// When the instance of a departure had registered; empty if that is not stored.
Stamp readStart(Database &database, const QList<Feed> &feeds, const HistoryEvent &departure);

} // namespace EtcdRegistry
