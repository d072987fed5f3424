// SPDX-License-Identifier: MIT
#pragma once

#include "layout/snapshot.h"

namespace EtcdRegistry {

struct Registration;
struct Service;

/// Identifies one service within a cluster. A value; any thread.
struct ServiceId
{
    RegistryId registry;
    QString nameSpace;
    QString name;

    static ServiceId of(const Instance &instance)
    {
        return {instance.registry, instance.nameSpace, instance.service};
    }

    bool operator==(const ServiceId &) const = default;
    bool operator<(const ServiceId &other) const; ///< in the order of clusterLess()
    friend size_t qHash(const ServiceId &id, size_t seed = 0)
    {
        return qHashMulti(seed, id.registry, id.nameSpace, id.name);
    }
};

/// The order of a cluster's rows: by registry, then by instanceLess().
inline bool clusterLess(const Instance &a, const Instance &b)
{
    return a.registry == b.registry ? instanceLess(a, b) : a.registry < b.registry;
}

/// Whether neither is clusterLess() than the other. The service of a key can change.
inline bool isSameRow(const Instance &a, const Instance &b)
{
    return &a == &b
           || (a.registry == b.registry && a.key == b.key
               && compareShared(a.service, b.service) == 0);
}

/// The registry is null unless the service names its store, as those of Session::registrations()
/// do.
InstanceId idOf(const Registration &registration);
void assignRegistry(Service &service, RegistryId registry);

} // namespace EtcdRegistry
