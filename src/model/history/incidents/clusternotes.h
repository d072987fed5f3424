// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/store/historyevent.h"

namespace EtcdRegistry {

// What the journal's notes say about etcd itself. They must be in order. Pure; any thread.

EtcdOutages outagesIn(const QList<JournalEntry> &notes);

/// Of Kind::Cluster: incidents for the times without a connection or a leader, and ordinary changes
/// for the brief ones, for elections and for nodes that failed.
QList<HistorySummary> clusterSummaries(const QList<JournalEntry> &notes);

/// Moves the ordinary ones that led to an incident of Cause::Kind::Etcd into its background.
void explainByNotes(QList<HistorySummary> &summaries, QList<HistorySummary> &noted);

/// Puts what the notes say among items that are in etcd's order, which their times need not be.
template <typename Item, typename TimeOf>
QList<Item> withNotesInPlace(const QList<Item> &items, QList<Item> noted, TimeOf timeOf)
{
    std::ranges::stable_sort(noted, {}, timeOf);
    QList<Item> all;
    auto next = noted.cbegin();
    for (const Item &item : items) {
        while (next != noted.cend() && timeOf(*next) <= timeOf(item))
            all += *next++;
        all += item;
    }
    return all + QList<Item>(next, noted.cend());
}

} // namespace EtcdRegistry
