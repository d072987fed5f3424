// SPDX-License-Identifier: MIT
#include "model/edit/probe.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/version.h"
#include "http/http.h"
#include "http/route.h"

#include <QElapsedTimer>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QTcpSocket>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QUrl Probe::targetOf(const Instance &instance, EndpointKind kind)
{
    QUrl address = endpointFor(instance, kind);
    if (address.isEmpty()) // a wildcard host still works on the instance's own machine
        address = QUrl(instance.url.contains("://"_L1) ? instance.url : "//"_L1 + instance.host);
    const QString scheme = address.scheme();
    const bool isSecure = scheme == "https"_L1 || scheme == "grpcs"_L1 || scheme == "wss"_L1;
    const int port = address.port(scheme == "https"_L1 ? 443 : scheme == "http"_L1 ? 80 : 0);
    const QStringList notTcp{u"udp"_s, u"quic"_s, u"kcp"_s, u"unix"_s};
    if (address.host().isEmpty() || port <= 0 || notTcp.contains(scheme))
        return {};
    QUrl target;
    target.setScheme(isSecure ? u"https"_s : u"http"_s);
    target.setHost(address.host());
    target.setPort(port);
    return target;
}

Probe::Probe(const ConnectionString &connection, QList<InstancePtr> instances, QString path,
             QObject *parent)
    : QObject(parent)
    , m_instances(std::move(instances))
    , m_path(std::move(path))
    , m_isOutsideCluster(connection.usesKubernetes())
{
    ConnectionString way;
    way.proxy = connection.proxy;
    way.tunnel = connection.tunnel;
    m_route = std::make_unique<Route>(way);
    m_route->open() | then(this, [this](const Result<quint16> &opened) {
        if (!opened)
            m_routeError = opened.error().message();
        if (m_instances.isEmpty())
            Q_EMIT finished();
        while (m_next < std::min<qsizetype>(maxInFlight, m_instances.size()))
            startNext();
    });
}

Probe::~Probe() = default;

bool Probe::isValidPath(const QString &path)
{
    return path.startsWith(u'/') && QUrl("http://host"_L1 + path, QUrl::StrictMode).isValid();
}

bool Probe::isLocalFailure(const QAbstractSocket &socket)
{
    // A SOCKS proxy closes the connection if it can't reach the target.
    const QAbstractSocket::SocketError error = socket.error();
    return error == QAbstractSocket::ProxyConnectionRefusedError
           || error == QAbstractSocket::ProxyNotFoundError
           || error == QAbstractSocket::ProxyAuthenticationRequiredError
           || error == QAbstractSocket::SslHandshakeFailedError
           || error == QAbstractSocket::SslInternalError;
}

void Probe::startNext()
{
    const qsizetype index = m_next++;
    auto *attempt = new QObject(this);
    QElapsedTimer clock;
    clock.start();
    const QUrl target = targetOf(*m_instances[index], m_isGrpc           ? EndpointKind::Grpc
                                                      : m_path.isEmpty() ? EndpointKind::First
                                                                         : EndpointKind::Http);
    const auto isReported = std::make_shared<bool>(false);
    const auto report = [=, this](Reach reach, QString detail, int httpStatus,
                                  GrpcHealth grpc = GrpcHealth::Unknown) {
        if (std::exchange(*isReported, true))
            return;
        if (target.isValid() && target != targetOf(*m_instances[index], EndpointKind::First))
            detail = tr("%1 at %2").arg(detail, target.authority());
        if (m_isOutsideCluster && reach == Reach::Unreachable)
            detail = tr("%1 (checked from outside Kubernetes)").arg(detail);
        const ProbeResult result{m_instances[index],
                                 reach,
                                 plainLine(detail),
                                 httpStatus,
                                 std::chrono::milliseconds(clock.elapsed()),
                                 grpc};
        QTimer::singleShot(0, this, [=, this] { // not within a signal of the socket
            delete attempt;
            if (m_next < m_instances.size())
                startNext();
            Q_EMIT checked(index, result);
            if (++m_done == m_instances.size())
                Q_EMIT finished();
        });
    };
    if (!m_routeError.isEmpty())
        return report(Reach::Unknown, m_routeError, 0);
    if (!target.isValid())
        return report(Reach::Unknown, tr("it has no TCP address"), 0);
    if (!m_path.isEmpty() && !isValidPath(m_path))
        return report(Reach::Unknown, tr("the path is invalid"), 0);
    QTimer::singleShot(timeLimit, attempt, [this, report] {
        report(Reach::Unreachable, tr("no response within %1 s").arg(timeLimit.count()), 0,
               m_isGrpc ? GrpcHealth::NoAnswer : GrpcHealth::Unknown);
    });
    if (m_isGrpc) {
        const auto judge = [report](GrpcHealth health, const QString &detail) {
            const bool isDown = health == GrpcHealth::NotServing || health == GrpcHealth::NoAnswer;
            report(health == GrpcHealth::Serving ? Reach::Reachable
                   : isDown                      ? Reach::Unreachable
                                                 : Reach::Unknown,
                   detail, 0, health);
        };
        return checkGrpcHealth(target, *m_route, attempt, judge);
    }
    m_path.isEmpty() ? connectTo(target, attempt, report) : get(target, attempt, report);
}

void Probe::connectTo(const QUrl &target, QObject *attempt, const Report &report) const
{
    auto *socket = new QTcpSocket(attempt);
    connect(socket, &QTcpSocket::connected, attempt,
            [report] { report(Reach::Reachable, tr("connected"), 0); });
    connect(socket, &QTcpSocket::errorOccurred, attempt, [=] {
        report(isLocalFailure(*socket) ? Reach::Unknown : Reach::Unreachable, socket->errorString(),
               0);
    });
    socket->setProxy(m_route->proxyTo(target));
    socket->connectToHost(target.host(), quint16(target.port()));
}

void Probe::get(const QUrl &target, QObject *attempt, const Report &report) const
{
    auto *network = new QNetworkAccessManager(attempt); // its own, so that no request is queued
    network->setProxy(m_route->proxyTo(target));
    network->setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    QNetworkRequest request(QUrl(target.toString() + m_path));
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    request.setRawHeader("User-Agent", userAgent);
    QNetworkReply *reply = network->get(request);
    reply->setReadBufferSize(1024);
    const auto judge = [reply, report] {
        const int status = reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
        const QNetworkReply::NetworkError error = reply->error();
        const bool isOurs = error == QNetworkReply::ProxyConnectionRefusedError
                            || error == QNetworkReply::ProxyNotFoundError
                            || error == QNetworkReply::ProxyAuthenticationRequiredError
                            || error == QNetworkReply::SslHandshakeFailedError;
        if (status >= 200 && !isOurs)
            report(status < 400 ? Reach::Reachable : Reach::Unreachable, u"HTTP %1"_s.arg(status),
                   status);
        else if (reply->isFinished())
            report(isOurs ? Reach::Unknown : Reach::Unreachable, reply->errorString(), 0);
    };
    connect(reply, &QNetworkReply::metaDataChanged, attempt, judge);
    connect(reply, &QNetworkReply::finished, attempt, judge);
}

QString reachText(Reach reach)
{
    return reach == Reach::Reachable     ? Probe::tr("Reachable")
           : reach == Reach::Unreachable ? Probe::tr("Registered but not reachable")
                                         : Probe::tr("Not checked");
}

QString ProbeResult::verdict() const
{
    return grpc == GrpcHealth::Serving           ? Probe::tr("Serving")
           : grpc == GrpcHealth::NotServing      ? Probe::tr("Not serving")
           : grpc == GrpcHealth::NoHealthService ? Probe::tr("No health service")
           : grpc == GrpcHealth::NoAnswer        ? Probe::tr("No answer")
                                                 : reachText(reach);
}

} // namespace EtcdRegistry
