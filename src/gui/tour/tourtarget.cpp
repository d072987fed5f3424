// SPDX-License-Identifier: MIT
#include "gui/tour/tourtarget.h"

#include "gui/page/sessionpage.h"
#include "gui/tour/tourconditions.h"

#include <QAction>
#include <QApplication>
#include <QMenu>
#include <QMenuBar>
#include <QTabBar>

#include <QToolButton>
#include <QTreeView>
#include <algorithm>

namespace EtcdRegistry {

namespace {

/// Whether a click on it would get there: a modal dialog blocks the windows below it.
bool canBeUsed(const QWidget &widget)
{
    const QWidget *modal = QApplication::activeModalWidget();
    return widget.isVisible() && widget.isEnabled() && (!modal || widget.window() == modal);
}

TourTarget whole(QWidget &widget)
{
    return {&widget, widget.rect()};
}

TourTarget buttonOf(const QAction &action, const QWidget &window)
{
    const QObjectList places = action.associatedObjects();
    for (QObject *place : places) {
        auto *button = qobject_cast<QToolButton *>(place);
        if (button && canBeUsed(*button))
            return whole(*button);
    }
    auto *bar = window.findChild<QMenuBar *>();
    for (const QObject *place : places) {
        const auto *menu = qobject_cast<const QMenu *>(place);
        if (menu && bar && canBeUsed(*bar) && bar->actions().contains(menu->menuAction()))
            return {bar, bar->actionGeometry(menu->menuAction())};
    }
    return {};
}

} // namespace

TourTarget TourTarget::of(const TourStep::Place &place, const SessionPage &page)
{
    if (place.object.isEmpty())
        return {};
    const QWidget &window = *page.window();
    if (const auto *action = window.findChild<QAction *>(place.object))
        return action->isEnabled() ? buttonOf(*action, window) : TourTarget();
    auto named = tourWidgets(page, place.object);
    // Inspect has the same widgets as the details pane, and is in front of it.
    std::stable_partition(named.begin(), named.end(),
                          [&](const QWidget *each) { return each->window() != &window; });
    for (QWidget *widget : std::as_const(named)) {
        if (!canBeUsed(*widget))
            continue;
        if (place.row.isEmpty())
            return whole(*widget);
        const auto *table = qobject_cast<QTreeView *>(widget);
        const int row = table ? tourRow(page, place.row) : -1;
        if (row < 0)
            return {};
        QRect rect = table->visualRect(table->model()->index(row, 0));
        rect.setLeft(0);
        rect.setRight(table->viewport()->width() - 1);
        return {table->viewport(), rect};
    }
    return {};
}

} // namespace EtcdRegistry
