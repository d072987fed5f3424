// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/past.h"

namespace EtcdRegistry {

/// A key is ours from our write until another client writes or renews it, or it goes.
struct Ownership
{
    bool isTest = false;        ///< a test registration, which plays no part in the verdict
    bool wasRegistered = false; ///< by a program on this machine, or as a test or scenario
    bool wasEnded = false;      ///< likewise, or by our pause
    QString movedTo{};          ///< see OwnExit
    bool wasRemoved = false;    ///< we ended it, although another program kept it alive
    bool isOthersTest = false;  ///< it is a test, and this machine has no record of it
};

using SpentExits = QSet<const OwnExit *>; ///< of one ClusterPast

/// Only this lifetime is meant, which may still run, and never another one of the same key. Pure;
/// any thread.
Ownership ownershipOf(const Lifetime &life, const ClusterPast &cluster);
/// The same for one of a service's departures, which must come in etcd's order. An exit that names
/// no version of its key then excuses only the first one that it fits, and is added to `spent`.
Ownership ownershipOf(const Lifetime &life, const ClusterPast &cluster, SpentExits &spent);
/// The same for all of them, in any order.
QList<Ownership> ownershipsOf(const QList<Lifetime> &departures, const ClusterPast &cluster);

} // namespace EtcdRegistry
