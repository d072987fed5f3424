// SPDX-License-Identifier: MIT
#pragma once

#include "http/credentialgate.h"
#include "http/grpcnodes.h"
#include "http/http.h"
#include "http/idlesockets.h"
#include "http/managerpool.h"
#include "http/route.h"

#include <QHash>
#include <QMap>

#include <array>
#include <map>
#include <memory>
#include <optional>

namespace EtcdRegistry {

class Exchange;

/// The open connections to the nodes, through which all requests leave: by gRPC to nodes that speak
/// it, else through QNetworkAccessManager. needsOwnClient() has the exceptions. Knows which node
/// has a free connection; whom to ask is Transport's to decide. Lives in the thread that made it.
///
/// A request with credentials leaves only for an endpoint that the CredentialGate admits. Any other
/// is probed first, and the request fails unless that admits it.
class Channels
{
public:
    /// HTTP/1.1 connections to a node are counted in tiers of five. Using up a tier on all nodes
    /// before the next one spreads a burst of requests.
    static constexpr int tiers = 6;
    /// Above this number, v2 heartbeats through QNetworkAccessManager would take over 5 % of a
    /// core.
    static constexpr qsizetype maxManagedRegistrations = 500;

    /// The classifier must outlive this object.
    Channels(const ConnectionString &connection, const Classifier &classifier);

    /// Why the request must not leave: a file of certificates is unusable, or the connection is
    /// read-only.
    std::optional<Error> objection(const HttpRequest &request) const;
    Route &route() { return m_route; }
    const Route &route() const { return m_route; }
    GrpcNodes &grpc() { return m_grpc; }
    const GrpcNodes &grpc() const { return m_grpc; }
    CredentialGate &gate() { return m_gate; }
    /// Shows the gate what a request has led to, which saves it probes.
    void observe(const QUrl &endpoint, const HttpRequest &request, const Result<HttpReply> &result);

    /// What requests that carry the login have in their Authorization header.
    void setAuthorization(Api api, const QByteArray &value) { m_authorizations[api] = value; }
    QByteArray authorization(Api api) const { return m_authorizations.value(api); }
    /// The Authorization header of all requests to the connection string's hosts, for a reverse
    /// proxy. A v3 token then has a header of its own.
    void setProxyAuthorization(const QByteArray &value) { m_proxyAuthorization = value; }
    QByteArray basicAuthorization() const; ///< that of v2 or a proxy; empty: neither has one
    void replaceBasicAuthorization(const QByteArray &value); ///< of those that have one
    void allowWrites() { m_isReadOnly = false; }
    void countRegistrations(qsizetype added) { m_registrations += added; }

    /// Whether this tier has a free connection to the node.
    bool isFree(const QUrl &endpoint, const HttpRequest &request, int tier) const;
    void take(const QUrl &endpoint, const HttpRequest &request, int tier);
    void release(const QUrl &endpoint, const HttpRequest &request, int tier);

    std::unique_ptr<Exchange> send(const QUrl &endpoint, const HttpRequest &request);
    /// On a connection that no request of send() can hold up.
    std::unique_ptr<Exchange> ask(const QUrl &endpoint, const HttpRequest &request);
    /// On a connection that carries only streams.
    std::unique_ptr<Exchange> stream(const QUrl &endpoint, const HttpRequest &request);

    enum class Scope {
        Probes, ///< the connections of ask(); behind a balancer, others lead to other members
        All,
    };
    /// A request that began at `started` has failed. Later requests use new connections, and a
    /// name's next address, because these may lead to another member. Running requests go on.
    ///
    /// Does nothing if the connections were replaced since `started`. After a burst, it acts only
    /// twice a second: a cluster without quorum has no use for TLS handshakes.
    void reconnect(const QUrl &endpoint, Scope scope, BootClock::time_point started);

    void closeAll();

private:
    struct Addressed
    {
        HttpRequest request;
        QByteArray authorization;
    };
    struct Reconnects
    {
        std::array<BootClock::time_point, 2> last{}; ///< by Scope
        BootClock::time_point paidUntil{};
    };

    bool hasProxyPassword(const QUrl &endpoint) const;
    CredentialGate::Secret secretIn(const QUrl &endpoint, const HttpRequest &request) const;
    Addressed addressed(const QUrl &endpoint, HttpRequest request, bool isProbe) const;
    bool needsOwnClient(const QUrl &endpoint, const HttpRequest &request) const;
    std::unique_ptr<Exchange> exchange(const QUrl &endpoint, const HttpRequest &request,
                                       std::optional<GrpcNodes::Kind> kind);
    std::unique_ptr<Exchange> transmit(const QUrl &endpoint, const Addressed &addressed,
                                       std::optional<GrpcNodes::Kind> kind);

    const bool m_hasUser; ///< else there are no credentials
    CredentialGate m_gate;
    bool m_isReadOnly;
    Route m_route;
    QByteArray m_pathPrefix;
    QList<QUrl> m_hosts; ///< of the connection string
    QMap<Api, QByteArray> m_authorizations;
    QByteArray m_proxyAuthorization;
    QHash<QUrl, std::array<int, tiers>> m_inFlight;
    QHash<QUrl, Reconnects> m_reconnects;
    std::map<QUrl, IdleSockets> m_idle;
    std::map<QUrl, ManagerPool> m_managers;
    std::map<QUrl, ManagerPool> m_streamManagers;
    qsizetype m_registrations = 0;
    GrpcNodes m_grpc;
};

} // namespace EtcdRegistry
