// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/historycommands.h"

namespace EtcdRegistry::Cli {

/// The command `export [NAME] --at TIME`: the instances of `list --at`, as `export` prints them.
class ExportAtCommand : public ListAtCommand
{
    Q_OBJECT
public:
    using ListAtCommand::ListAtCommand;

private:
    void report(PastState state) override;
    bool usesDocuments() const override { return true; }
    QByteArray output(const QList<Instance> &instances) const override;

    QHash<qint64, std::optional<std::chrono::milliseconds>> m_ttls; ///< as granted, by lease
};

} // namespace EtcdRegistry::Cli
