// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/confirmdialog.h"
#include "layout/instance.h"

namespace EtcdRegistry {

class Session;

/// Asks before instances leave, and shows what that means for their services and owners. It is
/// accepted if the user confirms. The session must outlive it. `instances` must not be empty.
class LeaveDialog : public ConfirmDialog
{
    Q_OBJECT
public:
    LeaveDialog(Session &session, const QList<Instance> &selected, QWidget *parent = nullptr);
};

} // namespace EtcdRegistry
