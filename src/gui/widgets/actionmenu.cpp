// SPDX-License-Identifier: MIT
#include "gui/widgets/actionmenu.h"

#include <QAbstractScrollArea>
#include <QContextMenuEvent>
#include <QMenu>

namespace EtcdRegistry {

bool popUpActionMenu(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::ContextMenu || !watched->isWidgetType())
        return false;
    auto *widget = qobject_cast<QWidget *>(watched);
    if (auto *area = qobject_cast<QAbstractScrollArea *>(widget->parentWidget());
        area && area->viewport() == widget)
        widget = area;
    if (widget->contextMenuPolicy() != Qt::ActionsContextMenu || !widget->isEnabled()
        || widget->actions().isEmpty())
        return false;
    auto *menu = new QMenu(widget);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addActions(widget->actions());
    menu->popup(static_cast<QContextMenuEvent *>(event)->globalPos());
    event->accept();
    return true;
}

} // namespace EtcdRegistry
