// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "process/portreservation.h"

#include <QMutex>
#include <QQueue>

#include <string>

#include <windows.h>

namespace EtcdRegistry {

/// A reservation is a named event.
bool reservePort(quint16 port)
{
    static QMutex mutex;
    static QQueue<HANDLE> reservations;

    const std::wstring name = L"etcd-registry-port-" + std::to_wstring(port);
    const HANDLE event = CreateEventW(nullptr, FALSE, FALSE, name.c_str());
    if (!event)
        return true; // the port is usable without a reservation
    if (GetLastError() == ERROR_ALREADY_EXISTS) {
        CloseHandle(event);
        return false;
    }
    const QMutexLocker lock(&mutex);
    reservations.enqueue(event);
    if (reservations.size() > maxPortReservations)
        CloseHandle(reservations.dequeue());
    return true;
}

} // namespace EtcdRegistry

#endif
