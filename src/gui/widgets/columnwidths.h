// SPDX-License-Identifier: MIT
#pragma once

#include <vector>

namespace EtcdRegistry {

/// What a column asks for, in pixels.
struct ColumnDemand
{
    int floor = 0;       ///< the least that is of any use
    int minimum = 0;     ///< it shrinks below that only when no other column can be hidden
    int needed = 0;      ///< to show everything
    int preferred = 0;   ///< if there is room to spare
    int dropOrder = 0;   ///< see ColumnFormat
    bool canFill = true; ///< with the room that is left over
};

/// The width of each column, from left to right; 0: it has no room. The sum is `available`, unless
/// the floors of the columns that never go exceed it. No column is narrower than it needs while
/// another one is wider.
std::vector<int> shareWidth(std::vector<ColumnDemand> columns, int available);

} // namespace EtcdRegistry
