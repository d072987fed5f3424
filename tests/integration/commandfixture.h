// SPDX-License-Identifier: MIT
#pragma once

#include "cli.h"
#include "rawkeys.h"

#include <QTemporaryDir>

namespace EtcdRegistry {

/// The newest etcd, and commands against it that have their own data folder.
struct CommandFixture
{
    /// The words of `line` are separated by spaces.
    std::unique_ptr<Cli> command(const QByteArray &line) const
    {
        const QString text = etcd.connectionString(QStringLiteral("?api=v3"));
        auto cli = std::make_unique<Cli>(
            QStringList{QStringLiteral("-e"), login + text.section(QStringLiteral("://"), -1)}
            + QString::fromUtf8(line).split(u' '));
        QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
        variables.insert(QStringLiteral("XDG_DATA_HOME"), data.path());
        cli->setProcessEnvironment(variables);
        cli->setWorkingDirectory(data.path());
        return cli;
    }
    /// Returns the exit status.
    int run(const QByteArray &line, const QByteArray &input = {})
    {
        const auto cli = command(line);
        cli->run(input);
        printed = cli->output + cli->error;
        return cli->status();
    }
    bool put(const QByteArray &key, const QByteArray &value, qint64 lease = 0)
    {
        return RawKeys::put(etcd, key, value, lease);
    }
    /// A Kratos instance at /microservices/NAME/ID, on a long lease.
    bool putService(const QByteArray &name, int id, const QByteArray &version = "1")
    {
        const QByteArray number = QByteArray::number(id);
        QByteArray document = "{'id':'" + number + "','name':'" + name + "','version':'" + version
                              + "','metadata':{},'endpoints':['grpc://127.0.0.1:" + number + "']}";
        return put("/microservices/" + name + '/' + number, document.replace('\'', '"'),
                   RawKeys::grant(etcd, 600));
    }
    std::optional<QByteArray> get(const QByteArray &key) { return RawKeys::get(etcd, key); }

    EtcdCluster etcd{{.v2 = false, .program = newestEtcd()}};
    QTemporaryDir data{};
    QString login{};      ///< "user:password@"
    QByteArray printed{}; ///< by the last run(), on both streams
};

} // namespace EtcdRegistry
