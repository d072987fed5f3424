// SPDX-License-Identifier: MIT
#include "model/health/fleet.h"

namespace EtcdRegistry {

qsizetype Fleet::healthyOf(const ServiceId &id) const
{
    const auto serviceOf = [](const PackedInstance *each) { return ServiceId::of(*each); };
    const auto first = std::ranges::lower_bound(healthy, id, std::less(), serviceOf);
    return std::ranges::upper_bound(healthy, id, std::less(), serviceOf) - first;
}

qsizetype Fleet::healthyIn(RegistryId id) const
{
    return std::ranges::upper_bound(healthy, id, std::less(), &PackedInstance::registry)
           - std::ranges::lower_bound(healthy, id, std::less(), &PackedInstance::registry);
}

QHash<ServiceId, qsizetype> countsByService(const ProcessGroup &group)
{
    QHash<ServiceId, qsizetype> counts;
    for (const Process *each : group)
        ++counts[ServiceId::of(*each->instance)];
    return counts;
}

bool isLargeEnough(const ProcessGroup &group)
{
    return std::ranges::any_of(group, needsCause)
           && (group.size() >= HealthRules::minCauseProcesses
               || countsByService(group).size() >= HealthRules::minCauseServices);
}

bool areCloseInTime(const Process &first, const Process &last)
{
    return last.ended.earliest - first.ended.latest <= inMs(HealthRules::together + last.ttl);
}

} // namespace EtcdRegistry
