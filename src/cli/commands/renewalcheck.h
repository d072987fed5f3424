// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "model/rows/row.h"
#include "registry.h"

#include <QTimer>

namespace EtcdRegistry::Cli {

/// Finds out which instances send a heartbeat from now on, with at most 100 lease queries a second.
/// A new lease is no heartbeat, as a process in a crash loop gets one at each start. Lives in the
/// thread of `client`, which must outlive it.
class RenewalCheck : public QObject
{
    Q_OBJECT
public:
    explicit RenewalCheck(Registry &client);

    /// Takes the current candidates. Once they are `minimum` processes, only those are watched; it
    /// starts over if too few remain. So processes that replace each other never add up.
    void update(const Rows &candidates, int minimum);
    bool hasRenewed(const PackedInstance &instance) const;

Q_SIGNALS:
    void renewed();

private:
    struct Watched
    {
        PackedInstancePtr first;
        std::optional<LeaseTime> reading{}; ///< of its lease, with which later ones are compared
        bool hasRenewed = false;
    };

    void poll();
    void query(const InstanceId &id, qint64 lease);

    Registry &m_client;
    QHash<InstanceId, Watched> m_watched;
    QList<InstanceId> m_queue;
    int m_inFlight = 0;
    QTimer m_timer;
};

} // namespace EtcdRegistry::Cli
