// SPDX-License-Identifier: MIT
#include "http/http1exchange.h"

#include "base/address.h"
#include "http/brokenconnection.h"
#include "http/route.h"

#include <QCoreApplication>
#include <QSslSocket>

#include <algorithm>
#include <cstring>

namespace EtcdRegistry {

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
                : QCoreApplication::translate(
                    "Transport",
                    "the server may require https:// before the host, or serve gRPC only");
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

Error Http1Exchange::socketFailure() const
{
    return BrokenConnection{.reason = m_socket->errorString(),
                            .certificateError = m_tlsDetail,
                            .encrypted = m_encrypted,
                            .usesTls = usesTls(m_endpoint),
                            .usesHttpProxy = m_socket->proxy().type() == QNetworkProxy::HttpProxy,
                            .isFresh = m_isFresh,
                            .wasConnected = m_isConnected,
                            .wasClosed =
                                m_socket->error() == QAbstractSocket::RemoteHostClosedError,
                            .hasResponded = m_response.hasBegun()}
        .diagnosis();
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
