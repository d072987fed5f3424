// SPDX-License-Identifier: MIT
#include "cluster/portchoice.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "http/failures.h"
#include "http/transport.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

static QUrl withPort(QUrl endpoint, int port)
{
    endpoint.setPort(port);
    return endpoint;
}

static QFuture<Result<int>> openPortOf(Transport &transport, const QUrl &first)
{
    const auto tryPort = [&transport](const QUrl &endpoint) {
        return transport.route().tryToConnect(endpoint, transport.timeout(endpoint), &transport);
    };
    const QUrl second = withPort(first, ConnectionString::standardPort);
    const auto takeSecond = [=](const Result<void> &connected) -> Result<int> {
        if (connected)
            return second.port();
        Error error = connected.error();
        error.endpoint = first.toString() + ", "_L1 + second.toString();
        return error;
    };
    return tryPort(first) | then(&transport, [=, &transport](const Result<void> &connected) {
               return connected ? ready(Result<int>(first.port()))
                                : tryPort(second) | then(&transport, takeSecond);
           });
}

QFuture<Result<void>> choosePorts(Transport &transport, const ConnectionString &connection)
{
    QList<QUrl> hosts = connection.endpoints;
    hosts.removeIf([&](const QUrl &endpoint) { return !connection.lacksPort(endpoint); });
    QList<QFuture<Result<int>>> tries;
    for (const QUrl &host : std::as_const(hosts))
        tries += openPortOf(transport, host);
    const auto use = [hosts, connection,
                      &transport](const QList<Result<int>> &ports) -> Result<void> {
        const auto open = std::ranges::find_if(ports, [](const auto &port) { return bool(port); });
        if (open == ports.end()) {
            Failures failures;
            for (const Result<int> &port : ports)
                failures.add(port.error());
            return failures.summary({}, {});
        }
        for (qsizetype i = 0; i < hosts.size(); ++i) {
            const QUrl chosen = withPort(hosts[i], *(ports[i] ? ports[i] : *open));
            for (const QUrl &former :
                 {hosts[i], withPort(hosts[i], ConnectionString::standardPort)}) {
                if (former == hosts[i] || !connection.endpoints.contains(former))
                    transport.pool().replaceSeed(former, chosen);
            }
        }
        return {};
    };
    return whenAll(tries, &transport) | then(&transport, use);
}

} // namespace EtcdRegistry
