// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/historyreader.h"

namespace EtcdRegistry {

/// Instance counts per service over a row of columns. Where the cluster was observed, columns are
/// equal lengths of time. Elsewhere etcd gives no times, so they are equal numbers of revisions.
/// A value; any thread.
struct Timeline
{
    struct Column
    {
        Moment end{};      ///< it begins at the end of the previous one
        TimeBounds when{}; ///< exact if it was observed
        bool hasGap = false;
        bool hasElection = false;
        bool hasOutage = false; ///< the connection or quorum was lost
    };
    struct Series
    {
        ServiceId service;
        QList<int> counts{};     ///< at the end of each column; -1: not known
        QList<bool> hasLosses{}; ///< an instance went within the column
        bool wentDown = false;
        bool isConfirmed = false; ///< it was seen to go down
        bool hasChanged = false;
    };

    Moment start{};
    QList<Column> columns{};
    QList<Series> series{}; ///< those that went down first, then by losses and changes
};

/// `since`: invalid for all that is stored. Call it in a transaction.
Timeline readTimeline(Database &database, const QList<HistorySource> &sources,
                      const QDateTime &since, const ServiceTest &isWanted);

} // namespace EtcdRegistry
