// SPDX-License-Identifier: MIT
#pragma once

#include "scenario/scenario.h"

#include <QPlainTextEdit>
#include <QTimer>

namespace EtcdRegistry {

/// An editor for the text of a scenario. Soon after a key was pressed it checks the text, tells the
/// first fault by checked(), and marks its line.
class ScenarioEditor : public QPlainTextEdit
{
    Q_OBJECT
public:
    explicit ScenarioEditor(QWidget *parent = nullptr);

    /// With which the scenario is to be run.
    void setConnection(const ConnectionString &connection) { m_connection = connection; }

    QByteArray text() const { return toPlainText().toUtf8(); }
    std::variant<Scenario, Scenario::Fault> parsed() const
    {
        return Scenario::parse(text(), m_connection, {}, Scenario::Purpose::Run);
    }
    /// Checks the text now, and returns its first fault; none: the text is a valid scenario.
    const std::optional<Scenario::Fault> &check();
    const QStringList &warnings() const { return m_warnings; } ///< of the last check
    void goToFault();

Q_SIGNALS:
    void checked(const std::optional<EtcdRegistry::Scenario::Fault> &fault);

protected:
    void changeEvent(QEvent *event) override;

private:
    QTextCursor faultCursor() const;
    void markFault();

    ConnectionString m_connection;
    std::optional<Scenario::Fault> m_fault;
    QStringList m_warnings;
    QTimer m_timer;
};

} // namespace EtcdRegistry
