// SPDX-License-Identifier: MIT
#pragma once

#include "base/bootclock.h"

#include <QObject>
#include <QTimer>

#include <deque>
#include <memory>

class QTcpSocket;

namespace EtcdRegistry {

/// Closes a socket at once and deletes it later, so it is safe within the socket's own signals.
struct SocketCloser
{
    void operator()(QTcpSocket *socket) const;
};
using OwnedSocket = std::unique_ptr<QTcpSocket, SocketCloser>;

/// The open HTTP/1.1 connections to one endpoint that carry no request. Lives in the thread that
/// made it.
class IdleSockets : public QObject
{
public:
    /// Further sockets are closed after a few seconds: the event loop polls each one in every turn.
    static constexpr size_t maxKept = 5;
    static constexpr std::chrono::seconds maxSurplusTime{3};
    /// Balancers and NATs forget an idle connection after a minute.
    static constexpr std::chrono::seconds maxIdleTime{50};

    IdleSockets();

    void add(OwnedSocket socket);
    OwnedSocket take(); ///< the one that was used last; null: none
    void clear() { m_idle.clear(); }

private:
    struct Idle
    {
        OwnedSocket socket;
        BootClock::time_point since;
    };
    void closeSurplus();

    std::deque<Idle> m_idle; ///< oldest first
    QTimer m_surplusTimer{this};
};

} // namespace EtcdRegistry
