// SPDX-License-Identifier: MIT
#pragma once

#include <QNetworkProxy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>
#include <QUrl>

#include <array>
#include <functional>
#include <memory>

namespace EtcdRegistry {

/// A loopback port that leads to another one, which may change. It keeps what clients have sent.
class RecordingRelay : public QTcpServer
{
public:
    RecordingRelay()
    {
        connect(this, &QTcpServer::newConnection, this, [this] {
            while (hasPendingConnections())
                serve(nextPendingConnection());
        });
        listen(QHostAddress::LocalHost);
    }

    /// Closes all connections, and forgets what was sent. 0: new ones are closed at once.
    void setTarget(int port)
    {
        m_target = quint16(port);
        m_sent.clear();
        qDeleteAll(findChildren<QTcpSocket *>(Qt::FindDirectChildrenOnly));
    }
    /// Closes the next connection that sends this text, without passing it on.
    void dropOnceAt(const QByteArray &text) { m_dropAt = text; }
    /// The same for every connection, until it is called with an empty text.
    void dropAlwaysAt(const QByteArray &text) { m_alwaysDropAt = text; }
    /// Passes on the body of a request with this text later than its head.
    void delayBodyAfter(const QByteArray &text, std::chrono::milliseconds delay)
    {
        m_delayedRequest = text;
        m_delay = delay;
    }
    /// Changes what clients send from now on; null: nothing. The length must stay the same.
    void rewrite(std::function<void(QByteArray &)> change) { m_rewrite = std::move(change); }
    QUrl url() const { return QUrl(QStringLiteral("http://127.0.0.1:%1").arg(serverPort())); }
    const QByteArray &sent() const { return m_sent; }
    qint64 receivedBytes() const { return m_received; } ///< by clients, ever

private:
    void serve(QTcpSocket *client)
    {
        if (m_target == 0)
            return client->deleteLater();
        auto *server = new QTcpSocket(client);
        server->setProxy(QNetworkProxy::NoProxy);
        server->connectToHost(QHostAddress::LocalHost, m_target);
        connect(client, &QTcpSocket::readyRead, server, [=, this] {
            QByteArray bytes = client->readAll();
            m_sent += bytes;
            if (m_rewrite)
                m_rewrite(bytes);
            if (!m_dropAt.isEmpty() && bytes.contains(m_dropAt)) {
                m_dropAt.clear();
                return client->deleteLater();
            }
            if (!m_alwaysDropAt.isEmpty() && bytes.contains(m_alwaysDropAt))
                return client->deleteLater();
            forward(bytes, server);
        });
        connect(server, &QTcpSocket::readyRead, client,
                [=, this] { m_received += client->write(server->readAll()); });
        connect(server, &QTcpSocket::errorOccurred, client, &QTcpSocket::disconnectFromHost);
        connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
    }

    void forward(const QByteArray &bytes, QTcpSocket *server) const
    {
        using namespace Qt::StringLiterals;
        qsizetype passed = bytes.size();
        if (server->findChild<QTimer *>(u"delay"_s)) {
            passed = 0;
        } else if (!m_delayedRequest.isEmpty() && bytes.contains(m_delayedRequest)) {
            passed = bytes.indexOf("\r\n\r\n") + 4;
            auto *timer = new QTimer(server);
            timer->setObjectName(u"delay"_s);
            connect(timer, &QTimer::timeout, timer, &QObject::deleteLater);
            timer->start(m_delay);
        }
        server->write(bytes.first(passed));
        if (auto *timer = server->findChild<QTimer *>(u"delay"_s))
            connect(timer, &QTimer::timeout, server, [=] { server->write(bytes.sliced(passed)); });
    }

    quint16 m_target = 0;
    QByteArray m_dropAt;
    QByteArray m_alwaysDropAt;
    QByteArray m_delayedRequest;
    std::chrono::milliseconds m_delay{0};
    std::function<void(QByteArray &)> m_rewrite;
    QByteArray m_sent;
    qint64 m_received = 0;
};

using Relays = std::array<RecordingRelay, 3>;

/// A route for EtcdClusterOptions: gives each member in turn the port of a relay that leads to its
/// own.
inline auto through(Relays &relays)
{
    return [&relays, next = std::make_shared<size_t>()](quint16 port) {
        RecordingRelay &relay = relays.at((*next)++ % relays.size());
        relay.setTarget(port);
        return relay.serverPort();
    };
}

} // namespace EtcdRegistry
