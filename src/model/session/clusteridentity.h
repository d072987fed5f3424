// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "cluster/node.h"

#include <QSet>

namespace EtcdRegistry {

/// The addresses of a connection, in a form for comparing: without protocol, user, namespace and
/// options, but with the proxy or tunnel, behind which an address can be another cluster's. With
/// Kubernetes, the address consists of context, namespace, target and port.
QSet<QString> addressesOf(const ConnectionString &connection);
QString addressKey(const ConnectionString &connection); ///< the same as one text, for settings

/// What a cluster reports about itself. Neither field is unique: clusters that are deployed alike
/// have the same ID and advertise the same addresses. A plain value.
struct ClusterIdentity
{
    quint64 id = 0;        ///< 0: unknown
    QSet<QString> members; ///< host:port

    static ClusterIdentity of(const Result<QList<Node>> &nodes); ///< from Registry::members()
    bool hasMemberIn(const ConnectionString &connection) const;
    /// addressesOf() the connection and, if it leads to a member directly, those of all members.
    QSet<QString> addressesVia(const ConnectionString &connection) const;
};

} // namespace EtcdRegistry
