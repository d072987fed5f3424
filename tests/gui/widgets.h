// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "gui/browser/instancepanel.h"
#include "gui/widgets/mnemonic.h"
#include "model/items/tablemodel.h"
#include "model/session/settings.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QTreeWidget>

#include <algorithm>
#include <functional>

/// Finding the parts of a window that a test looks at.
namespace EtcdRegistry {

template <typename Widget = QLineEdit>
Widget *child(const QWidget &parent, const QString &name)
{
    auto *widget = parent.findChild<Widget *>(name);
    if (!widget)
        qFatal("no %s", qPrintable(name));
    return widget;
}

/// With its mnemonic or without.
inline QPushButton *button(const QWidget &parent, const QString &text)
{
    auto buttons = parent.findChildren<QPushButton *>();
    std::stable_partition(buttons.begin(), buttons.end(), std::mem_fn(&QWidget::isVisible));
    for (QPushButton *candidate : std::as_const(buttons)) {
        if (candidate->text() == text || withoutMnemonic(candidate->text()) == text)
            return candidate;
    }
    qFatal("no button %s", qPrintable(text));
}

/// The table of the open confirmation: "Kratos / web, 2, 2 → 0, Last instances" for each row.
inline QString consequencesIn(const QWidget &window)
{
    QStringList rows;
    for (const QTreeWidget *table : window.findChildren<QTreeWidget *>(QStringLiteral("traffic"))) {
        for (int row = 0; table->isVisible() && row < table->topLevelItemCount(); ++row) {
            QStringList cells;
            const QTreeWidgetItem &item = *table->topLevelItem(row);
            for (int column = 0; column < table->columnCount(); ++column)
                cells += item.text(column);
            if (const QString place = item.data(0, TableModel::PlaceRole).toString();
                !place.isEmpty())
                cells.first().prepend(place + QStringLiteral(" / "));
            cells.removeAll(QString());
            rows += cells.join(u", ");
        }
    }
    return rows.join(u'\n');
}

inline ConnectionString connectionTo(const QString &text)
{
    return ConnectionString::parse(text).value();
}

/// New connections open on the instance table instead of the overview.
inline void startWithInstances(Settings &settings)
{
    settings.lastView.mode.set(int(InstancePanel::Mode::Instances));
}

inline QString textIn(const QWidget *widget)
{
    QString text;
    for (const QLabel *label : widget->findChildren<QLabel *>()) {
        if (label->isVisible())
            text += label->text() + u'\n';
    }
    return text;
}

} // namespace EtcdRegistry
