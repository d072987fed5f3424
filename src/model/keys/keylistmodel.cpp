// SPDX-License-Identifier: MIT
#include "model/keys/keylistmodel.h"

#include "base/plaintext.h"
#include "model/keys/keyowners.h"
#include "model/keys/keytext.h"
#include "model/rows/registrytitles.h"

#include <numeric>

namespace EtcdRegistry {

ListedKey ListedKey::of(const QString &key, const KeyOwner &owner)
{
    return {key, owner.title(), owner.label()};
}

ListedKey ListedKey::of(const QString &key, const ServiceId &service, const RegistryTitles &titles)
{
    return {key, servicePath(service), titles.placeAndName(service)};
}

KeyListModel::KeyListModel(QObject *parent)
    : ColumnModel({{tr("Key"), [](const Item &each) { return keyLine(each.key); },
                    ColumnFormat::name(150, 24)},
                   {.title = tr("Used by"),
                    .text = &Item::usedBy,
                    .format = ColumnFormat::name(16, 44),
                    .shown = &Item::shownOwner}},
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
             item.shownOwner.isEmpty() ? tr("no known owner") : plainLine(item.shownOwner));
}

} // namespace EtcdRegistry
