// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "layout/usability.h"
#include "model/rows/row.h"

#include <QCoreApplication>
#include <QUrl>

#include <chrono>
#include <functional>
#include <memory>

namespace EtcdRegistry {

class Route;

/// What a check asks of a server. The default is only to accept a TCP connection.
struct CheckMethod
{
    QString httpPath{};  ///< an HTTP GET must get a status below 400; see isValidPath()
    bool isGrpc = false; ///< grpc.health.v1.Health/Check must report SERVING for the whole server

    EndpointKind endpointKind() const;
    static bool isValidPath(const QString &path); ///< it can't change the host
};

/// Unknown: the check could not be made, or the health service does not know the whole server.
enum class GrpcHealth { Unknown, Serving, NotServing, NoHealthService, NoAnswer };

struct CheckResult
{
    /// Unknown: it could not be checked, as when the proxy or the TLS handshake failed.
    Reach reach = Reach::Unknown;
    QString detail{}; ///< one plain line in the user's language, such as "HTTP 503"
    int httpStatus = 0;
    GrpcHealth grpc = GrpcHealth::Unknown;
    bool isRefused = false; ///< the connection failed before the time limit
};

/// Makes the health checks of `join`, `probe` and the window, each on a new connection. It follows
/// no redirect and sends no credentials, so it accepts any certificate. It lives in the thread that
/// made it, and must outlive the contexts of its checks.
class EndpointChecker
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Probe)
public:
    using Report = std::function<void(const CheckResult &)>;

    /// Of `connection`, it uses only the proxy or tunnel.
    explicit EndpointChecker(const ConnectionString &connection);
    ~EndpointChecker();

    /// Waits until the tunnel, if there is one, is open.
    QFuture<Result<quint16>> open();
    /// Calls `report` once from the event loop, after the connection is closed. Deleting `context`
    /// cancels the check. `target`: the scheme http or https, a host and a port.
    void check(const QUrl &target, const CheckMethod &method, std::chrono::milliseconds timeLimit,
               QObject *context, const Report &report);

    static QString timeoutText(std::chrono::milliseconds timeLimit);

private:
    std::unique_ptr<Route> m_route;
};

} // namespace EtcdRegistry
