// SPDX-License-Identifier: MIT
#pragma once

#include "etcdcluster.h"
#include "relay.h"

namespace EtcdRegistry {

/// Relays between the members of one cluster, which can partition it. Clients still reach every
/// member. It has to outlive the cluster's start.
class PeerNetwork
{
public:
    EtcdClusterOptions::PeerRoute route(); ///< for the cluster's options

    /// Cuts the member off from the others. False: its ID could not be read.
    [[nodiscard]] bool isolate(EtcdCluster &etcd, int member);
    void heal();

private:
    std::map<quint16, Relay> m_relays; ///< by the peer port behind them
};

} // namespace EtcdRegistry
