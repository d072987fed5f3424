// SPDX-License-Identifier: MIT
#pragma once

#include "http/exchange.h"
#include "http/http2connection.h"

#include <QHash>
#include <QPointer>

namespace EtcdRegistry {

/// A gRPC call on an HTTP/2 connection. The body of its answer is gRPC's frames, as they came.
class Http2Exchange : public Exchange
{
    Q_OBJECT
public:
    ~Http2Exchange() override;

    int status() const override;
    QByteArray header(const QByteArray &name) const override { return m_headers.value(name); }
    qint64 length() const override { return m_length; }
    qint64 bytesAvailable() const override;
    qint64 read(char *to, qint64 most) override;
    void abort() override;
    bool isFinished() const override { return m_isFinished; }
    std::optional<Error> failure() const override { return m_failure; }
    bool isUntouched() const override { return m_isUntouched; }
    bool isGrpc() const override { return true; }
    std::optional<int> grpcStatus() const override;

private:
    friend Http2Connection;
    explicit Http2Exchange(Http2Connection &connection)
        : m_connection(&connection)
    {}
    void append(const char *data, qsizetype size);
    void finish(const QString &why, bool untouched);
    bool hasFirstMessage() const; ///< and waits for no more
    bool hasItsMessage() const;   ///< if it is to have one
    bool isNoGrpc() const;
    bool isGrpcAnswer() const { return !header(":status").isEmpty() && !isNoGrpc(); }

    QPointer<Http2Connection> m_connection;
    QList<std::pair<QByteArray, QByteArray>> m_request; ///< its headers
    QByteArray m_message;                               ///< framed
    qsizetype m_sent = 0;                               ///< bytes of it
    Http2Connection::Answer m_answer = Http2Connection::Answer::Message;
    int m_stream = 0;             ///< 0: not sent yet
    quint64 m_receivedBefore = 0; ///< by the connection, when the call was sent

    QHash<QByteArray, QByteArray> m_headers; ///< and trailers
    QByteArray m_body;
    qsizetype m_taken = 0;
    qint64 m_length = 0;
    qint64 m_total = 0; ///< bytes of the body that came
    std::optional<Error> m_failure;
    bool m_isFinished = false;
    bool m_isUntouched = false;
    bool m_mayFinish = false;     ///< if nobody waits for it, it is cheap and harmless
    bool m_isRequestOpen = false; ///< the message was sent, but not the end of the request
    bool m_isTold = false;        ///< finished() was emitted
};

} // namespace EtcdRegistry
