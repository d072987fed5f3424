// SPDX-License-Identifier: MIT
#include "cli/commands/healthcheck.h"

#include "base/plaintext.h"
#include "base/ready.h"
#include "model/edit/probe.h"

#include <QHostInfo>
#include <QNetworkInterface>
#include <QPromise>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

constexpr auto refusedRetryInterval = 100ms; ///< until the first success
constexpr auto maxLookupTime = 1s;
constexpr qsizetype maxQuotedOutput = 200; ///< bytes

static QList<QHostAddress> ownOrLoopback(QList<QHostAddress> addresses)
{
    addresses.removeIf([own = QNetworkInterface::allAddresses()](const QHostAddress &each) {
        return !each.isLoopback() && !own.contains(each);
    });
    std::ranges::stable_sort(addresses, {}, &QHostAddress::protocol); // IPv4 first
    if (addresses.isEmpty())
        return {QHostAddress(QHostAddress::LocalHost), QHostAddress(QHostAddress::LocalHostIPv6)};
    return addresses;
}

QFuture<QList<QHostAddress>> checkAddressesOf(const QString &hostname, QObject *context)
{
    if (const QHostAddress literal(QString(hostname).remove(u'[').remove(u']')); !literal.isNull())
        return ready(ownOrLoopback({literal}));
    const auto promise = std::make_shared<QPromise<QList<QHostAddress>>>();
    promise->start();
    const auto finish = [promise](const QHostInfo &found) {
        if (promise->future().isFinished())
            return;
        promise->addResult(ownOrLoopback(found.addresses()));
        promise->finish();
    };
    QHostInfo::lookupHost(hostname, context, finish);
    QTimer::singleShot(maxLookupTime, context, [finish] { finish(QHostInfo()); });
    return promise->future();
}

/// The scheme and port to check. The instance's own port outranks that of its URL, which may be
/// a load balancer's. But it may have another endpoint for the protocol of the check.
static QUrl endpointToCheck(const Instance &instance, const CheckMethod &method)
{
    const QUrl first = Probe::targetOf(instance, EndpointKind::First);
    const QUrl wanted = Probe::targetOf(instance, method.endpointKind());
    const int port = instance.port.toUShort();
    return wanted.isValid() && (wanted != first || wanted.port() == port)
               ? wanted
               : QUrl(u"http://localhost:%1"_s.arg(port));
}

static ConnectionString directConnection()
{
    ConnectionString direct;
    direct.isDirect = true;
    return direct;
}

HealthCheck::HealthCheck(CheckOptions options, const Instance &instance,
                         QList<QHostAddress> addresses, QObject *parent)
    : QObject(parent)
    , m_options(std::move(options))
    , m_endpoint(endpointToCheck(instance, m_options.method))
    , m_addresses(std::move(addresses))
    , m_checker(directConnection())
{
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &HealthCheck::start);
}

HealthCheck::~HealthCheck()
{
    stop();
}

QUrl HealthCheck::target() const
{
    QUrl url = m_endpoint;
    url.setHost(m_addresses.constFirst().toString());
    return url;
}

void HealthCheck::start()
{
    stop();
    m_attempt = std::make_unique<QObject>();
    m_nextStart.setRemainingTime(m_options.interval, Qt::PreciseTimer);
    m_options.command.isEmpty() ? checkEndpoint(m_addresses.size()) : runCommand();
}

void HealthCheck::stop()
{
    m_timer.stop();
    m_attempt.reset();
    if (!m_process)
        return;
    m_process->killGroup();
    // Its destructor would block until the process has ended, and so delay the heartbeats.
    ChildProcess *process = m_process.release();
    process->setParent(this);
    if (process->state() == QProcess::NotRunning)
        process->deleteLater();
    connect(process, &QProcess::started, process, &ChildProcess::killGroup);
    connect(process, &QProcess::finished, process, &QObject::deleteLater);
}

void HealthCheck::checkEndpoint(qsizetype addressesLeft)
{
    m_checker.check(target(), m_options.method, m_options.interval, m_attempt.get(),
                    [this, addressesLeft](const CheckResult &result) {
                        if (!result.isRefused)
                            return conclude(result);
                        if (addressesLeft == m_addresses.size())
                            m_result = result; // the others may only say that there is no IPv6
                        m_addresses.move(0, m_addresses.size() - 1);
                        addressesLeft > 1 ? checkEndpoint(addressesLeft - 1) : conclude(m_result);
                    });
}

void HealthCheck::runCommand()
{
    m_process = ChildProcess::shell(m_options.command);
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"HOST"_s, target().host());
    environment.insert(u"PORT"_s, QString::number(target().port()));
    m_process->setProcessEnvironment(environment);
    m_process->setInputChannelMode(QProcess::ManagedInputChannel);
    m_process->setStandardInputFile(QProcess::nullDevice());
    m_process->setProcessChannelMode(QProcess::MergedChannels);
    m_output.clear();

    QObject *attempt = m_attempt.get();
    connect(m_process.get(), &QProcess::readyRead, attempt, [this] {
        m_output = QByteArray(m_output + m_process->readAll()).right(maxQuotedOutput);
    });
    const auto judge = [this] {
        const int status = m_process->status();
        const QString line = QString::fromUtf8(m_output).trimmed().section(u'\n', -1);
        const QString detail = tr("exit status %1").arg(status);
        conclude({status == 0 ? Reach::Reachable : Reach::Unreachable,
                  line.isEmpty() ? detail : tr("%1: %2").arg(detail, plainLine(line))});
    };
    connect(m_process.get(), &QProcess::finished, attempt, judge, Qt::QueuedConnection);
    connect(
        m_process.get(), &QProcess::errorOccurred, attempt,
        [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                conclude({.detail = m_process->errorString()});
        },
        Qt::QueuedConnection);
    QTimer::singleShot(m_options.interval, Qt::PreciseTimer, attempt, [this] {
        conclude({Reach::Unreachable, EndpointChecker::timeoutText(m_options.interval)});
    });
    m_process->start();
}

void HealthCheck::conclude(const CheckResult &result)
{
    m_result = result;
    const bool isSuccess = m_result.reach == Reach::Reachable;
    stop();
    m_hasSucceeded |= isSuccess;
    m_failures = isSuccess || !m_isHealthy ? 0 : m_failures + 1;
    const auto rest =
        std::chrono::ceil<std::chrono::milliseconds>(m_nextStart.remainingTimeAsDuration());
    m_timer.start(m_result.isRefused && !m_hasSucceeded
                      ? std::min<std::chrono::milliseconds>(rest, refusedRetryInterval)
                      : rest);
    if (isSuccess ? !m_isHealthy : m_failures == m_options.maxFailures) {
        m_isHealthy = isSuccess;
        Q_EMIT changed();
    }
}

} // namespace EtcdRegistry::Cli
