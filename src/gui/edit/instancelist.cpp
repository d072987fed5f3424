// SPDX-License-Identifier: MIT
#include "gui/edit/instancelist.h"

#include "base/plaintext.h"
#include "gui/style/icons.h"
#include "gui/style/measures.h"
#include "model/rows/registrytitles.h"
#include "model/rows/rowoverlay.h"

#include <QHeaderView>

namespace EtcdRegistry {

InstanceList::InstanceList(const QString &remarkTitle, const QList<Instance> &instances,
                           QWidget *parent)
    : QTreeWidget(parent)
{
    constexpr int maxCharacters = 36;
    setHeaderLabels({tr("Service"), tr("Address"), remarkTitle});
    setAccessibleName(tr("Instances"));
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setSelectionMode(NoSelection);
    QList<QTreeWidgetItem *> items;
    for (const Instance &instance : instances) {
        items +=
            new QTreeWidgetItem({plainLine(servicePath({{}, instance.nameSpace, instance.service})),
                                 addressText(instance)});
        items.constLast()->setToolTip(0, plainTip(plainLine(servicePath(ServiceId::of(instance)))));
        items.constLast()->setToolTip(1, plainTip(addressText(instance)));
        items.constLast()->setSizeHint(2, {0, Measures::rowHeight()});
    }
    addTopLevelItems(items);
    ensurePolished();
    for (const int column : {0, 1}) {
        resizeColumnToContents(column);
        setColumnWidth(column, std::min(columnWidth(column) + Measures::wideGap(),
                                        Measures::characters(maxCharacters)));
    }
}

QSize InstanceList::sizeHint() const
{
    constexpr int minRows = 2, maxRows = 12;
    return {0, header()->sizeHint().height() + 2 * frameWidth()
                   + Measures::rowHeight() * std::clamp(topLevelItemCount(), minRows, maxRows)};
}

void InstanceList::setRemark(qsizetype row, const QString &text, std::optional<InstanceState> sign)
{
    QTreeWidgetItem *item = topLevelItem(int(row));
    item->setText(2, plainLine(text));
    item->setToolTip(2, plainTip(text));
    item->setIcon(2, sign ? Theme::stateIcon(*sign) : QIcon());
}

} // namespace EtcdRegistry
