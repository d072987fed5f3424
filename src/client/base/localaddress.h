// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

/// The address at which other machines most likely reach this one. That is its first non-loopback
/// IPv4 address, as for the npm package, unless that is link-local or belongs to a bridge for
/// containers or virtual machines. Then it is the address of the default route, else the next
/// usable one, else 127.0.0.1. An IPv6 address has no brackets.
/// Asks the system every time, and sends no packet. Any thread.
QString localAddress();

} // namespace EtcdRegistry
