// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <functional>

class QAction;
class QDialog;
class QWidget;

namespace EtcdRegistry {

/// Disables a button or an action and shows the reason as its tool tip; an empty one enables it.
template <typename Control>
void showRefusal(Control *control, const QString &reason)
{
    control->setEnabled(reason.isEmpty());
    control->setToolTip(reason);
}

const QAction *undoActionOf(const QWidget *widget); ///< of its main window; null: there is none
QString undoHintFor(const QWidget *widget);         ///< "You can undo this with Ctrl+Z."

/// Asks before a dialog with typed input closes. Returns at once; calls `discard` if the user
/// agrees.
void confirmDiscard(QWidget *dialog, const std::function<void()> &discard);
/// Likewise, before *** is stored in place of a secret; see gainsMask().
void confirmMask(QWidget *dialog, const std::function<void()> &store);

/// The question of those two, in plain texts. Enter and Escape choose `cancel`.
struct LossQuestion
{
    QString text;
    QString confirm;
    QString cancel;
};
QDialog *confirmLoss(QWidget *dialog, const LossQuestion &question,
                     const std::function<void()> &proceed);

} // namespace EtcdRegistry
