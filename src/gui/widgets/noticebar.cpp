// SPDX-License-Identifier: MIT
#include "gui/widgets/noticebar.h"

#include "gui/style/measures.h"
#include "gui/widgets/mnemonic.h"
#include "gui/widgets/signlabel.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QStyle>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

NoticeBar::NoticeBar(QWidget *parent, std::optional<InstanceState> sign)
    : QFrame(parent)
    , m_message(new SignLabel)
    , m_next(new QPushButton)
    , m_dismiss(new QPushButton(tr("Got it")))
{
    setObjectName(u"notice"_s);
    setSign(sign);
    m_dismiss->setShortcut(QKeySequence(u"Alt+Shift+G"_s)); // Alt+G opens the Go menu
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(Measures::wideGap(), Measures::smallGap(), Measures::cellPadding(),
                               Measures::smallGap());
    layout->setSpacing(Measures::gap());
    layout->addWidget(m_message, 1, Qt::AlignVCenter);
    layout->addWidget(m_next);
    layout->addWidget(m_dismiss);
    showState();
    connect(m_dismiss, &QPushButton::clicked, this, &NoticeBar::showState);
    connect(m_next, &QPushButton::clicked, this, [this] {
        const auto action = m_action; // a copy, as the action may show the next notice
        showState();
        action();
    });
}

void NoticeBar::show(const QString &message, const QString &nextStep, std::function<void()> action)
{
    inform(message, nextStep, std::move(action), m_sign);
}

void NoticeBar::inform(const QString &message, const QString &nextStep,
                       std::function<void()> action, std::optional<InstanceState> sign)
{
    showSign(sign);
    m_message->setText(message);
    setLabel(m_next, nextStep);
    m_action = std::move(action);
    m_next->setVisible(!nextStep.isEmpty());
    m_dismiss->show();
    QFrame::show();
}

void NoticeBar::setNextStep(const QString &nextStep, std::function<void()> action)
{
    m_stateStep = nextStep;
    m_stateAction = std::move(action);
    if (m_dismiss->isHidden())
        showState();
}

void NoticeBar::setState(const QString &state)
{
    if (m_state == state)
        return;
    m_state = state;
    if (m_dismiss->isHidden()) // else the state waits behind the notice
        showState();
}

void NoticeBar::showState()
{
    showSign(m_sign);
    setLabel(m_next, m_stateStep);
    m_next->setVisible(!m_stateStep.isEmpty());
    m_action = m_stateAction;
    m_dismiss->hide();
    m_message->setText(m_state);
    setVisible(!m_state.isEmpty());
}

QPushButton *NoticeBar::addButton(const QString &text)
{
    auto *button = new QPushButton(text);
    layout()->addWidget(button);
    m_labels.insert(button, text);
    return button;
}

void NoticeBar::setLabel(QPushButton *button, const QString &label)
{
    if (std::exchange(m_labels[button], label) != label)
        button->setText(isVisible() ? withFreeMnemonic(label, *button) : label);
}

void NoticeBar::showEvent(QShowEvent *event)
{
    QFrame::showEvent(event);
    for (const auto buttons = findChildren<QPushButton *>(); QPushButton * button : buttons) {
        if (const QString label = m_labels.value(button); label.contains(u'&'))
            button->setText(withFreeMnemonic(label, *button));
    }
}

void NoticeBar::setSign(std::optional<InstanceState> sign)
{
    m_sign = sign;
    showSign(sign);
}

void NoticeBar::showSign(std::optional<InstanceState> sign)
{
    m_message->setSign(sign);
    QString tone = sign == InstanceState::Late ? u"warning"_s : u"neutral"_s;
    if (sign == InstanceState::Broken || sign == InstanceState::Down)
        tone = u"error"_s;
    if (property("tone") == tone)
        return;
    setProperty("tone", tone);
    style()->polish(this); // for the style sheet to see the property
    update();
}

} // namespace EtcdRegistry
