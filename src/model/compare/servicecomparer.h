// SPDX-License-Identifier: MIT
#pragma once

#include "model/compare/comparison.h"

namespace EtcdRegistry {

/// Compares the instances that the two sides have of one service. Pure; any thread.
ServiceDifference compareService(const ServiceId &id, const PerSide<PackedInstances> &instances,
                                 bool includesAddresses, const QStringList &ignoredFields);

} // namespace EtcdRegistry
