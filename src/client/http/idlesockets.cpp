// SPDX-License-Identifier: MIT
#include "http/idlesockets.h"

#include "base/duration.h"
#include "base/exithook.h"

#include <QSslSocket>

namespace EtcdRegistry {

void SocketCloser::operator()(QTcpSocket *socket) const
{
    socket->blockSignals(true);
    if (auto *secure = qobject_cast<QSslSocket *>(socket))
        secure->abort(); // not virtual
    else
        socket->abort();
    deleteOrphan(socket);
}

IdleSockets::IdleSockets()
{
    connect(&m_surplusTimer, &QTimer::timeout, this, &IdleSockets::closeSurplus);
}

void IdleSockets::closeSurplus()
{
    while (m_idle.size() > maxKept && since(m_idle.front().since) >= maxSurplusTime)
        m_idle.pop_front();
    if (m_idle.size() <= maxKept)
        m_surplusTimer.stop();
}

void IdleSockets::add(OwnedSocket socket)
{
    const auto remove = [this, unusable = socket.get()] {
        std::erase_if(m_idle, [=](const Idle &idle) { return idle.socket.get() == unusable; });
    };
    connect(socket.get(), &QTcpSocket::readyRead, this, remove);
    connect(socket.get(), &QTcpSocket::disconnected, this, remove, Qt::QueuedConnection);
    m_idle.push_back({std::move(socket), BootClock::now()});
    if (m_idle.size() > maxKept && !m_surplusTimer.isActive())
        m_surplusTimer.start(maxSurplusTime);
}

OwnedSocket IdleSockets::take()
{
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
