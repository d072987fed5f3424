// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"
#include "cli/commands/portwatch.h"
#include "cli/output/registrationreporter.h"
#include "process/childprocess.h"

namespace EtcdRegistry::Cli {

/// The command `join NAME -- COMMAND`: runs a server, and registers it as soon as it accepts
/// connections. Standard output is the server's, and so is the exit status.
class RunCommand : public Command
{
    Q_OBJECT
public:
    struct Request
    {
        QStringList program; ///< and its arguments
        bool checksPort = false;
        std::chrono::milliseconds wait{0};
        std::chrono::milliseconds slack{0};
    };

    RunCommand(const Options &options, Service service, Request request);
    void start() override;

private:
    /// Stages on the way to the end. The next begins on a signal, or when the current one is over.
    enum class Stage { Running, Leaving, Waiting, Terminating, Killing };

    static constexpr std::chrono::milliseconds firstRetry{1000};

    void prepare(const QString &hostname, quint16 port);
    void startServer(const QString &hostname, quint16 port);
    void update();
    void join();
    void tellWhereItListens(const Instance &instance);
    void leaveMeanwhile();
    void stop(int signal);
    void nextStage();
    void leave();
    void serverEnded();

    const Request m_request;
    RegistrationReporter m_reporter{m_registry};
    ChildProcess m_server{m_request.program};
    std::unique_ptr<PortWatch> m_port;
    Service m_service;
    QString m_name; ///< name and URL of the service, for messages
    bool m_isJoining = false;
    bool m_knowsWhere = false;             ///< tellWhereItListens() has looked
    bool m_isLeaving = false;              ///< because the port has closed: see leaveMeanwhile()
    bool m_tellJoined = m_options.verbose; ///< after a trouble that was told, or with --verbose
    QString m_whyNotJoined;                ///< the last error that was told
    std::chrono::milliseconds m_retryDelay = firstRetry;
    QTimer m_retryTimer;
    QTimer m_silenceTimer; ///< from the server's start until its port opens
    Stage m_stage = Stage::Running;
    bool m_hasLeft = false; ///< at the end of the command
    std::chrono::milliseconds m_wait = m_request.wait;
    QTimer m_stageTimer;
};

} // namespace EtcdRegistry::Cli
