// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/node.h"

namespace EtcdRegistry {

/// Whether a node should respond, and does not. A member that the connection does not name counts
/// only once it has responded, as it may never be reachable from this machine. Any thread.
inline bool isLostMember(const Node &node)
{
    const bool isOfOtherCluster =
        node.lastError && node.lastError->code == Error::Code::OtherCluster;
    return node.asked && !node.reachable && !node.isOutOfReach && !isOfOtherCluster
           && node.kind != Node::Kind::Removed && !(node.isSpare && node.version.isEmpty());
}

} // namespace EtcdRegistry
