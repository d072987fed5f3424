// SPDX-License-Identifier: MIT
#include "model/session/clusteridentity.h"

#include "base/address.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QString canonicalAddress(const QUrl &url)
{
    if (isUnixSocket(url))
        return url.path();
    QString host = url.host();
    if (host.endsWith(u'.'))
        host.chop(1);
    if (host == "127.0.0.1"_L1 || host == "::1"_L1)
        host = u"localhost"_s;
    return host + u':' + QString::number(url.port());
}

static QString routeSuffix(const ConnectionString &connection)
{
    return connection.path + u' ' + connection.proxy + u' ' + connection.tunnel;
}

QSet<QString> addressesOf(const ConnectionString &connection)
{
    if (connection.usesKubernetes()) // the host only names the certificate
        return {u"kubernetes %1:%2%3"_s.arg(connection.kubeName(),
                                            QString::number(connection.endpoints.value(0).port()),
                                            connection.path)};
    const QString route = routeSuffix(connection);
    QSet<QString> addresses;
    for (const QUrl &endpoint : connection.endpoints)
        addresses.insert(canonicalAddress(endpoint) + route);
    if (connection.discovery.isValid())
        addresses.insert(canonicalAddress(connection.discovery) + connection.discovery.path()
                         + route);
    return addresses;
}

QString addressKey(const ConnectionString &connection)
{
    QStringList addresses = addressesOf(connection).values();
    addresses.sort();
    return addresses.join(u',');
}

ClusterIdentity ClusterIdentity::of(const Result<QList<Node>> &nodes)
{
    ClusterIdentity identity;
    if (!nodes)
        return identity;
    for (const Node &node : *nodes) {
        if (node.kind == Node::Kind::Foreign)
            continue;
        if (node.clusterId != 0)
            identity.id = node.clusterId;
        identity.members.insert(canonicalAddress(node.endpoint));
    }
    return identity;
}

bool ClusterIdentity::hasMemberIn(const ConnectionString &connection) const
{
    return !connection.usesKubernetes()
           && std::ranges::any_of(connection.possibleEndpoints(), [this](const QUrl &endpoint) {
                  return members.contains(canonicalAddress(endpoint));
              });
}

QSet<QString> ClusterIdentity::addressesVia(const ConnectionString &connection) const
{
    QSet<QString> addresses = addressesOf(connection);
    if (connection.usesKubernetes() && id != 0) // common to a service and its pods
        addresses.insert(u"kubernetes %1/%2 %3"_s.arg(
            connection.kubeContext, connection.kubeNamespace, QString::number(id, 16)));
    if (hasMemberIn(connection)) {
        for (const QString &member : members)
            addresses.insert(member + routeSuffix(connection));
    }
    return addresses;
}

} // namespace EtcdRegistry
