// SPDX-License-Identifier: MIT
#include "http/route.h"

#include "base/ready.h"
#include "base/userfile.h"
#include "http/tlsfiles.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QNetworkAccessManager>
#include <QNetworkProxyFactory>
#include <QNetworkReply>
#include <QSslCertificate>
#include <QSslSocket>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto looksEach = 1s;

static bool isSecure(const QUrl &url)
{
    return url.scheme() == "https"_L1;
}

static quint16 portOf(const QUrl &endpoint)
{
    return quint16(endpoint.port(isSecure(endpoint) ? 443 : 80));
}

Route::Route(const ConnectionString &connection)
    : m_connection(connection)
    , m_isSecure(std::ranges::any_of(connection.endpoints, isSecure) || connection.requiresTls()
                 || isSecure(connection.discovery) || connection.discovery.scheme() == "srv"_L1)
    , m_tunnel(connection.tunnel.isEmpty() ? nullptr : SshTunnel::through(connection.tunnel))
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
    ++m_readings;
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
    if (m_connection.requiresTls() && !std::ranges::all_of(m_connection.endpoints, isSecure)) {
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

QFuture<Result<void>> Route::open()
{
    return m_tunnel ? m_tunnel->open() : ready(Result<void>());
}

QNetworkProxy Route::proxyTo(const QUrl &endpoint) const
{
    if (m_tunnel)
        return m_tunnel->proxy();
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

void Route::setUp(QNetworkAccessManager &network) const
{
    /// Makes Qt read through a buffer, too. Without a proxy it reads the head of an answer byte by
    /// byte, with a system call for each. DefaultProxy, which Qt uses anyway, counts as one.
    class Proxies : public QNetworkProxyFactory
    {
    public:
        explicit Proxies(const Route &route)
            : m_route(route)
        {}
        QList<QNetworkProxy> queryProxy(const QNetworkProxyQuery &query) override
        {
            return {m_route.proxyTo(query.url())};
        }

    private:
        const Route &m_route;
    };
    network.setAutoDeleteReplies(false);
    network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    network.setProxyFactory(new Proxies(*this)); // which takes ownership
}

void Route::setUp(QNetworkRequest &request)
{
    if (!isSecure(request.url()))
        return;
    readFilesIfChanged();
    if (m_tls && *m_tls)
        request.setSslConfiguration(**m_tls);
    request.setPeerVerifyName(m_connection.serverName);
}

void Route::watch(QNetworkReply &reply) const
{
    QObject::connect(&reply, &QNetworkReply::sslErrors, &reply,
                     [this, &reply](const QList<QSslError> &errors) {
                         if (isTrusted(reply.sslConfiguration().peerCertificate(), errors))
                             reply.ignoreSslErrors(errors);
                     });
}

QTcpSocket *Route::newSocket(const QUrl &endpoint, QObject *parent,
                             const QList<QByteArray> &protocols)
{
    if (!isSecure(endpoint))
        return new QTcpSocket(parent);
    readFilesIfChanged();
    auto *socket = new QSslSocket(parent);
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

void Route::connect(QTcpSocket &socket, const QUrl &endpoint, QIODevice::OpenMode mode) const
{
    socket.setProxy(proxyTo(endpoint));
    if (auto *secure = qobject_cast<QSslSocket *>(&socket))
        secure->connectToHostEncrypted(endpoint.host(), portOf(endpoint), m_connection.serverName,
                                       mode);
    else
        socket.connectToHost(endpoint.host(), portOf(endpoint), mode);
}

} // namespace EtcdRegistry
