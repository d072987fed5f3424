// SPDX-License-Identifier: MIT
#include "http/idlesockets.h"

#include <QAbstractEventDispatcher>
#include <QSslSocket>

using namespace std::chrono_literals;

namespace EtcdRegistry {

void SocketCloser::operator()(QTcpSocket *socket) const
{
    socket->blockSignals(true);
    if (auto *secure = qobject_cast<QSslSocket *>(socket))
        secure->abort(); // not virtual
    else
        socket->abort();
    // The parent deletes it if the event loop never runs again.
    socket->setParent(QAbstractEventDispatcher::instance());
    socket->deleteLater();
}

void IdleSockets::add(OwnedSocket socket)
{
    const auto remove = [this, unusable = socket.get()] {
        std::erase_if(m_idle, [=](const Idle &idle) { return idle.socket.get() == unusable; });
    };
    connect(socket.get(), &QTcpSocket::readyRead, this, remove);
    connect(socket.get(), &QTcpSocket::disconnected, this, remove, Qt::QueuedConnection);
    m_idle.push_back({std::move(socket), BootClock::now()});
}

OwnedSocket IdleSockets::take()
{
    constexpr auto maxIdleTime = 50s; // balancers and NATs forget a connection after a minute
    std::erase_if(m_idle, [oldest = BootClock::now() - maxIdleTime](const Idle &idle) {
        return idle.since < oldest || idle.socket->state() != QAbstractSocket::ConnectedState;
    });
    if (m_idle.empty())
        return {};
    OwnedSocket socket = std::move(m_idle.back().socket);
    m_idle.pop_back();
    socket->disconnect(this);
    return socket;
}

} // namespace EtcdRegistry
