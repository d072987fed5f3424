// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/confirmdialog.h"

namespace EtcdRegistry {

class Session;
class ShareChoice;

/// Confirms an answer. It stays open after confirmed(), until accept() or failed(). The session
/// must outlive it.
class AnswerDialog : public ConfirmDialog
{
    Q_OBJECT
public:
    /// `offersSharing`: the user chooses whether it is for everyone.
    AnswerDialog(Session &session, const Content &content, bool offersSharing, QWidget *parent);

    const ShareChoice *choice() const { return m_choice; } ///< null: none is offered
    void showWriting();
    void failed(const QString &error);

private:
    ShareChoice *m_choice = nullptr;
};

} // namespace EtcdRegistry
