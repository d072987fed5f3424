// SPDX-License-Identifier: MIT
#pragma once

#include <QDialog>

namespace EtcdRegistry {

/// Asks, before a connection or the window is closed, whether to leave the registrations that it
/// holds or to let them expire. If the user cancels, neither signal is emitted. Show the dialog
/// with open(); it deletes itself when it closes.
class CloseDialog : public QDialog
{
    Q_OBJECT
public:
    /// `held`: the number of registrations, at least 1. `closing`: the whole window closes.
    CloseDialog(int held, const QString &clusterName, bool closing, QWidget *parent = nullptr);

Q_SIGNALS:
    void leaveChosen();  ///< delete the keys of the registrations now
    void expireChosen(); ///< just stop the heartbeats
};

} // namespace EtcdRegistry
