// SPDX-License-Identifier: MIT
#include "gui/edit/instancelist.h"

#include "base/plaintext.h"
#include "model/base/shortener.h"
#include "model/items/tablemodel.h"
#include "model/rows/registrytitles.h"
#include "model/rows/rowoverlay.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QStringList addressesWithoutCommonScheme(const QList<Instance> &instances)
{
    QStringList addresses;
    for (const Instance &instance : instances)
        addresses += addressText(instance);
    const QString scheme = addresses.value(0).section("://"_L1, 0, 0) + "://"_L1;
    if (std::ranges::all_of(addresses,
                            [&](const QString &each) { return each.startsWith(scheme); })) {
        for (QString &address : addresses)
            address.remove(0, scheme.size());
    }
    return addresses;
}

InstanceList::InstanceList(const QString &remarkTitle, const QList<Instance> &instances,
                           const RegistryTitles &titles, QWidget *parent)
    : DialogTable(parent)
{
    setHeaderLabels({tr("Service"), tr("Address"), remarkTitle});
    setAccessibleName(tr("Instances"));
    const QStringList addresses = addressesWithoutCommonScheme(instances);
    QList<QStringList> rows;
    QHash<QStringList, QStringList> keysOfRow;
    for (qsizetype i = 0; i < instances.size(); ++i) {
        rows += QStringList{plainLine(titles.placeAndName(ServiceId::of(instances.at(i)))),
                            addresses.at(i)};
        keysOfRow[rows.constLast()] += plainLine(instances.at(i).key);
    }
    // Only their keys distinguish instances of one service at one address.
    QHash<QStringList, Shortener> twins;
    for (auto each = keysOfRow.cbegin(); each != keysOfRow.cend(); ++each) {
        if (each->size() > 1)
            twins.insert(each.key(), Shortener(*each));
    }
    const auto isShort = [](const QString &key) {
        constexpr qsizetype maxLength = 16;
        return key.size() <= maxLength;
    };
    QList<QTreeWidgetItem *> items;
    for (qsizetype i = 0; i < instances.size(); ++i) {
        auto *item = new QTreeWidgetItem(rows.at(i));
        if (const auto keys = twins.constFind(rows.at(i)); keys != twins.cend())
            item->setText(
                0, tr("%1 (%2)").arg(item->text(0),
                                     keys->shortened(plainLine(instances.at(i).key), isShort)));
        for (const int column : {0, 1})
            item->setData(column, TableModel::NameRole, true);
        item->setToolTip(0, plainTip(item->text(0)));
        item->setToolTip(1, plainTip(addressText(instances.at(i))));
        items += item;
    }
    addTopLevelItems(items);
    fitColumns();
}

QSize InstanceList::sizeHint() const
{
    constexpr int minRows = 2, maxRows = 12;
    return {0, heightFor(std::clamp(topLevelItemCount(), minRows, maxRows))};
}

void InstanceList::setRemark(qsizetype row, const QString &text, std::optional<InstanceState> sign)
{
    QTreeWidgetItem *item = topLevelItem(int(row));
    item->setText(2, plainLine(text));
    item->setData(2, TableModel::NameRole, text.contains(u'→')); // the new value is at its end
    item->setToolTip(2, plainTip(text));
    item->setData(2, TableModel::SignRole, sign ? QVariant(int(*sign)) : QVariant());
}

} // namespace EtcdRegistry
