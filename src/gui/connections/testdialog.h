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

private:
    void add(const ConnectionTest::Outcome &outcome);

    QTreeWidget *m_steps;
    FieldMessage *m_result;
    ConnectionTest m_test;
};

} // namespace EtcdRegistry
