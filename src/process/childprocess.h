// SPDX-License-Identifier: MIT
#pragma once

#include <QProcess>

#include <memory>

namespace EtcdRegistry::Cli {

/// Runs a command on the standard input and output of this program, and ends it with this program.
/// If this program is killed, Linux and Windows end the command as well; macOS does not.
///
/// The command has a process group of its own, in the background of the terminal. So Ctrl-C reaches
/// this program, which leaves the registry first, and not the command. A command that needs the
/// terminal nevertheless (a debugger, a prompt) is stopped when it reads from there; then it is
/// given the terminal, as a shell does, and Ctrl-C with it. On Windows it shares the console.
class ChildProcess : public QProcess
{
    Q_OBJECT
public:
    explicit ChildProcess(const QStringList &command, QObject *parent = nullptr);

    /// Runs `text` in the system's shell.
    static std::unique_ptr<ChildProcess> shell(const QString &text);

    void requestStop(); ///< sends SIGTERM to the command; on Windows Ctrl+Break and WM_CLOSE
    void killGroup();   ///< kills the command and what it started

    static constexpr int notFound = 127;
    static constexpr int notExecutable = 126;
    /// As in a shell: the exit status, 128 plus the signal that killed it, or one of these.
    int status() const;
    QString startError() const; ///< after FailedToStart: sentences that say why

private:
    class Group;
    Group *m_group; ///< a child, so that it is still there when ~QProcess() emits finished()
};

} // namespace EtcdRegistry::Cli
