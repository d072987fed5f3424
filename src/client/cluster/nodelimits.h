// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/node.h"

#include <QFuture>

namespace EtcdRegistry {

class Connection;

constexpr qint64 defaultQuota = qint64(2) << 30; ///< etcd's, in bytes

/// Completes the limits of a reachable node from /metrics and from a new TLS handshake: an open
/// connection would not show a renewed certificate. What can't be read in time stays unknown.
/// Deleting `context`, which must not outlive the connection, cancels the future.
QFuture<NodeLimits> queryLimits(Connection &connection, const Node &node, QObject *context);

/// Whether less than 30 days and less than a tenth of the period are left. The second condition
/// spares short-lived certificates, which are renewed automatically.
bool expiresSoon(const CertificateValidity &validity);

/// Whether the quota is known and the database takes at least 80% of it.
bool isNearQuota(const Node &node);

} // namespace EtcdRegistry
