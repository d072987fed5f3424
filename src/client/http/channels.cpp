// SPDX-License-Identifier: MIT
#include "http/channels.h"

#include "http/attempt.h"
#include "http/replyexchange.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

// Qt opens six connections to a host, and a seventh request's timer would run while it queues.
// The sixth is kept for requests that have to end `within` a time.
constexpr int inFlightPerNetwork = 5;

Channels::Channels(const ConnectionString &connection)
    : m_isReadOnly(connection.readOnly)
    , m_route(connection)
    , m_grpc(connection.wire, connection.timeout, m_route)
{
    makeNetworks();
}

void Channels::makeNetworks()
{
    m_readings = m_route.readings();
    m_networks = std::make_unique<Networks>();
    for (QNetworkAccessManager &network : *m_networks)
        m_route.setUp(network);
}

/// After certificates were renewed, all managers are new: the former ones finish their requests.
void Channels::renewNetworks()
{
    if (m_readings != m_route.readings()) {
        std::erase_if(m_former, [](const auto &each) { return each.first.hasExpired(); });
        m_former.emplace_back(QDeadlineTimer(2 * Attempt::longestTime), std::move(m_networks));
        m_streamNetworks.clear();
        makeNetworks();
    }
}

QNetworkAccessManager &Channels::network(int index)
{
    renewNetworks();
    return (*m_networks)[size_t(index)];
}

/// Each manager costs a thread, so streams share one up to Qt's six connections.
std::shared_ptr<QNetworkAccessManager> Channels::streamNetwork()
{
    renewNetworks();
    std::erase_if(m_streamNetworks, [](const auto &each) { return each.expired(); });
    for (const auto &each : m_streamNetworks) {
        if (each.use_count() <= inFlightPerNetwork)
            return each.lock();
    }
    auto network = std::make_shared<QNetworkAccessManager>();
    m_route.setUp(*network);
    m_streamNetworks.emplace_back(network);
    return network;
}

std::optional<Error> Channels::objection(const HttpRequest &request) const
{
    if (m_isReadOnly && request.isWrite())
        return Error{.code = Error::Code::ReadOnly};
    return m_route.fault();
}

/// Requests by gRPC share few connections, and are counted as the first network's.
bool Channels::isFree(const QUrl &endpoint, const HttpRequest &request, int network) const
{
    const bool isUrgent = request.within > 0ms;
    const int inFlight = m_inFlight.value(endpoint)[size_t(network)];
    if (request.grpcMethod.isEmpty() || !m_grpc.isSpokenBy(endpoint))
        return inFlight < inFlightPerNetwork + isUrgent;
    constexpr int keptForUrgent = 16;
    return network == 0 && inFlight < GrpcNodes::callsAtOnce - (isUrgent ? 0 : keptForUrgent);
}

/// Sends the request by HTTP/1.1. own: the manager of a stream; null: that with the index.
std::unique_ptr<Exchange> Channels::reply(const QUrl &endpoint, const HttpRequest &request,
                                          int index, std::shared_ptr<QNetworkAccessManager> own)
{
    QNetworkRequest head(endpoint.resolved(QUrl::fromEncoded(request.path)));
    m_route.setUp(head);
    // HTTP/1.1 with TLS, too, so that what was measured without TLS holds for both.
    head.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    head.setRawHeader("User-Agent", userAgent);
    // etcd compresses nothing, and another server's compressed answer could become huge here.
    head.setRawHeader("Accept-Encoding", "identity");
    // Without this header etcd takes a request through its gateway for one of the user whom the
    // server's certificate names.
    head.setRawHeader("Accept", "application/json");
    if (!request.body.isEmpty())
        head.setHeader(QNetworkRequest::ContentTypeHeader, request.contentType);
    if (request.withLogin && !authorization(request.api()).isEmpty())
        head.setRawHeader("Authorization", authorization(request.api()));
    if (const qsizetype colon = request.header.indexOf(": "); colon > 0)
        head.setRawHeader(request.header.left(colon), request.header.mid(colon + 2));
    QNetworkAccessManager &network = own ? *own : this->network(index);
    QNetworkReply *reply = network.sendCustomRequest(head, request.method, request.body);
    m_route.watch(*reply);
    return std::make_unique<ReplyExchange>(reply, std::move(own));
}

std::unique_ptr<Exchange> Channels::exchange(const QUrl &endpoint, const HttpRequest &request,
                                             int network, GrpcNodes::Kind kind)
{
    if (!request.grpcMethod.isEmpty() && m_grpc.isTried(endpoint))
        return m_grpc.call(endpoint, request, authorization(request.api()), kind);
    return reply(endpoint, request, network);
}

std::unique_ptr<Exchange> Channels::send(const QUrl &endpoint, const HttpRequest &request,
                                         int network)
{
    const auto kind = request.large ? GrpcNodes::Kind::Large : GrpcNodes::Kind::Short;
    return exchange(endpoint, request, network, kind);
}

std::unique_ptr<Exchange> Channels::ask(const QUrl &endpoint, const HttpRequest &request)
{
    return exchange(endpoint, request, probes, GrpcNodes::Kind::Probe);
}

std::unique_ptr<Exchange> Channels::stream(const QUrl &endpoint, const HttpRequest &request)
{
    if (!request.grpcMethod.isEmpty() && m_grpc.isTried(endpoint))
        return m_grpc.stream(endpoint, request, authorization(request.api()));
    return reply(endpoint, request, 0, streamNetwork());
}

Pipeline &Channels::pipeline(const QUrl &endpoint)
{
    return m_pipelines.try_emplace(endpoint, endpoint, m_route).first->second;
}

void Channels::closeAll()
{
    m_pipelines.clear();
    m_grpc.closeAll();
    m_inFlight.clear();
}

} // namespace EtcdRegistry
