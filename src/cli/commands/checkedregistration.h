// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/healthcheck.h"
#include "cli/output/registrationreporter.h"
#include "etcd/values.h"

namespace EtcdRegistry::Cli {

/// Keeps an instance registered while its server is healthy, and logs each change on stderr. It
/// retries until etcd takes the registration, because a server must not die with the registry.
/// Lives in the thread of `registry`, which must outlive it and hold nothing else.
class CheckedRegistration : public QObject
{
    Q_OBJECT
public:
    struct Request
    {
        Service service; ///< its layout must accept it
        /// No value: it is registered for good once it accepts a connection.
        std::optional<CheckOptions> check{};
        bool isVerbose = false;    ///< logs a first registration also without a check
        bool isPortChosen = false; ///< by us, so the server learns it only from its environment
    };

    /// `addresses`: see checkAddressesOf().
    CheckedRegistration(Registry &registry, Request request, const QList<QHostAddress> &addresses);

    void start();
    /// Stops the checks and deregisters, with a `failure` if the server was not asked to stop. Call
    /// it once. See RegistrationReporter::shutDown() for the result.
    QFuture<bool> shutDown(FailureReason failure = FailureReason::None);
    RegistrationReporter &reporter() { return m_reporter; }

Q_SIGNALS:
    void registered();

private:
    void logSlowStart();
    void update();
    void leaveUnlessDrained(bool isFirstLook);
    bool isDrained(const std::optional<Entry> &entry) const;
    void leave();
    void join();

    Registry &m_registry;
    const Request m_request;
    const Instance m_instance;
    const QString m_name; ///< the name and URL, for messages
    RegistrationReporter m_reporter{m_registry};
    HealthCheck m_check;
    std::unique_ptr<QObject> m_attempt; ///< the context of the steps that follow the latest result
    bool m_hasJoined = false;           ///< and has not begun to leave
    bool m_isLeaving = false;
    bool m_isShuttingDown = false;
    bool m_logsRegistration;
    QString m_lastError; ///< of joining, which was logged
    std::chrono::milliseconds m_retryDelay{0};
    QTimer m_slowStartTimer;
};

} // namespace EtcdRegistry::Cli
