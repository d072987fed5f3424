// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/shared/sharedhistory.h"
#include "model/history/store/historyevent.h"

namespace EtcdRegistry {

// Joins a shared history with the machine's own. It adds times, reasons and what the own one lacks,
// and never changes what that has observed. Call these within SharedHistory::read().

/// `own` may have events of any feed. Those that turn out to be outside `revisions` are removed.
void joinEvents(QList<HistoryEvent> &own, const QList<HistoryEvent> &shared, const Feed &feed,
                std::pair<qint64, qint64> revisions);

/// Both lists are sorted by time, and so is the result. Only `times` are taken of `shared`.
QList<JournalEntry> joinedEntries(const QList<JournalEntry> &own, const QList<JournalEntry> &shared,
                                  const QList<TimeSpan> &observed, TimeSpan times);

/// Adds the departures and starts of the shared history, and etcd's outages, unless it is
/// abandoned.
void joinRecentPast(RecentPast &past, const SharedView &shared, EpochMs now);

} // namespace EtcdRegistry
