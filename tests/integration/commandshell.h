// SPDX-License-Identifier: MIT
#pragma once

#include "cli.h"
#include "etcdcluster.h"

#include <QTemporaryDir>

namespace EtcdRegistry {

/// Runs the command through a shell, as people type it, with its own data folder.
struct CommandShell
{
    enum class Stream : quint8 { Pipe, Terminal };

    /// `words` follow the program's name, and $E in them is etcd's address. Returns the exit
    /// status. stderr is never a terminal, so that it stays apart from stdout.
    int run(const EtcdCluster &etcd, const QString &words, Stream stream = Stream::Pipe)
    {
        using namespace Qt::StringLiterals;
        const QString line =
            u"E=%1; export XDG_DATA_HOME=$PWD ETCD_REGISTRY=$E; exec '%2' --color never %3 2>stderr"_s
                .arg(etcd.endpoints().constFirst().authority(), programPath("etcd-registry"),
                     words);
        const bool isPiped = stream == Stream::Pipe;
        Cli cli(isPiped
                    ? QStringList{u"-c"_s, line}
                    : QStringList{u"-qec"_s, "stty cols 200; "_L1 + line, QProcess::nullDevice()});
        cli.setProgram(isPiped ? u"sh"_s : u"script"_s);
        cli.setWorkingDirectory(folder.path());
        cli.run();
        output = QString::fromUtf8(cli.output);
        QFile messages(folder.filePath(u"stderr"_s));
        error = messages.open(QIODevice::ReadOnly) ? QString::fromUtf8(messages.readAll()) : u"?"_s;
        transcript =
            u"%1 -> %2\n%3%4"_s.arg(words, QString::number(cli.status()), output, error).toUtf8();
        return cli.status();
    }

    QTemporaryDir folder{}; ///< the working and data folder
    // Of the last run()
    QString output{};
    QString error{};
    QByteArray transcript{};
};

} // namespace EtcdRegistry
