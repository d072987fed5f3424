// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/past.h"

namespace EtcdRegistry {

enum class Ownership : quint8 {
    Other,
    Ended, ///< a program on this machine deregistered it
    Held,  ///< that program had also registered it, or it belonged to a scenario
    Test,  ///< a window registered it, so it plays no part in the verdict
};

/// Only this lifetime is meant, never a later one of the same key. Pure; any thread.
Ownership ownershipOf(const Lifetime &departure, const ClusterPast &cluster);
/// For one that is Ended: see OwnExit::movedTo.
QString movedKeyOf(const Lifetime &departure, const ClusterPast &cluster);

} // namespace EtcdRegistry
