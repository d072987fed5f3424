// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/confirmdialog.h"
#include "model/keys/removal.h"

class QProgressBar;

namespace EtcdRegistry {

/// Lists what a delete or a revoke would remove, and carries it out when the user confirms. In
/// production, the user must type the number of keys, because this can't be undone.
class RemovalDialog : public ConfirmDialog
{
    Q_OBJECT
public:
    RemovalDialog(ClusterKeys &keys, const Removal::Target &target, const QString &clusterName,
                  QWidget *parent);

    const Removal &removal() const { return m_removal; }
    void reject() override; ///< waits for a write that is under way

private:
    QString question() const;
    QString buttonText() const;
    void follow();

    ClusterKeys &m_keys;
    Removal m_removal;
    const QString m_clusterName;

    QProgressBar *m_progress;
};

} // namespace EtcdRegistry
