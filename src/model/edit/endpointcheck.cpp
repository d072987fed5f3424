// SPDX-License-Identifier: MIT
#include "model/edit/endpointcheck.h"

#include "base/address.h"
#include "base/plaintext.h"
#include "base/version.h"
#include "etcd/protobuf.h"
#include "http/exchange.h"
#include "http/grpc.h"
#include "http/grpcnodes.h"
#include "http/http.h"
#include "http/http1response.h"
#include "http/route.h"

#include <QTcpSocket>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {
namespace {

constexpr qint64 maxHealthResponse = 4096; ///< bytes
// The body is read only because servers log an error if the connection closes before it is sent.
constexpr qint64 maxCheckBody = 64 << 10; ///< bytes
constexpr auto maxCheckBodyTime = 100ms;

/// The result of a connection that has failed.
CheckResult resultOfError(const QAbstractSocket &socket)
{
    using enum QAbstractSocket::SocketError;
    // These say nothing about the server. A SOCKS proxy closes the connection if it can't reach it.
    const QList inconclusive{
        ProxyConnectionRefusedError, ProxyNotFoundError, ProxyAuthenticationRequiredError,
        SslHandshakeFailedError,     SslInternalError,   SocketResourceError};
    return {.reach = inconclusive.contains(socket.error()) ? Reach::Unknown : Reach::Unreachable,
            .detail = socket.errorString()};
}

std::pair<GrpcHealth, QString> grpcHealthIn(Exchange &call)
{
    using enum GrpcHealth;
    constexpr int notFound = 5, unimplemented = 12, unavailable = 14;
    if (call.grpcStatus() == notFound)
        return {Unknown, EndpointChecker::tr("the health service has no status for the whole "
                                             "server: the empty name is not registered")};
    if (const int status = call.grpcStatus().value_or(0); status != 0) {
        const QString message = QUrl::fromPercentEncoding(call.header("grpc-message"));
        return {status == unimplemented ? NoHealthService
                : status == unavailable ? NotServing
                                        : Unknown,
                quotable(u"grpc-status %1 %2"_s.arg(QString::number(status), message))};
    }
    if (const std::optional<Error> failure = call.failure())
        return {NoAnswer, failure->code == Error::Code::NotServed ? u"HTTP %1"_s.arg(call.status())
                                                                  : failure->detail};
    QByteArray body(call.bytesAvailable(), Qt::Uninitialized);
    call.read(body.data(), body.size());
    qint64 status = 0;
    ProtobufReader field(QByteArrayView(body).sliced(Grpc::prefixSize));
    while (field.next())
        status = field.number() == 1 ? field.integer() : status;
    if (field.isBroken() || body.size() > maxHealthResponse)
        return {NoAnswer, EndpointChecker::tr("invalid response")};
    return {status == 1 ? Serving : NotServing, EndpointChecker::tr("the server reports %1")
                                                    .arg(status == 1   ? "SERVING"_L1
                                                         : status == 2 ? "NOT_SERVING"_L1
                                                                       : "UNKNOWN"_L1)};
}

CheckResult resultOfHealth(GrpcHealth health, const QString &detail)
{
    const bool isDown = health == GrpcHealth::NotServing || health == GrpcHealth::NoAnswer;
    return {.reach = health == GrpcHealth::Serving ? Reach::Reachable
                     : isDown                      ? Reach::Unreachable
                                                   : Reach::Unknown,
            .detail = detail,
            .grpc = health};
}

/// One check, which owns its connections and deletes itself.
class RunningCheck : public QObject
{
public:
    RunningCheck(Route &route, EndpointChecker::Report report, QObject *context)
        : QObject(context)
        , m_route(route)
        , m_report(std::move(report))
    {}

    /// `result` counts unless another one is known by then.
    void endAfter(std::chrono::milliseconds time, const CheckResult &result)
    {
        auto *timer = new QTimer(this); // a single shot would wake the process after the check
        connect(timer, &QTimer::timeout, this, [this, result] {
            m_isOverdue = true;
            end(result);
        });
        timer->setTimerType(Qt::PreciseTimer);
        timer->start(time);
    }

    /// Without a path, it only connects.
    void request(const QUrl &target, const QString &path)
    {
        QTcpSocket *socket = m_route.newSocket(target, this);
        socket->setReadBufferSize(maxCheckBody);
        connect(socket, &QTcpSocket::errorOccurred, this, [this, socket] {
            read(*socket);
            end(resultOfError(*socket));
        });
        connect(socket, &QTcpSocket::readyRead, this, [this, socket] { read(*socket); });
        connect(socket, &QTcpSocket::connected, this, [=, this] {
            // If nobody listens on a local port, a socket may get it, and connect to itself.
            if (socket->localPort() == socket->peerPort()
                && socket->localAddress() == socket->peerAddress())
                return end({Reach::Unreachable, EndpointChecker::tr("Connection refused")});
            m_hasConnected = true;
            if (path.isEmpty())
                return end({Reach::Reachable, EndpointChecker::tr("connected")});
            const QUrl url(target.toString() + path);
            socket->write(
                "GET "
                + url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority | QUrl::RemoveFragment)
                + " HTTP/1.1\r\nHost: " + url.authority(QUrl::FullyEncoded).toLatin1()
                + "\r\nUser-Agent: " + userAgent + "\r\nAccept: */*\r\nConnection: close\r\n\r\n");
        });
        m_route.connect(*socket, target);
    }

    void callHealthService(const QUrl &target)
    {
        auto *grpc = new GrpcNodes(Wire::Grpc, m_route);
        grpc->setParent(this);
        Exchange *call = grpc->call(target, {.grpcMethod = "/grpc.health.v1.Health/Check"}, {},
                                    GrpcNodes::Kind::Probe)
                             .release();
        if (!call)
            return end({.detail = grpc->whyNotSpokenBy(target)});
        call->setParent(this);
        const auto *socket = grpc->findChild<QTcpSocket *>();
        connect(socket, &QTcpSocket::connected, this, [this] { m_hasConnected = true; });
        connect(socket, &QTcpSocket::errorOccurred, this, [this, socket] {
            m_isInconclusive = resultOfError(*socket).reach == Reach::Unknown;
        });
        connect(call, &Exchange::progressed, this, [this, call] {
            if (call->bytesAvailable() > maxHealthResponse) {
                call->abort();
                end(resultOfHealth(GrpcHealth::NoAnswer, EndpointChecker::tr("invalid response")));
            }
        });
        connect(call, &Exchange::finished, this, [=, this] { judge(*call, target); });
    }

private:
    /// Qt 6.4's own client would take an interim response, such as 103, for the final one.
    void read(QTcpSocket &socket)
    {
        if (m_hasEnded || socket.bytesAvailable() == 0)
            return;
        QByteArray body;
        m_response.parse(socket.readAll(), body);
        m_bodySize += body.size();
        if (const int status = m_response.status(); status != 0 && !m_result) {
            m_result = {status < 400 ? Reach::Reachable : Reach::Unreachable,
                        u"HTTP %1"_s.arg(status), status};
            endAfter(maxCheckBodyTime, {});
        }
        if (m_response.isComplete() || m_response.isInvalid() || m_bodySize > maxCheckBody)
            end({Reach::Unreachable, EndpointChecker::tr("the response is not HTTP/1")});
    }

    void judge(Exchange &call, QUrl target)
    {
        const auto [health, detail] = grpcHealthIn(call);
        const CheckResult result =
            resultOfHealth(m_isInconclusive ? GrpcHealth::Unknown : health, detail);
        const bool hasResponded = call.status() != 0 || call.grpcStatus();
        if (hasResponded)
            m_result.reset();
        if (hasResponded || !m_hasConnected || usesTls(target))
            return end(result);
        // An address without a scheme does not show whether the server needs TLS.
        m_result = result;
        m_isInconclusive = false;
        target.setScheme(u"https"_s);
        callHealthService(target);
    }

    void end(const CheckResult &otherwise)
    {
        if (std::exchange(m_hasEnded, true))
            return;
        CheckResult result = m_result.value_or(otherwise);
        result.detail = plainLine(result.detail);
        result.isRefused = !m_hasConnected && !m_isOverdue;
        // Queued, because a socket must not be deleted within its own signal.
        const auto report = [this, result, report = m_report] {
            delete this;
            report(result);
        };
        QMetaObject::invokeMethod(parent(), report, Qt::QueuedConnection);
    }

    Route &m_route;
    const EndpointChecker::Report m_report;
    std::optional<CheckResult> m_result; ///< known before the check ends
    Http1Response m_response;
    qint64 m_bodySize = 0;
    bool m_hasConnected = false;
    bool m_isInconclusive = false; ///< the socket's error says nothing about the server
    bool m_isOverdue = false;
    bool m_hasEnded = false;
};

} // namespace

EndpointKind CheckMethod::endpointKind() const
{
    return isGrpc               ? EndpointKind::Grpc
           : httpPath.isEmpty() ? EndpointKind::First
                                : EndpointKind::Http;
}

bool CheckMethod::isValidPath(const QString &path)
{
    return path.startsWith(u'/') && QUrl("http://host"_L1 + path, QUrl::StrictMode).isValid();
}

EndpointChecker::EndpointChecker(const ConnectionString &connection)
{
    ConnectionString way;
    way.proxy = connection.proxy;
    way.tunnel = connection.tunnel;
    way.isDirect = connection.isDirect;
    m_route = std::make_unique<Route>(way);
    m_route->acceptAnyCertificate();
}

EndpointChecker::~EndpointChecker() = default;

QFuture<Result<quint16>> EndpointChecker::open()
{
    return m_route->open();
}

void EndpointChecker::check(const QUrl &target, const CheckMethod &method,
                            std::chrono::milliseconds timeLimit, QObject *context,
                            const Report &report)
{
    auto *running = new RunningCheck(*m_route, report, context);
    running->endAfter(timeLimit, {.reach = Reach::Unreachable,
                                  .detail = timeoutText(timeLimit),
                                  .grpc = method.isGrpc ? GrpcHealth::NoAnswer : GrpcHealth()});
    if (method.isGrpc)
        return running->callHealthService(target);
    QUrl endpoint = target;
    if (method.httpPath.isEmpty()) // no TLS handshake
        endpoint.setScheme(u"http"_s);
    running->request(endpoint, method.httpPath);
}

QString EndpointChecker::timeoutText(std::chrono::milliseconds timeLimit)
{
    return tr("no response within %1 s").arg(std::chrono::duration<double>(timeLimit).count());
}

} // namespace EtcdRegistry
