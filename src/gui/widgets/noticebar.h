// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancestate.h"

#include <QFrame>

#include <QHash>
#include <functional>
#include <optional>

class QPushButton;

namespace EtcdRegistry {

class SignLabel;

/// Tells of an error that has no other place in the window, with a button for the next step. The
/// notice stays until the user takes that step or dismisses it. Can tell of a state instead.
class NoticeBar : public QFrame
{
    Q_OBJECT
public:
    explicit NoticeBar(QWidget *parent = nullptr,
                       std::optional<InstanceState> sign = InstanceState::Broken);

    /// Sets the button that setState() shows; without one it shows none.
    void setNextStep(const QString &nextStep, std::function<void()> action);

    /// Sets a message that stays for as long as a state lasts; empty: the state is over. A notice
    /// of show() covers it.
    void setState(const QString &state);
    void show(const QString &message, const QString &nextStep, std::function<void()> action);
    /// Like show(), but with another sign or none: for an action that succeeded, or did in part.
    void inform(const QString &message, const QString &nextStep, std::function<void()> action,
                std::optional<InstanceState> sign = {});
    void setSign(std::optional<InstanceState> sign); ///< it also tints the bar
    QPushButton *addButton(const QString &text);     ///< a permanent one, which the bar owns
    void dismiss() { showState(); } ///< the notice of the last show() is out of date

protected:
    void showEvent(QShowEvent *event) override;

private:
    void setLabel(QPushButton *button, const QString &label);
    void showSign(std::optional<InstanceState> sign);
    void showState();

    std::optional<InstanceState> m_sign;
    SignLabel *m_message;
    QPushButton *m_next;
    QPushButton *m_dismiss;
    QHash<const QPushButton *, QString> m_labels; ///< with the shortcut letters that they prefer
    QString m_state;
    QString m_stateStep;
    std::function<void()> m_action;
    std::function<void()> m_stateAction;
};

} // namespace EtcdRegistry
