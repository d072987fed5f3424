// SPDX-License-Identifier: MIT
#pragma once

#include "files.h"
#include "model/base/savefile.h"
#include "paths.h"
#include "process/freeport.h"

#include <QProcess>
#include <QTemporaryDir>

#include <csignal>

namespace EtcdRegistry {

/// Controls one tests/interop/server.py, which a command or start() runs in `folder`. It is killed
/// at the end.
struct CheckedServer
{
    ~CheckedServer()
    {
        process.kill();
        process.waitForFinished();
    }

    static QString program() { return sourcePath("tests/interop/server.py"); }
    QString file(const char *suffix) const
    {
        return folder.filePath(QString::number(port) + QLatin1StringView(suffix));
    }

    /// For a sidecar.
    void start()
    {
        QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
        variables.insert(QStringLiteral("PORT"), QString::number(port));
        process.setProcessEnvironment(variables);
        process.setWorkingDirectory(folder.path());
        process.start(program(), {});
    }
    /// "hang" or an HTTP status.
    [[nodiscard]] bool setMode(const QByteArray &mode) const
    {
        return saveFile(file(".mode"), mode).isEmpty();
    }
    /// False: it has not started.
    [[nodiscard]] bool send(int signal) const
    {
        const pid_t pid = bytesInFile(file(".pid")).toInt();
        return pid > 0 && ::kill(pid, signal) == 0;
    }
    [[nodiscard]] bool exitWith(int status) const
    {
        return saveFile(file(".exit"), QByteArray::number(status)).isEmpty() && send(SIGUSR1);
    }

    QTemporaryDir folder;
    quint16 port = freePort();
    QProcess process;
};

} // namespace EtcdRegistry
