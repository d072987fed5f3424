// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"
#include "cli/output/registrationreporter.h"
#include "scenario/scenariorunner.h"

namespace EtcdRegistry::Cli {

/// The command `apply FILE`: registers the services of a scenario and plays their behaviour until a
/// signal. With --dry-run it only prints what it would register.
class ApplyCommand : public Command
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine &line);
    ApplyCommand(const Options &options, Scenario scenario);
    void start() override;

private:
    QByteArray plan() const;
    void play();
    void tellJoined();
    void stop(ExitStatus status);

    const Scenario m_scenario;
    RegistrationReporter m_reporter{m_registry};
    std::unique_ptr<ScenarioRunner> m_runner;
    QString m_told; ///< the last error that was told
    bool m_stopping = false;
};

} // namespace EtcdRegistry::Cli
