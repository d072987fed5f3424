// SPDX-License-Identifier: MIT
#include "gui/problems/answerdialog.h"

#include "gui/problems/sharechoice.h"
#include "model/session/session.h"

namespace EtcdRegistry {

AnswerDialog::AnswerDialog(Session &session, const Content &content, bool offersSharing,
                           QWidget *parent)
    : ConfirmDialog(session.writeGuard().title(), session.writeGuard(), parent)
{
    if (offersSharing) {
        m_choice = new ShareChoice(session);
        m_choice->followInTabOrder(addChoice(m_choice));
    }
    setContent(content);
}

void AnswerDialog::showWriting()
{
    Content writing = content();
    writing.error.clear();
    writing.blocker = tr("Writing to etcd...");
    setContent(writing);
}

void AnswerDialog::failed(const QString &error)
{
    Content refused = content();
    refused.error = error;
    refused.blocker.clear();
    setContent(refused);
}

} // namespace EtcdRegistry
