// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"
#include "cli/output/registrationreporter.h"
#include "scenario/standby.h"

namespace EtcdRegistry::Cli {

/// The commands `join NAME` and `import FILE`: register services and hold them until a signal.
/// Permanent ones are written once, and stay.
class JoinCommand : public Command
{
    Q_OBJECT
public:
    JoinCommand(const Options &options, Registrations registrations);
    void start() override;

private:
    void tellFailure(const Error &error);
    void join();
    void standBy(const Registration &skipped);
    void tellJoined();
    void stopHolding(ExitStatus status);

    const Registrations m_registrations;
    RegistrationReporter m_reporter{m_registry};
    std::optional<Standby> m_standby{std::in_place, m_registry}; ///< until it stops
    QMap<QString, Instance> m_skipped; ///< permanent services whose keys were left to their owners
    qsizetype m_pending = 0;           ///< services that have not been joined yet
    bool m_isStandingBy = false;       ///< for a key whose owner may go
    bool m_hasFailed = false;
    bool m_stopping = false;
};

} // namespace EtcdRegistry::Cli
