// SPDX-License-Identifier: MIT
#include "http/route.h"

#include "base/ready.h"
#include "base/userfile.h"
#include "http/dialedsocket.h"
#include "http/tlsfiles.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QNetworkProxyFactory>
#include <QPromise>
#include <QSslCertificate>
#include <QSslSocket>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto looksEach = 1s;

static quint16 portOf(const QUrl &endpoint)
{
    return quint16(endpoint.port(usesTls(endpoint) ? 443 : 80));
}

Route::Route(const ConnectionString &connection)
    : m_connection(connection)
    , m_isSecure(std::ranges::any_of(connection.endpoints, usesTls) || connection.requiresTls()
                 || usesTls(connection.discovery) || connection.discovery.scheme() == "srv"_L1)
    , m_tunnel(Tunnel::of(connection))
    , m_timeouts(connection)
{
    readFilesIfChanged();
}

/// Reads the files of certificates if they have changed. While they don't fit each other, as one of
/// them is still to be renewed, those of before serve on.
void Route::readFilesIfChanged()
{
    if (!m_isSecure || !m_nextLook.hasExpired())
        return;
    m_nextLook.setRemainingTime(looksEach);
    QList<QDateTime> written;
    for (const QString &file : {m_connection.caFile, m_connection.certFile, m_connection.keyFile})
        written.append(file.isEmpty() ? QDateTime() : QFileInfo(expandedPath(file)).lastModified());
    if (m_tls && written == m_written)
        return;
    const Result<QSslConfiguration> tls = tlsConfiguration(m_connection, m_passphrase);
    if (m_tls && *m_tls && !tls)
        return;
    m_tls = tls;
    m_written = written;
}

void Route::unlock(const QString &passphrase)
{
    m_passphrase = passphrase;
    m_tls.reset();
    m_nextLook.setRemainingTime(0);
    readFilesIfChanged();
}

std::optional<Error> Route::fault() const
{
    // parse() rejects this, but a program may have set the fields itself.
    if (m_connection.requiresTls() && !std::ranges::all_of(m_connection.endpoints, usesTls)) {
        return Error{
            .code = Error::Code::InvalidArgument,
            .detail = QCoreApplication::translate(
                "Route",
                "TLS options need https: use https for every host, or remove the options.")};
    }
    return m_tls && !*m_tls ? std::optional(m_tls->error()) : std::nullopt;
}

bool Route::hasCertificate() const
{
    return m_tls && *m_tls && !(*m_tls)->localCertificate().isNull();
}

QString Route::commonName() const
{
    return hasCertificate()
               ? (*m_tls)->localCertificate().subjectInfo(QSslCertificate::CommonName).value(0)
               : QString();
}

QFuture<Result<quint16>> Route::open()
{
    const auto limit =
        m_connection.usesKubernetes() ? m_timeouts.loginDeadline({}) : m_timeouts.deadline({});
    return m_tunnel ? m_tunnel->open(limit) : ready(Result<quint16>(0));
}

QNetworkProxy Route::proxyTo(const QUrl &endpoint) const
{
    if (m_connection.usesKubernetes())
        return QNetworkProxy::NoProxy;
    if (m_tunnel)
        return {QNetworkProxy::Socks5Proxy, u"127.0.0.1"_s, m_tunnel->socksPort()};
    QNetworkProxy proxy = QNetworkProxy::DefaultProxy; // that of the application
    if (m_connection.proxy == "system"_L1) {
        const QNetworkProxy found =
            QNetworkProxyFactory::systemProxyForQuery(QNetworkProxyQuery(endpoint)).value(0);
        if (found.type() != QNetworkProxy::NoProxy)
            proxy = found;
    } else if (const QUrl given(m_connection.proxy); !given.isEmpty()) {
        const auto type =
            given.scheme() == "socks5"_L1 ? QNetworkProxy::Socks5Proxy : QNetworkProxy::HttpProxy;
        proxy = QNetworkProxy(type, given.host(), quint16(given.port()));
    }
    if (proxy.type() == QNetworkProxy::HttpProxy) // always by CONNECT: else it may keep answers
        proxy.setCapabilities(QNetworkProxy::TunnelingCapability
                              | QNetworkProxy::HostNameLookupCapability);
    return proxy;
}

/// Whether the options pin or ca accept a server certificate despite these errors.
bool Route::isTrusted(const QSslCertificate &certificate, const QList<QSslError> &errors) const
{
    return (!m_connection.pin.isEmpty()
            && certificate.digest(QCryptographicHash::Sha256) == m_connection.pin)
           || (!m_connection.caFile.isEmpty() && m_tls && *m_tls
               && endsAtTrustAnchor(errors, certificate, (*m_tls)->caCertificates()));
}

QTcpSocket *Route::newSocket(const QUrl &endpoint, QObject *parent,
                             const QList<QByteArray> &protocols)
{
    if (!usesTls(endpoint))
        return new DialedSocket<QTcpSocket>(parent);
    readFilesIfChanged();
    auto *socket = new DialedSocket<QSslSocket>(parent);
    QSslConfiguration tls = m_tls && *m_tls ? **m_tls : socket->sslConfiguration();
    tls.setAllowedNextProtocols(protocols);
    socket->setSslConfiguration(tls);
    QObject::connect(socket, &QSslSocket::sslErrors, socket,
                     [this, socket](const QList<QSslError> &errors) {
                         if (isTrusted(socket->peerCertificate(), errors))
                             socket->ignoreSslErrors(errors);
                     });
    return socket;
}

void Route::measureHandshakes(QTcpSocket &socket, const QUrl &endpoint)
{
    const auto began = std::make_shared<BootClock::time_point>(BootClock::now());
    if (m_connection.usesKubernetes()) // the wait for kubectl is no round trip
        QObject::connect(&socket, &QTcpSocket::connected, &socket,
                         [began] { *began = BootClock::now(); });
    const auto measure = [this, endpoint, began] {
        const auto now = BootClock::now();
        const auto took = now - std::exchange(*began, now);
        m_timeouts.handshakeTook(endpoint, std::chrono::duration_cast<Timeouts::Duration>(took),
                                 now);
    };
    QObject::connect(&socket, &QTcpSocket::connected, &socket, measure);
    if (auto *secure = qobject_cast<QSslSocket *>(&socket))
        QObject::connect(secure, &QSslSocket::encrypted, secure, measure);
}

/// Whether the host is a name that this machine resolves, and not a proxy.
static bool isResolvedHere(const QUrl &endpoint, const QNetworkProxy &proxy)
{
    if (!QHostAddress(endpoint.host()).isNull() || proxy.type() != QNetworkProxy::DefaultProxy)
        return false;
    const QNetworkProxyQuery query(endpoint.host(), portOf(endpoint));
    return QNetworkProxyFactory::proxyForQuery(query).value(0).type() == QNetworkProxy::NoProxy;
}

void Route::connect(QTcpSocket &socket, const QUrl &endpoint, QIODevice::OpenMode mode)
{
    measureHandshakes(socket, endpoint);
    socket.setProxy(proxyTo(endpoint));
    auto *secure = qobject_cast<QSslSocket *>(&socket);
    if (!m_connection.usesKubernetes() && !isUnixSocket(endpoint)
        && !isResolvedHere(endpoint, socket.proxy())) {
        if (secure)
            secure->connectToHostEncrypted(endpoint.host(), portOf(endpoint),
                                           m_connection.serverName, mode);
        else
            socket.connectToHost(endpoint.host(), portOf(endpoint), mode);
        return;
    }
    std::shared_ptr<Addresses> &addresses = m_addresses[endpoint.authority()];
    if (!addresses)
        addresses = std::make_shared<Addresses>();
    std::optional<Dialer::LocalPort> forward;
    if (m_connection.usesKubernetes()) {
        forward = endpoint == m_connection.endpoints.value(0)
                      ? m_tunnel->port(m_timeouts.loginDeadline({}))
                      : ready(Result<quint16>(
                          Error{.detail = QCoreApplication::translate(
                                    "Transport", "the port-forward leads to only one member")}));
    }
    if (!secure)
        return static_cast<DialedSocket<QTcpSocket> &>(socket).dial(endpoint, addresses, forward,
                                                                    mode);
    secure->setPeerVerifyName(m_connection.serverName.isEmpty() ? originOf(endpoint).host()
                                                                : m_connection.serverName);
    static_cast<DialedSocket<QSslSocket> *>(secure)->dial(endpoint, addresses, forward, mode);
}

QFuture<Result<void>> Route::tryToConnect(const QUrl &endpoint, std::chrono::milliseconds limit,
                                          QObject *context)
{
    auto *socket = new DialedSocket<QTcpSocket>(context);
    const auto promise = std::make_shared<QPromise<Result<void>>>();
    promise->start();
    const auto end = [=](const QString &why) {
        if (promise->future().isFinished())
            return;
        socket->deleteLater();
        promise->addResult(why.isEmpty() ? Result<void>()
                                         : Error{.code = Error::Code::Unreachable,
                                                 .endpoint = endpoint.toString(),
                                                 .detail = why});
        promise->finish();
    };
    QObject::connect(socket, &QTcpSocket::connected, socket, [end] { end({}); });
    QObject::connect(socket, &QTcpSocket::errorOccurred, socket,
                     [end, socket] { end(socket->errorString()); });
    QTimer::singleShot(limit, socket,
                       [end] { end(QCoreApplication::translate("Transport", "timed out")); });
    connect(*socket, endpoint);
    return promise->future();
}

void Route::useNextAddress(const QUrl &endpoint)
{
    if (m_tunnel && endpoint == m_connection.endpoints.value(0))
        m_tunnel->check(m_connection.timeout * 3 / 2);
    if (const auto addresses = m_addresses.value(endpoint.authority()))
        addresses->rotate();
}

} // namespace EtcdRegistry
