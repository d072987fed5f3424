// SPDX-License-Identifier: MIT
#pragma once

class QEvent;
class QObject;

namespace EtcdRegistry {

/// For the application's event filter. Opens the context menu of a widget whose policy is
/// Qt::ActionsContextMenu, and returns whether the event asked for one.
///
/// Qt would keep that menu on the stack of a nested event loop, and crash if the widget is deleted
/// meanwhile, as when its tab closes.
bool popUpActionMenu(QObject *watched, QEvent *event);

} // namespace EtcdRegistry
