// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "gui/browser/instancepanel.h"
#include "gui/widgets/mnemonic.h"
#include "model/session/settings.h"

#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>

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

inline ConnectionString connectionTo(const QString &text)
{
    return ConnectionString::parse(text).value();
}

/// New connections open on the instance table instead of the overview.
inline void startWithInstances(Settings &settings)
{
    settings.lastView.mode.set(int(InstancePanel::Mode::Instances));
}

} // namespace EtcdRegistry
