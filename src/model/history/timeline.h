// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/historyreader.h"
#include "model/rows/servicestate.h"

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
    enum class Mark : quint8 { None, Deploy, Failure }; ///< the most notable last
    struct Series
    {
        ServiceId service;
        QList<int> counts{}; ///< at the end of each column; -1: not known
        QList<Mark> marks{};
        /// The worst within each column. Healthy: nothing is known against it; Unknown: a question.
        QList<ServiceState> states{};
        ServiceState worst = ServiceState::Healthy;
    };

    Moment start{};
    QList<Column> columns{};
    QList<Series> series{}; ///< the worst first, then those with a mark
    HistorySpan span{};
};

/// The period is that of the times of `query.from` and `query.to`. The summaries of the span give
/// the states and marks. Call it in a transaction.
Timeline readTimeline(Database &database, const QList<HistorySource> &sources,
                      const HistoryQuery &query, const SharedView &shared = {});

} // namespace EtcdRegistry
