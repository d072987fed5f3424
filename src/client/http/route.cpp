// SPDX-License-Identifier: MIT
#include "http/route.h"

#include "base/address.h"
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
    Result<QSslConfiguration> tls = tlsConfiguration(m_connection, m_passphrase);
    if (m_tls && *m_tls && !tls)
        return;
    if (tls) {
        QSslConfiguration configuration = *tls;
        // A resumed session would skip the check of the server's certificate.
        configuration.setSslOption(QSsl::SslOptionDisableSessionSharing, true);
        m_hasAnchor =
            !m_connection.caFile.isEmpty()
            && !std::ranges::all_of(configuration.caCertificates(), &QSslCertificate::isSelfSigned);
        tls = configuration;
    }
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
    // DefaultProxy is the application's. Unless the program has chosen one, Qt takes the system's.
    if (m_connection.proxy.isEmpty()
        && (m_connection.isDirect || QNetworkProxyFactory::usesSystemConfiguration()))
        return QNetworkProxy::NoProxy;
    QNetworkProxy proxy = QNetworkProxy::DefaultProxy;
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
    if (m_acceptsAnyCertificate)
        tls.setPeerVerifyMode(QSslSocket::VerifyNone);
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

/// The proxy that a socket would choose for DefaultProxy.
static QNetworkProxy applicationProxy(const QString &host, quint16 port)
{
    return QNetworkProxyFactory::proxyForQuery(QNetworkProxyQuery(host, port)).value(0);
}

bool Route::usesProxy(const QUrl &endpoint) const
{
    const QNetworkProxy proxy = proxyTo(endpoint);
    return (proxy.type() == QNetworkProxy::DefaultProxy
                ? applicationProxy(endpoint.host(), portOf(endpoint))
                : proxy)
               .type()
           != QNetworkProxy::NoProxy;
}

std::shared_ptr<Addresses> Route::addressesOf(const QUrl &endpoint)
{
    if (isUnixSocket(endpoint) || !QHostAddress(endpoint.host()).isNull()
        || m_connection.usesKubernetes() || usesProxy(endpoint))
        return {};
    std::shared_ptr<Addresses> &addresses = m_addresses[endpoint.authority()];
    if (!addresses)
        addresses = std::make_shared<Addresses>();
    return addresses;
}

std::optional<QFuture<Result<quint16>>> Route::forwardTo(const QUrl &endpoint) const
{
    if (!m_connection.usesKubernetes())
        return {};
    if (endpoint == m_connection.endpoints.value(0))
        return m_tunnel->port(m_timeouts.loginDeadline({}));
    return ready(
        Result<quint16>(Error{.detail = QCoreApplication::translate(
                                  "Transport", "the port-forward leads to only one member")}));
}

QString Route::serverNameOf(const QUrl &endpoint) const
{
    return m_connection.serverName.isEmpty() ? originOf(endpoint).host() : m_connection.serverName;
}

Route::Destination Route::destination(const QUrl &endpoint, const QString &host, quint16 port)
{
    Destination found{.proxy = proxyTo(endpoint)};
    found.origin.setScheme(endpoint.scheme());
    found.origin.setHost(host);
    found.origin.setPort(port);
    // Where it leads to no proxy, DefaultProxy is better. With NoProxy, Qt reads each response's
    // head with one system call per byte, which triples the cost of a heartbeat.
    if (found.proxy.type() == QNetworkProxy::NoProxy) {
        const QNetworkProxyQuery tagged(host, port, endpoint.scheme());
        if (applicationProxy(host, port).type() == QNetworkProxy::NoProxy
            && QNetworkProxyFactory::proxyForQuery(tagged).value(0).type()
                   == QNetworkProxy::NoProxy)
            found.proxy = QNetworkProxy::DefaultProxy;
    } else if (found.proxy.type() == QNetworkProxy::DefaultProxy) {
        const QNetworkProxy chosen = applicationProxy(host, port);
        if (chosen.type() != QNetworkProxy::NoProxy && host != endpoint.host())
            found.proxy = QNetworkProxy::NoProxy; // there is none for the name
        else if (chosen.type() != QNetworkProxy::NoProxy && chosen.isTransparentProxy())
            found.proxy = chosen;
    }
    if (found.proxy.type() == QNetworkProxy::HttpProxy
        || found.proxy.type() == QNetworkProxy::Socks5Proxy) {
        // With this capability, Qt refuses an address of another family than the proxy's own.
        QNetworkProxy::Capabilities capabilities = QNetworkProxy::TunnelingCapability;
        capabilities.setFlag(QNetworkProxy::HostNameLookupCapability, QHostAddress(host).isNull());
        found.proxy.setCapabilities(capabilities);
    }
    if (usesTls(endpoint)) {
        readFilesIfChanged();
        found.tls = m_tls && *m_tls ? **m_tls : QSslConfiguration::defaultConfiguration();
        found.serverName = serverNameOf(endpoint);
        found.needsOwnManager = !m_connection.pin.isEmpty() || m_hasAnchor;
    }
    return found;
}

void Route::connect(QTcpSocket &socket, const QUrl &endpoint)
{
    measureHandshakes(socket, endpoint);
    socket.setProxy(proxyTo(endpoint));
    auto *secure = qobject_cast<QSslSocket *>(&socket);
    std::shared_ptr<Addresses> addresses = addressesOf(endpoint);
    const std::optional<Dialer::LocalPort> forward = forwardTo(endpoint);
    if (!addresses && !forward && !isUnixSocket(endpoint)) {
        if (secure)
            secure->connectToHostEncrypted(endpoint.host(), portOf(endpoint),
                                           m_connection.serverName);
        else
            socket.connectToHost(endpoint.host(), portOf(endpoint));
        return;
    }
    if (!addresses)
        addresses = std::make_shared<Addresses>();
    if (!secure)
        return static_cast<DialedSocket<QTcpSocket> &>(socket).dial(endpoint, addresses, forward);
    secure->setPeerVerifyName(serverNameOf(endpoint));
    static_cast<DialedSocket<QSslSocket> *>(secure)->dial(endpoint, addresses, forward);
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
