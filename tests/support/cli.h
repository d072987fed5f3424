// SPDX-License-Identifier: MIT
#pragma once

#include "hanglimit.h"
#include "paths.h"

#include <QDebug>
#include <QEventLoop>
#include <QProcess>
#include <QTimer>

#include <csignal>

namespace EtcdRegistry {

/// Whether Cli::status() says that the command ran to its end, with or without a finding. A crash
/// gives a negative status, which a mere upper limit would accept.
inline bool isZeroOrOne(int status)
{
    return status == 0 || status == 1;
}

/// The command etcd-registry as a process. It is killed at the end.
class Cli : public QProcess
{
public:
    explicit Cli(const QStringList &arguments)
    {
        setProgram(programPath("etcd-registry"));
        setArguments(arguments);
    }
    ~Cli() override
    {
        kill();
        waitForFinished();
    }

    /// Runs it to its end.
    Cli &run(const QByteArray &input = {})
    {
        start();
        write(input);
        closeWriteChannel();
        return end();
    }

    /// The same while the event loop runs, for servers that live in this process.
    Cli &runAside()
    {
        QEventLoop loop;
        connect(this, &QProcess::finished, &loop, &QEventLoop::quit);
        QTimer::singleShot(hangLimit, &loop, [this] { kill(); });
        start();
        loop.exec();
        return end();
    }

    Cli &end()
    {
        if (state() != NotRunning && !waitForFinished(hangLimit)) {
            qWarning() << "still running:" << arguments();
            kill(); // or status() would be 0
            waitForFinished();
        }
        error = readAllStandardError();
        output += readAllStandardOutput();
        return *this;
    }

    /// Starts it and waits until it has printed so many lines. False: it ended before.
    bool startAndRead(int lines)
    {
        start();
        while (output.count('\n') < lines) {
            if (!waitForReadyRead(hangLimit)) {
                qWarning() << arguments() << readAllStandardError();
                return false;
            }
            output += readAllStandardOutput();
        }
        return true;
    }

    /// Starts it and waits until it says something on standard error.
    bool startAndReadError()
    {
        setReadChannel(StandardError);
        start();
        const bool said = waitForReadyRead(hangLimit);
        setReadChannel(StandardOutput);
        return said;
    }

    /// What it has written to standard error; end() still collects all of it.
    QByteArray errorSoFar()
    {
        setReadChannel(StandardError);
        QByteArray text = peek(bytesAvailable());
        setReadChannel(StandardOutput);
        return text;
    }

    /// Its exit status; of a process that a signal ended, minus that.
    int status() const { return exitStatus() == NormalExit ? exitCode() : -exitCode(); }

    QByteArray output;
    QByteArray error;
};

/// A registration that a process holds.
struct Held
{
    explicit Held(const QStringList &arguments)
        : cli(arguments)
        , joined(cli.startAndRead(1))
    {}
    /// Its exit status; by SIGKILL nothing is left.
    int end(int signal)
    {
        if (cli.processId() > 0) // 0 would signal the whole process group
            ::kill(pid_t(cli.processId()), signal);
        return cli.end().status();
    }

    Cli cli;
    bool joined;
};

} // namespace EtcdRegistry
