// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/columnmodel.h"

namespace EtcdRegistry {

class RegistryTitles;
struct KeyOwner;
struct ServiceId;

struct ListedKey
{
    QString key;
    QString usedBy;
    QString shownOwner{}; ///< as the window spells it; exports have `usedBy`

    static ListedKey of(const QString &key, const KeyOwner &owner);
    static ListedKey of(const QString &key, const ServiceId &service, const RegistryTitles &titles);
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
