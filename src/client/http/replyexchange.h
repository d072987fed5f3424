// SPDX-License-Identifier: MIT
#pragma once

#include "http/exchange.h"

#include <QElapsedTimer>
#include <QNetworkAccessManager>
#include <QNetworkReply>

#include <memory>

namespace EtcdRegistry {

/// A request by HTTP/1.1, which QNetworkAccessManager has sent. Deletes the reply with itself.
class ReplyExchange : public Exchange
{
    Q_OBJECT
public:
    /// Bytes that Qt reads ahead while the event loop is busy; the node has to wait with the rest.
    static constexpr qsizetype readAhead = 1024 * 1024;

    /// `own`: the network of the reply, if the exchange is to keep it alive.
    explicit ReplyExchange(QNetworkReply *reply,
                           std::shared_ptr<QNetworkAccessManager> own = nullptr);
    ~ReplyExchange() override;

    int status() const override;
    QByteArray header(const QByteArray &name) const override { return m_reply->rawHeader(name); }
    qint64 length() const override;
    qint64 bytesAvailable() const override;
    qint64 read(char *to, qint64 most) override;
    void abort() override;
    bool isFinished() const override { return m_reply->isFinished() || !m_reply->isOpen(); }
    std::optional<Error> failure() const override;
    bool isRepeated() const override { return m_timesSent > 1; }

private:
    void blameTls(Error &failure) const;

    std::shared_ptr<QNetworkAccessManager> m_own;
    QNetworkReply *m_reply;
    QString m_tlsDetail;
    QElapsedTimer m_encrypted; ///< since the TLS handshake for this request
    bool m_isFresh = false;    ///< the connection was opened for this request
    int m_timesSent = 0;
    qint64 m_read = 0;         ///< bytes of the body
};

} // namespace EtcdRegistry
