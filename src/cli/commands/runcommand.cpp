// SPDX-License-Identifier: MIT
#include "cli/commands/runcommand.h"

#include "base/continuation.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "platform/terminationsignals.h"
#include "process/freeport.h"

#include <algorithm>
#include <csignal>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

RunCommand::RunCommand(const Options &options, CheckedRegistration::Request registration,
                       Request request)
    : Command(options)
    , m_request(std::move(request))
    , m_wanted(std::move(registration))
{
    m_stageTimer.setSingleShot(true);
    m_stageTimer.setTimerType(Qt::PreciseTimer); // a coarse timer may be early
    connect(&m_stageTimer, &QTimer::timeout, this, &RunCommand::nextStage);
}

void RunCommand::start()
{
    Service &service = m_wanted.service;
    Result<Layout::Record> record = layoutOf(m_options.connection).encode(service);
    if (!record ? service.port == 0 // some layouts need one
                : RegistrationReporter::instanceOf(*record, m_options.connection).port.toUShort()
                      == 0) {
        service.port = freePort();
        m_wanted.isPortChosen = true;
        record = layoutOf(m_options.connection).encode(service);
    }
    if (!record)
        return fail(record.error());
    const Instance instance = RegistrationReporter::instanceOf(*record, m_options.connection);
    checkAddressesOf(instance.hostname, this)
        | then(this, [this, instance](const QList<QHostAddress> &addresses) {
              // The other program would pass the check in place of the command.
              const auto isTaken = [port = instance.port.toUShort()](const QHostAddress &each) {
                  return isPortTakenAt(each, port);
              };
              if (std::ranges::any_of(addresses, isTaken)) {
                  refuse(tr("Port %1 is in use by another program. Stop that program or choose "
                            "another --port.")
                             .arg(instance.port));
                  return;
              }
              warnBefore({{m_wanted.service}, true},
                         [=, this] { startServer(instance, addresses); });
          });
}

void RunCommand::startServer(const Instance &instance, const QList<QHostAddress> &addresses)
{
    m_registration = std::make_unique<CheckedRegistration>(m_registry, m_wanted, addresses);
    auto *termination = new TerminationSignals(this, TerminationSignals::Tell::All);
    connect(termination, &TerminationSignals::received, this, &RunCommand::stop);
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"PORT"_s, instance.port);
    environment.insert(u"HOST"_s, instance.hostname);
    environment.insert(u"SERVICE_NAME"_s, m_wanted.service.name);
    m_server.setProcessEnvironment(environment);
    connect(&m_server, &QProcess::started, m_registration.get(), &CheckedRegistration::start);
    connect(&m_server, &QProcess::finished, this, &RunCommand::serverEnded);
    connect(&m_server, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error != QProcess::FailedToStart)
            return;
        complain(m_server.startError());
        finish(ExitStatus(m_server.status()));
    });
    m_server.start();
}

void RunCommand::stop(int signal)
{
    if (signal == SIGINT || m_stage != Stage::Running || m_registry.registrations().isEmpty())
        m_wait = 0ms;
    nextStage();
}

void RunCommand::nextStage()
{
    switch (m_stage) {
    case Stage::Running:
        return leave(FailureReason::None);
    case Stage::Leaving:
        m_stage = Stage::Waiting;
        return m_stageTimer.start(m_wait);
    case Stage::Waiting:
        m_stage = Stage::Terminating;
        m_server.requestStop();
        return m_stageTimer.start(m_request.slack);
    case Stage::Terminating:
        m_stage = Stage::Killing;
        m_stageTimer.stop();
        return m_server.killGroup();
    case Stage::Killing:
        return;
    }
}

void RunCommand::leave(FailureReason failure)
{
    m_stage = Stage::Leaving;
    m_registration->shutDown(failure) | then(this, [this](bool) {
        m_hasLeft = true;
        if (m_server.state() == QProcess::NotRunning)
            serverEnded();
        else if (m_stage == Stage::Leaving)
            nextStage();
    });
}

/// Finishes if the registration has been left. If the server ended by itself, leaving begins here.
void RunCommand::serverEnded()
{
    // A terminal and systemd send these signals to the server directly.
    const int status = m_server.status();
    const bool isPlanned = status == 0 || status == 128 + SIGINT || status == 128 + SIGTERM;
    if (m_hasLeft)
        return finish(ExitStatus(status));
    if (m_stage != Stage::Running)
        return;
    const auto isKept = [](const Registration &each) { // else a failed check came first
        return each.state != Registration::State::Leaving;
    };
    if (!isPlanned && std::ranges::any_of(m_registry.registrations(), isKept))
        complain(tr("Deregistering %1: its command failed (exit status %2).")
                     .arg(m_wanted.service.name, QString::number(status)));
    leave(isPlanned ? FailureReason::None : FailureReason::Command);
}

} // namespace EtcdRegistry::Cli
