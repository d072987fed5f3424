// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/columnmodel.h"
#include "model/rows/row.h"

#include <QDialog>

class QLabel;

namespace EtcdRegistry {

class Session;
class TableView;

/// Lists a session's questions and notes, and takes the user's answers. It deletes itself when it
/// is closed. The session must outlive it.
class ChangesDialog : public QDialog
{
    Q_OBJECT
public:
    ChangesDialog(Session &session, QWidget *parent);

    /// "Since 18:02:10: 2 services are gone, 1 is smaller." Empty if there is no question, and all
    /// other changes were observed.
    static QString summary(const RowsUpdate &update);

private:
    QList<ServiceCounts> selected() const;
    void refresh();
    void showSelection();

    Session &m_session;
    ColumnModel<ServiceCounts, ServiceId> m_model;
    TableView *m_table;
    QLabel *m_evidence;
    QPushButton *m_expected;
    QPushButton *m_optional;
    QPushButton *m_required;
    QPushButton *m_baseline;
    QPushButton *m_undo;
};

/// Asks for the minimum of services, and sets it.
void askForMinimum(Session &session, const QList<ServiceId> &services, int initial,
                   QWidget *parent);

} // namespace EtcdRegistry
