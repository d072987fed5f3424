// SPDX-License-Identifier: MIT
// A client may choose its lease IDs. Ours record what the lease is for, so that a later process can
// tell the leftovers of an import from a running instance. Any thread.
#pragma once

#include "base/failurereason.h"
#include "etcd/values.h"

namespace EtcdRegistry {

struct LeaseMark
{
    WriteMode mode = WriteMode::Join; ///< Join: any lease without a mark, including other programs'
    std::chrono::seconds interval{0}; ///< Restore: between two renewals; 0: not recorded
    qint64 predecessor = 0;           ///< the lease whose keys move to this one; see isSuccessor()
    bool isSimulated = false;         ///< Restore: see Service::isSimulated
    bool isHandedOver = false;        ///< Join: its keys are deleted because they now are in v2
    FailureReason failure = FailureReason::None; ///< Join: why its key is deleted
    bool isTest = false;                         ///< see Service::isTest

    bool isRenewed() const { return mode == WriteMode::Join || mode == WriteMode::Restore; }
};

qint64 newLeaseId(const LeaseMark &mark); ///< positive
LeaseMark markOf(qint64 lease);
/// Whether a join of ours chose this ID, on any machine, since 2.0.0. Also true for one in 65,536
/// other IDs.
bool isJoinLease(qint64 lease);
/// Whether a running client of ours moved its keys from `former` to `lease`, which is no restart.
bool isSuccessor(qint64 lease, qint64 former);

} // namespace EtcdRegistry
