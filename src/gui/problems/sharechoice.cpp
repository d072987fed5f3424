// SPDX-License-Identifier: MIT
#include "gui/problems/sharechoice.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "model/session/session.h"
#include "model/session/sessionteam.h"
#include "ui_sharechoice.h"

namespace EtcdRegistry {

ShareChoice::ShareChoice(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_ui(std::make_unique<Ui::ShareChoice>())
{
    m_ui->setupUi(this);
    Measures::fit(*this);
    m_ui->comment->setMaxLength(Attribution::maxComment);
    const bool canShare = session.team().refusal().isEmpty();
    m_ui->everyone->setEnabled(canShare);
    m_ui->everyone->setChecked(canShare && session.team().hasSharedHistory());
    connect(m_ui->everyone, &QCheckBox::toggled, this, [this] {
        showState();
        Q_EMIT toggled();
    });
    showState();
}

ShareChoice::~ShareChoice() = default;

bool ShareChoice::isShared() const
{
    return m_ui->everyone->isChecked();
}

QString ShareChoice::comment() const
{
    return m_ui->comment->text();
}

void ShareChoice::followInTabOrder(QWidget *previous)
{
    setTabOrder(previous, m_ui->everyone);
    setTabOrder(m_ui->everyone, m_ui->comment);
}

void ShareChoice::showState()
{
    const SessionTeam &team = m_session.team();
    m_ui->where->setHelp(
        isShared() ? tr("Stored in etcd, with your name: %1").arg(plainLine(team.author()))
        : m_ui->everyone->isEnabled() ? tr("Stored only on this machine")
                                      : tr("Stored only on this machine. %1").arg(team.refusal()));
    m_ui->comment->setEnabled(isShared());
    m_ui->comment->setVisible(m_ui->everyone->isEnabled());
}

} // namespace EtcdRegistry
