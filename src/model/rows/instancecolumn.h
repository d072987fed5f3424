// SPDX-License-Identifier: MIT
#pragma once

namespace EtcdRegistry {

/// The columns of a table of instances. After them come those of the document fields that the user
/// has chosen.
namespace InstanceColumn {

enum Column { State, Service, Host, Port, Url, UpFor, LivesOn, LastBeat, Store, FixedColumns };

/// Whether rows that are sorted by this column change places just because time passes.
constexpr bool movesByItself(int column)
{
    return column == LivesOn || column == LastBeat;
}

} // namespace InstanceColumn

/// The fixed columns that the user has hidden, one bit each. With no bit set the user has not
/// chosen, and the columns that repeat another one are hidden.
struct HiddenColumns
{
    static constexpr int chosen = 1 << 30; ///< so that showing every column is a choice too

    int bits = 0;

    constexpr int effective() const
    {
        using enum InstanceColumn::Column;
        return bits != 0 ? bits : 1 << Host | 1 << Port | 1 << LastBeat | 1 << Store;
    }
    constexpr bool contains(int column) const { return (effective() >> column & 1) != 0; }
    constexpr HiddenColumns toggled(int column) const
    {
        return {(effective() ^ 1 << column) | chosen};
    }
};
} // namespace EtcdRegistry
