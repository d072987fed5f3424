// SPDX-License-Identifier: MIT
#include "process/freeport.h"

#include <QMutex>
#include <QQueue>
#include <QRandomGenerator>
#include <QTcpServer>

#include <cerrno>
#include <cstdio>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace EtcdRegistry {

/// False if this or another process has reserved the port. A reservation is a name in Linux's
/// abstract socket namespace: it needs no file and ends with its process.
static bool reservePort(quint16 port)
{
    constexpr qsizetype maxReservations = 256; // each takes a file descriptor
    static QMutex mutex;
    static QQueue<int> reservations;

    const int descriptor = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (descriptor < 0)
        return true; // the port is usable without a reservation
    sockaddr_un name{};
    name.sun_family = AF_UNIX;
    std::snprintf(name.sun_path + 1, sizeof name.sun_path - 1, "etcd-registry-port-%d", port);
    if (::bind(descriptor, reinterpret_cast<const sockaddr *>(&name), sizeof name) != 0) {
        const bool isReserved = errno == EADDRINUSE;
        ::close(descriptor);
        return !isReserved;
    }
    const QMutexLocker lock(&mutex);
    reservations.enqueue(descriptor);
    if (reservations.size() > maxReservations)
        ::close(reservations.dequeue());
    return true;
}

quint16 freePort()
{
    for (int attempt = 0; attempt < 1000; ++attempt) {
        const auto port = quint16(QRandomGenerator::global()->bounded(15000, 32000));
        if (reservePort(port) && !isPortTaken(port))
            return port;
    }
    return 0;
}

bool isPortTaken(quint16 port)
{
    QTcpServer server;
    return !server.listen(QHostAddress::Any, port)
           && server.serverError() == QAbstractSocket::AddressInUseError;
}

} // namespace EtcdRegistry
