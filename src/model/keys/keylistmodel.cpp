// SPDX-License-Identifier: MIT
#include "model/keys/keylistmodel.h"

#include "base/plaintext.h"
#include "model/keys/keytext.h"

namespace EtcdRegistry {

void KeyListModel::setItems(const QList<Item> &items)
{
    if (items == m_items)
        return;
    beginResetModel();
    m_items = items;
    endResetModel();
}

void KeyListModel::append(const QList<Item> &items)
{
    if (items.isEmpty())
        return;
    beginInsertRows({}, rowCount(), rowCount() + int(items.size()) - 1);
    m_items += items;
    endInsertRows();
}

int KeyListModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_items.size());
}

int KeyListModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant KeyListModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Item &item = m_items.at(index.row());
    if (role == Qt::DisplayRole)
        return index.column() == Key ? keyLine(item.key) : plainLine(item.usedBy);
    if (role == Qt::AccessibleDescriptionRole) {
        return tr("Key, %1, %2")
            .arg(keyLine(item.key),
                 item.usedBy.isEmpty() ? tr("no known owner") : plainLine(item.usedBy));
    }
    return {};
}

QVariant KeyListModel::headerData(int section, Qt::Orientation, int role) const
{
    if (role != Qt::DisplayRole)
        return {};
    return section == Key ? tr("Key") : tr("Used by");
}

} // namespace EtcdRegistry
