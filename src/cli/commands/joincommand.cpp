// SPDX-License-Identifier: MIT
#include "cli/commands/joincommand.h"

#include "base/continuation.h"
#include "cli/output/output.h"
#include "platform/terminationsignals.h"

#include <utility>

namespace EtcdRegistry::Cli {

JoinCommand::JoinCommand(const Options &options, Registrations registrations)
    : Command(options)
    , m_registrations(std::move(registrations))
{}

void JoinCommand::start()
{
    warnBefore(m_registrations, [this] { join(); });
}

void JoinCommand::join()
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

    m_pending = m_registrations.services.size();
    const auto count = [this](const auto &registered) {
        if (m_stopping)
            return;
        if (!registered)
            return tellFailure(registered.error());
        const qsizetype all = m_registrations.services.size();
        tellProgress(all - --m_pending, all);
        if (m_pending == 0)
            tellJoined();
    };
    for (const auto &service : m_registrations.services) {
        if (!service.isPermanent) {
            m_registry.join(service)
                | then(this, [this, count](const Result<Registration> &joined) {
                      if (joined && !joined->isHeld() && !m_stopping)
                          standBy(*joined);
                      count(joined);
                  });
            continue;
        }
        m_registry.write(service)
            | then(this, [this, count, service](const Result<Registry::WrittenOnce> &written) {
                  if (written)
                      RegistrationReporter::reportWrite(service, *written);
                  if (written && written->skipped) {
                      m_skipped.insert(written->key, *written->skipped);
                      if (!RegistrationReporter::isInPlace(service, *written->skipped))
                          m_reporter.countUnwritten();
                  }
                  count(written);
              });
    }
}

void JoinCommand::standBy(const Registration &skipped)
{
    m_isStandingBy |= skipped.found->hasTtl;
    m_standby->add(skipped, [](const Result<Registration> &joined) {
        if (!joined)
            complain(joined.error().message());
    });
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
    for (const Service &service : m_registrations.services) {
        if (service.isPermanent)
            instances += RegistrationReporter::encoded(service, m_options.connection);
    }
    instances.removeIf([this](const Instance &each) { return m_skipped.contains(each.key); });
    if (!instances.isEmpty())
        complain(tr("Permanent keys written: %1. They remain after this command exits.")
                     .arg(instances.size()));
    for (const Instance &skipped : std::as_const(m_skipped))
        instances += skipped;
    instances += m_reporter.instances();
    noteClaims(KeyClaim::Kind::Join);
    if (!print(text(instances, m_options, Options::Output::Default)))
        return stopHolding(Failed);
    // Nothing is left to wait for that could turn the failure into a success.
    if (!m_isStandingBy && m_registry.registrations().isEmpty() && m_reporter.unwritten() > 0)
        stopHolding(Failed);
}

/// Leaves all that was joined, within bounded time. Finishes with `status`, or with Failed if
/// something could not be left.
void JoinCommand::stopHolding(ExitStatus status)
{
    if (std::exchange(m_stopping, true))
        return;
    m_standby.reset();
    (status == Done ? shutDownAndNote(m_reporter) : m_reporter.shutDown())
        | then(this, [this, status](bool left) { finish(left ? status : Failed); });
}

} // namespace EtcdRegistry::Cli
