// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QList>

namespace EtcdRegistry {

/// Everything that is registered below the connection's namespace at one revision, sorted by
/// namespace, then service, then key. Implicitly shared: a copy is cheap.
struct Snapshot
{
    QList<Instance> instances;
    Api api = Api::V2;
    qint64 revision = 0; ///< v2: X-Etcd-Index
    QString endpoint;    ///< the node that answered
    Instance::Clock::time_point observed;
    bool hasLeader = true;  ///< false: no node has one, so this may be behind, and nothing expires
    bool isPartial = false; ///< v3: it has only the keys that the user's roles allow reading

    bool operator==(const Snapshot &) const = default;
};

} // namespace EtcdRegistry
