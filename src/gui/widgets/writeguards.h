// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <functional>

class QWidget;

namespace EtcdRegistry {

/// Disables a button or an action and shows the reason as its tool tip; an empty one enables it.
template <typename Control>
void showRefusal(Control *control, const QString &reason)
{
    control->setEnabled(reason.isEmpty());
    control->setToolTip(reason);
}

/// Asks before something is registered in production; Cancel is the default. Returns at once, and
/// calls `confirmed` if the user presses the button with the label `action`.
void confirmInProduction(QWidget *parent, const QString &question, const QString &action,
                         const std::function<void()> &confirmed);

/// Asks before a dialog with typed input closes. Returns at once; calls `discard` if the user
/// agrees.
void confirmDiscard(QWidget *dialog, const std::function<void()> &discard);

} // namespace EtcdRegistry
