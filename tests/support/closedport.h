// SPDX-License-Identifier: MIT
#pragma once

#include <QTcpSocket>

namespace EtcdRegistry {

/// A port that refuses connections at every loopback address. This process holds it until it ends,
/// so a client that is sent there cannot reach another program.
inline quint16 closedPort()
{
    static const QTcpSocket *const bound = [] {
        auto *socket = new QTcpSocket; // never deleted: it would outlive the application
        if (!socket->bind(QHostAddress::AnyIPv4, 0, QTcpSocket::DontShareAddress))
            qFatal("Could not reserve a port: %s", qPrintable(socket->errorString()));
        return socket;
    }();
    return bound->localPort();
}

inline QByteArray closedUrl()
{
    return "http://127.0.0.1:" + QByteArray::number(closedPort());
}

} // namespace EtcdRegistry
