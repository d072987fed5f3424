// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/columnmodel.h"

namespace EtcdRegistry {

struct ListedKey
{
    QString key;
    QString usedBy;
    bool operator==(const ListedKey &) const = default;
};

/// A flat list of keys, each with the service or program that it belongs to.
class KeyListModel : public ColumnModel<ListedKey>
{
    Q_OBJECT
public:
    enum Column { Key, UsedBy, ColumnCount };
    using Item = ListedKey;

    explicit KeyListModel(QObject *parent = nullptr);

    void setItems(const QList<Item> &keys);
    void append(const QList<Item> &keys);

private:
    QString spokenRow(int row) const override;
};

} // namespace EtcdRegistry
