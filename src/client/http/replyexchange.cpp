// SPDX-License-Identifier: MIT
#include "http/replyexchange.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

ReplyExchange::ReplyExchange(QNetworkReply *reply, std::shared_ptr<QNetworkAccessManager> own)
    : m_own(std::move(own))
    , m_reply(reply)
{
    m_reply->setParent(this);
    m_reply->setReadBufferSize(readAhead);
    connect(m_reply, &QNetworkReply::metaDataChanged, this, &Exchange::progressed);
    connect(m_reply, &QNetworkReply::readyRead, this, &Exchange::progressed);
    connect(m_reply, &QNetworkReply::finished, this, &Exchange::finished);
    connect(m_reply, &QNetworkReply::socketStartedConnecting, this, [this] { m_isFresh = true; });
    connect(m_reply, &QNetworkReply::requestSent, this, [this] { ++m_timesSent; });
    connect(m_reply, &QNetworkReply::encrypted, this, [this] {
        m_encrypted.start();
        m_tlsDetail.clear();
    });
    connect(m_reply, &QNetworkReply::sslErrors, this,
            [this](const QList<QSslError> &errors) { m_tlsDetail = errors.first().errorString(); });
}

ReplyExchange::~ReplyExchange()
{
    ReplyExchange::abort();
    // The reply has to go before its network: that one's thread may wait for the reply (to send a
    // body again) while the destructor of the network waits, for five seconds, for that thread.
    delete m_reply;
}

void ReplyExchange::abort()
{
    m_reply->disconnect(this);
    // Not abort(): it records an error, and Qt warns if its thread then delivers another. This only
    // closes the device; deleting the reply ends the request.
    m_reply->QNetworkReply::close();
}

int ReplyExchange::status() const
{
    return m_reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
}

qint64 ReplyExchange::length() const
{
    return m_reply->header(QNetworkRequest::ContentLengthHeader).toLongLong();
}

qint64 ReplyExchange::bytesAvailable() const
{
    return m_reply->isOpen() ? m_reply->bytesAvailable() : 0; // it closes when the request fails
}

qint64 ReplyExchange::read(char *to, qint64 most)
{
    const qint64 read = m_reply->isOpen() ? std::max<qint64>(m_reply->read(to, most), 0) : 0;
    m_read += read;
    return read;
}

std::optional<Error> ReplyExchange::failure() const
{
    const QNetworkReply::NetworkError error = m_reply->error();
    // Qt takes an answer for whole that broke off after its head had been read.
    const bool isWhole = m_read + bytesAvailable() >= length();
    // Errors from 201 on are Qt's names for HTTP statuses. Those below are about the connection;
    // they may come with a status, too, when the answer broke off.
    if (status() > 0 && isWhole && (error == QNetworkReply::NoError || error > 200))
        return {};
    Error failure{
        .code = Error::Code::Unreachable,
        .detail = isWhole ? m_reply->errorString()
                          : QCoreApplication::translate("Transport", "the response was truncated")};
    if (status() > 0)
        return failure;
    if (m_reply->url().scheme() == "https"_L1) {
        blameTls(failure);
    } else if (m_isFresh && error == QNetworkReply::RemoteHostClosedError) {
        failure.detail = QCoreApplication::translate(
                             "Transport", "the server may require https, or serve gRPC only: %1")
                             .arg(failure.detail);
    }
    return failure;
}

/// Turns the failure into one of TLS, with a hint, if certificates or protocols may be the cause.
/// That is so only on a new connection: a node may close the others at any time.
void ReplyExchange::blameTls(Error &failure) const
{
    const QNetworkReply::NetworkError error = m_reply->error();
    const bool isClosed = error == QNetworkReply::RemoteHostClosedError;
    const bool isHandshake = error == QNetworkReply::SslHandshakeFailedError
                             || (isClosed && m_isFresh && !m_encrypted.isValid());
    // With TLS 1.3 a node refuses a missing or wrong client certificate right after the handshake,
    // by an alert; the connection may be closed before that arrives.
    const bool isRefusal = error == QNetworkReply::UnknownNetworkError
                           || (isClosed && m_encrypted.isValid() && !m_encrypted.hasExpired(200));
    if (!isHandshake && !(m_isFresh && isRefusal))
        return;
    QString hint = u"%1"_s;
    if (!isHandshake) {
        hint = QCoreApplication::translate(
            "Transport",
            "the node closed the connection; it may require a different client certificate: %1");
    } else if (!m_tlsDetail.isEmpty()) {
        failure.detail = m_tlsDetail;
    } else if (isClosed || failure.detail.contains("wrong version number"_L1)) {
        hint = QCoreApplication::translate("Transport", "the server may be using plain http: %1");
    }
    failure.code = Error::Code::Tls;
    failure.detail = hint.arg(failure.detail);
}

} // namespace EtcdRegistry
