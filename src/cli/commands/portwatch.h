// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>
#include <QTimer>

#include <memory>

class QTcpSocket;

namespace EtcdRegistry::Cli {

/// Watches whether a server on this machine accepts connections on a port, by connecting to it ten
/// times a second while it does not, and once a second while it does: on 127.0.0.1, on ::1 and on
/// the host's own name or address, because a server may listen on one of them only.
class PortWatch : public QObject
{
    Q_OBJECT
public:
    PortWatch(const QString &hostname, quint16 port, QObject *parent = nullptr);

    void start();
    void stop();
    bool isOpen() const { return m_isOpen; } ///< result of the last attempt

Q_SIGNALS:
    void changed();

private:
    void ask();
    void answered(bool isOpen);
    bool isServer(const QTcpSocket &socket) const;

    struct DeleteLater
    {
        void operator()(QObject *object) const { object->deleteLater(); }
    };

    const QStringList m_hosts;
    const quint16 m_port;
    bool m_isOpen = false;
    std::unique_ptr<QObject, DeleteLater> m_attempt; ///< owns the sockets of the current attempt
    QTimer m_next;
};

} // namespace EtcdRegistry::Cli
