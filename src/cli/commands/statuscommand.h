// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/survey.h"
#include "cli/output/servicestatus.h"

namespace EtcdRegistry::Cli {

/// The command `status [NAME]`: prints a row for each service, worst first.
class StatusCommand : public SurveyCommand
{
    Q_OBJECT
public:
    explicit StatusCommand(const Options &options);

private:
    void surveyed() override;
    void surveyFailed(const Error &error) override;
    void report();
    void explain(const std::vector<ServiceStatus> &rows) const;
    bool printMetrics(const std::vector<ServiceStatus> &services) const;
};

} // namespace EtcdRegistry::Cli
