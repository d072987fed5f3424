// SPDX-License-Identifier: MIT
#pragma once

#include "etcdcluster.h"
#include "peer.h"

#include <map>

namespace EtcdRegistry {

/// Real npm clients: one process for each host, with three of twelve services. Their heartbeats
/// are spread evenly, so every election hits some. All calls block while the event loop runs.
class NpmFleet
{
public:
    static constexpr int hosts = 12;
    static constexpr int servicesPerHost = 3;

    explicit NpmFleet(EtcdCluster &etcd)
        : m_etcd(etcd)
    {}

    static QString hostName(int host); ///< "10.4.7.11" and so on
    bool start();
    void killHost(int host) { m_peers.erase(host); }
    bool restartHost(int host);
    /// SIGKILL. Returns when another node leads and the former leader is back as a follower.
    bool killLeader();

private:
    bool join(int host, int place);

    EtcdCluster &m_etcd;
    std::map<int, std::unique_ptr<NpmPeer>> m_peers;
};

} // namespace EtcdRegistry
