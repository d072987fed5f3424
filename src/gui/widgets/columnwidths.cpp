// SPDX-License-Identifier: MIT
#include "gui/widgets/columnwidths.h"

#include <algorithm>
#include <functional>
#include <numeric>

namespace EtcdRegistry {

namespace {

int totalOf(const std::vector<ColumnDemand> &columns, int ColumnDemand::*width)
{
    return std::transform_reduce(columns.begin(), columns.end(), 0, std::plus(),
                                 std::mem_fn(width));
}

void dropColumns(std::vector<ColumnDemand> &columns, int available)
{
    while (totalOf(columns, &ColumnDemand::minimum) > available) {
        const auto next = std::ranges::min_element(columns, {}, [](const ColumnDemand &each) {
            return std::pair(each.dropOrder == 0, each.dropOrder);
        });
        if (next == columns.end() || next->dropOrder == 0)
            return;
        *next = {.canFill = false};
    }
}

/// Takes up to `excess` pixels from the widest columns, down to their limits. Returns the rest.
int shrinkWidest(std::vector<int> &widths, const std::vector<int> &limits, int excess)
{
    const auto savedAt = [&](int level) {
        int saved = 0;
        for (size_t i = 0; i < widths.size(); ++i)
            saved += std::max(widths[i] - std::max(level, limits[i]), 0);
        return saved;
    };
    int level = 0; // the highest that saves enough
    for (int tooHigh = std::ranges::max(widths) + 1; tooHigh - level > 1;) {
        const int middle = (level + tooHigh) / 2;
        (savedAt(middle) >= excess ? level : tooHigh) = middle;
    }
    excess -= savedAt(level);
    for (size_t i = 0; i < widths.size(); ++i)
        widths[i] = std::min(widths[i], std::max(level, limits[i]));
    return excess;
}

} // namespace

std::vector<int> shareWidth(std::vector<ColumnDemand> columns, int available)
{
    if (columns.empty())
        return {};
    dropColumns(columns, available);
    const auto eachOf = [&columns](const auto &width) {
        std::vector<int> widths(columns.size());
        std::ranges::transform(columns, widths.begin(), width);
        return widths;
    };
    const auto optionalLimit = [](const ColumnDemand &each) {
        return each.dropOrder > 0 ? each.minimum : each.needed;
    };
    std::vector<int> widths = eachOf(std::mem_fn(&ColumnDemand::needed));
    const int needed = totalOf(columns, &ColumnDemand::needed);
    int excess = needed - available;
    for (const std::vector<int> &limits :
         {eachOf(optionalLimit), eachOf(std::mem_fn(&ColumnDemand::minimum)),
          eachOf(std::mem_fn(&ColumnDemand::floor))}) {
        if (excess > 0)
            excess = shrinkWidest(widths, limits, excess);
    }

    const int spare = available - needed;
    const int wished = totalOf(columns, &ColumnDemand::preferred) - needed;
    for (size_t i = 0; i < widths.size() && spare > 0 && wished > 0; ++i)
        widths[i] += (columns[i].preferred - widths[i]) * std::min(spare, wished) / wished;

    size_t filler = widths.size() - 1;
    const auto rankOf = [&](size_t i) { return std::pair(columns[i].canFill, widths[i] > 0); };
    for (size_t i = filler; i-- > 0;)
        filler = rankOf(i) > rankOf(filler) ? i : filler;
    widths[filler] += std::max(available - std::reduce(widths.begin(), widths.end()), 0);
    return widths;
}

} // namespace EtcdRegistry
