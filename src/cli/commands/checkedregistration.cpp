// SPDX-License-Identifier: MIT
#include "cli/commands/checkedregistration.h"

#include "base/continuation.h"
#include "cli/output/output.h"
#include "registryaccess.h"

#include <algorithm>
#include <utility>

using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

constexpr auto slowStartTime = 5s;
constexpr std::chrono::milliseconds firstJoinRetry = 1s;
constexpr std::chrono::milliseconds maxOutageRetry = 2s;
constexpr std::chrono::milliseconds maxRefusalRetry = 30s;

CheckedRegistration::CheckedRegistration(Registry &registry, Request request,
                                         const QList<QHostAddress> &addresses)
    : m_registry(registry)
    , m_request(std::move(request))
    , m_instance(RegistrationReporter::encoded(m_request.service, registry.connection()))
    , m_name(m_request.service.name + u' ' + m_instance.url)
    , m_check(m_request.check.value_or(CheckOptions()), m_instance, addresses)
    , m_logsRegistration(m_request.isVerbose || m_request.check)
{
    m_slowStartTimer.setSingleShot(true);
    connect(&m_slowStartTimer, &QTimer::timeout, this, &CheckedRegistration::logSlowStart);
    connect(&m_check, &HealthCheck::changed, this, [this] {
        m_slowStartTimer.stop();
        m_request.check ? logChange() : m_check.stop();
        update();
    });
}

void CheckedRegistration::start()
{
    m_slowStartTimer.start(slowStartTime);
    m_check.start();
}

void CheckedRegistration::logChange()
{
    const QString &reason = m_check.lastResult().detail;
    complain(m_check.isHealthy()
                 ? tr("%1 passed its check (%2).").arg(m_name, reason)
                 : tr("Deregistering %1: its check failed (%2).").arg(m_name, reason));
}

void CheckedRegistration::logSlowStart()
{
    m_logsRegistration = true;
    const CheckResult &result = m_check.lastResult();
    const QUrl target = m_check.target();
    QStringList sentences{
        result.isRefused
            ? tr("%1 is not registered yet: nothing accepts connections at %2.")
                  .arg(m_name, target.authority())
            : tr("%1 is not registered yet: its check has not passed (%2).")
                  .arg(m_name, result.detail.isEmpty() ? tr("still running") : result.detail)};
    if (result.isRefused && m_request.isPortChosen)
        sentences += tr("Make the server listen on PORT in its environment, or pass --port.");
    if (result.isRefused && !QHostAddress(target.host()).isLoopback())
        sentences += tr("If the server listens only on loopback, make it listen on 0.0.0.0, or "
                        "register it with --hostname 127.0.0.1.");
    complain(sentences.join(u' '));
}

/// The latest result decides, whatever is still under way in etcd.
void CheckedRegistration::update()
{
    if (m_isLeaving || m_isShuttingDown)
        return;
    m_retryDelay = 0ms;
    m_joining.reset();
    if (m_check.isHealthy())
        return join();
    m_isLeaving = true;
    RegistryAccess::leaveFailed(m_registry, FailureReason::Check)
        | then(this, [this](const Result<void> &) { // m_reporter logs errors
              m_isLeaving = false;
              if (m_check.isHealthy())
                  update();
          });
}

void CheckedRegistration::join()
{
    if (!m_joining)
        m_joining = std::make_unique<QObject>();
    QObject *context = m_joining.get();
    m_registry.join(m_request.service)
        | then(context, [=, this](const Result<Registration> &joined) {
              if (joined) {
                  if (m_logsRegistration)
                      complain(tr("%1 is registered.").arg(m_name));
                  m_lastError.clear();
                  Q_EMIT registered();
                  return;
              }
              m_logsRegistration = true;
              m_registry.explained(joined.error()) | then(context, [this](const Error &error) {
                  const QString reason = error.message();
                  if (std::exchange(m_lastError, reason) != reason)
                      complain(tr("%1 could not be registered; retrying. %2").arg(m_name, reason));
              });
              m_retryDelay =
                  std::clamp(2 * m_retryDelay, firstJoinRetry,
                             joined.error().retryable() ? maxOutageRetry : maxRefusalRetry);
              QTimer::singleShot(m_retryDelay, context, [this] { join(); });
          });
}

QFuture<bool> CheckedRegistration::shutDown(FailureReason failure)
{
    m_isShuttingDown = true;
    m_check.stop();
    m_slowStartTimer.stop();
    m_joining.reset();
    if (failure != FailureReason::None)
        RegistryAccess::leaveFailed(m_registry, failure);
    return m_reporter.shutDown(); // it also waits for a leave that is under way
}

} // namespace EtcdRegistry::Cli
