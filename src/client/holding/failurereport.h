// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/store.h"

namespace EtcdRegistry {

/// Tells every reader of a key that its instance has failed, as the last write before the key is
/// deleted. It writes nothing if the key is missing or belongs to another client. A value.
struct FailureReport
{
    QString key;
    Kept own;
    QList<Lease> leases; ///< the key is on one of them; not empty
    FailureReason reason = FailureReason::None;
    std::optional<QByteArray> markedValue{}; ///< v2: see withFailureMark()

    /// In v3 this also deletes the key. Fails if etcd does; call it in the thread of the store.
    QFuture<Result<void>> send(Store &store) const;
};

} // namespace EtcdRegistry
