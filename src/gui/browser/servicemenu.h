// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/arrangement.h"

#include <QMenu>
#include <QPointer>

class QAbstractItemView;

namespace EtcdRegistry {

class Alerts;
class InstancePanel;
class ServiceTree;
class Session;

/// The actions on the selected scope, or on the row whose context menu is open. The tree owns them.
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
    void targetChanged();

private:
    const Scope &target() const;
    void popup(const Scope &scope, QAbstractItemView &view, QPoint position);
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
    QPointer<QMenu> m_popup;
    Scope m_popupScope;
};

} // namespace EtcdRegistry
