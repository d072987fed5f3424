// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QDialog>
#include <QSet>

#include <functional>

class QPushButton;

namespace EtcdRegistry {

/// Asks before keys are deleted. Shows which keys on which cluster, and what becomes of those that
/// somebody keeps alive. Show it with open(); it deletes itself when it closes.
class LeaveDialog : public QDialog
{
    Q_OBJECT
public:
    /// What follows for an instance that its owner keeps alive; empty: it is put back at the next
    /// beat.
    using IfLeft = std::function<QString(const Instance &instance)>;
    /// `ourKeys`: the keys of the registrations that this window holds.
    LeaveDialog(
        const QList<Instance> &instances, const QSet<InstanceId> &ourKeys,
        const QString &clusterName, QWidget *parent = nullptr,
        const IfLeft &ifLeft = [](const Instance &) { return QString(); });

    /// The user has to type the service's name first; that of the cluster, if there are several, or
    /// if the service's can't be typed as it is shown.
    void askForName();

Q_SIGNALS:
    void leaveRequested(const QList<EtcdRegistry::Instance> &instances);

private:
    QString m_name; ///< which askForName() wants
    QPushButton *m_leave;
};

} // namespace EtcdRegistry
