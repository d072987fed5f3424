// SPDX-License-Identifier: MIT
#pragma once

#include "doctor/connectiontest.h"
#include "gui/widgets/fieldmessage.h"
#include "model/connections/typedsecrets.h"

#include <QDialog>

class QTreeWidget;

namespace EtcdRegistry {

/// Tests a connection, and shows each step as it ends. Show it with open(); it deletes itself when
/// it closes, which ends the test.
class TestDialog : public QDialog
{
    Q_OBJECT
public:
    /// A secret that the connection lacks comes from `typed`, or from the keychain entry of the
    /// saved connection `profile`, or is prompted for. `typed` gets the secrets that work.
    TestDialog(const ConnectionString &connection, QWidget *parent,
               const std::shared_ptr<TypedSecrets> &typed = std::make_shared<TypedSecrets>(),
               const QString &profile = {});

Q_SIGNALS:
    void tested(EtcdRegistry::FieldMessage::Kind kind, const QString &summary); ///< Help: it works

private:
    void prompt(Credentials::Secret secret);
    void add(const ConnectionTest::Outcome &outcome);
    void fitSteps();

    QTreeWidget *m_steps;
    FieldMessage *m_result;
    QStringList m_warnings;
    const std::shared_ptr<SessionSecrets> m_secrets;
    ConnectionTest m_test;
};

} // namespace EtcdRegistry
