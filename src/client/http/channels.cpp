// SPDX-License-Identifier: MIT
#include "http/channels.h"

#include "base/address.h"
#include "base/log.h"
#include "http/http1exchange.h"
#include "http/http1request.h"
#include "http/probingexchange.h"
#include "http/replyexchange.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr int inFlightPerTier = 5; ///< and one more for requests that have to end `within` a time

Channels::Channels(const ConnectionString &connection, const Classifier &classifier)
    : m_hasUser(!connection.user.isEmpty())
    , m_gate(classifier)
    , m_isReadOnly(connection.readOnly)
    , m_route(connection)
    , m_pathPrefix(QUrl::toPercentEncoding(connection.path, "/:"))
    , m_hosts(connection.possibleEndpoints())
    , m_grpc(connection.wire, m_route)
{}

std::optional<Error> Channels::objection(const HttpRequest &request) const
{
    if (m_isReadOnly && request.isWrite())
        return Error{.code = Error::Code::ReadOnly};
    return m_route.fault();
}

/// Requests by gRPC share few connections, and are counted as the first tier's. v2 heartbeats are
/// not counted: Heartbeats limits them, and on a slow cluster they would starve all others.
bool Channels::isFree(const QUrl &endpoint, const HttpRequest &request, int tier) const
{
    if (request.frequent)
        return true;
    const bool isUrgent = request.within > 0ms;
    const int inFlight = m_inFlight.value(endpoint)[size_t(tier)];
    if (request.grpcMethod.isEmpty() || !m_grpc.isSpokenBy(endpoint))
        return inFlight < inFlightPerTier + isUrgent;
    constexpr int keptForUrgent = 16;
    return tier == 0 && inFlight < GrpcNodes::callsAtOnce - (isUrgent ? 0 : keptForUrgent);
}

void Channels::take(const QUrl &endpoint, const HttpRequest &request, int tier)
{
    if (!request.frequent)
        ++m_inFlight[endpoint][size_t(tier)];
}

void Channels::release(const QUrl &endpoint, const HttpRequest &request, int tier)
{
    if (!request.frequent)
        --m_inFlight[endpoint][size_t(tier)];
}

static void appendHeader(HttpRequest &request, const QByteArray &line)
{
    request.header += request.header.isEmpty() ? line : QByteArray("\r\n" + line);
}

void Channels::observe(const QUrl &endpoint, const HttpRequest &request,
                       const Result<HttpReply> &result)
{
    if (!result)
        m_gate.noteFailure(endpoint);
    else if (m_hasUser)
        m_gate.observe(request, *result);
}

QByteArray Channels::basicAuthorization() const
{
    return m_proxyAuthorization.isEmpty() ? authorization(Api::V2) : m_proxyAuthorization;
}

void Channels::replaceBasicAuthorization(const QByteArray &value)
{
    for (QByteArray *each : {&m_authorizations[Api::V2], &m_proxyAuthorization}) {
        if (!each->isEmpty())
            *each = value;
    }
}

bool Channels::hasProxyPassword(const QUrl &endpoint) const
{
    return !m_proxyAuthorization.isEmpty() && m_hosts.contains(endpoint);
}

CredentialGate::Secret Channels::secretIn(const QUrl &endpoint, const HttpRequest &request) const
{
    using enum CredentialGate::Secret;
    if (!m_hasUser)
        return None;
    if (request.effect == Effect::Login || hasProxyPassword(endpoint))
        return Password;
    if (!request.withLogin || authorization(request.api()).isEmpty())
        return None;
    return request.api() == Api::V2 ? Password : Token;
}

/// Adds the credentials, and what a reverse proxy at the endpoint needs. Addresses from the member
/// list lead to etcd itself.
Channels::Addressed Channels::addressed(const QUrl &endpoint, HttpRequest request,
                                        bool isProbe) const
{
    QByteArray login = request.withLogin ? authorization(request.api()) : QByteArray();
    const bool isProxied = !m_pathPrefix.isEmpty() || !m_proxyAuthorization.isEmpty();
    if (!isProxied || !m_hosts.contains(endpoint))
        return {std::move(request), login};
    request.path.prepend(m_pathPrefix);
    if (request.api() == Api::V3)
        request.grpcMethod.prepend(m_pathPrefix);
    if (!m_proxyAuthorization.isEmpty() && !isProbe) {
        if (request.api() == Api::V3 && !login.isEmpty())
            appendHeader(request, "Grpc-Metadata-token: " + login);
        request.withLogin = true;
        login = m_proxyAuthorization;
    }
    return {std::move(request), login};
}

/// Qt has no Unix sockets before 6.8, and takes several times the CPU for each request.
bool Channels::needsOwnClient(const QUrl &endpoint, const HttpRequest &request) const
{
    return isUnixSocket(endpoint) || (request.frequent && m_registrations > maxManagedRegistrations)
           || !ReplyExchange::preservesPath(request.path)
           || m_route.sendsInterimResponses(endpoint);
}

/// kind: none for a stream.
std::unique_ptr<Exchange> Channels::exchange(const QUrl &endpoint, const HttpRequest &request,
                                             std::optional<GrpcNodes::Kind> kind)
{
    const CredentialGate::Secret secret = secretIn(endpoint, request);
    // A reverse proxy's challenge is seen only in HTTP/1.1.
    const auto isGrpc = [=, this, mayBeGrpc = !request.grpcMethod.isEmpty()] {
        return mayBeGrpc && m_grpc.isTried(endpoint) && !hasProxyPassword(endpoint);
    };
    if (secret == CredentialGate::Secret::None || m_gate.admits(endpoint, secret, isGrpc()))
        return transmit(endpoint, addressed(endpoint, request, false), kind);

    const auto probe = [=, this] {
        return transmit(endpoint, addressed(endpoint, m_gate.probe(isGrpc()), true),
                        kind.value_or(GrpcNodes::Kind::Probe));
    };
    const auto judge = [=, this](const Result<HttpReply> &result) -> std::optional<Error> {
        if (result)
            m_gate.observe(m_gate.probe(false), *result);
        if (m_gate.admits(endpoint, secret, isGrpc()))
            return {};
        if (request.api() == Api::V3 && !isGrpc()) // see GrpcNodes::watchFallback()
            m_grpc.tryAgain(endpoint);
        return m_gate.refusal(endpoint, result);
    };
    return std::make_unique<ProbingExchange>(endpoint, probe, judge, [=, this] {
        return transmit(endpoint, addressed(endpoint, request, false), kind);
    });
}

std::unique_ptr<Exchange> Channels::transmit(const QUrl &endpoint, const Addressed &addressed,
                                             std::optional<GrpcNodes::Kind> kind)
{
    const auto &[sent, login] = addressed;
    if (!sent.grpcMethod.isEmpty() && m_grpc.isTried(endpoint)) {
        return kind ? m_grpc.call(endpoint, sent, login, *kind)
                    : m_grpc.stream(endpoint, sent, login);
    }
    std::unique_ptr<Exchange> http1;
    if (needsOwnClient(endpoint, sent)) {
        http1 = std::make_unique<Http1Exchange>(endpoint, http1Request(endpoint, sent, login),
                                                m_route, kind ? &m_idle[endpoint] : nullptr);
    } else {
        ManagerPool &pool =
            kind ? m_managers[endpoint]
                 : m_streamManagers.try_emplace(endpoint, ManagerPool::Use::Streams).first->second;
        http1 = std::make_unique<ReplyExchange>(endpoint, sent, login, m_route, pool);
    }
    if (!sent.grpcMethod.isEmpty())
        m_grpc.watchFallback(endpoint, *http1);
    return http1;
}

std::unique_ptr<Exchange> Channels::send(const QUrl &endpoint, const HttpRequest &request)
{
    return exchange(endpoint, request,
                    request.large ? GrpcNodes::Kind::Large : GrpcNodes::Kind::Short);
}

std::unique_ptr<Exchange> Channels::ask(const QUrl &endpoint, const HttpRequest &request)
{
    return exchange(endpoint, request, GrpcNodes::Kind::Probe);
}

std::unique_ptr<Exchange> Channels::stream(const QUrl &endpoint, const HttpRequest &request)
{
    return exchange(endpoint, request, std::nullopt);
}

void Channels::reconnect(const QUrl &endpoint, Scope scope, BootClock::time_point started)
{
    constexpr auto cost = 500ms;
    constexpr auto credit = 8 * cost;
    const auto now = BootClock::now();
    Reconnects &reconnects = m_reconnects[endpoint];
    if (started < reconnects.last[size_t(scope)] || reconnects.paidUntil > now + credit)
        return;
    reconnects.paidUntil = std::max(reconnects.paidUntil, now) + cost;
    reconnects.last[size_t(scope)] = reconnects.last[size_t(Scope::Probes)] = now;

    qCDebug(logTransport) << "reconnecting to" << endpoint;
    m_route.useNextAddress(endpoint);
    m_route.noteLostConnection(endpoint);
    m_idle.erase(endpoint);
    m_managers.erase(endpoint);
    m_streamManagers.erase(endpoint);
    if (scope == Scope::Probes)
        return m_grpc.retire(endpoint, GrpcNodes::Kind::Probe);
    m_grpc.retire(endpoint);
}

void Channels::closeAll()
{
    m_managers.clear();
    m_streamManagers.clear();
    m_idle.clear();
    m_grpc.closeAll();
    m_inFlight.clear();
}

} // namespace EtcdRegistry
