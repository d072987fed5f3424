// SPDX-License-Identifier: MIT
#include "model/items/tablemodel.h"

#include "model/base/naturalorder.h"

#include <algorithm>
#include <numeric>

namespace EtcdRegistry {

int TableModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_order.size());
}

int TableModel::rowOfItem(qsizetype item) const
{
    const auto found = std::ranges::find(m_order, item);
    return found == m_order.end() ? -1 : int(found - m_order.begin());
}

QString TableModel::spokenRow(int row) const
{
    QStringList cells;
    for (int column = 0; column < columnCount(); ++column)
        cells.append(index(row, column).data().toString());
    cells.removeAll(QString());
    return cells.join(u", ");
}

QStringList TableModel::prepareExport(std::vector<int> &columns) const
{
    const auto titleOf = [this](int column) {
        return headerData(column, Qt::Horizontal).toString();
    };
    std::erase_if(columns, [&](int column) { return titleOf(column).isEmpty(); });
    QStringList titles;
    std::ranges::transform(columns, std::back_inserter(titles), titleOf);
    return titles;
}

void TableModel::setHeld(bool isHeld)
{
    m_changes.request([this, isHeld] {
        if (std::exchange(m_isHeld, isHeld) && !isHeld)
            sortRows();
    });
}

void TableModel::sort(int column, Qt::SortOrder order)
{
    m_changes.request([this, column, order] {
        m_sortColumn = column;
        m_sortOrder = order;
        sortRows();
    });
}

void TableModel::sortRows()
{
    const int column = m_sortColumn;
    std::vector<int> items(m_order.size());
    std::iota(items.begin(), items.end(), 0);
    if (column >= 0) {
        std::vector<SortKey> keys(items.size());
        std::ranges::transform(items, keys.begin(), [&](int i) { return sortKey(i, column); });
        std::ranges::stable_sort(items, [&](int a, int b) {
            if (keys[a].group != keys[b].group)
                return keys[a].group < keys[b].group;
            if (m_sortOrder == Qt::DescendingOrder)
                std::swap(a, b);
            return keys[a].number != keys[b].number
                       ? keys[a].number < keys[b].number
                       : compareNatural(keys[a].text, keys[b].text) < 0;
        });
    }
    reorder(std::move(items));
}

void TableModel::reorder(std::vector<int> order)
{
    if (order == m_order)
        return;
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    std::vector<int> rows(order.size());
    for (size_t row = 0; row < order.size(); ++row)
        rows[order[row]] = int(row);
    const QModelIndexList from = persistentIndexList();
    QModelIndexList to;
    for (const QModelIndex &each : from)
        to.append(index(rows[itemAt(each.row())], each.column()));
    m_order = std::move(order);
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged({}, VerticalSortHint);
}

void TableModel::replaceItems(const std::vector<int> &newItems, qsizetype count,
                              const std::function<void()> &store)
{
    m_changes.run([&] { mergeItems(newItems, count, store); });
}

/// Rows are removed and inserted at the end, because each range costs a view a layout.
void TableModel::mergeItems(const std::vector<int> &newItems, qsizetype count,
                            const std::function<void()> &store)
{
    std::vector<int> order = m_order;
    const auto stays = [&](int item) { return newItems[item] >= 0; };
    const int kept = int(std::stable_partition(order.begin(), order.end(), stays) - order.begin());
    if (kept < rowCount()) {
        reorder(std::move(order));
        beginRemoveRows({}, kept, rowCount() - 1);
        m_order.resize(kept);
        endRemoveRows();
    }
    store();
    std::vector<bool> isKnown(count);
    for (int &item : m_order) {
        item = newItems[item];
        isKnown[item] = true;
    }
    if (kept < count) {
        beginInsertRows({}, kept, int(count) - 1);
        for (int item = 0; item < count; ++item) {
            if (!isKnown[item])
                m_order.push_back(item);
        }
        endInsertRows();
    }
    if (!m_isHeld || m_sortColumn < 0 || kept == 0)
        sortRows();
    if (kept > 0)
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

} // namespace EtcdRegistry
