// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/survey.h"
#include "model/edit/probe.h"

namespace EtcdRegistry::Cli {

/// The command `probe [NAME]`: checks whether the instances accept connections.
class ProbeCommand : public SurveyCommand
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine &line);
    ProbeCommand(const Options &options, QString httpPath, bool usesGrpc);

private:
    void surveyed() override;
    void report();

    const QString m_httpPath; ///< empty: a TCP connect
    const bool m_usesGrpc;
    QList<ProbeResult> m_results;
};

} // namespace EtcdRegistry::Cli
