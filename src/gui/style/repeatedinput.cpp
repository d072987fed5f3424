// SPDX-License-Identifier: MIT
#include "gui/style/repeatedinput.h"

#include <QAbstractButton>
#include <QApplication>
#include <QDialog>
#include <QKeyEvent>
#include <QPlainTextEdit>
#include <QWindow>

namespace EtcdRegistry {

bool RepeatedInputFilter::eventFilter(QObject *watched, QEvent *event)
{
    // A window gets a key before its widgets and their filters do.
    if (event->type() == QEvent::KeyPress) {
        const auto *window = qobject_cast<QWindow *>(watched);
        return window && dropsKey(*window, *static_cast<QKeyEvent *>(event));
    }
    const bool isDouble = event->type() == QEvent::MouseButtonDblClick;
    if ((!isDouble && event->type() != QEvent::MouseButtonPress) || !watched->isWidgetType())
        return false;
    const auto *button = qobject_cast<QAbstractButton *>(watched);
    const QString text = button ? button->text() : QString();
    if (isDouble) // the first click may have replaced the button, or its meaning
        return button && (watched != m_clicked || text != m_clickedText);
    m_clicked = watched;
    m_clickedText = text;
    return false;
}

bool RepeatedInputFilter::dropsKey(const QWindow &window, const QKeyEvent &press)
{
    const std::optional<quint64> previous = std::exchange(m_enterTime, std::nullopt);
    if (press.key() != Qt::Key_Return && press.key() != Qt::Key_Enter)
        return false;
    m_enterTime = press.timestamp();
    QWidget *focus = qobject_cast<QWidget *>(window.focusObject());
    if (press.isAutoRepeat()) {
        const auto *editor = qobject_cast<QPlainTextEdit *>(focus);
        return !editor || editor->isReadOnly() || focus != m_enterFocus;
    }
    if (previous && press.timestamp() - *previous < quint64(QApplication::doubleClickInterval())
        && focus && focus != m_enterFocus && qobject_cast<QDialog *>(focus->window()))
        return true;
    m_enterFocus = focus;
    return false;
}

} // namespace EtcdRegistry
