// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/nodeanswers.h"

namespace EtcdRegistry {

/// Matches the state of each address to the members, by member ID where the node reports one.
/// `pool`: the addresses in use, each of which keeps its row. The result is sorted by name.
///
/// An advertised address is omitted if its member responds at another one too. If the pool reaches
/// a member but no advertised address does, the other members are Node::isOutOfReach. They always
/// are if `isPortForward`.
QList<Node> memberRows(QList<Node> nodes, const QList<Member> &members, const QList<QUrl> &pool,
                       bool isPortForward);

/// Another of `all` that has the cluster ID of `node` but a leader of its own, as after
/// --force-new-cluster. Null: there is none.
const Node *rivalOf(const Node &node, const QList<Node> &all);

} // namespace EtcdRegistry
