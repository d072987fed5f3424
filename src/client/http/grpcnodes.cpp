// SPDX-License-Identifier: MIT
#include "http/grpcnodes.h"

#include "base/address.h"
#include "http/http.h"
#include "http/http2connection.h"
#include "http/route.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto untilAskedAgain = 60s;
constexpr auto untilTriedAgain = 1s; ///< a node that did not answer at all

GrpcNodes::GrpcNodes(std::optional<Wire> wire, Route &route)
    : m_wire(wire)
    , m_route(route)
{}

GrpcNodes::~GrpcNodes()
{
    closeAll();
}

bool GrpcNodes::isTried(const QUrl &endpoint) const
{
    if (m_wire)
        return m_wire == Wire::Grpc;
    return m_nodes.value(endpoint).othersUntil.hasExpired();
}

bool GrpcNodes::isSpokenBy(const QUrl &endpoint) const
{
    return m_nodes.value(endpoint).speaks;
}

QString GrpcNodes::whyNotSpokenBy(const QUrl &endpoint) const
{
    return m_nodes.value(endpoint).whyNot;
}

std::unique_ptr<Exchange> GrpcNodes::call(const QUrl &endpoint, const HttpRequest &request,
                                          const QByteArray &authorization, Kind kind)
{
    QPointer<Http2Connection> &connection = m_nodes[endpoint].connections[size_t(kind)];
    if (connection && !connection->takesCalls())
        connection->retire();
    if (!connection || !connection->takesCalls()) {
        if (kind == Kind::Short && std::exchange(m_nodes[endpoint].hasCalled, true))
            m_route.noteLostConnection(endpoint);
        connection = connectTo(endpoint);
    }
    return connection->call(request, authorization,
                            request.grpcGoesOn ? Http2Connection::Answer::FirstMessage
                                               : Http2Connection::Answer::Message);
}

std::unique_ptr<Exchange> GrpcNodes::stream(const QUrl &endpoint, const HttpRequest &request,
                                            const QByteArray &authorization)
{
    Node &node = m_nodes[endpoint];
    if (!node.streams || !node.streams->takesCalls() || node.streams->isFull()) {
        node.streams = connectTo(endpoint);
        node.streamsOpened = BootClock::now();
    }
    return node.streams->call(request, authorization, Http2Connection::Answer::Stream);
}

void GrpcNodes::retireStreams(const QUrl &endpoint, BootClock::time_point openedBy)
{
    if (const Node node = m_nodes.value(endpoint); node.streams && node.streamsOpened <= openedBy)
        node.streams->retire();
}

void GrpcNodes::retire(const QUrl &endpoint, std::optional<Kind> kind)
{
    const Node node = m_nodes.value(endpoint);
    for (size_t i = 0; i < node.connections.size(); ++i) {
        if (node.connections[i] && (!kind || kind == Kind(i)))
            node.connections[i]->retire();
    }
    if (node.streams && !kind)
        node.streams->retire();
}

bool GrpcNodes::tryAgain(const QUrl &endpoint)
{
    m_nodes[endpoint].othersUntil = QDeadlineTimer(0);
    return !m_wire;
}

void GrpcNodes::watchFallback(const QUrl &endpoint, Exchange &call)
{
    if (m_nodes.value(endpoint).hasGateway)
        return;
    connect(&call, &Exchange::finished, this, [this, endpoint, &call] {
        if (call.status() == 200)
            m_nodes[endpoint].hasGateway = true;
        else if (!m_nodes.value(endpoint).hasGateway)
            tryAgain(endpoint);
    });
}

bool GrpcNodes::mayLackGateway(const QUrl &endpoint) const
{
    const Node node = m_nodes.value(endpoint);
    return !m_wire && node.hasRefused && !node.hasGateway;
}

Http2Connection *GrpcNodes::connectTo(const QUrl &endpoint)
{
    // Only a plain HTTP/1.1 server may refuse HTTP/2 by silence; over TLS, ALPN tells. In all other
    // cases a late greeting is left to the timeouts of the calls.
    const Timeouts &timeouts = m_route.timeouts();
    const bool mayStaySilent = !m_wire && !usesTls(endpoint) && !isSpokenBy(endpoint);
    const auto quarter = std::min<Timeouts::Duration>(timeouts.attempt(endpoint) / 4, 2500ms);
    const auto greeting = mayStaySilent ? std::max(quarter, timeouts.travel(endpoint) / 2)
                                        : timeouts.loginDeadline(endpoint);
    auto *connection = new Http2Connection(endpoint, m_route, greeting, isSpokenBy(endpoint), this);
    connect(connection, &Http2Connection::answered, this, [this, endpoint] {
        Node &node = m_nodes[endpoint];
        node.speaks = true;
        node.hasGateway = node.hasRefused = false;
        node.whyNot.clear();
        node.othersUntil = QDeadlineTimer(0);
    });
    connect(connection, &Http2Connection::refused, this,
            [this, endpoint](const QString &why, bool hasAnswered) {
                Node &node = m_nodes[endpoint];
                const bool isKnown = std::exchange(node.speaks, false); // it may be shutting down
                node.hasRefused = hasAnswered;
                node.whyNot = why;
                node.othersUntil =
                    QDeadlineTimer(hasAnswered && !isKnown ? untilAskedAgain : untilTriedAgain);
            });
    return connection;
}

void GrpcNodes::closeAll()
{
    for (Http2Connection *connection :
         findChildren<Http2Connection *>(Qt::FindDirectChildrenOnly)) {
        connection->setParent(nullptr);
        connection->close();
        if (!connection->isTelling()) // "later" may never come, as at the end of a thread
            delete connection;
    }
    m_nodes.clear();
}

} // namespace EtcdRegistry
