// SPDX-License-Identifier: MIT
#pragma once

#include "crowdedcluster.h"
#include "npmfleet.h"

namespace EtcdRegistry {

/// The crowded cluster with what makes a past hard to tell: three nodes, real npm clients, three
/// Patroni members whose log position changes every second, and one host with TTLs of 10, 15 and
/// 60 s in v2 and v3. Something must record it while it plays. All calls block while the event loop
/// runs, and return false if they fail.
class CrowdedPast
{
public:
    static constexpr int hostInstances = 17;
    static QString host(); ///< it has the only instance of the Kratos service settlement

    bool start(); ///< see CrowdedCluster::error(); it needs etcd's v2 API and NpmPeer
    CrowdedCluster &cluster() { return m_cluster; }

    bool killHost(); ///< returns when all its keys have expired
    bool returnHost();
    bool killLeader() { return m_npm.killLeader(); }
    bool deploy();    ///< the next version of three services, one instance after another
    bool crashLoop(); ///< an instance of a new version of wallet dies five times, and then stays
    bool play();      ///< all of these, in about four minutes

private:
    bool hasExpired(const CrowdedCluster::InstanceTest &isMeant);

    CrowdedCluster m_cluster{{.members = 3}};
    NpmFleet m_npm{m_cluster.etcd()};
    int m_deploys = 0;
};

} // namespace EtcdRegistry
