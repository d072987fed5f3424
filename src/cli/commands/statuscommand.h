// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/survey.h"
#include "cli/output/servicestatus.h"
#include "model/history/store/historyevent.h"

namespace EtcdRegistry::Cli {

/// The command `status [NAME]`: prints a row for each service, worst first.
class StatusCommand : public SurveyCommand
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine &line);
    StatusCommand(const Options &options, bool records);

private:
    void surveyed() override;
    void surveyFailed(const Error &error) override;
    void report();
    void explainGaps(const QList<HistoryGap> &gaps) const;
    void finishStored(ExitStatus status);
    void explain(const std::vector<ServiceStatus> &rows) const;
    bool printMetrics(const std::vector<ServiceStatus> &services) const;

    const bool m_records;
    const QDateTime m_started = QDateTime::currentDateTimeUtc();
};

} // namespace EtcdRegistry::Cli
