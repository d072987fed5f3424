// SPDX-License-Identifier: MIT
#pragma once

#include "http/addresses.h"

#include <QAbstractSocket>
#include <QTimer>
#include <QUrl>

#include <functional>
#include <memory>
#include <optional>

namespace EtcdRegistry {

/// Opens a connection where QTcpSocket can't do it well: to a Unix socket, or to a host name.
///
/// A name is resolved for each connection; if that fails or is slow, its former addresses are used.
/// An address that refuses, or does not accept within 250 ms, makes the next one start as well.
///
/// Calls one of its two functions once, from the event loop. Deleting it cancels that.
class Dialer : public QObject
{
public:
    using Connected = std::function<void(qintptr descriptor)>; ///< which the function then owns
    using Failed = std::function<void(QAbstractSocket::SocketError, const QString &why)>;

    using LocalPort = QFuture<Result<quint16>>;

    static constexpr std::chrono::milliseconds stagger{250};

    /// `addresses`: of the endpoint's host. `forward`: a port of 127.0.0.1 to use instead.
    Dialer(const QUrl &endpoint, std::shared_ptr<Addresses> addresses,
           const std::optional<LocalPort> &forward, Connected connected, Failed failed,
           QObject *parent);

private:
    void dialPath();
    void resolved(const Addresses::Found &found);
    void dialNext();
    void succeed(qintptr descriptor);
    void fail(QAbstractSocket::SocketError error, const QString &why);

    QUrl m_endpoint;
    const std::shared_ptr<Addresses> m_addresses;
    const Connected m_connected;
    const Failed m_failed;
    QList<QHostAddress> m_tried;
    int m_running = 0;
    bool m_isResolved = false;
    bool m_isOver = false;
    QTimer m_stagger;
};

} // namespace EtcdRegistry
