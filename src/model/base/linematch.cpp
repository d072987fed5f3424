// SPDX-License-Identifier: MIT
#include "model/base/linematch.h"

#include <algorithm>
#include <span>

namespace EtcdRegistry {

namespace {

using LineSpan = std::span<const QStringView>;

/// Myers's algorithm for the shortest edit script. A diagonal is an index in `before` minus one in
/// `after`.
class EditPathFinder
{
public:
    EditPathFinder(LineSpan before, LineSpan after)
        : m_before(before)
        , m_after(after)
    {}

    /// False: it would take too long.
    bool search()
    {
        constexpr int maxEdits = 2000;
        qsizetype budget = 5'000'000; // comparisons
        const int beforeCount = int(m_before.size()), afterCount = int(m_after.size());
        for (int edits = 0; edits <= maxEdits && budget > 0; ++edits) {
            m_reached.emplace_back();
            for (int diagonal = -edits; diagonal <= edits; diagonal += 2) {
                int x = startOf(edits, diagonal);
                for (; --budget > 0 && x < beforeCount && x - diagonal < afterCount; ++x) {
                    if (m_before[size_t(x)] != m_after[size_t(x - diagonal)])
                        break;
                }
                m_reached.back().push_back(x);
                if (x == beforeCount && x - diagonal == afterCount)
                    return true;
            }
        }
        return false;
    }

    /// Calls match(before, after) for each pair of equal lines on the path that search() found.
    void forEachMatch(const auto &match) const
    {
        int diagonal = int(m_before.size()) - int(m_after.size());
        for (int edits = int(m_reached.size()) - 1; edits >= 0; --edits) {
            for (int x = startOf(edits, diagonal); x < reached(edits, diagonal); ++x)
                match(x, x - diagonal);
            diagonal += isInsertion(edits, diagonal) ? 1 : -1;
        }
    }

private:
    int reached(int edits, int diagonal) const
    {
        return m_reached[size_t(edits)][size_t((diagonal + edits) / 2)];
    }

    bool isInsertion(int edits, int diagonal) const
    {
        return diagonal == -edits
               || (diagonal != edits
                   && reached(edits - 1, diagonal - 1) < reached(edits - 1, diagonal + 1));
    }

    int startOf(int edits, int diagonal) const
    {
        if (edits == 0)
            return 0;
        return isInsertion(edits, diagonal) ? reached(edits - 1, diagonal + 1)
                                            : reached(edits - 1, diagonal - 1) + 1;
    }

    LineSpan m_before;
    LineSpan m_after;
    std::vector<std::vector<int>> m_reached; ///< the furthest index in `before`, by edits
};

} // namespace

std::vector<int> matchLines(const QList<QStringView> &before, const QList<QStringView> &after)
{
    std::vector<int> matches(size_t(before.size()), -1);
    const int head = int(std::ranges::mismatch(before, after).in1 - before.begin());
    const int tail = int(
        std::mismatch(before.rbegin(), before.rend() - head, after.rbegin(), after.rend() - head)
            .first
        - before.rbegin());
    for (int i = 0; i < head; ++i)
        matches[size_t(i)] = i;
    for (int i = 1; i <= tail; ++i)
        matches[size_t(before.size() - i)] = int(after.size()) - i;

    const LineSpan old(before.constData() + head, size_t(before.size() - head - tail));
    const LineSpan current(after.constData() + head, size_t(after.size() - head - tail));
    const auto match = [&](int from, int to) { matches[size_t(head) + size_t(from)] = head + to; };
    if (EditPathFinder finder(old, current); finder.search()) {
        finder.forEachMatch(match);
        return matches;
    }
    for (size_t i = 0; i < std::min(old.size(), current.size()); ++i) {
        if (old[i] == current[i])
            match(int(i), int(i));
    }
    return matches;
}

} // namespace EtcdRegistry
