// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "doctor/finding.h"
#include "layout/snapshot.h"

#include <QMap>

namespace EtcdRegistry {

// Checks of the registrations. Instances of one service that have the same fault share a finding.
// Pure functions; any thread.

Findings withoutTtl(const Snapshot &registry);
Findings brokenDocuments(const Snapshot &registry);
Findings sharedPlaces(const Snapshot &registry);
/// DNS records that are not returned for their own name, because there are keys below them.
Findings hiddenRecords(const Snapshot &registry);

/// Instances at loopback addresses, which can't be reached from other machines. That is no fault if
/// all hosts of the connection and all instances have such: then everything is on one machine.
Findings loopbackHosts(const Snapshot &registry, const ConnectionString &connection);

/// Instances whose address is wrong for clients on any machine: 0.0.0.0, an IPv6 address without
/// brackets, an invalid URL, no port, or fields that contradict each other.
Findings impossibleAddresses(const Snapshot &registry);

/// Directories of v2 that expire. `ttls`: the seconds left of each.
Findings mortalDirectories(const QMap<QString, int> &ttls);

/// Keys whose values two owners write in turns.
Findings contestedKeys(const QStringList &keys);

bool isLoopback(const QString &host);

} // namespace EtcdRegistry
