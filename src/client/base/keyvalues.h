// SPDX-License-Identifier: MIT
#pragma once

namespace EtcdRegistry {

/// The pairs of a QMap or QHash, as references into the map, which must outlive the range.
/// Qt 6.4's own range copies a const map in C++23, so that references to its values dangle.
template <typename Map>
auto keyValues(Map &map)
{
    struct Range
    {
        Map &map;
        auto begin() const { return map.keyValueBegin(); }
        auto end() const { return map.keyValueEnd(); }
    };
    return Range{map};
}

} // namespace EtcdRegistry
