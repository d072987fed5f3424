// SPDX-License-Identifier: MIT
#pragma once

#include "etcdcluster.h"

#include <QTcpServer>
#include <QTcpSocket>

namespace EtcdRegistry {

/// Imitates etcd 3.7, whose keys-only reads have no leases, in front of a node's gateway.
class LeaseHidingRelay : public QTcpServer
{
public:
    explicit LeaseHidingRelay(const EtcdCluster &etcd)
    {
        listen(QHostAddress::LocalHost);
        const auto port = quint16(etcd.endpoints().constFirst().port());
        connect(this, &QTcpServer::newConnection, this, [this, port] {
            QTcpSocket *client = nextPendingConnection();
            auto *node = new QTcpSocket(client);
            node->connectToHost(QHostAddress::LocalHost, port);
            connect(client, &QTcpSocket::readyRead, node, [=] { node->write(client->readAll()); });
            connect(node, &QTcpSocket::readyRead, client, [this, node, client] {
                QByteArray bytes = node->readAll();
                m_received += bytes;
                client->write(bytes.contains(R"("value")")
                                  ? bytes
                                  : bytes.replace(R"("lease")", R"("other")"));
            });
        });
    }

    QString connectionString() const
    {
        return QStringLiteral("127.0.0.1:%1?wire=gateway&refresh=false").arg(serverPort());
    }
    const QByteArray &received() const { return m_received; } ///< from the node

private:
    QByteArray m_received;
};

} // namespace EtcdRegistry
