// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/endpointcheck.h"
#include "process/childprocess.h"

#include <QDeadlineTimer>
#include <QHostAddress>
#include <QTimer>

namespace EtcdRegistry::Cli {

/// The options --check and --check-* of `join`.
struct CheckOptions
{
    CheckMethod method{};
    QString command{}; ///< for the shell; if it is set, it replaces `method`
    /// From the start of one check to that of the next. It is also the time limit of each.
    std::chrono::milliseconds interval{2000};
    int maxFailures = 3; ///< so many in a row make the server unhealthy
};

/// Where the checks of a server on this machine go: to the addresses of `hostname` that this
/// machine has, or else to loopback, because a container registers an outer address. Never empty.
/// It finishes in the thread of `context`, within about a second.
QFuture<QList<QHostAddress>> checkAddressesOf(const QString &hostname, QObject *context);

/// Checks a server on this machine again and again, one check at a time. The server is healthy
/// from any success until CheckOptions::maxFailures checks in a row have failed. Lives in the
/// thread that made it; deleting it closes its connection and kills its command.
class HealthCheck : public QObject
{
    Q_OBJECT
public:
    /// `addresses`: see checkAddressesOf(). The server may listen on any one of them.
    HealthCheck(CheckOptions options, const Instance &instance, QList<QHostAddress> addresses,
                QObject *parent = nullptr);
    ~HealthCheck() override;

    void start();
    void stop(); ///< keeps the state
    bool isHealthy() const { return m_isHealthy; }
    const CheckResult &lastResult() const { return m_result; }
    QUrl target() const; ///< of the next check

Q_SIGNALS:
    void changed(); ///< isHealthy()

private:
    void checkEndpoint(qsizetype addressesLeft);
    void runCommand();
    void conclude(const CheckResult &result);

    const CheckOptions m_options;
    QUrl m_endpoint; ///< its host is the first of m_addresses
    QList<QHostAddress> m_addresses;
    EndpointChecker m_checker;
    std::unique_ptr<QObject> m_attempt; ///< the context of the current check
    std::unique_ptr<ChildProcess> m_process;
    QByteArray m_output; ///< the end of what that has printed
    QDeadlineTimer m_nextStart;
    QTimer m_timer;
    CheckResult m_result;
    int m_failures = 0; ///< in a row, while it is healthy
    bool m_isHealthy = false;
    bool m_hasSucceeded = false;
};

} // namespace EtcdRegistry::Cli
