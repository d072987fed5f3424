// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QStringList>

#include <vector>

namespace EtcdRegistry {

struct Scope;

/// What a table of instances shows at one moment. A value; any thread.
struct InstanceTable
{
    Rows rows;                ///< in the order of the table
    std::vector<int> columns; ///< see InstanceColumn, in their order
    QStringList fields;       ///< document fields that have a column
    Instance::Clock::time_point now;
};

/// The content of a file with this table, in the format of its suffix: "json" (an array with an
/// object for each instance; the values of documents as their owners wrote them), "tsv", or for any
/// other suffix CSV. Words and numbers are the same in every language; times are in seconds. Pure.
QByteArray instancesAs(const QString &suffix, const InstanceTable &table);

/// Writes such a file, whole or not at all. Returns an empty text, or the error in the user's
/// language. Waits for the disk.
QString exportInstances(const QString &path, const InstanceTable &table);

/// A name, without a suffix, for a file with the instances of this scope: "instances-shop-orders".
QString exportName(const Scope &scope);

} // namespace EtcdRegistry
