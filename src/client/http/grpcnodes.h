// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "base/bootclock.h"
#include "http/exchange.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QPointer>
#include <QUrl>

#include <array>
#include <chrono>
#include <memory>
#include <optional>

namespace EtcdRegistry {

class Http2Connection;
class Route;
struct HttpRequest;

/// Knows which nodes speak gRPC, and has the connections to them. A node that has not shown it yet
/// is asked; whoever answers otherwise gets its requests by HTTP/1.1 and is asked again after a
/// minute. Built without libnghttp2, nobody speaks it.
class GrpcNodes : public QObject
{
    Q_OBJECT
public:
    /// wire: the only way to go; none: whichever a node knows.
    GrpcNodes(std::optional<Wire> wire, Route &route);
    ~GrpcNodes() override;

    /// Whether the next call to the node goes by gRPC.
    bool isTried(const QUrl &endpoint) const;
    bool isSpokenBy(const QUrl &endpoint) const;        ///< it has shown that
    QString whyNotSpokenBy(const QUrl &endpoint) const; ///< empty: not known

    /// Calls share a connection to the node with others of their kind, and wait for no other.
    enum class Kind { Short, Large, Probe };
    static constexpr int callsAtOnce = 256; ///< of one node: etcd refuses some of 20,000
    std::unique_ptr<Exchange> call(const QUrl &endpoint, const HttpRequest &request,
                                   const QByteArray &authorization, Kind kind);
    /// A call that goes on, on a connection that it shares with other streams only.
    std::unique_ptr<Exchange> stream(const QUrl &endpoint, const HttpRequest &request,
                                     const QByteArray &authorization);
    /// Opens no further stream on a connection that existed at this time, as it may be dead.
    void retireStreams(const QUrl &endpoint, BootClock::time_point openedBy);

    /// Later calls of this kind, or all later calls and streams, open new connections.
    void retire(const QUrl &endpoint, std::optional<Kind> kind = {});
    /// Tries gRPC with the next call, although it has failed lately. False: `wire` rules it out.
    bool tryAgain(const QUrl &endpoint);
    /// Tries gRPC again if this call to the gateway fails before any has succeeded. The node
    /// may have no gateway, and have refused gRPC only because it was down.
    void watchFallback(const QUrl &endpoint, Exchange &call);
    /// Whether the node was reached but turned gRPC away, and its gateway has not worked either.
    bool mayLackGateway(const QUrl &endpoint) const;

    void closeAll();

private:
    struct Node
    {
        std::array<QPointer<Http2Connection>, 3> connections; ///< by Kind
        QPointer<Http2Connection> streams;
        BootClock::time_point streamsOpened;
        bool speaks = false;
        bool hasCalled = false;  ///< on a connection of Kind::Short
        bool hasGateway = false; ///< a call to it has succeeded since gRPC last did
        bool hasRefused = false; ///< the last attempt at gRPC reached it, and failed
        QString whyNot;
        QDeadlineTimer othersUntil{0}; ///< until then its requests go by HTTP/1.1
    };

    Http2Connection *connectTo(const QUrl &endpoint);

    std::optional<Wire> m_wire;

    Route &m_route;
    QHash<QUrl, Node> m_nodes;
};

} // namespace EtcdRegistry
