// SPDX-License-Identifier: MIT
#include "cluster/sharedconnection.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/ready.h"
#include "cluster/clusterchoice.h"
#include "cluster/discovery.h"
#include "cluster/pastbudget.h"
#include "cluster/portchoice.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/etcderror.h"
#include "etcd/storev2.h"
#include "etcd/storev3.h"
#include "http/tlsfiles.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QVersionNumber>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// A v2 request that needs no login, and whose answer names the node's cluster.
static const HttpRequest askForMembers{.path = "/v2/members", .effect = Effect::Read};

static ConnectionString withoutWrites(ConnectionString text)
{
    text.readOnly = true;
    return text;
}

SharedConnection::SharedConnection(const ConnectionString &text)
    : m_text(text)
    , m_transport(withoutWrites(text))
    , m_hasPorts(text.portlessHosts.isEmpty())
{
    m_transport.setClassifier(etcdClassifier());
    HttpRequest leaderCheck = ApiV3::requestOf(ApiV3::memberList);
    leaderCheck.header = "Grpc-Metadata-hasleader: true";
    leaderCheck.withLogin = false;
    m_transport.setLeaderCheck(leaderCheck);
}

SharedConnection::~SharedConnection()
{
    close();
}

Store *SharedConnection::store(Api api) const
{
    return api == Api::V2 ? m_v2.get() : m_v3.get();
}

QFuture<Result<Cluster>> SharedConnection::open(std::optional<Api> api)
{
    if (m_fault)
        return m_transport.later(Result<Cluster>(*m_fault));
    if (const Api preferred = api.value_or(m_staysOnV3 ? Api::V3 : Api::V2); store(preferred))
        return m_transport.later(Result<Cluster>(Cluster{preferred, m_version}));
    return m_waiters[api].wait([this, api] {
        (m_v2 || m_v3 ? chooseApi(api, m_transport.pool().first()) : openFirst(api))
            | then(this, [this, api](const Result<Cluster> &cluster) {
                  m_staysOnV3 |=
                      !api && cluster && cluster->api == Api::V3 && !m_text.user.isEmpty();
                  m_waiters[api].tell(cluster);
              });
    });
}

void SharedConnection::moveToV3()
{
    m_transport.setV2State(Transport::V2State::TurnedOff);
    m_staysOnV3 = true;
    useV3();
    Q_EMIT movedToV3();
}

QFuture<Result<Cluster>> SharedConnection::openFirst(std::optional<Api> api)
{
    const auto findCluster = [this] {
        reach() | then(this, [this](const Result<void> &reached) {
            return reached ? findNodes() : ready(reached);
        }) | then(this, [this](const Result<void> &found) {
            return found ? chooseCluster() : ready(found);
        }) | then(this, [this](const Result<void> &chosen) { m_clusterWaiters.tell(chosen); });
    };
    const auto identify = [this, api](const Result<void> &chosen) {
        if (!chosen)
            return ready(Result<Cluster>(chosen.error()));
        return askVersion() | then(this, [this, api](const Result<HttpReply> &reply) {
                   return readVersion(api, reply);
               });
    };
    return m_clusterWaiters.wait(findCluster) | then(this, identify);
}

/// etcd never asks for credentials here, so a server that does is a reverse proxy.
QFuture<Result<HttpReply>> SharedConnection::askVersion()
{
    const HttpRequest request{.path = "/version", .effect = Effect::Read, .withLogin = false};
    const auto askAgain = [=, this](const Result<QByteArray> &basic) {
        if (!basic)
            return ready(Result<HttpReply>(basic.error()));
        m_transport.setProxyAuthorization(*basic);
        return m_transport.send(request);
    };
    return m_transport.send(request) | then(this, [=, this](const Result<HttpReply> &reply) {
               return !reply && m_transport.hasChallenge()
                          ? basicAuthorization() | then(this, askAgain)
                          : ready(reply);
           });
}

void SharedConnection::close()
{
    m_transport.cancelAll();
    m_clusterWaiters.cancelAll();
    m_waiters.clear();
    m_storeChoice.stop();
    m_pastBudget.reset();
    m_v2.reset();
    m_v3.reset();
}

QFuture<Result<void>> SharedConnection::reach()
{
    return m_transport.route().open()
           | then(this,
                  [this](const Result<quint16> &open) {
                      return open ? unlock() : ready(Result<void>(open.error()));
                  })
           | then(this, [this](const Result<void> &unlocked) {
                 return unlocked && !m_transport.route().fault() ? choosePorts() : ready(unlocked);
             });
}

QFuture<Result<void>> SharedConnection::choosePorts()
{
    if (m_hasPorts)
        return ready(Result<void>());
    return EtcdRegistry::choosePorts(m_transport, m_text)
           | then(this, [this](const Result<void> &chosen) {
                 m_hasPorts |= bool(chosen);
                 const bool hasOthers = m_text.endpoints.size() > m_text.portlessHosts.size();
                 return hasOthers ? Result<void>() : chosen;
             });
}

/// Asks for the passphrase of the client certificate's key, if it has one.
QFuture<Result<void>> SharedConnection::unlock()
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
QFuture<Result<void>> SharedConnection::findNodes()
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

QFuture<Result<QByteArray>> SharedConnection::basicAuthorization()
{
    auto password = m_text.credentials ? m_text.credentials->ask(Credentials::Secret::Password)
                                       : ready(Result<QString>(QString()));
    return password | then(this, [this](const Result<QString> &known) -> Result<QByteArray> {
               if (!known)
                   return known.error();
               const QString login = m_text.user + ':'_L1 + *known;
               return QByteArray("Basic " + login.toUtf8().toBase64());
           });
}

/// Sets the login of v2, which each request has with it.
QFuture<Result<void>> SharedConnection::logIn()
{
    return basicAuthorization()
           | then(this, [this](const Result<QByteArray> &basic) -> Result<void> {
                 if (!basic)
                     return basic.error();
                 m_transport.setAuthorization(Api::V2, *basic);
                 return {};
             });
}

QFuture<Result<void>> SharedConnection::chooseCluster()
{
    if (m_transport.pool().order().size() < 2 || m_transport.pool().clusterId() != 0)
        return ready(Result<void>());
    auto *choice = new ClusterChoice(m_transport, m_text);
    connect(choice, &ClusterChoice::passedOver, this, &SharedConnection::hostPassedOver);
    return choice->choose() | then(this, [this](const Result<QByteArray> &token) -> Result<void> {
               if (!token)
                   return token.error();
               m_firstToken = *token;
               return {};
           });
}

QFuture<Result<Cluster>> SharedConnection::readVersion(std::optional<Api> api,
                                                       const Result<HttpReply> &versionReply)
{
    if (!versionReply) {
        Error error = versionReply.error();
        const bool mayBeGrpc = api != Api::V2 && maySpeakGrpcOnly(error);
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
                                           .detail = tr("the server is not etcd")}));
    }
    m_version = quotable(text, 40);
    m_isBehindGrpcProxy = false;
    m_gatewayPath = version >= QVersionNumber(3, 4) ? "/v3" : "/v3beta";
    m_storeChoice.setGatewayPath(m_gatewayPath);
    return chooseApi(api, versionReply->endpoint);
}

QFuture<Result<Cluster>> SharedConnection::chooseApi(std::optional<Api> api, const QUrl &first)
{
    if (api == Api::V3)
        return ready(Result<Cluster>(useV3()));
    QList<QUrl> nodes = m_transport.pool().order();
    nodes.removeOne(first);
    nodes.prepend(first);
    const QFuture<bool> arePeers = // found out meanwhile
        api ? ready(false) : arePeerPorts(m_transport, nodes);
    return servesV2(first, QDeadlineTimer(m_transport.deadline()))
           | then(this, [=, this](const Result<void> &served) {
                 if (served)
                     return useV2();
                 if (served.error().code != Error::Code::NotServed || api == Api::V2)
                     return ready(Result<Cluster>(served.error()));
                 // The clients of the cluster may use v2, which no peer port serves.
                 return arePeers | then(this, [=, this](bool isWrong) -> Result<Cluster> {
                            return isWrong ? Result<Cluster>(served.error()) : useV3();
                        });
             });
}

/// For nodes that don't serve HTTP/1.1 at the address of their clients, as with
/// --listen-client-http-urls, and for `etcd grpc-proxy`. `error` is returned if they do not speak
/// gRPC either.
QFuture<Result<Cluster>> SharedConnection::openByGrpc(const Error &error)
{
    HttpRequest status = ApiV3::requestOf(ApiV3::status);
    status.withLogin = false;
    status.within = m_transport.timeout(m_transport.pool().first());
    return m_transport.send(status)
           | then(this, [this, error](const Result<HttpReply> &reply) -> Result<Cluster> {
                 if (!reply || !reply->grpcStatus)
                     return error;
                 const Result<Answer> answer =
                     Answer::of(reply); // some versions tell it to root only
                 m_version = answer ? quotable(answer->text(ApiV3::Status::version), 40) : u"3"_s;
                 const Cluster cluster = useV3();
                 noteVersionStatus(error.httpStatus);
                 return cluster;
             });
}

/// A node has /version wherever it serves HTTP.
void SharedConnection::noteVersionStatus(int httpStatus)
{
    if (httpStatus != 404)
        return;
    m_isBehindGrpcProxy = true;
    m_v3->setBehindProxy();
}

QFuture<bool> SharedConnection::isBehindGrpcProxy()
{
    if (m_isBehindGrpcProxy)
        return ready(*m_isBehindGrpcProxy);
    // A proxy that was just starting has refused the first request, as a gRPC-only port does.
    return m_transport.ask(m_transport.lastAnswered(), {.path = "/version", .withLogin = false})
           | then(this, [this](const Result<HttpReply> &reply) {
                 if (!reply && !maySpeakGrpcOnly(reply.error()))
                     return true; // for now
                 m_isBehindGrpcProxy = false;
                 noteVersionStatus(reply ? reply->status : 0);
                 return *m_isBehindGrpcProxy;
             });
}

/// Whether any node serves v2: while others are upgraded a single one may not. NotServed: none of
/// the nodes that answer does. Asks by ask() and not by send(), which would count that as a fault
/// of the node; and again by the deadline where they take too long.
QFuture<Result<void>> SharedConnection::servesV2(const QUrl &first, QDeadlineTimer deadline)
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

QFuture<Result<Cluster>> SharedConnection::useV2()
{
    if (!m_text.user.isEmpty() && !m_transport.hasAuthorization(Api::V2)) {
        return logIn() | then(this, [this](const Result<void> &loggedIn) {
                   return loggedIn ? useV2() : ready(Result<Cluster>(loggedIn.error()));
               });
    }
    if (!m_v2) {
        auto store = std::make_unique<StoreV2>(m_transport);
        store->setEditCheck(m_editCheck);
        m_v2 = std::move(store);
    }
    if (!m_v3)
        m_transport.setIdentification(askForMembers);
    if (!m_text.api && m_transport.v2State() == Transport::V2State::NotChosen)
        m_transport.setV2State(Transport::V2State::Chosen);
    return ready(Result<Cluster>(Cluster{Api::V2, m_version}));
}

Cluster SharedConnection::useV3()
{
    if (!m_v3) {
        m_transport.setAuthorization(Api::V3, std::exchange(m_firstToken, {}));
        m_v3 = std::make_unique<StoreV3>(m_transport, m_gatewayPath, m_text);
        m_pastBudget = std::make_unique<PastBudget>(*m_v3);
    }
    if (!m_v2)
        m_transport.setAuthorization(Api::V2, {}); // or each poll would carry the password
    if (!m_v2 || m_transport.v2State() == Transport::V2State::TurnedOff)
        m_transport.setIdentification(ApiV3::requestOf(ApiV3::memberList, {}, m_gatewayPath));
    return {Api::V3, m_version};
}

} // namespace EtcdRegistry
