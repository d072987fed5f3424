// SPDX-License-Identifier: MIT
#include "cluster/discovery.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "etcd/apiv3.h"
#include "etcd/etcderror.h"
#include "http/transport.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QDnsLookup>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTimer>

#include <memory>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

static QByteArray pathOf(const QUrl &url)
{
    return url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority | QUrl::RemoveFragment);
}

/// Appends the URL if it may be a node's. It comes from the network and may be anything: Qt would
/// also open files.
static void appendIfNode(QList<QUrl> &urls, const QString &text)
{
    constexpr qsizetype longest = 300; // a host name has 253 at most
    if (urls.size() == mostNodes || text.size() > longest)
        return;
    const QUrl url = QUrl(text, QUrl::StrictMode)
                         .adjusted(QUrl::RemoveUserInfo | QUrl::RemovePath | QUrl::RemoveQuery
                                   | QUrl::RemoveFragment);
    const bool isNode =
        !url.host().isEmpty() && (url.scheme() == "http"_L1 || url.scheme() == "https"_L1);
    if (isNode && !urls.contains(url))
        urls.append(url);
}

QList<QUrl> nodesIn(const QStringList &texts)
{
    QList<QUrl> nodes;
    for (const QString &text : texts)
        appendIfNode(nodes, text);
    return nodes;
}

QList<QUrl> clientUrlsIn(const QJsonArray &members)
{
    QStringList texts;
    for (const QJsonValue &member : members) {
        const QJsonArray urls = member.toObject().value("clientURLs"_L1).toArray();
        for (const QJsonValue &url : urls)
            texts.append(url.toString());
    }
    return nodesIn(texts);
}

/// The peer URLs in the answer of a discovery service, where each member has registered itself as
/// "name=http://10.0.0.1:2380,name=http://10.0.0.1:7001".
static QList<QUrl> peersIn(const QByteArray &body)
{
    QList<QUrl> peers;
    const QJsonArray members = QJsonDocument::fromJson(body)
                                   .object()
                                   .value("node"_L1)
                                   .toObject()
                                   .value("nodes"_L1)
                                   .toArray();
    for (const QJsonValue &member : members) {
        const QStringList pairs = member.toObject().value("value"_L1).toString().split(','_L1);
        for (const QString &pair : pairs)
            appendIfNode(peers, pair.section('='_L1, 1));
    }
    return peers;
}

static QFuture<Result<QList<QUrl>>> askPeers(Transport &transport, const QUrl &discovery,
                                             QList<QUrl> peers, QDeadlineTimer deadline)
{
    if (peers.isEmpty() || deadline.hasExpired()) {
        return ready(Result<QList<QUrl>>(
            Error{.code = Error::Code::Unreachable,
                  .endpoint = discovery.toString(QUrl::RemoveUserInfo),
                  .detail = QCoreApplication::translate(
                      "Discovery", "none of the discovered members responded")}));
    }
    return transport.ask(peers.takeFirst(), {.path = "/members", .withLogin = false})
           | then(&transport,
                  [&transport, discovery, peers, deadline](const Result<HttpReply> &reply) {
                      const QList<QUrl> clients =
                          reply ? clientUrlsIn(QJsonDocument::fromJson(reply->body).array())
                                : QList<QUrl>();
                      return clients.isEmpty() ? askPeers(transport, discovery, peers, deadline)
                                               : ready(Result<QList<QUrl>>(clients));
                  });
}

/// The nodes in a domain's SRV records for the first of these schemes that has any. A failed
/// lookup is an error: it does not show that there are no records.
static QFuture<Result<QList<QUrl>>> askDns(Transport &transport, const QString &domain,
                                           QStringList schemes, QDeadlineTimer deadline)
{
    const QString scheme = schemes.takeFirst();
    const QString service =
        (scheme == "https"_L1 ? "_etcd-client-ssl._tcp."_L1 : "_etcd-client._tcp."_L1) + domain;
    auto *lookup = new QDnsLookup(QDnsLookup::SRV, service, &transport);
    auto promise = std::make_shared<QPromise<Result<QList<QUrl>>>>();
    promise->start();
    QObject::connect(lookup, &QDnsLookup::finished, &transport, [=] {
        lookup->deleteLater();
        QStringList texts;
        for (const QDnsServiceRecord &record : lookup->serviceRecords())
            texts.append(
                "%1://%2:%3"_L1.arg(scheme, record.target(), QString::number(record.port())));
        const QList<QUrl> nodes = nodesIn(texts);
        // Qt 6.4 reports an existing name without SRV records as an invalid reply.
        const bool isAnswered = lookup->error() == QDnsLookup::NoError
                                || lookup->error() == QDnsLookup::NotFoundError
                                || lookup->error() == QDnsLookup::InvalidReplyError;
        if (nodes.isEmpty() && (!isAnswered || schemes.isEmpty())) {
            promise->addResult(Error{
                .code = Error::Code::Unreachable,
                .endpoint = service,
                .detail = lookup->error() == QDnsLookup::NoError
                              ? QCoreApplication::translate("Discovery", "no DNS SRV records found")
                              : lookup->errorString()});
        } else {
            promise->addResult(nodes);
        }
        promise->finish();
    });
    QTimer::singleShot(std::chrono::milliseconds(deadline.remainingTime()), lookup,
                       &QDnsLookup::abort);
    lookup->lookup();
    return promise->future() | then(&transport, [=, &transport](const Result<QList<QUrl>> &nodes) {
               return nodes && nodes->isEmpty() ? askDns(transport, domain, schemes, deadline)
                                                : ready(nodes);
           });
}

static QFuture<Result<QList<QUrl>>> askDiscoveryService(Transport &transport, const QUrl &discovery,
                                                        QDeadlineTimer deadline)
{
    return transport.ask(discovery, {.path = pathOf(discovery), .withLogin = false})
           | then(&transport, [&transport, discovery, deadline](const Result<HttpReply> &reply) {
                 if (!reply)
                     return ready(Result<QList<QUrl>>(reply.error()));
                 if (reply->status != 200)
                     return ready(Result<QList<QUrl>>(errorFromReply(*reply)));
                 return askPeers(transport, discovery, peersIn(reply->body), deadline);
             });
}

QFuture<Result<QList<QUrl>>> discover(Transport &transport, const ConnectionString &connection)
{
    const QUrl discovery = connection.discovery;
    const QDeadlineTimer deadline(connection.deadline);
    QStringList schemes{u"https"_s};
    if (!connection.requiresTls())
        schemes += u"http"_s;
    if (discovery.scheme() == "srv"_L1)
        return askDns(transport, discovery.host(), schemes, deadline);
    const auto usable = [=](const Result<QList<QUrl>> &found) -> Result<QList<QUrl>> {
        if (!found)
            return found;
        QList<QUrl> nodes = *found;
        nodes.removeIf([&](const QUrl &node) { return !schemes.contains(node.scheme()); });
        if (!nodes.isEmpty())
            return nodes;
        return Error{.code = Error::Code::Tls,
                     .endpoint = found->first().toString(),
                     .detail = QCoreApplication::translate(
                         "Discovery", "TLS options are set, but the cluster has no https address")};
    };
    return askDiscoveryService(transport, discovery, deadline) | then(&transport, usable);
}

/// Whether the node is asked at its peer port: that tells the members of the cluster as an array,
/// and has no JSON gateway.
static QFuture<bool> isPeerPort(Transport &transport, const QUrl &node, const HttpReply &members)
{
    if (!QJsonDocument::fromJson(members.body).isArray())
        return ready(false);
    HttpRequest byGateway = ApiV3::requestOf(ApiV3::memberList);
    byGateway.grpcMethod.clear();
    byGateway.withLogin = false;
    return transport.ask(node, byGateway) | then(&transport, [](const Result<HttpReply> &reply) {
               return reply && reply->status == 404;
           });
}

QFuture<bool> arePeerPorts(Transport &transport, QList<QUrl> nodes, bool found)
{
    if (nodes.isEmpty())
        return ready(found);
    const QUrl node = nodes.takeFirst();
    return transport.ask(node, {.path = "/members", .withLogin = false})
           | then(&transport, [=, &transport](const Result<HttpReply> &reply) {
                 if (!reply)
                     return arePeerPorts(transport, nodes, found);
                 return isPeerPort(transport, node, *reply)
                        | then(&transport, [=, &transport](bool isPeer) {
                              return isPeer ? arePeerPorts(transport, nodes, true) : ready(false);
                          });
             });
}

} // namespace EtcdRegistry
