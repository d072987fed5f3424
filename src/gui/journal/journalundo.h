// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/edit.h"

#include <QObject>

class QAction;
class QPushButton;

namespace EtcdRegistry {

class JournalPanel;
class Session;

/// Offers to undo the selected journal entry, in its context menu and with a button that is shown
/// while that is possible. The panel owns it; the session must outlive both.
class JournalUndo : public QObject
{
    Q_OBJECT
public:
    JournalUndo(Session &session, JournalPanel &panel);

Q_SIGNALS:
    void requested(const EtcdRegistry::Edit &edit);

private:
    std::optional<Edit> selectedEdit() const;
    void update();

    Session &m_session;
    JournalPanel &m_panel;
    QAction *m_action;
    QPushButton *m_button;
};

} // namespace EtcdRegistry
