// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/filteredrows.h"
#include "model/rows/servicestats.h"

#include <vector>

namespace EtcdRegistry {

/// The instances of one service or of one host, as a row of the overview. A value; any thread.
struct Summary
{
    enum class Kind { Service, Host };
    enum Column {
        State,
        Name,
        Registry,
        Instances,
        Status,
        Versions,
        LastHour,
        Lost,
        Services,
        LastChange,
        ColumnCount
    };

    /// For a host, `service` is its name, and it counts as down if it has lost all its instances.
    ServiceCounts totals;
    int matching = 0;                ///< registered instances that pass the filters
    QMap<QString, int> services;     ///< of a host: its instances by service name
    QMap<QString, int> lostServices; ///< the same for those that it has lost
};

/// A snapshot to summarise, and how.
struct SummaryRequest
{
    Summary::Kind kind = Summary::Kind::Service;
    Rows rows;
    QList<ServiceCounts> services; ///< in the order of the rows
    QList<Cause> causes{};
    Scope scope;
    InstanceFilter filter;
    StateFilter state;
    std::vector<int> shown; ///< indexes of the rows that scope, filter and state let through
    Summary::Column sortColumn = Summary::Status; ///< ascending is worst first
    Qt::SortOrder sortOrder = Qt::AscendingOrder;
    bool keepsOrder = false; ///< rows keep their previous places, and new ones come last
};

struct SummaryTable
{
    QList<Summary> rows;
    std::vector<int> newIndexes; ///< for each previous row; -1: gone
};

/// Takes time linear in the number of instances, so call it outside the GUI thread. Pure.
SummaryTable summarize(const SummaryRequest &request, const QList<Summary> &previous);

} // namespace EtcdRegistry
