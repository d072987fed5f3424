// SPDX-License-Identifier: MIT
#include "process/portreservation.h"

#include <QMutex>
#include <QQueue>

#include <cerrno>
#include <cstdio>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace EtcdRegistry {

#ifdef Q_OS_LINUX

/// A reservation is a name in the abstract socket namespace.
bool reservePort(quint16 port)
{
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
    if (reservations.size() > maxPortReservations)
        ::close(reservations.dequeue());
    return true;
}

#else

bool reservePort(quint16)
{
    return true;
}

#endif

} // namespace EtcdRegistry
