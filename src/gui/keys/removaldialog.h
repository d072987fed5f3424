// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/confirmdialog.h"
#include "model/keys/removal.h"

class QProgressBar;

namespace EtcdRegistry {

/// Lists what a delete or a revoke would remove, and carries it out when the user confirms.
class RemovalDialog : public ConfirmDialog
{
    Q_OBJECT
public:
    RemovalDialog(ClusterKeys &keys, const Removal::Target &target, QWidget *parent);

    const Removal &removal() const { return m_removal; }
    void reject() override; ///< waits for a write that is under way

private:
    QString buttonText() const;
    void follow();

    ClusterKeys &m_keys;
    Removal m_removal;
    QProgressBar *m_progress;
};

} // namespace EtcdRegistry
