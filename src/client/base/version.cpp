// SPDX-License-Identifier: MIT
#include "base/version.h"

namespace EtcdRegistry {

const char *const productVersion = ETCD_REGISTRY_VERSION;
const char *const userAgent = "etcd-registry/" ETCD_REGISTRY_VERSION;

} // namespace EtcdRegistry
