// SPDX-License-Identifier: MIT
#pragma once

namespace EtcdRegistry {

/// How a view lays out a column. A column gets the width of its contents if there is room, and none
/// if it is empty. Widths are in characters.
struct ColumnFormat
{
    int width = 12;    ///< at least, if there is room to spare
    int minWidth = 0;  ///< longer contents are shortened before a column is hidden; 0: 70
    int dropOrder = 0; ///< 1 is the first to be hidden in a narrow view; 0: never
    bool isNumber = false;
    bool isName = false;  ///< its texts still differ when they are shortened
    bool isPlace = false; ///< it is exported, but shown beside the text of the previous column
    bool isShownIfEmpty = false;

    static constexpr ColumnFormat name(int width, int minWidth, int dropOrder = 0)
    {
        return {.width = width, .minWidth = minWidth, .dropOrder = dropOrder, .isName = true};
    }
    static constexpr ColumnFormat number(int width, int dropOrder = 0)
    {
        return {.width = width, .dropOrder = dropOrder, .isNumber = true};
    }
};
constexpr ColumnFormat serviceFormat = ColumnFormat::name(24, 40);
constexpr ColumnFormat registryFormat{.isPlace = true};

} // namespace EtcdRegistry
