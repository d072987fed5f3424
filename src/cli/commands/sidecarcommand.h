// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/checkedregistration.h"
#include "cli/commands/command.h"

namespace EtcdRegistry::Cli {

/// The command `join NAME --check` without COMMAND: keeps a server that something else runs
/// registered while it passes its check, until a signal.
class SidecarCommand : public Command
{
    Q_OBJECT
public:
    /// `wait`: from the deregistration after SIGTERM to the exit.
    SidecarCommand(const Options &options, CheckedRegistration::Request request,
                   std::chrono::milliseconds wait);
    void start() override;

private:
    void accompany(const QList<QHostAddress> &addresses);
    void stop(ExitStatus status, std::chrono::milliseconds wait);

    const CheckedRegistration::Request m_request;
    const std::chrono::milliseconds m_wait;
    std::optional<CheckedRegistration> m_registration;
    bool m_hasPrinted = false;
    bool m_isStopping = false;
};

} // namespace EtcdRegistry::Cli
