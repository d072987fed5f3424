// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/store.h"

namespace EtcdRegistry {

/// The lease that a v3 key was on when it was deleted, found by bisecting the revisions since
/// `written`. Returns that write's lease if the key exists again or etcd's past does not tell.
/// Retries through outages until `context` is destroyed, which must happen before the store is.
QFuture<qint64> lastLeaseOf(Store &store, const QString &key, const Kept &written,
                            QObject *context);

} // namespace EtcdRegistry
