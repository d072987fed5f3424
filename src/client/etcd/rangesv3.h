// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/callsv3.h"
#include "etcd/values.h"

namespace EtcdRegistry {

// Single v3 reads at a revision, or at the current one if that is 0. Without a leader they return
// what one node has. Their futures finish in the thread of `calls`, and are cancelled with it.

/// The first keys of a range without their values, and the number of all. From etcd 3.7 on they
/// have no lease either.
QFuture<Result<Listing>> readKeys(CallsV3 &calls, const KeyRange &range, int limit,
                                  qint64 revision);
/// At most one entry.
QFuture<Result<Listing>> readValue(CallsV3 &calls, const QString &key, qint64 revision);
/// Only Listing::count, for which etcd reads no value, and the store's current revision.
QFuture<Result<Listing>> countKeys(CallsV3 &calls, const KeyRange &range, qint64 revision);

} // namespace EtcdRegistry
