// SPDX-License-Identifier: MIT
#pragma once

#include <QAbstractTableModel>

namespace EtcdRegistry {

/// A flat list of keys, each with the service or program that it belongs to.
class KeyListModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column { Key, UsedBy, ColumnCount };
    struct Item
    {
        QString key;
        QString usedBy;

        bool operator==(const Item &) const = default;
    };

    using QAbstractTableModel::QAbstractTableModel;

    const QList<Item> &items() const { return m_items; }
    void setItems(const QList<Item> &items);
    void append(const QList<Item> &items);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QList<Item> m_items;
};

} // namespace EtcdRegistry
