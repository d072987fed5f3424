// SPDX-License-Identifier: MIT
#pragma once

#include <QStringView>

#include <vector>

namespace EtcdRegistry {

/// A part of a text, in UTF-16 units. `end` is behind it.
struct TextRange
{
    int start = 0;
    int end = 0;

    bool operator==(const TextRange &) const = default;
};

using TextRanges = std::vector<TextRange>; ///< ascending, and without overlaps

/// The occurrences of `needle` in any letter case; none if it is empty. Pure; any thread.
inline TextRanges findAll(QStringView text, QStringView needle)
{
    TextRanges found;
    for (qsizetype at = 0; !needle.isEmpty(); at += needle.size()) {
        at = text.indexOf(needle, at, Qt::CaseInsensitive);
        if (at < 0)
            break;
        found.push_back({int(at), int(at + needle.size())});
    }
    return found;
}

} // namespace EtcdRegistry
