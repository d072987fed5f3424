// SPDX-License-Identifier: MIT
#include "http/dialer.h"

#include "base/address.h"
#include "base/connectionstring.h"
#include "base/continuation.h"
#include "base/userfile.h"
#include "platform/network.h"

#include <QNetworkProxy>
#include <QTcpSocket>

#include <algorithm>

namespace EtcdRegistry {

Dialer::Dialer(const QUrl &endpoint, std::shared_ptr<Addresses> addresses,
               const std::optional<LocalPort> &forward, Connected connected, Failed failed,
               QObject *parent)
    : QObject(parent)
    , m_endpoint(endpoint)
    , m_addresses(std::move(addresses))
    , m_connected(std::move(connected))
    , m_failed(std::move(failed))
{
    if (isUnixSocket(endpoint)) {
        QMetaObject::invokeMethod(
            this, [this] { dialPath(); }, Qt::QueuedConnection);
        return;
    }
    if (forward) {
        *forward | then(this, [this](const Result<quint16> &port) {
            if (!port)
                return fail(QAbstractSocket::ConnectionRefusedError, port.error().detail);
            m_endpoint.setPort(*port);
            resolved(QList{QHostAddress(QHostAddress::LocalHost)});
        });
        return;
    }
    connect(&m_stagger, &QTimer::timeout, this, &Dialer::dialNext);
    m_stagger.start(stagger);
    m_addresses->lookUp(endpoint.host())
        | then(this, [this](const Addresses::Found &found) { resolved(found); });
}

void Dialer::dialPath()
{
    const Platform::NewSocket socket =
        Platform::connectToUnixSocket(expandedPath(m_endpoint.path()));
    if (socket.isValid())
        succeed(socket.descriptor);
    else
        fail(socket.error, socket.reason);
}

void Dialer::resolved(const Addresses::Found &found)
{
    m_isResolved = true;
    if (found)
        m_addresses->update(*found);
    else if (m_addresses->order().isEmpty())
        return fail(QAbstractSocket::HostNotFoundError, found.error().detail);
    dialNext();
    if (m_running == 0) // the former addresses have failed already, and there is no other
        fail(QAbstractSocket::ConnectionRefusedError, Platform::connectionRefusedText());
}

void Dialer::dialNext()
{
    const QList<QHostAddress> &order = m_addresses->order();
    const auto next = std::ranges::find_if(
        order, [this](const QHostAddress &address) { return !m_tried.contains(address); });
    if (m_isOver || next == order.end())
        return;
    // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): connecting may reorder the list
    const QHostAddress address = *next;
    m_tried.append(address);
    ++m_running;
    m_stagger.start();

    auto *socket = new QTcpSocket(this);
    socket->setProxy(QNetworkProxy::NoProxy);
    connect(socket, &QTcpSocket::connected, this, [this, socket, address] {
        if (m_isOver)
            return;
        const Platform::NewSocket copy = Platform::duplicateSocket(socket->socketDescriptor());
        if (!copy.isValid())
            return fail(copy.error, copy.reason);
        m_addresses->prefer(address);
        succeed(copy.descriptor);
    });
    const auto failed = [this, socket] {
        --m_running;
        dialNext();
        if (m_running == 0 && m_isResolved)
            fail(socket->error(), socket->errorString());
    };
    connect(socket, &QTcpSocket::errorOccurred, this, failed, Qt::QueuedConnection);
    socket->connectToHost(address, portOf(m_endpoint));
}

void Dialer::succeed(qintptr descriptor)
{
    m_isOver = true;
    m_stagger.stop();
    const QList<QTcpSocket *> sockets = findChildren<QTcpSocket *>();
    for (QTcpSocket *socket : sockets)
        socket->abort();
    m_connected(descriptor);
}

void Dialer::fail(QAbstractSocket::SocketError error, const QString &why)
{
    m_stagger.stop();
    if (!std::exchange(m_isOver, true))
        m_failed(error, why);
}

} // namespace EtcdRegistry
