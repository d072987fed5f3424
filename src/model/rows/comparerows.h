// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancecolumn.h"
#include "model/rows/row.h"

#include <stop_token>

namespace EtcdRegistry {

/// The order of a table's rows: by an InstanceColumn; rows that are equal there are sorted
/// by service, host and port. Numbers in texts count by their value. In ascending order, times that
/// are not known come last. A value; any thread.
struct RowOrder
{
    int column = InstanceColumn::Service;
    Qt::SortOrder order = Qt::AscendingOrder;
    QString field; ///< the document's field, for a column after the fixed ones
    /// Services sort by registry and namespace first, as the command lists them. Else by name.
    bool groupsByPlace = true;

    bool less(const Rows &rows, int a, int b) const;
    /// Returns the indexes in the order of their rows. Many are sorted on all cores. Once a stop is
    /// requested the order may be incomplete.
    std::vector<int> sorted(const Rows &rows, std::vector<int> indexes,
                            const std::stop_token &stop = {}) const;

    bool operator==(const RowOrder &) const = default;
};

} // namespace EtcdRegistry
