// SPDX-License-Identifier: MIT
#pragma once

#include "base/bootclock.h"
#include "model/session/session.h"

namespace EtcdRegistry {

class EtcdCluster;
class ReferenceCluster;

/// What all clients have cost a cluster so far, by the metrics of its members.
struct ClusterCost
{
    static ClusterCost of(EtcdCluster &etcd);

    /// Bytes of gRPC messages in both directions, and of /metrics, since an earlier reading.
    double bytesPerSecondSince(const ClusterCost &before) const;
    int metricsFetchesSince(const ClusterCost &before) const; ///< without the readings' own

    BootClock::time_point at = BootClock::now();
    int calls = 0;
    int failedCalls = 0; ///< ended with any gRPC code but OK
    QByteArray failures; ///< the metrics that count them, a line each
    double grpcBytes = 0;
    int metricsFetches = 0;
    qsizetype metricsSize = 0; ///< bytes of the largest response
    int members = 0;
};

/// What a window runs on the reference cluster while it keeps 100 registrations alive.
class IdleSession : public Session
{
public:
    static constexpr int registrationCount = 100;

    /// options: of the connection string, such as "?wire=gateway".
    IdleSession(ReferenceCluster &cluster, const QString &options = {});

    /// Starts and registers, and waits until all instances, leases and members are known.
    [[nodiscard]] bool settle();

private:
    EtcdCluster &m_etcd;
};

} // namespace EtcdRegistry
