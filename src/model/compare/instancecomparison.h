// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <atomic>

namespace EtcdRegistry {

/// Which of several instances is different, and in what. All texts are plain lines with their
/// secrets masked. A value; any thread.
struct InstanceComparison
{
    struct Value
    {
        enum class Kind : quint8 { Set, NotSet, Others }; ///< Others: the rarest of very many

        Kind kind = Kind::Set;
        QString text;
        int count = 0;
        std::vector<int> holders{}; ///< indexes into `rows`; use instancesWith()

        bool operator==(const Value &) const = default;
    };
    struct Field
    {
        QString path;
        QList<Value> values; ///< the most frequent first

        bool operator==(const Field &) const = default;
    };

    static constexpr int maxFields = 200;

    Rows rows;
    /// In the order of the documents; those in which no two instances agree come last. If only some
    /// are drained or broken, ComparedFields::stateField comes first, and is not counted.
    QList<Field> fields;
    int differingCount = 0; ///< `fields` has at most maxFields of them
    QStringList addresses;  ///< paths that differ only in addresses and IDs
    QByteArray shared;      ///< a JSON object with what all have in common; empty: nothing

    Rows instancesWith(const Field &field, const Value &value) const;
};

/// Takes linear time. A layout's noise is left out. The result is incomplete if `isCancelled` is
/// set meanwhile.
InstanceComparison compareInstances(const Rows &rows, const std::atomic<bool> &isCancelled = false);

} // namespace EtcdRegistry
