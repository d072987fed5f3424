// SPDX-License-Identifier: MIT
#pragma once

#include <QtGlobal>

namespace EtcdRegistry {

constexpr qsizetype maxPortReservations = 256; ///< per process; the oldest one is released

/// False if this or another process has reserved the port. A reservation needs no file and ends
/// with its process. macOS has none, so there it is always true. Any thread.
bool reservePort(quint16 port);

} // namespace EtcdRegistry
