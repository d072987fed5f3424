// SPDX-License-Identifier: MIT
#include "model/rows/serviceid.h"

#include "holding/registration.h"
#include "model/base/naturalorder.h"

namespace EtcdRegistry {

bool ServiceId::operator<(const ServiceId &other) const
{
    if (registry != other.registry)
        return registry < other.registry;
    const int order = compareShared(nameSpace, other.nameSpace);
    return order == 0 ? name < other.name : order < 0;
}

bool isNaturallyBefore(const ServiceId &a, const ServiceId &b)
{
    if (a.registry != b.registry)
        return a.registry < b.registry;
    const int order = compareNames(a.nameSpace, b.nameSpace);
    return (order == 0 ? compareNames(a.name, b.name) : order) < 0;
}

InstanceId idOf(const Registration &registration)
{
    const Service &service = registration.service;
    return {service.api ? RegistryId(*service.api, service.layout, service.root) : RegistryId(),
            registration.key};
}

void assignRegistry(Service &service, RegistryId registry)
{
    service.layout = registry.layout();
    service.root = registry.root();
    service.api = registry.api();
}

} // namespace EtcdRegistry
