// SPDX-License-Identifier: MIT
#include "model/keys/keylistmodel.h"

#include "base/plaintext.h"
#include "model/keys/keytext.h"

#include <numeric>

namespace EtcdRegistry {

KeyListModel::KeyListModel(QObject *parent)
    : ColumnModel({{tr("Key"), [](const Item &each) { return keyLine(each.key); },
                    ColumnFormat::name(150, 24)},
                   {tr("Used by"), &Item::usedBy, ColumnFormat{16, 44}}},
                  &Item::key, parent)
{}

void KeyListModel::setItems(const QList<Item> &keys)
{
    if (keys != items())
        setRows(keys);
}

void KeyListModel::append(const QList<Item> &keys)
{
    if (keys.isEmpty())
        return;
    std::vector<int> unmoved(items().size());
    std::iota(unmoved.begin(), unmoved.end(), 0);
    setRows(items() + keys, unmoved);
}

QString KeyListModel::spokenRow(int row) const
{
    const Item &item = at(row);
    return tr("Key, %1, %2")
        .arg(keyLine(item.key),
             item.usedBy.isEmpty() ? tr("no known owner") : plainLine(item.usedBy));
}

} // namespace EtcdRegistry
