// SPDX-License-Identifier: MIT
#pragma once

#include "model/compare/comparison.h"

namespace EtcdRegistry {

/// Compares the instances that the two sides have of one service. `whole` says whether addresses
/// count. Pure; any thread.
ServiceDifference compareService(const ServiceId &id, const PerSide<PackedInstances> &instances,
                                 const Comparison &whole, const QStringList &ignoredFields);

} // namespace EtcdRegistry
