// SPDX-License-Identifier: MIT
#pragma once

#include "layout/packedinstance.h"

#include <QSet>

namespace EtcdRegistry {

struct Registration;
struct Service;

/// Identifies one service within a cluster. A value; any thread.
struct ServiceId
{
    RegistryId registry;
    QString nameSpace;
    QString name;

    static ServiceId of(const AnyInstance auto &instance)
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

/// The order for people, in which shard-2 comes before shard-10.
bool isNaturallyBefore(const ServiceId &a, const ServiceId &b);

/// Registries as they were stored, each with one that has its keys today, which is usually itself.
using RegistryMoves = QSet<std::pair<RegistryId, RegistryId>>;

/// The order of a cluster's rows: by registry, then by instanceLess().
bool clusterLess(const AnyInstance auto &a, const AnyInstance auto &b)
{
    return a.registry == b.registry ? isListedBefore(a, b) : a.registry < b.registry;
}

/// Whether neither is clusterLess() than the other. The service of a key can change.
bool isSameRow(const AnyInstance auto &a, const AnyInstance auto &b)
{
    return static_cast<const void *>(&a) == &b
           || (a.registry == b.registry && keyView(a) == keyView(b)
               && compareShared(a.service, b.service) == 0);
}

/// The registry is null unless the service names its store, as those of Session::registrations()
/// do.
InstanceId idOf(const Registration &registration);
void assignRegistry(Service &service, RegistryId registry);

} // namespace EtcdRegistry
