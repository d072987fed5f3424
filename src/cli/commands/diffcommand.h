// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "cli/commands/command.h"
#include "cli/options/diffoptions.h"
#include "model/compare/sources.h"

namespace EtcdRegistry::Cli {

/// The command `diff`: compares two clusters, files or moments by service.
class DiffCommand : public Command
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine &line);
    DiffCommand(const Options &options, DiffRequest request);
    void start() override;

private:
    CompareSource sourceOf(const DiffSide &side);
    Session &sessionOf(const ConnectionString &connection);
    void compareSides(const QList<Result<CompareSide>> &sides);
    void report(const Comparison &comparison);

    const DiffRequest m_request;
    Session *m_lastSession = nullptr;
    Workers m_workers;
};

} // namespace EtcdRegistry::Cli
