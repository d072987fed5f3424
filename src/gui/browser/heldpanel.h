// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"
#include "layout/registryid.h"
#include "model/items/registrationmodel.h"

#include <QWidget>

class QAction;
class QPushButton;
class QStackedLayout;

namespace EtcdRegistry {

class Session;
class TableView;

/// Lists the registrations that this window holds and the state of their heartbeats. Selecting one
/// highlights it in the main table, so that the toolbar acts on it.
class HeldPanel : public QWidget
{
    Q_OBJECT
public:
    explicit HeldPanel(Session &session, QWidget *parent = nullptr);

    QString countText() const;                  ///< how many there are; empty: none
    void setJoinRefusal(const QString &reason); ///< see showRefusal()
    void clearSelection();

Q_SIGNALS:
    void chosen(const QList<EtcdRegistry::InstanceId> &ids); ///< by the user
    void countChanged();
    void joinRequested();
    void leaveRequested(const QList<EtcdRegistry::Instance> &instances);

private:
    void showRegistrations();
    void updateActions();
    QList<InstanceId> selectedIds() const;

    Session &m_session;
    RegistrationModel m_model;
    TableView *m_table;
    QStackedLayout *m_stack;
    QPushButton *m_join = nullptr;
    QAction *m_beatAction; ///< in the table's context menu, like the next one
    QAction *m_leaveAction;
};

} // namespace EtcdRegistry
