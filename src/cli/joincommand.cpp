// SPDX-License-Identifier: MIT
#include "cli/joincommand.h"

#include "base/continuation.h"
#include "cli/output.h"
#include "process/terminationsignals.h"

#include <utility>

namespace EtcdRegistry::Cli {

void JoinCommand::start()
{
    auto *termination = new TerminationSignals(this);
    connect(termination, &TerminationSignals::received, this, [this] { stopHolding(Done); });
    // Queued: several may be let go at once, and are still held while they are told.
    connect(
        &m_reporter, &RegistrationReporter::letGo, this,
        [this] {
            if (m_registry.registrations().isEmpty())
                stopHolding(Failed);
        },
        Qt::QueuedConnection);

    m_pending = m_options.services.size();
    for (const auto &service : m_options.services) {
        m_registry.join(service) | then(this, [this](const Result<Registration> &joined) {
            if (m_stopping)
                return;
            if (!joined)
                return tellFailure(joined.error());
            const qsizetype all = m_options.services.size();
            tellProgress(all - --m_pending, all);
            if (m_pending == 0)
                tellJoined();
        });
    }
}

/// Tells the first failure of several joins, and ends them all.
void JoinCommand::tellFailure(const Error &error)
{
    if (std::exchange(m_hasFailed, true))
        return;
    m_registry.explained(error) | then(this, [this, error](const Error &explained) {
        complain(explained.message());
        stopHolding(statusOf(error));
    });
}

void JoinCommand::tellJoined()
{
    QList<Instance> instances;
    const auto registrations = m_registry.registrations();
    for (const auto &registration : registrations)
        instances += RegistrationReporter::instanceOf(registration, m_options.connection);
    if (!print(text(instances, m_options, Options::Output::Default)))
        stopHolding(Failed);
}

/// Leaves all that was joined, within bounded time. Finishes with `status`, or with Failed if
/// something could not be left.
void JoinCommand::stopHolding(ExitStatus status)
{
    if (std::exchange(m_stopping, true))
        return;
    m_reporter.shutDown()
        | then(this, [this, status](bool left) { finish(left ? status : Failed); });
}

} // namespace EtcdRegistry::Cli
