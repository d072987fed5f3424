// SPDX-License-Identifier: MIT
#include "gui/settings/windowplace.h"

#include "gui/style/measures.h"

#include <QScreen>
#include <QWidget>

#include <algorithm>

namespace EtcdRegistry {

/// Returns the room for the window's frame.
static QRect shrink(QWidget &window)
{
    const int titleBar = Measures::units(32); // its height is not known before the window is shown
    const QRect room = window.screen()->availableGeometry();
    const QSize most = room.size() - QSize(0, titleBar);
    window.setMinimumSize(window.minimumSize().boundedTo(most));
    window.resize(window.size().boundedTo(most));
    return room.adjusted(0, 0, 0, -titleBar);
}

void keepOnScreen(QWidget &window)
{
    if (window.isMaximized() || window.isFullScreen())
        return;
    const QRect room = shrink(window);
    const QPoint place(
        std::max(room.left(), std::min(window.x(), room.right() + 1 - window.width())),
        std::max(room.top(), std::min(window.y(), room.bottom() + 1 - window.height())));
    if (place != window.pos()) // before it is shown, move() would shift it by its title bar
        window.move(place);
}

void restorePlace(QWidget &window, const QByteArray &geometry)
{
    if (window.restoreGeometry(geometry))
        keepOnScreen(window);
    else
        shrink(window); // the desktop finds a place
}

} // namespace EtcdRegistry
