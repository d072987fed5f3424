// SPDX-License-Identifier: MIT
#include "http/http1exchange.h"

#include "base/version.h"
#include "http/http.h"
#include "http/route.h"

#include <QCoreApplication>
#include <QSslSocket>
#include <QStringBuilder>

#include <algorithm>
#include <cstring>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QByteArray http1Request(const QUrl &endpoint, const HttpRequest &request,
                        const QByteArray &authorization)
{
    // Without Accept, etcd takes a gateway request for one of the user whom the server's
    // certificate names. etcd compresses nothing, and nothing here would decompress.
    QByteArray head = request.method % ' ' % request.path % " HTTP/1.1\r\nHost: "
                      % originOf(endpoint).authority(QUrl::FullyEncoded).toLatin1()
                      % "\r\nUser-Agent: " % userAgent
                      % "\r\nAccept: application/json\r\nAccept-Encoding: identity\r\n";
    if (!request.body.isEmpty())
        head += "Content-Type: " % request.contentType % "\r\n";
    if (request.method != "GET")
        head += "Content-Length: " % QByteArray::number(request.body.size()) % "\r\n";
    if (!authorization.isEmpty())
        head += "Authorization: " % authorization % "\r\n";
    if (!request.header.isEmpty())
        head += request.header % "\r\n";
    return head % "\r\n" % request.body;
}

Http1Exchange::Http1Exchange(const QUrl &endpoint, QByteArray request, Route &route,
                             IdleSockets *idle)
    : m_endpoint(endpoint)
    , m_request(std::move(request))
    , m_idle(idle)
    , m_socket(idle ? idle->take() : nullptr)
    , m_isFresh(!m_socket)
    , m_isConnected(!m_isFresh)
{
    if (m_isFresh)
        m_socket.reset(route.newSocket(endpoint, nullptr));
    connect(m_socket.get(), &QTcpSocket::readyRead, this, &Http1Exchange::receive);
    connect(m_socket.get(), &QTcpSocket::errorOccurred, this, &Http1Exchange::lost,
            Qt::QueuedConnection);
    m_isFresh ? open(route) : send();
}

Http1Exchange::~Http1Exchange() = default;

void Http1Exchange::open(Route &route)
{
    auto *secure = qobject_cast<QSslSocket *>(m_socket.get());
    connect(m_socket.get(), &QTcpSocket::connected, this, [this, secure] {
        m_isConnected = true;
        m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
        if (!secure)
            send();
    });
    if (secure) {
        connect(secure, &QSslSocket::sslErrors, this, [this](const QList<QSslError> &errors) {
            m_tlsDetail = errors.first().errorString();
        });
        connect(secure, &QSslSocket::encrypted, this, [this] {
            m_encrypted.start();
            m_tlsDetail.clear();
            m_socket->write(m_request);
        });
    }
    m_socket->setReadBufferSize(readAhead);
    route.connect(*m_socket, m_endpoint);
}

void Http1Exchange::send()
{
    m_socket->write(m_request);
    m_socket->flush();
}

void Http1Exchange::abort()
{
    m_socket.reset();
    m_body.clear();
}

qint64 Http1Exchange::read(char *to, qint64 most)
{
    const qsizetype size = std::min<qint64>(most, m_body.size());
    std::memcpy(to, m_body.constData(), size_t(size));
    m_body.remove(0, size);
    return size;
}

void Http1Exchange::receive()
{
    if (!m_socket || !m_socket->isReadable())
        return;
    m_response.parse(m_socket->readAll(), m_body);
    if (status() > 0) {
        const QPointer self(this);
        Q_EMIT progressed();
        if (!self || !m_socket)
            return;
    }
    if (m_response.isComplete()) {
        finish({});
    } else if (m_response.isInvalid()) {
        const QString why =
            status() > 0 || usesTls(m_endpoint)
                ? QCoreApplication::translate("Transport", "invalid HTTP response")
                : QCoreApplication::translate("Transport",
                                              "the server may require https, or serve gRPC only");
        finish(Error{.code = Error::Code::Unreachable, .detail = why});
    }
}

void Http1Exchange::lost()
{
    const QPointer self(this);
    receive(); // what came before
    if (!self || !m_socket)
        return;
    const bool isClosed = m_socket->error() == QAbstractSocket::RemoteHostClosedError;
    if (isClosed)
        m_response.endOfInput();
    if (m_response.isComplete())
        return finish({});
    m_wasDropped = !m_response.hasBegun() && m_isConnected && (isClosed || !m_isFresh);
    if (m_wasDropped && !m_isFresh && m_idle) // the others are as old
        m_idle->clear();
    finish(socketFailure());
}

/// Certificates and protocols can be the cause only on a new connection that has reached the node.
Error Http1Exchange::socketFailure() const
{
    const QAbstractSocket::SocketError error = m_socket->error();
    const bool isClosed = error == QAbstractSocket::RemoteHostClosedError;
    QString why = isClosed ? QCoreApplication::translate("Transport", "Connection closed")
                           : m_socket->errorString();
    Error::Code code = Error::Code::Unreachable;
    QString hint = u"%1"_s;
    if (m_response.hasBegun()) {
        why = QCoreApplication::translate("Transport", "the response was truncated");
    } else if (!m_isConnected && m_socket->proxy().type() == QNetworkProxy::HttpProxy) {
        hint = QCoreApplication::translate("Transport", "the proxy opened no connection: %1");
    } else if (!m_isFresh || !m_isConnected) {
        // Qt's text says all that is known.
    } else if (!usesTls(m_endpoint)) {
        if (isClosed)
            hint = QCoreApplication::translate(
                "Transport", "the server may require https, or serve gRPC only: %1");
    } else if (!m_encrypted.isValid()) {
        code = Error::Code::Tls;
        if (!m_tlsDetail.isEmpty())
            why = m_tlsDetail;
        else if (isClosed || why.contains("wrong version number"_L1))
            hint =
                QCoreApplication::translate("Transport", "the server may be using plain http: %1");
    } else if (!isClosed || !m_encrypted.hasExpired(200)) {
        // With TLS 1.3 a node refuses a missing or wrong client certificate right after the
        // handshake, by an alert; the connection may be closed before that arrives.
        code = Error::Code::Tls;
        hint = QCoreApplication::translate(
            "Transport",
            "the node closed the connection; it may require a different client certificate: %1");
    }
    return {.code = code, .detail = hint.arg(why)};
}

void Http1Exchange::finish(std::optional<Error> failure)
{
    m_failure = std::move(failure);
    m_socket->disconnect(this);
    if (!m_failure && m_idle && m_response.keepsConnection() && m_socket->bytesToWrite() == 0)
        m_idle->add(std::move(m_socket));
    m_socket.reset();
    Q_EMIT finished();
}

} // namespace EtcdRegistry
