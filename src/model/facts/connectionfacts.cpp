// SPDX-License-Identifier: MIT
#include "model/facts/connectionfacts.h"

#include "base/address.h"
#include "layout/layouts.h"

#include <QCoreApplication>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct ConnectionFactsText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ConnectionFacts)
};

} // namespace

QString clusterHost(const ConnectionString &connection)
{
    const QUrl url =
        connection.endpoints.isEmpty() ? connection.discovery : connection.endpoints.first();
    return connection.usesKubernetes() ? connection.kubeName()
           : isUnixSocket(url)         ? url.path()
           : connection.lacksPort(url) ? url.adjusted(QUrl::RemovePort).authority()
                                       : url.authority();
}

QString clusterName(const ConnectionString &connection)
{
    const QString host = clusterHost(connection);
    const QString place = connection.nameSpace.isEmpty()
                              ? host
                              : ConnectionFactsText::tr("%1 / %2").arg(host, connection.nameSpace);
    const LayoutDescription *layout = descriptionOf(connection);
    return layout ? ConnectionFactsText::tr("%1 (%2)").arg(place, layout->title) : place;
}

QList<Fact> connectionFacts(const ConnectionString &connection)
{
    QStringList nodes;
    for (const QUrl &endpoint : connection.endpoints)
        nodes.append(endpoint.toString());
    const QString api =
        connection.api == Api::V2 ? u"v2"_s
        : connection.api == Api::V3
            ? u"v3"_s
            : ConnectionFactsText::tr("v2 and v3, as far as the cluster serves them");
    const QString login = connection.user.isEmpty() ? ConnectionFactsText::tr("none")
                          : !connection.credentials
                              ? u"%1"_s
                              : ConnectionFactsText::tr("%1, with a password");
    QList<Fact> facts{
        {ConnectionFactsText::tr("Nodes"), connection.discovery.isEmpty()
                                               ? nodes.join(u", "_s)
                                               : ConnectionFactsText::tr("discovered through %1")
                                                     .arg(connection.discovery.toString())},
        {ConnectionFactsText::tr("Namespace"),
         connection.nameSpace.isEmpty() ? ConnectionFactsText::tr("none, the whole registry")
                                        : connection.nameSpace},
        {ConnectionFactsText::tr("API"), api},
        {ConnectionFactsText::tr("Credentials"),
         login.contains(u"%1"_s) ? login.arg(connection.user) : login},
    };
    if (connection.usesKubernetes())
        facts.insert(1, {ConnectionFactsText::tr("Kubernetes"), connection.kubeName()});
    if (const LayoutDescription *layout = descriptionOf(connection)) {
        const QString &root = connection.root.isEmpty() ? layout->root : connection.root;
        facts.append({ConnectionFactsText::tr("Registry"),
                      root.isEmpty()
                          ? layout->title
                          : ConnectionFactsText::tr("%1, key prefix %2").arg(layout->title, root)});
    }
    if (!connection.portlessHosts.isEmpty())
        facts.insert(1, {ConnectionFactsText::tr("Port"),
                         ConnectionFactsText::tr("4001 if omitted, then 2379")});
    return facts;
}

} // namespace EtcdRegistry
