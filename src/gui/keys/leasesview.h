// SPDX-License-Identifier: MIT
#pragma once

#include "gui/keys/listpage.h"
#include "gui/keys/parts.h"
#include "model/keys/leasemodel.h"

namespace EtcdRegistry {

class FactLines;
class KeyCommands;

/// The Leases view: all leases by remaining time, and the keys of the selected one. It reads them
/// only while it is visible.
class LeasesView : public ListPage
{
    Q_OBJECT
public:
    LeasesView(ClusterKeys &keys, KeyCommands &commands, QLineEdit &field, int queriesPerSecond,
               QWidget *parent = nullptr);

    void showLease(qint64 id); ///< searches for it, and selects it
    void refresh() { m_model.refresh(); }

    Availability canRevoke() const;
    void revoke();

Q_SIGNALS:
    void selectionChanged(); ///< or what is available for it
    void keyRequested(const QString &key);
    void instanceRequested(const EtcdRegistry::InstanceId &id);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void setUpTable();
    QWidget *createDetails();
    qint64 selectedLease() const; ///< 0: none
    QString selectedKey() const;  ///< else the first one
    void readVisible();
    void showState();
    void showDetails();
    void showLinks();

    ClusterKeys &m_keys;
    KeyCommands &m_commands;
    const bool m_hasLeases;
    LeaseModel m_model;
    KeyListModel m_attached;
    QLineEdit &m_field;
    TableView *m_table;
    FactLines *m_facts = nullptr;
    QPushButton *m_showKey = nullptr;
    QPushButton *m_showInstance = nullptr;
    TableView *m_keyTable;
    qint64 m_wanted = 0; ///< the lease to select as soon as it is listed
    InstanceId m_instance;
};

} // namespace EtcdRegistry
