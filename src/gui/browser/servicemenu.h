// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

class QAction;

namespace EtcdRegistry {

class Alerts;
class ServiceTree;
class Session;

/// The context menu of the service tree, which acts on the selected scope. The tree owns it.
class ServiceMenu : public QObject
{
    Q_OBJECT
public:
    ServiceMenu(Session &session, ServiceTree &tree);

    QList<QAction *> actions() const;
    void addAlertSwitch(Alerts &alerts); ///< which must outlive the menu

Q_SIGNALS:
    void joinRequested();
    void leaveRequested(); ///< for all instances that are shown

private:
    void updateActions();
    void dismiss();
    void askForMinimum();

    Session &m_session;
    ServiceTree &m_tree;
    QAction *m_join;
    QAction *m_leave;
    QAction *m_dismiss;
    QAction *m_minimum;
    QAction *m_optional;
    QAction *m_hide;
};

} // namespace EtcdRegistry
