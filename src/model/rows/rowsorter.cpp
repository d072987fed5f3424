// SPDX-License-Identifier: MIT
#include "model/rows/rowsorter.h"

#include <algorithm>
#include <numeric>

namespace EtcdRegistry {

RowSorter::RowSorter(const Rows &rows)
    : m_rows(rows)
    , m_sorted(rows.size())
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(std::chrono::seconds(1));
    connect(&m_pause, &QTimer::timeout, this, &RowSorter::sortIfStale);
    std::iota(m_sorted.begin(), m_sorted.end(), 0);
    sort(Reason::User);
}

void RowSorter::apply(const RowsUpdate &update)
{
    const bool isFirst = m_rows.isEmpty();
    if (update.movesRows()) {
        m_job.track(update.newIndexes);
        std::erase_if(m_sorted, [&](int row) { return update.newIndexes[row] < 0; });
        for (int &row : m_sorted)
            row = update.newIndexes[row];
    }
    m_rows = update.rows;
    insert(update.added);
    m_isStale =
        m_isStale || !update.changed.empty()
        || InstanceColumn::timingOf(m_order.column) == InstanceColumn::Spec::Timing::Reorders;
    if (isFirst)
        sort(Reason::User);
    else if (m_isStale && !m_isHeld && !m_pause.isActive() && !m_job.isRunning())
        sort(Reason::Update);
}

void RowSorter::setOrder(const RowOrder &order)
{
    if (std::exchange(m_order, order) != order && sort(Reason::User))
        Q_EMIT changed();
}

void RowSorter::setHeld(bool isHeld)
{
    if (std::exchange(m_isHeld, isHeld) && !isHeld)
        sortIfStale();
}

void RowSorter::sortIfStale()
{
    if (m_isStale && !m_isHeld && !m_job.isRunning() && sort(Reason::Update))
        Q_EMIT changed();
}

/// Returns whether that is done. If not, a job does it, and then emits changed().
bool RowSorter::sort(Reason reason)
{
    m_job.stop();
    m_isStale = false;
    m_pause.start();
    if (m_rows.size() < RowJob::minRows) {
        m_sorted = m_order.sorted(m_rows, std::move(m_sorted));
        return true;
    }
    const auto work = [sorted = m_sorted, rows = m_rows, order = m_order](
                          const std::stop_token &stop) { return order.sorted(rows, sorted, stop); };
    m_job.start(m_rows.size(), work, [this, reason](const std::vector<int> &sorted) {
        m_pause.start();
        if (m_isHeld && reason == Reason::Update)
            m_isStale = true;
        else
            takeSorted(sorted);
    });
    return false;
}

void RowSorter::takeSorted(const std::vector<int> &sorted)
{
    std::vector<char> isKnown(m_rows.size());
    m_sorted.clear();
    for (const int row : sorted) {
        if (const int now = m_job.currentIndex(row); now >= 0) {
            m_sorted.push_back(now);
            isKnown[now] = 1;
        }
    }
    std::vector<int> added;
    for (size_t row = 0; row < isKnown.size(); ++row) {
        if (!isKnown[row])
            added.push_back(int(row));
    }
    insert(std::move(added));
    Q_EMIT changed();
}

/// Inserts a few rows where they belong. Many go to the end, until all rows are sorted again.
void RowSorter::insert(std::vector<int> added)
{
    constexpr size_t maxInlineDocuments = 100; // comparing a field is slower
    if (added.empty())
        return;
    const bool isByField = m_order.column >= InstanceColumn::count();
    if (added.size() > (isByField ? maxInlineDocuments : RowJob::maxInlineRows)) {
        m_sorted.insert(m_sorted.end(), added.begin(), added.end());
        m_isStale = true;
        return;
    }
    const auto less = [this](int a, int b) { return m_order.less(m_rows, a, b); };
    std::ranges::sort(added, less);
    // If the order is held or stale, the places that are found may not be ascending.
    std::vector<std::pair<qptrdiff, int>> places;
    places.reserve(added.size());
    for (const int row : added)
        places.emplace_back(std::ranges::upper_bound(m_sorted, row, less) - m_sorted.begin(), row);
    std::ranges::stable_sort(places, {}, &std::pair<qptrdiff, int>::first);
    std::vector<int> sorted;
    sorted.reserve(m_sorted.size() + added.size());
    auto from = m_sorted.begin();
    for (const auto &[place, row] : places) {
        sorted.insert(sorted.end(), from, m_sorted.begin() + place);
        from = m_sorted.begin() + place;
        sorted.push_back(row);
    }
    sorted.insert(sorted.end(), from, m_sorted.end());
    m_sorted = std::move(sorted);
}

} // namespace EtcdRegistry
