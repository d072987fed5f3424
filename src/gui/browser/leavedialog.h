// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/confirmdialog.h"
#include "layout/instance.h"

#include <QSet>

namespace EtcdRegistry {

/// Asks before keys are deleted. Shows which keys on which cluster, and what becomes of those that
/// somebody keeps alive.
class LeaveDialog : public ConfirmDialog
{
    Q_OBJECT
public:
    /// `ourKeys`: the keys of the registrations that this window holds.
    LeaveDialog(const QList<Instance> &instances, const QSet<InstanceId> &ourKeys,
                const QString &clusterName, QWidget *parent = nullptr);

    /// The user has to type the service's name first; that of the cluster, if there are several, or
    /// if the service's can't be typed as it is shown.
    void askForName();

Q_SIGNALS:
    void leaveRequested(const QList<EtcdRegistry::Instance> &instances);

private:
    QString m_name; ///< which askForName() wants
};

} // namespace EtcdRegistry
