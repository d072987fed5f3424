// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QDialog>

#include <memory>

namespace EtcdRegistry {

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

    /// `services` must not be empty. `names` and `cluster` are plain lines for the headline.
    /// `patterns`: see RowsUpdate.
    MonitoringDialog(QList<ServiceCounts> services, QList<ServiceId> patterns, const QString &names,
                     const QString &cluster, QWidget *parent);
    ~MonitoringDialog() override;

    void propose(Setting setting);
    Expectation expectation() const;

private:
    void showEffect();

    std::unique_ptr<Ui::MonitoringDialog> m_ui;
    QList<ServiceCounts> m_services;
    QList<ServiceId> m_patterns;
};

} // namespace EtcdRegistry
