// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QFuture>

namespace EtcdRegistry {

class Registry;

/// etcd's past has no times. But a process whose key was taken over leaves its lease behind, which
/// shows its last heartbeat until it expires. Adds that bound to the departures of the keys in
/// `rows` that may be in a restart loop. It sends at most 256 queries, and usually none; a failed
/// one changes nothing. Call it in the thread of `client`; destroying `context` cancels it.
QFuture<RecentPast> withAbandonedLeases(RecentPast past, const Rows &rows, Registry &client,
                                        QObject *context);

} // namespace EtcdRegistry
