// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/serviceid.h"

#include <QObject>

class QAction;

namespace EtcdRegistry {

class Alerts;
class InstancePanel;
class ServiceTree;
class Session;

/// The context menu of the service tree, which acts on the selected scope. The tree owns it.
class ServiceMenu : public QObject
{
    Q_OBJECT
public:
    ServiceMenu(Session &session, ServiceTree &tree, const InstancePanel &panel);

    QList<QAction *> actions() const;
    void addAlertSwitch(Alerts &alerts); ///< which must outlive the menu

Q_SIGNALS:
    void joinRequested();
    void leaveRequested(); ///< for all instances that are shown

private:
    void updateActions();
    QList<ServiceId> dismissable() const;

    Session &m_session;
    ServiceTree &m_tree;
    const InstancePanel &m_panel;
    QAction *m_join;
    QAction *m_leave;
    QAction *m_dismiss;
    QAction *m_minimum;
    QAction *m_optional;
    QAction *m_hide = nullptr;
};

} // namespace EtcdRegistry
