// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/past.h"

namespace EtcdRegistry {

/// A key is ours from our write until another client writes or renews it, or it goes.
struct Ownership
{
    bool isTest = false;        ///< a window registered it, so it plays no part in the verdict
    bool wasRegistered = false; ///< by a program on this machine, or by a scenario
    bool wasEnded = false;      ///< likewise, or by our pause
    QString movedTo{};          ///< see OwnExit
};

/// Only this lifetime is meant, which may still run, and never another one of the same key. Pure;
/// any thread.
Ownership ownershipOf(const Lifetime &life, const ClusterPast &cluster);

} // namespace EtcdRegistry
