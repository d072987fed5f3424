// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/survey.h"
#include "model/edit/probe.h"

namespace EtcdRegistry::Cli {

/// The command `probe NAME`: checks whether the instances accept connections.
class ProbeCommand : public SurveyCommand
{
    Q_OBJECT
public:
    explicit ProbeCommand(const Options &options);

private:
    void surveyed() override;
    void report();

    QList<ProbeResult> m_results;
};

} // namespace EtcdRegistry::Cli
