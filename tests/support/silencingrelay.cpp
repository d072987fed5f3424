// SPDX-License-Identifier: MIT
#include "silencingrelay.h"

#include <QNetworkProxy>
#include <QTcpSocket>
#include <QTimer>

#include <utility>

namespace EtcdRegistry {

static void silenceConnection(QTcpSocket *client)
{
    auto *node = client->findChild<QTcpSocket *>();
    client->disconnect(node);
    node->disconnect(client);
}

SilencingRelay::SilencingRelay(const QUrl &node)
    : m_node(node)
{
    connect(this, &QTcpServer::newConnection, this, [this] {
        while (QTcpSocket *client = nextPendingConnection())
            serve(client);
    });
    listen(QHostAddress::LocalHost);
}

QString SilencingRelay::host() const
{
    return QStringLiteral("127.0.0.1:%1").arg(serverPort());
}

void SilencingRelay::serve(QTcpSocket *client)
{
    auto *node = new QTcpSocket(client);
    connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
    if (m_isBlocked)
        return client->abort();
    const auto forward = [=] { node->write(client->readAll()); };
    auto *delay = new QTimer(node);
    delay->setSingleShot(true);
    connect(delay, &QTimer::timeout, node, forward);
    connect(client, &QTcpSocket::readyRead, node, [=, this] {
        if (isDelayPending())
            delay->start(std::exchange(m_delay, {}));
        else if (!delay->isActive())
            forward();
    });
    connect(node, &QTcpSocket::errorOccurred, client, &QTcpSocket::disconnectFromHost);
    constexpr int ticksPerSecond = 50;
    const auto pass = [=, this, portion = m_bytesPerSecond / ticksPerSecond] {
        const QByteArray bytes = portion > 0 ? node->read(portion) : node->readAll();
        client->write(bytes);
        if (!m_lastValue.isEmpty()
            && (bytes.contains(m_lastValue) || bytes.contains(m_lastValue.toBase64()))) {
            m_lastValue.clear();
            silenceConnection(client);
        }
    };
    if (m_bytesPerSecond > 0) {
        auto *tick = new QTimer(node);
        connect(tick, &QTimer::timeout, client, pass);
        tick->start(1000 / ticksPerSecond);
    } else {
        connect(node, &QTcpSocket::readyRead, client, pass);
    }
    node->setProxy(QNetworkProxy::NoProxy);
    node->connectToHost(m_node.host(), quint16(m_node.port()));
}

void SilencingRelay::silenceAll()
{
    const auto clients = findChildren<QTcpSocket *>(Qt::FindDirectChildrenOnly);
    for (QTcpSocket *client : clients)
        silenceConnection(client);
}

void SilencingRelay::setBlocked(bool isBlocked)
{
    m_isBlocked = isBlocked;
    if (isBlocked)
        qDeleteAll(findChildren<QTcpSocket *>(Qt::FindDirectChildrenOnly));
}

} // namespace EtcdRegistry
