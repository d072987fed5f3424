// SPDX-License-Identifier: MIT
#include "cli/commands/runcommand.h"

#include "base/continuation.h"
#include "base/sentence.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "platform/terminationsignals.h"
#include "process/freeport.h"

#include <QHostAddress>
#include <QNetworkInterface>
#include <QNetworkProxy>
#include <QTcpSocket>

#include <algorithm>
#include <csignal>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

constexpr std::chrono::milliseconds longestRetry = 30s;
constexpr auto silence = 5s; ///< of the server, until the user is told that its port is closed

RunCommand::RunCommand(const Options &options, Service service, Request request)
    : Command(options)
    , m_request(std::move(request))
    , m_service(std::move(service))
{}

void RunCommand::start()
{
    Result<Layout::Record> record = layoutOf(m_options.connection).encode(m_service);
    if (!record ? m_service.port == 0 // some layouts need one
                : RegistrationReporter::instanceOf(*record, m_options.connection).port.toUShort()
                      == 0) {
        m_service.port = freePort();
        record = layoutOf(m_options.connection).encode(m_service);
    }
    if (!record)
        return fail(record.error());
    const Instance instance = RegistrationReporter::instanceOf(*record, m_options.connection);
    const quint16 port = instance.port.toUShort();
    if (isPortTaken(port)) {
        complain(
            tr("Port %1 is in use by another program. Stop that program or choose another --port.")
                .arg(port));
        return finish(WrongUsage);
    }
    m_name = m_service.name + u' ' + instance.url;
    warnBefore({{m_service}, true}, [this, hostname = instance.hostname, port] {
        prepare(hostname, port);
        startServer(hostname, port);
    });
}

void RunCommand::prepare(const QString &hostname, quint16 port)
{
    auto *termination = new TerminationSignals(this, TerminationSignals::Tell::All);
    connect(termination, &TerminationSignals::received, this, &RunCommand::stop);
    m_port = std::make_unique<PortWatch>(hostname, port);
    connect(m_port.get(), &PortWatch::changed, this, &RunCommand::update);
    for (QTimer *timer : {&m_retryTimer, &m_silenceTimer, &m_stageTimer})
        timer->setSingleShot(true);
    connect(&m_retryTimer, &QTimer::timeout, this, &RunCommand::update);
    connect(&m_silenceTimer, &QTimer::timeout, this, [this, port] {
        m_tellJoined = true;
        complain(tr("%1 is not registered yet: the command is not accepting connections on port %2 "
                    "(PORT in its environment).")
                     .arg(m_name)
                     .arg(port));
    });
    m_stageTimer.setTimerType(Qt::PreciseTimer); // a coarse timer may be early
    connect(&m_stageTimer, &QTimer::timeout, this, &RunCommand::nextStage);
}

void RunCommand::startServer(const QString &hostname, quint16 port)
{
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"PORT"_s, QString::number(port));
    environment.insert(u"HOST"_s, hostname);
    environment.insert(u"SERVICE_NAME"_s, m_service.name);
    m_server.setProcessEnvironment(environment);
    connect(&m_server, &QProcess::started, m_port.get(), &PortWatch::start);
    connect(&m_server, &QProcess::finished, this, &RunCommand::serverEnded);
    connect(&m_server, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error != QProcess::FailedToStart)
            return;
        const int status = m_server.status();
        complain(
            status == ChildProcess::notFound
                ? tr("%1 was not found. Install it or give its full path.").arg(m_server.program())
                : tr("%1 can't be run. %2.")
                      .arg(m_server.program(), withoutFullStop(m_server.errorString())));
        finish(ExitStatus(status));
    });
    m_silenceTimer.start(silence);
    m_server.start();
}

// ---- while the server runs

/// Joins when the port has opened, and leaves when it has closed. Without --check it is no longer
/// watched once it has opened.
void RunCommand::update()
{
    if (m_isJoining || m_isLeaving || m_stage != Stage::Running
        || m_port->isOpen() != m_registry.registrations().isEmpty())
        return;
    if (!m_port->isOpen())
        return leaveMeanwhile();
    m_silenceTimer.stop();
    if (!m_request.checksPort)
        m_port->stop();
    join();
}

void RunCommand::join()
{
    m_isJoining = true;
    m_registry.join(m_service) | then(this, [this](const Result<Registration> &joined) {
        m_isJoining = false;
        if (m_stage != Stage::Running)
            return;
        if (joined) {
            tellWhereItListens(RegistrationReporter::instanceOf(*joined, m_options.connection));
            if (m_tellJoined)
                complain(tr("%1 is registered.").arg(m_name));
            m_tellJoined = m_options.verbose;
            m_whyNotJoined.clear();
            m_retryDelay = firstRetry;
            return update();
        }
        // A server must not die because the registry is down.
        m_tellJoined = true;
        m_registry.explained(joined.error()) | then(this, [this](const Error &error) {
            const QString reason = error.message();
            if (std::exchange(m_whyNotJoined, reason) != reason)
                complain(tr("%1 could not be registered; retrying. %2").arg(m_name, reason));
        });
        m_retryTimer.start(m_retryDelay);
        m_retryDelay = std::min(2 * m_retryDelay, longestRetry);
    });
}

/// Warns if the server accepts connections from this machine only: then clients on others can't
/// reach it at the address that is registered.
void RunCommand::tellWhereItListens(const Instance &instance)
{
    const QHostAddress address(instance.hostname);
    if (std::exchange(m_knowsWhere, true) || address.isLoopback()
        || !QNetworkInterface::allAddresses().contains(address))
        return;
    auto *socket = new QTcpSocket(this);
    socket->setProxy(QNetworkProxy::NoProxy);
    connect(socket, &QTcpSocket::connected, socket, &QObject::deleteLater);
    connect(socket, &QTcpSocket::errorOccurred, this,
            [this, socket, instance](QAbstractSocket::SocketError error) {
                socket->deleteLater();
                if (error != QAbstractSocket::ConnectionRefusedError)
                    return;
                complain(
                    tr("%1 is unreachable from other hosts: the command refuses connections at %2. "
                       "Make it listen on 0.0.0.0, or register it with --hostname 127.0.0.1.")
                        .arg(m_name, instance.host));
            });
    socket->connectToHost(address, instance.port.toUShort());
}

void RunCommand::leaveMeanwhile()
{
    complain(tr("Deregistering %1: the command no longer accepts connections.").arg(m_name));
    m_tellJoined = true;
    m_isLeaving = true;
    m_registry.leaveAll() | then(this, [this](const Result<void> &) { // m_reporter tells errors
        m_isLeaving = false;
        if (m_stage == Stage::Running)
            update();
        else
            leave();
    });
}

// ---- the end of the server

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
        m_stage = Stage::Leaving;
        return leave();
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

void RunCommand::leave()
{
    m_port->stop();
    m_retryTimer.stop();
    m_silenceTimer.stop();
    if (m_isLeaving) // leaveMeanwhile() calls this again when it is done
        return;
    m_reporter.shutDown() | then(this, [this](bool) {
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
    if (m_hasLeft)
        finish(ExitStatus(m_server.status()));
    else if (m_stage == Stage::Running)
        nextStage();
}

} // namespace EtcdRegistry::Cli
