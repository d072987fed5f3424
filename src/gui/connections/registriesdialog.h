// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/detection.h"

#include <QDialog>

class QPushButton;
class QTreeWidget;
class QTreeWidgetItem;

namespace EtcdRegistry {

class FieldMessage;
class RegistryList;

/// Lists the registries of a cluster. The user checks those to show, or opens one alone.
/// Show it with open(); it deletes itself when it closes.
class RegistriesDialog : public QDialog
{
    Q_OBJECT
public:
    RegistriesDialog(const ConnectionString &connection, RegistryList &registries, QWidget *parent);

Q_SIGNALS:
    void chosen(const EtcdRegistry::ConnectionString &connection); ///< the same cluster

private:
    void show(const Detection::Found &found);
    QTreeWidgetItem *itemOf(RegistryId registry); ///< adds it if it is missing
    void showChecks();
    void choose();

    const ConnectionString m_connection;
    RegistryList &m_registries;
    QList<RegistryId> m_listed; ///< in the order of m_list
    QTreeWidget *m_list;
    FieldMessage *m_message;
    QPushButton *m_show;
};

} // namespace EtcdRegistry
