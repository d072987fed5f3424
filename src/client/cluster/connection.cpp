// SPDX-License-Identifier: MIT
#include "cluster/connection.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cluster/clusterchoice.h"
#include "cluster/discovery.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/etcderror.h"
#include "etcd/readonlystore.h"
#include "etcd/storev2.h"
#include "etcd/storev3.h"
#include "http/tlsfiles.h"
#include "layout/layouts.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QVersionNumber>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// A v2 request that needs no login, and whose answer names the node's cluster.
static const HttpRequest askForMembers{.path = "/v2/members", .effect = Effect::Read};

/// A read-only layout locks the transport too. text() stays as it is, as connections to the
/// cluster's other registries are derived from it.
static ConnectionString forTransport(ConnectionString text)
{
    text.readOnly = !checkWritable(text);
    return text;
}

Connection::Connection(const ConnectionString &text)
    : m_text(withLayout(text))
    , m_transport(forTransport(m_text))
{
    m_transport.setClassifier(etcdClassifier());
}

QFuture<Result<Cluster>> Connection::open()
{
    if (m_store)
        return m_transport.later(Result<Cluster>(m_cluster));

    if (const Result<void> known = checkLayout(m_text); !known)
        return m_transport.later(Result<Cluster>(known.error()));
    return m_waiters.wait([this] {
        reach() | then(this, [this](const Result<void> &reached) {
            return reached ? findNodes() : ready(reached);
        }) | then(this, [this](const Result<void> &found) {
            return found ? chooseCluster() : ready(found);
        }) | then(this, [this](const Result<void> &chosen) {
            if (!chosen)
                return ready(Result<Cluster>(chosen.error()));
            return m_transport.send({.path = "/version", .effect = Effect::Read})
                   | then(this,
                          [this](const Result<HttpReply> &reply) { return detectApi(reply); });
        }) | then(this, [this](const Result<Cluster> &cluster) { m_waiters.tell(cluster); });
    });
}

void Connection::close()
{
    m_transport.cancelAll();
    m_waiters.cancelAll();
    m_calls = nullptr;
    m_store.reset();
}

QFuture<Result<void>> Connection::reach()
{
    return m_transport.route().open()
           | then(this, [this](const Result<void> &open) { return open ? unlock() : ready(open); });
}

/// Asks for the passphrase of the client certificate's key, if it has one.
QFuture<Result<void>> Connection::unlock()
{
    if (!m_text.credentials || !m_transport.route().fault() || !wantsPassphrase(m_text))
        return ready(Result<void>());
    return m_text.credentials->ask(Credentials::Secret::Passphrase)
           | then(this, [this](const Result<QString> &passphrase) -> Result<void> {
                 if (!passphrase)
                     return passphrase.error();
                 m_transport.route().unlock(*passphrase);
                 return {};
             });
}

/// Asks the discovery service for nodes, if the connection string names one, and sets the login
/// only then: the service must not get it.
QFuture<Result<void>> Connection::findNodes()
{
    if (!m_transport.pool().order().isEmpty())
        return m_text.user.isEmpty() || m_text.api == Api::V3 ? ready(Result<void>()) : logIn();
    return discover(m_transport, m_text) | then(this, [this](const Result<QList<QUrl>> &nodes) {
               if (!nodes)
                   return ready(Result<void>(nodes.error()));
               m_transport.pool().setMembers(*nodes);
               return findNodes();
           });
}

/// Sets the login of v2, which each request has with it.
QFuture<Result<void>> Connection::logIn()
{
    auto password = m_text.credentials ? m_text.credentials->ask(Credentials::Secret::Password)
                                       : ready(Result<QString>(QString()));
    return password | then(this, [this](const Result<QString> &known) -> Result<void> {
               if (!known)
                   return known.error();
               const QString login = m_text.user + ':'_L1 + *known;
               m_transport.setAuthorization("Basic " + login.toUtf8().toBase64());
               return {};
           });
}

QFuture<Result<void>> Connection::chooseCluster()
{
    if (m_transport.pool().order().size() < 2 || m_transport.pool().clusterId() != 0)
        return ready(Result<void>());
    auto *choice = new ClusterChoice(m_transport, m_text);
    connect(choice, &ClusterChoice::passedOver, this, &Connection::hostPassedOver);
    return choice->choose() | then(this, [this](const Result<QByteArray> &token) -> Result<void> {
               if (!token)
                   return token.error();
               m_firstToken = *token;
               return {};
           });
}

QFuture<Result<Cluster>> Connection::detectApi(const Result<HttpReply> &versionReply)
{
    if (!versionReply) {
        Error error = versionReply.error();
        const bool mayBeGrpc = m_text.api != Api::V2 && maySpeakGrpcOnly(error);
        if (error.httpStatus == 502) // else nothing stands behind the proxy now
            error.code = Error::Code::Unavailable;
        return mayBeGrpc ? openByGrpc(error) : ready(Result<Cluster>(error));
    }
    const QString text =
        QJsonDocument::fromJson(versionReply->body).object().value("etcdserver"_L1).toString();
    const QVersionNumber version = QVersionNumber::fromString(text);
    if (version.isNull()) {
        return ready(Result<Cluster>(Error{.code = Error::Code::Protocol,
                                           .httpStatus = versionReply->status,
                                           .endpoint = versionReply->endpoint.toString(),
                                           .detail = tr("it answers, but not as etcd does")}));
    }
    m_cluster.version = quotable(text, 40);
    if (m_text.api == Api::V3) {
        return ready(Result<Cluster>(use(Api::V3, version)));
    }
    QList<QUrl> nodes = m_transport.pool().order();
    nodes.removeOne(versionReply->endpoint);
    nodes.prepend(versionReply->endpoint);
    const QFuture<bool> arePeers = // found out meanwhile
        m_text.api ? ready(false) : arePeerPorts(m_transport, nodes);
    return servesV2(versionReply->endpoint, QDeadlineTimer(m_text.deadline))
           | then(this, [=, this](const Result<void> &served) {
                 if (served)
                     return ready(Result<Cluster>(use(Api::V2, version)));
                 if (served.error().code != Error::Code::NotServed || m_text.api == Api::V2)
                     return ready(Result<Cluster>(served.error()));
                 // The clients of the cluster may use v2, which no peer port serves.
                 return arePeers | then(this, [=, this](bool isWrong) -> Result<Cluster> {
                            return isWrong ? Result<Cluster>(served.error())
                                           : use(Api::V3, version);
                        });
             });
}

/// For nodes that don't serve HTTP/1.1 at the address of their clients, as with
/// --listen-client-http-urls, and for `etcd grpc-proxy`. `error` is returned if they do not speak
/// gRPC either.
QFuture<Result<Cluster>> Connection::openByGrpc(const Error &error)
{
    HttpRequest status = ApiV3::requestOf(ApiV3::status);
    status.withLogin = false;
    status.within = m_text.timeout;
    return m_transport.send(status)
           | then(this, [this, error](const Result<HttpReply> &reply) -> Result<Cluster> {
                 if (!reply || !reply->grpcStatus)
                     return error;
                 const Result<Answer> answer =
                     Answer::of(reply); // some versions tell it to root only
                 m_cluster.version =
                     answer ? quotable(answer->text(ApiV3::Status::version), 40) : u"3"_s;
                 return use(Api::V3, QVersionNumber(3, 4));
             });
}

/// Whether any node serves v2: while others are upgraded a single one may not. NotServed: none of
/// the nodes that answer does. Asks by ask() and not by send(), which would count that as a fault
/// of the node; and again by the deadline where they take too long.
QFuture<Result<void>> Connection::servesV2(const QUrl &first, QDeadlineTimer deadline)
{
    const auto ask = [this](const QUrl &endpoint) {
        return m_transport.ask(endpoint, askForMembers)
               | then(this, [](const Result<HttpReply> &reply) -> Result<void> {
                     if (!reply)
                         return reply.error();
                     const NodeVerdict verdict = verdictOf(askForMembers, *reply);
                     return verdict.failure ? Result<void>(*verdict.failure) : Result<void>();
                 });
    };
    return ask(first)
           | then(this,
                  [=, this](const Result<void> &served) {
                      QList<QUrl> others = m_transport.pool().order();
                      others.removeOne(first);
                      others.removeIf([this](const QUrl &endpoint) {
                          return m_transport.pool().isForeign(endpoint);
                      });
                      if (served || others.isEmpty())
                          return ready(served);
                      QList<QFuture<Result<void>>> asked;
                      for (const QUrl &endpoint : std::as_const(others))
                          asked.append(ask(endpoint));
                      return whenAll(asked, this)
                             | then(this, [served](const QList<Result<void>> &done) {
                                   Result<void> best = served;
                                   for (const Result<void> &result : done) {
                                       if (result)
                                           return result;
                                       if (result.error().code == Error::Code::NotServed)
                                           best = result;
                                   }
                                   return best;
                               });
                  })
           | then(this, [=, this](const Result<void> &served) {
                 const bool isSlow = !served && served.error().code == Error::Code::Timeout;
                 return isSlow && !deadline.hasExpired() ? servesV2(first, deadline)
                                                         : ready(served);
             });
}

Cluster Connection::use(Api api, const QVersionNumber &version)
{
    m_cluster.api = api;
    if (api == Api::V2) {
        m_store = std::make_unique<StoreV2>(m_transport);
        m_transport.setIdentification(askForMembers);
    } else {
        m_transport.setAuthorization(std::exchange(m_firstToken, {})); // never that of v2
        const QByteArray path = version >= QVersionNumber(3, 4) ? "/v3" : "/v3beta";
        auto store = std::make_unique<StoreV3>(m_transport, path, m_text);
        m_calls = &store->calls();
        m_store = std::move(store);
        HttpRequest members = ApiV3::requestOf(ApiV3::memberList, {}, path);
        m_transport.setIdentification(members);
    }
    if (const Result<void> writable = checkWritable(m_text); !writable)
        m_store =
            std::make_unique<ReadOnlyStore>(m_transport, std::move(m_store), writable.error());
    return m_cluster;
}

} // namespace EtcdRegistry
