// SPDX-License-Identifier: MIT
#pragma once

#include "doctor/connectiontest.h"

#include <QDialog>

class QTreeWidget;

namespace EtcdRegistry {

class FieldMessage;

/// Tests a connection, and shows each step as it ends. Show it with open(); it deletes itself when
/// it closes, which ends the test.
class TestDialog : public QDialog
{
    Q_OBJECT
public:
    TestDialog(const ConnectionString &connection, QWidget *parent);

    void restartTimer() { m_test.restartTimer(); } ///< see ConnectionTest

private:
    void add(const ConnectionTest::Outcome &outcome);
    void fitSteps();

    QTreeWidget *m_steps;
    FieldMessage *m_result;
    QStringList m_warnings;
    ConnectionTest m_test;
};

/// Opens a TestDialog. A secret that the connection lacks is read from the keychain entry of the
/// saved connection `profile`, if there is one, or else prompted for.
void testConnection(ConnectionString connection, const QString &profile, QWidget *parent);

} // namespace EtcdRegistry
