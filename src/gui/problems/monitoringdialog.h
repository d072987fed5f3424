// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QDialog>

#include <memory>

namespace EtcdRegistry {

class Session;
class ShareChoice;

namespace Ui {
class MonitoringDialog;
}

/// Shows the monitoring setting of services, and asks for a new one: default, must run, or comes
/// and goes. It says what would be silenced. Show it with open(); it deletes itself when it closes.
class MonitoringDialog : public QDialog
{
    Q_OBJECT
public:
    enum class Setting : quint8 { Default, MustRun, ComesAndGoes };

    /// `services` must not be empty. `names` is a plain line for the headline. The session must
    /// outlive it.
    MonitoringDialog(Session &session, QList<ServiceCounts> services, const QString &names,
                     QWidget *parent);
    ~MonitoringDialog() override;

    void propose(Setting setting);
    Expectation expectation() const;
    const ShareChoice &choice() const { return *m_choice; }
    void showWriting();
    void failed(const QString &error);

Q_SIGNALS:
    void confirmed(); ///< the dialog stays open

private:
    bool isChange() const;
    void showEffect();

    std::unique_ptr<Ui::MonitoringDialog> m_ui;
    QList<ServiceCounts> m_services;
    RowsUpdatePtr m_update; ///< when it was opened
    ShareChoice *m_choice;
};

} // namespace EtcdRegistry
