// SPDX-License-Identifier: MIT
#include "process/childprocess.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QPointer>
#include <QSet>
#include <QStandardPaths>
#include <QTimer>

#include <csignal>
#include <sys/wait.h>
#include <unistd.h>

#ifdef Q_OS_LINUX
#include <sys/prctl.h>
#endif

using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {
namespace {

/// Puts a process group into the foreground. Unless we ignore SIGTTOU, it stops us for doing this
/// from the background.
void giveTerminalTo(pid_t group)
{
    const auto before = std::signal(SIGTTOU, SIG_IGN);
    tcsetpgrp(STDIN_FILENO, group);
    std::signal(SIGTTOU, before);
}

/// Process 1, as in a container, inherits all orphans. They stay zombies until it waits for them.
class OrphanReaper : public QObject
{
public:
    /// Leaves this process to Qt, which waits for it. Starts the reaper if it is needed.
    static void spare(QProcess &process)
    {
        static QPointer<OrphanReaper> reaper;
        if (getpid() != 1)
            return;
        if (!reaper)
            reaper = new OrphanReaper;
        const auto id = pid_t(process.processId());
        reaper->m_spared.insert(id);
        connect(&process, &QProcess::finished, reaper, [id] { reaper->m_spared.remove(id); });
    }

private:
    OrphanReaper()
        : QObject(QCoreApplication::instance())
    {
        connect(&m_timer, &QTimer::timeout, this, &OrphanReaper::reap);
        m_timer.start(500ms);
    }

    void reap() const
    {
#ifdef Q_OS_LINUX
        // Qt also waits for ssh, which is the child of another thread.
        siginfo_t child{};
        while (waitid(P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT | __WNOTHREAD) == 0
               && child.si_pid != 0 && !m_spared.contains(child.si_pid))
            waitpid(std::exchange(child.si_pid, 0), nullptr, 0);
#endif
    }

    QSet<pid_t> m_spared;
    QTimer m_timer;
};

} // namespace

/// The command's process group.
class ChildProcess::Group : public QObject
{
public:
    explicit Group(QProcess *process)
        : QObject(process)
    {
        connect(process, &QProcess::started, this, [this, process] {
            m_id = pid_t(process->processId());
            if (isatty(STDIN_FILENO))
                m_terminalTimer.start(100ms);
            OrphanReaper::spare(*process);
        });
        connect(process, &QProcess::finished, this, &Group::ended);
        connect(&m_terminalTimer, &QTimer::timeout, this, &Group::shareTerminal);
    }

    void send(int signal) const
    {
        if (m_id > 0) // 0 would mean our own group
            ::kill(-m_id, signal);
    }

private:
    void shareTerminal() const;
    void ended();

    pid_t m_id = 0; ///< the command's first processId()
    QTimer m_terminalTimer;
};

ChildProcess::ChildProcess(const QStringList &command, QObject *parent)
    : QProcess(parent)
    , m_group(new Group(this))
{
    setProgram(command.first());
    setArguments(command.mid(1));
    setProcessChannelMode(ForwardedChannels);
    setInputChannelMode(ForwardedInputChannel);
    setChildProcessModifier([us = getpid()] {
        setpgid(0, 0);
#ifdef Q_OS_LINUX
        prctl(PR_SET_PDEATHSIG, SIGTERM);
#endif
        if (getppid() != us) // our program has ended already: no signal will come
            _exit(EXIT_FAILURE);
    });
}

std::unique_ptr<ChildProcess> ChildProcess::shell(const QString &text)
{
    return std::make_unique<ChildProcess>(
        QStringList{QStringLiteral("/bin/sh"), QStringLiteral("-c"), text});
}

void ChildProcess::requestStop()
{
    terminate();
}

void ChildProcess::killGroup()
{
    m_group->send(SIGKILL);
}

int ChildProcess::status() const
{
    if (error() == FailedToStart) {
        const bool found = program().contains(u'/')
                               ? QFileInfo::exists(program())
                               : !QStandardPaths::findExecutable(program()).isEmpty();
        return found ? notExecutable : notFound;
    }
    return exitStatus() == NormalExit ? exitCode() : 128 + exitCode();
}

void ChildProcess::Group::shareTerminal() const
{
    siginfo_t stop{};
    // WNOWAIT only looks: it is Qt that waits for the end of the process.
    if (waitid(P_PID, id_t(m_id), &stop, WSTOPPED | WNOHANG | WNOWAIT) != 0
        || (stop.si_status != SIGTTIN && stop.si_status != SIGTTOU && stop.si_status != SIGTSTP))
        return;
    const pid_t foreground = tcgetpgrp(STDIN_FILENO);
    if (foreground == m_id) { // Ctrl-Z stops the whole job, until the shell's fg
        giveTerminalTo(getpgrp());
        raise(SIGTSTP);
    } else if (foreground != getpgrp()) {
        raise(SIGTTIN);
    }
    if (tcgetpgrp(STDIN_FILENO) == getpgrp()) {
        giveTerminalTo(m_id);
        send(SIGCONT);
    }
}

void ChildProcess::Group::ended()
{
    m_terminalTimer.stop();
    if (isatty(STDIN_FILENO) && tcgetpgrp(STDIN_FILENO) == m_id)
        giveTerminalTo(getpgrp());
    // What a script started must not go on serving when it is not registered any more.
    send(SIGTERM);
}

} // namespace EtcdRegistry::Cli
