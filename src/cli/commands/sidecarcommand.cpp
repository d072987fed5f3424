// SPDX-License-Identifier: MIT
#include "cli/commands/sidecarcommand.h"

#include "base/continuation.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "platform/terminationsignals.h"

#include <csignal>
#include <utility>

using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

SidecarCommand::SidecarCommand(const Options &options, CheckedRegistration::Request request,
                               std::chrono::milliseconds wait)
    : Command(options)
    , m_request(std::move(request))
    , m_wait(wait)
{}

void SidecarCommand::start()
{
    const Result<Layout::Record> record = layoutOf(m_options.connection).encode(m_request.service);
    if (!record)
        return fail(record.error());
    const Instance instance = RegistrationReporter::instanceOf(*record, m_options.connection);
    if (instance.port.toUShort() == 0) {
        refuse(tr("Without a command, a check needs the server's port. Add --port."));
        return;
    }
    warnBefore({{m_request.service}, true}, [this, hostname = instance.hostname] {
        checkAddressesOf(hostname, this)
            | then(this, [this](const QList<QHostAddress> &addresses) { accompany(addresses); });
    });
}

void SidecarCommand::accompany(const QList<QHostAddress> &addresses)
{
    CheckedRegistration &registration = m_registration.emplace(m_registry, m_request, addresses);
    auto *termination = new TerminationSignals(this);
    connect(termination, &TerminationSignals::received, this, [this](int signal) {
        stop(Done, signal == SIGINT || m_registry.registrations().isEmpty() ? 0ms : m_wait);
    });
    connect(
        &registration.reporter(), &RegistrationReporter::letGo, this, [this] { stop(Failed, 0ms); },
        Qt::QueuedConnection);
    connect(&registration, &CheckedRegistration::registered, this, [this, &registration] {
        const QList<Instance> instances = registration.reporter().instances();
        if (!std::exchange(m_hasPrinted, true)
            && !print(text(instances, m_options, Options::Output::Default)))
            stop(Failed, 0ms);
    });
    registration.start();
}

/// The wait lets clients stop using the server before its supervisor stops it.
void SidecarCommand::stop(ExitStatus status, std::chrono::milliseconds wait)
{
    if (std::exchange(m_isStopping, true) || !m_registration)
        return;
    m_registration->shutDown() | then(this, [=, this](bool hasLeft) {
        callAfter(wait, [=, this] { finish(hasLeft ? status : Failed); });
    });
}

} // namespace EtcdRegistry::Cli
