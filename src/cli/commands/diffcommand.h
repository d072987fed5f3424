// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "cli/commands/command.h"
#include "model/compare/sources.h"

namespace EtcdRegistry::Cli {

/// The command `diff`: compares two clusters, files or moments by service.
class DiffCommand : public Command
{
    Q_OBJECT
public:
    using Command::Command;
    void start() override;

private:
    CompareSource sourceOf(const DiffSide &side);
    Session &sessionOf(const ConnectionString &connection);
    void compareSides(const QList<Result<CompareSide>> &sides);
    void report(const Comparison &comparison);

    Session *m_lastSession = nullptr;
    Workers m_workers;
};

} // namespace EtcdRegistry::Cli
