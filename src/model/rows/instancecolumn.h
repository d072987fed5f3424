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
} // namespace EtcdRegistry
