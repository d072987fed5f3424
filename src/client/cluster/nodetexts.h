// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/node.h"

namespace EtcdRegistry {

/// Whether one of a node's troubles is that there is no leader, or no space; all others are alarms,
/// too.
bool tellsNoLeader(const QString &trouble);
bool tellsNoSpace(const QString &trouble);

/// For a line beside the node: what is wrong with it, or could not be seen; empty: nothing.
QString conditionOf(const Node &node);
/// How v3 is spoken to the node, and why not by gRPC if so; empty: not known.
QString wireOf(const Node &node);
/// Why the node did not tell its troubles, in words for the user; empty: it did.
QString whyUnseen(const Node &node);

} // namespace EtcdRegistry
