// SPDX-License-Identifier: MIT
#include "cluster/sharedconnection.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/ready.h"
#include "cluster/clusterchoice.h"
#include "cluster/discovery.h"
#include "cluster/pastbudget.h"
#include "cluster/portchoice.h"
#include "cluster/v2availability.h"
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
    m_addressTimer.setSingleShot(true);
    connect(&m_addressTimer, &QTimer::timeout, this, &SharedConnection::findAddressesAgain);
    connect(&m_transport, &Transport::spareRequested, this, [this] {
        const bool mayChange = !m_text.discovery.isEmpty() || !m_text.portlessHosts.isEmpty();
        if (mayChange && (m_v2 || m_v3) && !m_addressTimer.isActive())
            m_addressTimer.start(std::chrono::seconds(10));
    });
}

/// No node has worked for a while, and a new client might find others.
void SharedConnection::findAddressesAgain()
{
    EndpointPool &pool = m_transport.pool();
    if (pool.hasWorkingNode())
        return;
    if (m_text.discovery.isEmpty()) {
        EtcdRegistry::choosePorts(m_transport, m_text);
        return;
    }
    discover(m_transport, m_text) | then(this, [&pool](const Result<QList<QUrl>> &nodes) {
        if (!nodes)
            return;
        const QList<QUrl> known = pool.order();
        pool.setMembers(*nodes);
        for (const QUrl &node : *nodes) {
            if (!known.contains(node)) // so that another cluster ID counts as a rebuild
                pool.belongs(node, pool.clusterId());
        }
    });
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
    if (const Api preferred = api.value_or(m_automaticApi); store(preferred))
        return m_transport.later(Result<Cluster>(Cluster{preferred, m_version}));
    return m_waiters[api].wait([this, api] {
        (m_v2 || m_v3 ? chooseApi(api, m_transport.pool().first()) : openFirst(api))
            | then(this, [this, api](const Result<Cluster> &cluster) {
                  if (!api && cluster)
                      m_automaticApi = cluster->api;
                  m_waiters[api].tell(cluster);
              });
    });
}

QFuture<void> SharedConnection::moveTo(Api api)
{
    const bool isV2 = api == Api::V2;
    return (isV2 ? useV2() : ready(Result<Cluster>(useV3())))
           | then(this, [=, this](const Result<Cluster> &opened) {
                 if (!opened)
                     return;
                 m_automaticApi = api;
                 m_v2OffSince = isV2 ? std::nullopt : std::optional(BootClock::now());
                 m_transport.setV2State(isV2 ? Transport::V2State::Chosen
                                             : Transport::V2State::TurnedOff);
                 identifyBy(api);
                 Q_EMIT apiChanged(api);
             });
}

void SharedConnection::identifyBy(Api api)
{
    m_transport.setIdentification(
        api == Api::V2 ? askForMembers : ApiV3::requestOf(ApiV3::memberList, {}, m_gatewayPath));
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
                          ? m_transport.password().basicAuthorization() | then(this, askAgain)
                          : ready(reply);
           });
}

void SharedConnection::close()
{
    m_addressTimer.stop();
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

/// Asks the discovery service for nodes, if the connection string names one, and sets the login.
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

/// Sets the login of v2, which each request has with it.
QFuture<Result<void>> SharedConnection::logIn()
{
    return m_transport.password().basicAuthorization()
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
                            if (isWrong)
                                return served.error();
                            if (QVersionNumber::fromString(m_version) < QVersionNumber(3, 6))
                                m_v2OffSince = BootClock::now();
                            return useV3();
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

/// Nodes that take too long are asked again until the deadline.
QFuture<Result<void>> SharedConnection::servesV2(const QUrl &first, QDeadlineTimer deadline)
{
    return V2Availability::servedByAny(m_transport, first, this)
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
        identifyBy(Api::V2);
    if (!m_text.api && !m_v2OffSince)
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
    if (!m_v2) {
        m_transport.setAuthorization(Api::V2, {}); // or each poll would carry the password
        identifyBy(Api::V3);
    }
    return {Api::V3, m_version};
}

} // namespace EtcdRegistry
