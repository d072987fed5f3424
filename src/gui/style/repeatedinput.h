// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>
#include <QPointer>

#include <optional>

class QKeyEvent;
class QWindow;

namespace EtcdRegistry {

/// An event filter for the application. It keeps a held or doubled Enter, and the second click of a
/// double click, from confirming what the first one opened, which the user has not read yet.
class RepeatedInputFilter : public QObject
{
public:
    using QObject::QObject;

    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool dropsKey(const QWindow &window, const QKeyEvent &press);

    std::optional<quint64> m_enterTime; ///< of the last key press, if that was Enter
    QPointer<QObject> m_enterFocus;
    QPointer<QObject> m_clicked;
    QString m_clickedText;
};

} // namespace EtcdRegistry
