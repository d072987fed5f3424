// SPDX-License-Identifier: MIT
#pragma once

#include <QProcess>
#include <QTimer>

namespace EtcdRegistry::Cli {

/// Runs a command on the standard input and output of this program, and ends it with this program.
/// Differences between operating systems are dealt with here: if this program is killed, only Linux
/// ends the command as well.
///
/// The command has a process group of its own, in the background of the terminal. So Ctrl-C reaches
/// this program, which leaves the registry first, and not the command. A command that needs the
/// terminal nevertheless (a debugger, a prompt) is stopped when it reads from there; then it is
/// given the terminal, as a shell does, and Ctrl-C with it.
class ChildProcess : public QProcess
{
    Q_OBJECT
public:
    explicit ChildProcess(const QStringList &command, QObject *parent = nullptr);

    void killGroup(); ///< sends SIGKILL to the command and to what it started

    static constexpr int notFound = 127;
    static constexpr int notExecutable = 126;
    /// As in a shell: the exit status, 128 plus the signal that killed it, or one of these.
    int status() const;

private:
    void shareTerminal();
    void reapOrphans() const;
    void ended();

    qint64 m_group = 0; ///< the command's process group: its first processId()
    QTimer m_terminalTimer;
    QTimer m_orphanTimer;
};

} // namespace EtcdRegistry::Cli
