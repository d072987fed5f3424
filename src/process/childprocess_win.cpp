// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "process/childprocess.h"

#include "platform/job_win.h"

#include <QFileInfo>
#include <QStandardPaths>

#include <windows.h>

namespace EtcdRegistry::Cli {

// The statuses that a POSIX shell reports after SIGKILL and SIGTERM
constexpr int killed = 128 + 9;
constexpr int terminated = 128 + 15;

class ChildProcess::Group : public Platform::Job
{
public:
    using Job::Job;
};

ChildProcess::ChildProcess(const QStringList &command, QObject *parent)
    : QProcess(parent)
    , m_group(new Group(*this))
{
    // QProcess would find only .exe files, but npm, for example, is npm.cmd.
    const QString found = QStandardPaths::findExecutable(command.first());
    setProgram(found.isEmpty() ? command.first() : found);
    setArguments(command.mid(1));
    setProcessChannelMode(ForwardedChannels);
    setInputChannelMode(ForwardedInputChannel);
    // What a script started must not go on serving when it is not registered any more.
    connect(this, &QProcess::finished, m_group, [group = m_group] { group->terminate(killed); });
}

std::unique_ptr<ChildProcess> ChildProcess::shell(const QString &text)
{
    auto process = std::make_unique<ChildProcess>(QStringList{QStringLiteral("cmd")});
    process->setNativeArguments(
        QStringLiteral("/d /s /c \"%1\"").arg(text)); // cmd has its own quoting
    return process;
}

void ChildProcess::requestStop()
{
    if (state() != Running) // 0 would mean every process on the console
        return;
    GenerateConsoleCtrlEvent(CTRL_BREAK_EVENT, DWORD(processId()));
    terminate();
}

void ChildProcess::killGroup()
{
    m_group->terminate(killed);
}

int ChildProcess::status() const
{
    if (error() == FailedToStart)
        return QFileInfo::exists(program()) ? notExecutable : notFound;
    return DWORD(exitCode()) == STATUS_CONTROL_C_EXIT ? terminated : exitCode();
}

} // namespace EtcdRegistry::Cli

#endif
