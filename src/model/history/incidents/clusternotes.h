// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/incidents/summaries.h"

namespace EtcdRegistry {

// The incidents that only the journal's notes show. Those must be in order. Pure; any thread.

/// Incidents for the times in which etcd or a service had no leader, a member of etcd was
/// unreachable, or an instance had no sign of life; ordinary changes for etcd's brief ones and its
/// elections; and Kind::Silence for the times without a connection. `observed`: in any order.
/// `titles`: see HistoryQuery.
QList<HistorySummary> notedSummaries(const QList<JournalEntry> &notes, QList<TimeSpan> observed,
                                     const HistoryVerdict &verdict,
                                     const std::optional<RegistryTitles> &titles = {});

/// The ongoing incident of a member that is unreachable, without its times. `name` may be empty.
HistorySummary lostMemberSummary(const QString &address, const QString &name);
/// The ongoing incident or gap of a cluster that cannot be read, without its times.
HistorySummary cutOffSummary(bool lacksLeader);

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
