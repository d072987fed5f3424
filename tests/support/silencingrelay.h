// SPDX-License-Identifier: MIT
#pragma once

#include <QTcpServer>
#include <QUrl>

#include <chrono>

namespace EtcdRegistry {

/// A TCP relay on loopback whose connections can stay open and carry nothing, as after a NAT has
/// forgotten them. New connections work. Needs the event loop of the thread that made it.
class SilencingRelay : public QTcpServer
{
public:
    explicit SilencingRelay(const QUrl &node);

    QString host() const; ///< with the port

    void silenceAll();
    /// Silences the next connection on which the node sends this value, as it is or in base64.
    void silenceAfter(const QByteArray &value) { m_lastValue = value; }
    /// Delays the next connection on which a client sends, so that other connections overtake it.
    void delayNextRequest(std::chrono::milliseconds delay) { m_delay = delay; }
    bool isDelayPending() const { return m_delay.count() > 0; }
    /// While blocked, all connections are closed, new ones at once.
    void setBlocked(bool isBlocked);
    /// Limits what the node sends on each new connection; 0: no limit.
    void setBytesPerSecond(qint64 rate) { m_bytesPerSecond = rate; }

private:
    void serve(QTcpSocket *client);

    QUrl m_node;
    QByteArray m_lastValue;
    std::chrono::milliseconds m_delay{0};
    qint64 m_bytesPerSecond = 0;
    bool m_isBlocked = false;
};

} // namespace EtcdRegistry
