// SPDX-License-Identifier: MIT
#pragma once

#include "live/livecluster.h"

#include <QSet>

namespace EtcdRegistry {

/// A started LiveCluster, and what it has reported. It follows its own registry, or all it detects.
struct SeenCluster
{
    enum class Scope { Own, Detected };

    explicit SeenCluster(const QString &connection, Scope scope = Scope::Own);

    qsizetype unchecked() const;
    qsizetype liveRegistries() const;

    LiveCluster cluster;
    QHash<InstanceId, LiveInstance> instances;
    QHash<RegistryId, LiveStatus> statuses;
    QList<Detection::Found> detections;
    QList<LiveEvent::Kind> events;
    QList<Error> errors;
    QSet<QString> late; ///< keys
    QSet<QString> everLate;
    QHash<QString, Change::Kind> endings;
    int changes = 0;

private:
    void take(const Change &change);
};

} // namespace EtcdRegistry
