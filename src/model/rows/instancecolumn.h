// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "model/base/columnformat.h"
#include "model/rows/row.h"

/// The columns of a table of instances, which instancecolumn.cpp lists. After them come those of
/// the document fields that the user has chosen. Any thread.
namespace EtcdRegistry::InstanceColumn {

/// The indexes of the columns that other code refers to. A new column needs no name here.
enum Column : quint8 { State, Service, Host, Port, Url, UpFor, LivesOn, LastBeat, Store };

/// The time for which a cell is shown or exported.
struct Now
{
    Instance::Clock::time_point time;
    bool isSilent = false; ///< the cluster is not responding, so countdowns are not known
};

/// All that the table, its sorting and its exports know about a column.
struct Spec
{
    enum class Timing : quint8 {
        None,
        Counts,   ///< its text changes with the clock
        Reorders, ///< so does the order of rows that are sorted by it
    };

    const char *title = "";   ///< not translated yet, like the next
    const char *meaning = ""; ///< a sentence, if the title does not say enough
    ColumnFormat format{};
    bool isHiddenByDefault = false;
    Timing timing = Timing::None;
    QString (*text)(const Row &, const Now &) = nullptr; ///< required
    /// Negative if the first row comes first. Null: by `text`, in natural order.
    int (*compare)(const Row &, const Row &) = nullptr;
    /// The names and JSON values in exports, which are the same in every language. Required.
    Json::Fields (*exported)(const Row &, const Now &) = nullptr;
};

int count();                    ///< also the index of the first field's column
const Spec &specOf(int column); ///< the column must be below count()

// For any column, also that of a field.
QString titleOf(int column); ///< translated, like the next; empty: none
QString meaningOf(int column);
Spec::Timing timingOf(int column);

} // namespace EtcdRegistry::InstanceColumn

namespace EtcdRegistry {

/// The columns that the user has hidden, one bit each. With no bit set the user has not chosen, and
/// the defaults apply.
struct HiddenColumns
{
    static constexpr int chosen = 1 << 30; ///< so that showing every column is a choice too

    int bits = 0;

    int effective() const;
    bool contains(int column) const { return (effective() >> column & 1) != 0; }
    HiddenColumns toggled(int column) const { return {(effective() ^ 1 << column) | chosen}; }
};

} // namespace EtcdRegistry
