// SPDX-License-Identifier: MIT
#pragma once

#include <QAccessible>
#include <QWidget>

namespace EtcdRegistry {

/// Has screen readers read out the widget's name and description, although it has no focus.
inline void announce(QWidget &widget)
{
    for (const QAccessible::Event kind : {QAccessible::ObjectShow, QAccessible::Alert}) {
        QAccessibleEvent event(&widget, kind);
        QAccessible::updateAccessibility(&event);
    }
}

} // namespace EtcdRegistry
