// SPDX-License-Identifier: MIT
#pragma once

#include "layout/packedinstance.h"

namespace EtcdRegistry {

// Which keys belong to one process. Pure functions; any thread.

/// Whether one key registers several services, whose names together are Instance::service.
bool hasSharedKeys(RegistryId registry);

/// Identifies a process within its service. That is its publicAddress(), or its whole URL in
/// the native layout. But a host can run several processes: without a port, the lease counts too,
/// or in v2 the key.
size_t addressHash(const PackedInstance &instance);

/// Whether both are one process, or one is a restart of the other in the same place.
bool isSameAddress(const PackedInstance &a, const PackedInstance &b);

} // namespace EtcdRegistry
