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
    struct Series
    {
        ServiceId service;
        QList<int> counts{};          ///< at the end of each column; -1: not known
        QList<EventRole> marks{};     ///< the most notable event within each column
        QList<ServiceState> states{}; ///< Healthy: no alarm is known for the column
        ServiceState worst = ServiceState::Healthy;
        bool hasChanged = false;
    };
    struct Incident
    {
        qsizetype column = 0;
        QString label{}; ///< its cause, as a plain line
        InstanceState sign = InstanceState::Unchecked;
    };

    Moment start{};
    QList<Column> columns{};
    QList<Series> series{};      ///< the worst first
    QList<Incident> incidents{}; ///< the current ones, then the latest first
    HistorySpan span{};          ///< of the whole period
};

/// The period begins at the time of `query.from`, or covers all that is stored. Call it in a
/// transaction.
Timeline readTimeline(Database &database, const QList<HistorySource> &sources,
                      const HistoryQuery &query);

} // namespace EtcdRegistry
