// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

/// Whether the host is localhost, this machine's name, or an address that it had at the first
/// call. It makes no DNS query. Any thread.
bool isThisMachine(const QString &host);

} // namespace EtcdRegistry
