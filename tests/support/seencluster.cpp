// SPDX-License-Identifier: MIT
#include "seencluster.h"
#include "live/changekinds.h"

#include <algorithm>

namespace EtcdRegistry {

SeenCluster::SeenCluster(const QString &connection, Scope scope)
    : cluster(*ConnectionString::parse(connection))
{
    const auto on = [this](auto signal, auto slot) {
        QObject::connect(&cluster, signal, &cluster, slot);
    };
    on(&LiveCluster::opened, [this, scope](RegistryId own) {
        scope == Scope::Own ? cluster.follow(own) : cluster.detect();
    });
    on(&LiveCluster::openFailed, [this](const Error &error) { errors.append(error); });
    on(&LiveCluster::detectionFailed, [this](const Error &error) { errors.append(error); });
    on(&LiveCluster::detected, [this](const Detection::Found &found) {
        detections.append(found);
        for (const FoundRegistry &each : found.registries)
            cluster.follow(each.id());
    });
    on(&LiveCluster::began, [this](RegistryId, const QList<PackedLiveInstance> &all) {
        for (const PackedLiveInstance &live : all)
            instances.insert(live.instance->id(), live);
    });
    on(&LiveCluster::changed, [this](const QList<Change> &all) {
        for (const Change &change : all)
            take(change);
    });
    on(&LiveCluster::statusChanged, [this](RegistryId registry, const LiveStatus &status) {
        statuses.insert(registry, status);
        if (status.error)
            errors.append(*status.error);
    });
    on(&LiveCluster::happened,
       [this](RegistryId, const LiveEvent &event) { events.append(event.kind); });
    cluster.start();
}

void SeenCluster::take(const Change &change)
{
    const Instance &instance = *change.live.instance;
    ++changes;
    late.remove(instance.key);
    if (isGone(change.kind)) {
        instances.remove(instance.id());
        endings.insert(instance.key, change.kind);
        return;
    }
    instances.insert(instance.id(), change.live);
    if (const auto due = beatDue(change.live); due && instance.observed >= *due) {
        late.insert(instance.key);
        everLate.insert(instance.key);
    }
}

qsizetype SeenCluster::unchecked() const
{
    return std::ranges::count_if(instances, &LiveInstance::isUnchecked);
}

qsizetype SeenCluster::liveRegistries() const
{
    return std::ranges::count(statuses, LiveStatus::Freshness::Live, &LiveStatus::freshness);
}

} // namespace EtcdRegistry
