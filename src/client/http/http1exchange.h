// SPDX-License-Identifier: MIT
#pragma once

#include "http/exchange.h"
#include "http/http1response.h"
#include "http/idlesockets.h"

#include <QElapsedTimer>
#include <QPointer>
#include <QUrl>

namespace EtcdRegistry {

class Route;

/// A request over HTTP/1.1 on a socket of our own, for the few that ReplyExchange cannot carry:
/// see Channels.
class Http1Exchange : public Exchange
{
    Q_OBJECT
public:
    /// `request`: from http1Request(). `idle` lends a connection, and gets it afterwards if it
    /// still exists; null: the request has a connection of its own.
    Http1Exchange(const QUrl &endpoint, QByteArray request, Route &route, IdleSockets *idle);
    ~Http1Exchange() override;

    int status() const override { return m_response.status(); }
    QByteArray header(const QByteArray &name) const override { return m_response.header(name); }
    qint64 length() const override { return m_response.length(); }
    qint64 bytesAvailable() const override { return m_body.size(); }
    qint64 read(char *to, qint64 most) override;
    void abort() override;
    bool isFinished() const override { return !m_socket; }
    std::optional<Error> failure() const override { return m_failure; }
    /// The server closed the connection without a response, as it may with an idle one, and as a
    /// balancer does whose backend is down.
    bool isUntouched() const override { return m_wasDropped; }
    bool isUncertain() const override { return m_wasDropped; }

private:
    void open(Route &route);
    void send();
    void receive();
    void lost();
    Error socketFailure() const;
    void finish(std::optional<Error> failure);

    const QUrl m_endpoint;
    const QByteArray m_request;
    const QPointer<IdleSockets> m_idle;
    OwnedSocket m_socket; ///< null once finished
    Http1Response m_response;
    QByteArray m_body; ///< not read yet
    std::optional<Error> m_failure;
    QString m_tlsDetail;
    QElapsedTimer m_encrypted;  ///< since the TLS handshake for this request
    bool m_isFresh = false;     ///< the connection was opened for this request
    bool m_isConnected = false; ///< to the node itself, not only to a proxy
    bool m_wasDropped = false;
};

} // namespace EtcdRegistry
