// SPDX-License-Identifier: MIT
#include "gui/window/toolbars.h"

#include "gui/style/measures.h"
#include "ui_mainwindow.h"

#include <utility>

namespace EtcdRegistry {

/// Adds a button to the bar, before another one or, if that is null, at the end; or removes it.
static void showButton(QToolBar &bar, QAction *action, QAction *before, bool shown)
{
    const bool isThere = bar.actions().contains(action);
    if (isThere && !shown) {
        bar.removeAction(action);
    } else if (!isThere && shown) {
        bar.insertAction(before, action);
        bar.widgetForAction(action)->setFocusPolicy(Qt::TabFocus);
    }
}

void fitToolBars(QMainWindow &window, const Ui::MainWindow &ui, QWidget &tabBar)
{
    const bool isRoomy = window.width() >= Measures::units(960);
    int needed = ui.toolBar->sizeHint().width() + ui.toolsBar->minimumSizeHint().width();
    for (QAction *action : {ui.inspectAction, ui.pauseAction}) {
        const QWidget *button = ui.toolBar->widgetForAction(action);
        if (button && !isRoomy)
            needed -= button->sizeHint().width() + Measures::smallGap();
    }
    const bool breaks = needed > window.width();
    showButton(*ui.toolBar, ui.inspectAction, ui.leaveAction, isRoomy || breaks);
    showButton(*ui.toolBar, ui.pauseAction, nullptr, isRoomy || breaks);
    QWidget *before = &tabBar;
    const auto actions = ui.toolBar->actions();
    for (QAction *action : actions) { // Tab follows their places, not when they were added
        QWidget *button = ui.toolBar->widgetForAction(action);
        QWidget::setTabOrder(std::exchange(before, button), button);
    }
    if (breaks == window.toolBarBreak(ui.toolsBar))
        return;
    if (breaks)
        window.insertToolBarBreak(ui.toolsBar);
    else
        window.removeToolBarBreak(ui.toolsBar);
}

} // namespace EtcdRegistry
