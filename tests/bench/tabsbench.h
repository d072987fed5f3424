// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

namespace EtcdRegistry {

/// Opens a tab for each connection, which has so many healthy instances with leases, and measures
/// idle CPU use, tab switches and memory. Prints a JSON object and returns the exit status.
int measureTabs(const QStringList &connections, int instances);

} // namespace EtcdRegistry
