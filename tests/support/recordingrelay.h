// SPDX-License-Identifier: MIT
#pragma once

#include <QNetworkProxy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QUrl>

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
    QUrl url() const { return QUrl(QStringLiteral("http://127.0.0.1:%1").arg(serverPort())); }
    const QByteArray &sent() const { return m_sent; }

private:
    void serve(QTcpSocket *client)
    {
        if (m_target == 0)
            return client->deleteLater();
        auto *server = new QTcpSocket(client);
        server->setProxy(QNetworkProxy::NoProxy);
        server->connectToHost(QHostAddress::LocalHost, m_target);
        connect(client, &QTcpSocket::readyRead, server, [=, this] {
            const QByteArray bytes = client->readAll();
            m_sent += bytes;
            server->write(bytes);
        });
        connect(server, &QTcpSocket::readyRead, client, [=] { client->write(server->readAll()); });
        connect(server, &QTcpSocket::errorOccurred, client, &QTcpSocket::disconnectFromHost);
        connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
    }

    quint16 m_target = 0;
    QByteArray m_sent;
};

} // namespace EtcdRegistry
