// SPDX-License-Identifier: MIT
#pragma once

#include "keys/keyspacev3.h"

namespace EtcdRegistry {

/// The keys that were overwritten while their former owner still renews its lease, as when
/// processes share an instance ID. It checks the 50 latest overwrites, and waits up to 12 s for a
/// renewal. A key whose past cannot be read is left out. The future finishes in the thread of
/// `keyspace`, and is cancelled with it.
QFuture<QStringList> findTakenKeys(KeyspaceV3 &keyspace, QList<Entry> entries);

} // namespace EtcdRegistry
