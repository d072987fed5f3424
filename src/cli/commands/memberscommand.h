// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"

namespace EtcdRegistry::Cli {

/// The command `members`: prints the nodes of the cluster, and the state of each.
class MembersCommand : public Command
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine & /*line*/) { return factoryOf<MembersCommand>(); }
    using Command::Command;
    void start() override;

private:
    void reportEndpoints(const Error &error); ///< without quorum or a connection
    QByteArray text(const QList<Node> &nodes) const;
};

} // namespace EtcdRegistry::Cli
