// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>
#include <QWidgetList>

/// Finds what a user could not read in a window. Each result names a widget and its fault.
namespace EtcdRegistry {

QString widgetName(const QWidget &widget);
QWidgetList widgetsIn(QWidget &window); ///< without those of its dialogs

/// Labels, buttons, tabs and headers whose text has no room, unless a tool tip has it.
QStringList cutWidgetsIn(QWidget &window);
/// Rows and tiles that are painted with the same text as a sibling, and cells that are
/// shortened while their table has room. It scrolls through all rows.
QStringList unreadableRowsIn(QWidget &window);

/// The findings as a failure message. Qt Test cuts a long one, so each is also logged.
QByteArray report(QStringList found);

} // namespace EtcdRegistry
