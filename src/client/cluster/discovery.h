// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

#include <QFuture>
#include <QList>
#include <QUrl>

class QJsonArray;

namespace EtcdRegistry {

class Transport;

/// Limit for the nodes in an answer, as each of them is asked. etcd advises against more than seven
/// members.
constexpr qsizetype mostNodes = 64;

/// The URLs of nodes in these texts: valid ones only, each once, and no more than mostNodes.
QList<QUrl> nodesIn(const QStringList &texts);

/// The client URLs in the members that v2 or a peer port tells, see nodesIn().
QList<QUrl> clientUrlsIn(const QJsonArray &members);

/// The client URLs of the cluster that was started with the connection's discovery URL
/// (`etcd --discovery URL`). The service knows the members' peer URLs only, so the first member
/// that answers is asked for the client URLs. After the deadline no further member is asked.
/// For `srv://DOMAIN` those that DNS tells of the domain, with TLS if it tells any of these: the
/// records of `etcdctl --discovery-srv DOMAIN`. Only https URLs if the connection requires TLS.
QFuture<Result<QList<QUrl>>> discover(Transport &transport, const ConnectionString &connection);

/// Whether all of these that answer are ports for other nodes (usually 2380), which speak v3 by
/// gRPC, as those for clients do, but never v2. Asks one after the other until one is not. found:
/// whether one is known already.
QFuture<bool> arePeerPorts(Transport &transport, QList<QUrl> nodes, bool found = false);

} // namespace EtcdRegistry
