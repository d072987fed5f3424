// SPDX-License-Identifier: MIT
#include "cli/commands/checkedregistration.h"

#include "base/continuation.h"
#include "cli/output/output.h"
#include "cluster/connection.h"
#include "layout/layouts.h"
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
        if (!m_request.check)
            m_check.stop();
        else if (m_check.isHealthy())
            complain(tr("%1 passed its check (%2).").arg(m_name, m_check.lastResult().detail));
        update();
    });
}

void CheckedRegistration::start()
{
    m_slowStartTimer.start(slowStartTime);
    m_check.start();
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
    m_attempt = std::make_unique<QObject>();
    if (!m_check.isHealthy())
        leaveUnlessDrained(true);
    else if (!m_hasJoined)
        join();
}

/// Registering again would end a drain, so a drained instance stays until its server has stopped.
void CheckedRegistration::leaveUnlessDrained(bool isFirstLook)
{
    const LayoutDescription *layout = descriptionOf(m_instance.registry);
    if (!layout || !layout->drain.isSupported() || m_check.lastResult().isRefused || !m_hasJoined)
        return leave();
    Store &store = RegistryAccess::connectionTo(m_registry, {}).store();
    if (store.api() == Api::V2) // the next heartbeat would overwrite the drain
        return leave();
    store.find(m_instance.key)
        | then(m_attempt.get(), [=, this](const Result<std::optional<Entry>> &found) {
              if (!found || !isDrained(*found))
                  return leave();
              if (isFirstLook)
                  complain(tr("%1 failed its check (%2). It stays drained.")
                               .arg(m_name, m_check.lastResult().detail));
              QTimer::singleShot(m_request.check->interval, m_attempt.get(),
                                 [this] { leaveUnlessDrained(false); });
          });
}

/// `entry`: what is at our key.
bool CheckedRegistration::isDrained(const std::optional<Entry> &entry) const
{
    const Registration own = m_registry.registrations().value(0);
    if (!entry) // after a failed heartbeat, it may have expired instead
        return descriptionOf(m_instance.registry)->drain.deletes
               && own.state == Registration::State::Alive;
    return entry->lease == own.lease
           && RegistrationReporter::instanceOf({entry->key, entry->value}, m_registry.connection())
                  .isDrained;
}

void CheckedRegistration::leave()
{
    complain(
        tr("Deregistering %1: its check failed (%2).").arg(m_name, m_check.lastResult().detail));
    m_hasJoined = false;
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
    QObject *context = m_attempt.get();
    m_registry.join(m_request.service)
        | then(context, [=, this](const Result<Registration> &joined) {
              if (joined) {
                  if (m_logsRegistration)
                      complain(tr("%1 is registered.").arg(m_name));
                  m_lastError.clear();
                  m_hasJoined = true;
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
    m_attempt.reset();
    if (failure != FailureReason::None)
        RegistryAccess::leaveFailed(m_registry, failure);
    return m_reporter.shutDown(); // it also waits for a leave that is under way
}

} // namespace EtcdRegistry::Cli
