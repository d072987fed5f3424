// SPDX-License-Identifier: MIT
#pragma once

#include "http/grpcnodes.h"
#include "http/http.h"
#include "http/pipeline.h"
#include "http/route.h"

#include <QHash>
#include <QMap>
#include <QNetworkAccessManager>

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace EtcdRegistry {

class Exchange;

/// The open connections to the nodes, through which all requests leave: by gRPC to nodes that speak
/// it, else by HTTP/1.1. Knows which node has one free; whom to ask is Transport's to decide. Lives
/// in the thread that made it.
class Channels
{
public:
    /// Qt opens six connections to a host for each manager. A manager is used where those before it
    /// have no free connection to the node.
    static constexpr int networks = 6;

    explicit Channels(const ConnectionString &connection);

    /// Why the request must not leave: a file of certificates is unusable, or the connection is
    /// read-only.
    std::optional<Error> objection(const HttpRequest &request) const;

    Route &route() { return m_route; }
    GrpcNodes &grpc() { return m_grpc; }
    const GrpcNodes &grpc() const { return m_grpc; }

    /// What requests that carry the login have in their Authorization header.
    void setAuthorization(Api api, const QByteArray &value) { m_authorizations[api] = value; }
    QByteArray authorization(Api api) const { return m_authorizations.value(api); }
    void allowWrites() { m_isReadOnly = false; }

    /// Whether this network has a free connection to the node.
    bool isFree(const QUrl &endpoint, const HttpRequest &request, int network) const;
    void take(const QUrl &endpoint, int network) { ++m_inFlight[endpoint][size_t(network)]; }
    void release(const QUrl &endpoint, int network) { --m_inFlight[endpoint][size_t(network)]; }

    std::unique_ptr<Exchange> send(const QUrl &endpoint, const HttpRequest &request, int network);
    /// On a connection that no request of send() can hold up.
    std::unique_ptr<Exchange> ask(const QUrl &endpoint, const HttpRequest &request);
    /// On a connection that carries only streams.
    std::unique_ptr<Exchange> stream(const QUrl &endpoint, const HttpRequest &request);
    /// For requests that are HttpRequest::frequent.
    Pipeline &pipeline(const QUrl &endpoint);

    void closeAll();

private:
    /// One more than `networks`: the last is for ask().
    using Networks = std::array<QNetworkAccessManager, networks + 1>;
    static constexpr int probes = networks;

    void makeNetworks();
    void renewNetworks();
    std::shared_ptr<QNetworkAccessManager> streamNetwork();
    QNetworkAccessManager &network(int index);
    std::unique_ptr<Exchange> exchange(const QUrl &endpoint, const HttpRequest &request,
                                       int network, GrpcNodes::Kind kind);
    std::unique_ptr<Exchange> reply(const QUrl &endpoint, const HttpRequest &request, int index,
                                    std::shared_ptr<QNetworkAccessManager> own = nullptr);

    bool m_isReadOnly;
    Route m_route;
    QMap<Api, QByteArray> m_authorizations;
    std::vector<std::weak_ptr<QNetworkAccessManager>> m_streamNetworks; ///< owned by their streams
    std::unique_ptr<Networks> m_networks;
    int m_readings = 0; ///< Route::readings() when they were made
    std::vector<std::pair<QDeadlineTimer, std::unique_ptr<Networks>>> m_former;
    QHash<QUrl, std::array<int, networks>> m_inFlight;
    std::map<QUrl, Pipeline> m_pipelines;
    GrpcNodes m_grpc;
};

} // namespace EtcdRegistry
