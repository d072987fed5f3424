// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/changequeue.h"
#include "model/base/columnformat.h"

#include <QAbstractTableModel>

#include <functional>
#include <vector>

namespace EtcdRegistry {

/// The part of ColumnModel that does not depend on the row type. An "item" is an index into the
/// unsorted rows. The model never resets, so views keep their selection and scroll position.
/// A view's request takes effect when the current change has finished; see ChangeQueue.
class TableModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Role {
        SignRole = Qt::UserRole + 100, ///< int of InstanceState; -1: room for a sign, but none
        NumberRole,                    ///< bool
        NameRole,                      ///< bool: see ColumnFormat::isName
        ShownRole,     ///< the text to paint; invalid: that of Qt::DisplayRole, which is exported
        PlaceRole,     ///< a dimmed text beside it, such as the namespace of a service
        ColumnKeyRole, ///< of a header: identifies the column in settings; invalid: its index does
    };
    using QAbstractTableModel::QAbstractTableModel;

    virtual ColumnFormat format(int column) const = 0;
    /// Removes the columns that have no title, and returns the titles of the others.
    QStringList prepareExport(std::vector<int> &columns) const;
    /// While held, changed values do not sort the rows again.
    void setHeld(bool isHeld);
    int rowCount(const QModelIndex &parent = {}) const override;
    void sort(int column, Qt::SortOrder order) override; ///< -1: the order of the items

protected:
    /// Groups stay in ascending order. Within one, rows sort by number and then by text.
    struct SortKey
    {
        int group = 0;
        qint64 number = 0;
        QString text{};
    };
    virtual SortKey sortKey(int item, int column) const = 0;
    virtual QString spokenRow(int row) const; ///< for screen readers

    int itemAt(int row) const { return m_order.at(size_t(row)); }
    int rowOfItem(qsizetype item) const; ///< -1: none
    /// Calls `store`, which must replace the items with `count` new ones. `newItems` has the new
    /// index of each present item, or -1 if it is removed.
    void replaceItems(const std::vector<int> &newItems, qsizetype count,
                      const std::function<void()> &store);
    ChangeQueue &changes() { return m_changes; }

private:
    void mergeItems(const std::vector<int> &newItems, qsizetype count,
                    const std::function<void()> &store);
    void sortRows();
    void reorder(std::vector<int> order);

    ChangeQueue m_changes;
    std::vector<int> m_order; ///< the item of each row
    int m_sortColumn = -1;
    Qt::SortOrder m_sortOrder = Qt::AscendingOrder;
    bool m_isHeld = false;
};

} // namespace EtcdRegistry
