// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/survey.h"

namespace EtcdRegistry::Cli {

/// The command `status [NAME]`: prints a row for each service, worst first.
class StatusCommand : public SurveyCommand
{
    Q_OBJECT
public:
    explicit StatusCommand(const Options &options);

private:
    void surveyed() override;
    void report();
};

} // namespace EtcdRegistry::Cli
