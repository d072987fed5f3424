// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/checkedregistration.h"
#include "cli/commands/command.h"
#include "process/childprocess.h"

namespace EtcdRegistry::Cli {

/// The command `join NAME -- COMMAND`: runs a server, and registers it once it passes its check.
/// Standard output is the server's, and so is the exit status.
class RunCommand : public Command
{
    Q_OBJECT
public:
    struct Request
    {
        QStringList program; ///< and its arguments
        std::chrono::milliseconds wait{0};
        std::chrono::milliseconds slack{0};
    };

    RunCommand(const Options &options, CheckedRegistration::Request registration, Request request);
    void start() override;

private:
    /// Stages on the way to the end. The next begins on a signal, or when the current one is over.
    enum class Stage { Running, Leaving, Waiting, Terminating, Killing };

    void startServer(const Instance &instance, const QList<QHostAddress> &addresses);
    void stop(int signal);
    void nextStage();
    void leave(FailureReason failure);
    void serverEnded();

    const Request m_request;
    CheckedRegistration::Request m_wanted;
    std::unique_ptr<CheckedRegistration> m_registration;
    ChildProcess m_server{m_request.program};
    Stage m_stage = Stage::Running;
    bool m_hasLeft = false; ///< at the end of the command
    std::chrono::milliseconds m_wait = m_request.wait;
    QTimer m_stageTimer;
};

} // namespace EtcdRegistry::Cli
