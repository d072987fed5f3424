// SPDX-License-Identifier: MIT
#pragma once

#include <QtGlobal>

class QHostAddress;

namespace EtcdRegistry {

/// A port on which nothing on this machine listens now; 0: none was found. It is below the ports
/// for outgoing connections, so that a server that is down for a while finds it free again.
/// For the same reason the last 256 ports returned to a running process are not returned again, to
/// it or to any other process. Any thread.
quint16 freePort();

/// Whether something on this machine listens on the port already.
bool isPortTaken(quint16 port);
/// Whether something listens on the port at this address, or at all addresses.
bool isPortTakenAt(const QHostAddress &address, quint16 port);

} // namespace EtcdRegistry
