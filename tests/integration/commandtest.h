// SPDX-License-Identifier: MIT
#pragma once

#include "apitest.h"
#include "cli.h"

#include <memory>

namespace EtcdRegistry {

/// Base of tests that run commands on one connection. A line is split at single spaces.
class CommandTest : public ApiTest
{
protected:
    using Process = std::unique_ptr<Cli>;

    Process start(const QString &line, const QByteArray &input = {}) const
    {
        auto cli = std::make_unique<Cli>(QStringList{QStringLiteral("-e"), m_connection}
                                         + line.split(u' '));
        cli->start();
        cli->write(input);
        cli->closeWriteChannel();
        return cli;
    }
    Process run(const QString &line, const QByteArray &input = {}) const
    {
        Process cli = start(line, input);
        cli->end();
        return cli;
    }
    static int stop(const Process &cli)
    {
        cli->terminate();
        return cli->end().status();
    }

    QString m_connection;
};

} // namespace EtcdRegistry
