// SPDX-License-Identifier: MIT
#include "model/rows/comparerows.h"

#include "base/parallel.h"
#include "model/base/naturalorder.h"
#include "model/rows/fieldtext.h"

#include <algorithm>

namespace EtcdRegistry {

namespace {

int compareRows(const Row &a, const Row &b, int column, const RowOrder &order)
{
    if (column >= InstanceColumn::count())
        return compareNatural(columnText(a, order.field), columnText(b, order.field));
    if (column == InstanceColumn::Service && !order.groupsByPlace) {
        if (const int byName = compareNames(a.instance->service, b.instance->service))
            return byName;
    }
    const InstanceColumn::Spec &spec = InstanceColumn::specOf(column);
    return spec.compare ? spec.compare(a, b) : compareNatural(spec.text(a, {}), spec.text(b, {}));
}

/// Whether row `a` comes before row `b`. `c`: the result of comparing them by the order's column.
bool lessBy(int c, const RowOrder &order, const Rows &rows, int a, int b)
{
    if (c)
        return order.order == Qt::AscendingOrder ? c < 0 : c > 0;
    for (int column : {InstanceColumn::Service, InstanceColumn::Host, InstanceColumn::Port}) {
        if ((c = compareRows(rows[a], rows[b], column, order)))
            return c < 0;
    }
    return a < b;
}

/// Each core sorts a part, then neighbouring parts are merged.
template <typename Less>
void sortInParallel(std::vector<int> &indexes, const Less &less, const std::stop_token &stop)
{
    constexpr size_t worthAThread = 10000;
    const auto parts =
        std::clamp<size_t>(indexes.size() / worthAThread, 1, size_t(QThread::idealThreadCount()));
    const auto at = [&](size_t part) {
        return indexes.begin() + qptrdiff(indexes.size() * std::min(part, parts) / parts);
    };
    {
        std::vector<std::jthread> others;
        for (size_t part = 1; part < parts; ++part)
            others.emplace_back([&, part] { std::sort(at(part), at(part + 1), less); });
        std::sort(at(0), at(1), less);
    }
    for (size_t step = 1; step < parts && !stop.stop_requested(); step *= 2) {
        for (size_t part = 0; part + step < parts; part += 2 * step)
            std::inplace_merge(at(part), at(part + step), at(part + 2 * step), less);
    }
}

/// After changes most rows are still in order, so only the others are sorted and merged back.
template <typename Less>
void restoreOrder(std::vector<int> &indexes, const Less &less, const std::stop_token &stop)
{
    std::vector<int> misplaced;
    auto keptEnd = indexes.begin();
    for (const int index : indexes) {
        if (keptEnd != indexes.begin() && less(index, keptEnd[-1]))
            misplaced.insert(misplaced.end(), {*--keptEnd, index}); // either may be the wrong one
        else
            *keptEnd++ = index;
    }
    sortInParallel(misplaced, less, stop);
    std::ranges::copy(misplaced, keptEnd);
    if (!stop.stop_requested())
        std::inplace_merge(indexes.begin(), keptEnd, indexes.end(), less);
}

} // namespace

bool RowOrder::less(const Rows &rows, int a, int b) const
{
    return lessBy(compareRows(rows[a], rows[b], column, *this), *this, rows, a, b);
}

std::vector<int> RowOrder::sorted(const Rows &rows, std::vector<int> indexes,
                                  const std::stop_token &stop) const
{
    if (column < InstanceColumn::count()) {
        restoreOrder(
            indexes, [&](int a, int b) { return less(rows, a, b); }, stop);
        return indexes;
    }
    // Reading a field means parsing a document: once for each row, not for each comparison.
    std::vector<QString> texts(rows.size());
    inParallel(rows.size(), [&](qsizetype i) {
        if (!stop.stop_requested())
            texts[i] = columnText(rows[i], field);
    });
    const auto byText = [&](int a, int b) {
        return lessBy(compareNatural(texts[a], texts[b]), *this, rows, a, b);
    };
    restoreOrder(indexes, byText, stop);
    return indexes;
}

} // namespace EtcdRegistry
