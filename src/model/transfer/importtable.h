// SPDX-License-Identifier: MIT
// Reads the window's table exports for `import`. Pure functions.
#pragma once

#include "layout/service.h"
#include "model/transfer/importrecords.h"

#include <functional>

namespace EtcdRegistry {

/// Whether the columns are those of the instance table, and not the fields of a document.
bool isInstanceTable(const std::function<bool(const char *column)> &has);

/// One record for each line of a CSV or TSV file, with its cells as a JSON object of strings.
Result<ImportRecords> parseTable(QByteArrayView text);

/// What a row, as a JSON object, says of its instance.
struct TableRow
{
    /// Has a name, a namespace, an address, a layout if that is a column, and the other columns as
    /// its document.
    Service service;
    QString url;
    bool isInTraffic = true;
};
Result<TableRow> readTableRow(const QByteArray &row);

} // namespace EtcdRegistry
