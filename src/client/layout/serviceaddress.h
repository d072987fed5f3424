// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "layout/service.h"

namespace EtcdRegistry {

/// The service with a host name such as "10.0.0.1:80" or "https://web:443" split into host, port
/// and protocol. InvalidArgument: the address is malformed, contradicts the service's own port or
/// protocol, or has a port out of range. A service that restores an entry, or names its key, is
/// returned as it is. Pure; any thread.
Result<Service> withCheckedAddress(Service service);

} // namespace EtcdRegistry
