// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "layout/service.h"

namespace EtcdRegistry {

class Layout;

/// The service as it is to be registered in this layout. A host name such as "10.0.0.1:80" or
/// "https://web:443" is trimmed and split into host, port and protocol. Other unusual parts are
/// kept as they are. InvalidArgument, which names the wrong part: clients would then read no usable
/// URL. A service that restores an entry, or names its key, is returned as it is. Pure; any thread.
Result<Service> withCheckedAddress(Service service, const Layout &layout);

} // namespace EtcdRegistry
