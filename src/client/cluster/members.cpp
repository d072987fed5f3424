// SPDX-License-Identifier: MIT
#include "cluster/members.h"

#include "base/address.h"
#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/ready.h"
#include "cluster/connection.h"
#include "cluster/discovery.h"
#include "cluster/memberrows.h"
#include "cluster/nodeprobe.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/callsv3.h"
#include "etcd/etcderror.h"
#include "http/transport.h"

#include <QJsonDocument>
#include <QVersionNumber>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

/// Whether the path is served. Then the answer is JSON; for a path that is not served every server
/// answers in plain text.
static bool isServed(const HttpReply &reply)
{
    return QJsonDocument::fromJson(reply.body).isObject();
}

static Error odd(const Node &node, const QString &what)
{
    return {.code = Error::Code::Protocol, .endpoint = node.endpoint.toString(), .detail = what};
}

Members::Members(Connection &connection)
    : m_connection(connection)
    , m_transport(connection.transport())
{}

Members::~Members()
{
    // Deletes the probes while this object, the context of their futures, still exists.
    const QObjectList probes = children();
    qDeleteAll(probes);
}

/// For v3 calls that bypass CallsV3, which would renew an expired token.
static HttpRequest anonymous(HttpRequest request)
{
    request.withLogin = false;
    return request;
}

static HttpRequest memberListRequest(Api api)
{
    return api == Api::V2 ? HttpRequest{.path = "/v2/members", .effect = Effect::Read}
                          : anonymous(ApiV3::requestOf(ApiV3::memberList));
}

bool Members::isKnown(const QUrl &endpoint) const
{
    return m_transport.pool().order().contains(endpoint);
}

bool Members::mayHaveToken(const QUrl &endpoint) const
{
    return endpoint.scheme() == "https"_L1 || isKnown(endpoint) || m_verified.contains(endpoint)
           || m_spares.contains(endpoint);
}

QFuture<Result<HttpReply>> Members::askV3(const QUrl &endpoint, const HttpRequest &request)
{
    CallsV3 *calls = m_connection.calls();
    return calls && mayHaveToken(endpoint) ? calls->ask(endpoint, request)
                                           : m_transport.ask(endpoint, anonymous(request));
}

QFuture<Result<QList<Member>>> Members::list()
{
    const Api api = m_connection.cluster().api;
    const Api otherApi = api == Api::V2 ? Api::V3 : Api::V2;
    const auto take = [=, this](const Result<HttpReply> &reply) {
        const Result<QList<Member>> members = membersIn(reply, api);
        if (members || (!reply && members.error().code != Error::Code::NotServed))
            return ready(members);
        // The other API may list them. send() would mark a working node as unfit for lacking it.
        const HttpRequest request = memberListRequest(otherApi);
        return (reply ? m_transport.ask(reply->endpoint, request) : m_transport.send(request))
               | then(this, [=](const Result<HttpReply> &second) {
                     const Result<QList<Member>> other = membersIn(second, otherApi);
                     return other ? other : members;
                 });
    };
    CallsV3 *calls = m_connection.calls();
    return (calls ? calls->send(ApiV3::requestOf(ApiV3::memberList))
                  : m_transport.send(memberListRequest(api)))
           | then(this, take);
}

QFuture<bool> Members::isOneOf(const QUrl &endpoint, const QSet<QString> &ids)
{
    m_verified.remove(endpoint);
    const auto findId = [=, this](const Result<HttpReply> &reply) {
        Node node;
        if (reply && reply->status == 200)
            readMetrics(node, reply->body);
        return node.id.isEmpty() ? memberIdByV3(endpoint) : ready(node.id);
    };
    return m_transport.ask(endpoint, {.path = "/metrics", .withLogin = false}) | then(this, findId)
           | then(this, [=, this](const QString &id) {
                 if (ids.contains(id))
                     m_verified.insert(endpoint);
                 return ids.contains(id);
             });
}

/// For an address without /metrics, as with --listen-client-http-urls. Empty: unknown.
QFuture<QString> Members::memberIdByV3(const QUrl &endpoint)
{
    const auto watchIfRefused = [=, this](const Result<HttpReply> &reply) {
        if (!reply || reply->grpcStatus.value_or(0) == 0)
            return ready(reply);
        // The refusal of a watch, unlike that of other calls, names the member.
        const Message watch{{ApiV3::Watch::create, Message{{ApiV3::Watch::key, "services/"_ba}}}};
        return m_transport.ask(endpoint, anonymous(ApiV3::requestOf(ApiV3::watch, watch)));
    };
    return askV3(endpoint, ApiV3::requestOf(ApiV3::memberList)) | then(this, watchIfRefused)
           | then(this, &memberIdIn);
}

/// Checks the addresses that would not get the token otherwise.
QFuture<QList<bool>> Members::verify(const QList<Member> &members)
{
    QList<QFuture<bool>> checks;
    // A token that was obtained over TLS is never sent in the clear.
    const bool mayUseHttp = m_connection.calls() && m_transport.hasAuthorization(Api::V3)
                            && m_transport.pool().first().scheme() == "http"_L1;
    m_verified.clear();
    for (const Member &member : members) {
        for (const QUrl &endpoint : member.endpoints) {
            if (mayUseHttp && !mayHaveToken(endpoint))
                checks += isOneOf(endpoint, {member.id});
        }
    }
    return whenAll(checks, this);
}

QFuture<Node> Members::askVersion(const QUrl &endpoint)
{
    const auto sent = BootClock::now();
    return m_transport.ask(endpoint, {.path = "/version", .withLogin = false})
           | then(this, [=, this](const Result<HttpReply> &reply) {
                 Node node{.endpoint = endpoint, .asked = true};
                 node.reachable = reply && reply->status == 200;
                 if (!node.reachable) {
                     node.lastError = reply ? errorFromReply(*reply) : reply.error();
                     return maySpeakGrpcOnly(*node.lastError) ? askStatus(node) : ready(node);
                 }
                 node.latency =
                     std::chrono::duration_cast<std::chrono::microseconds>(reply->received - sent);
                 node.version =
                     quotable(QJsonDocument::fromJson(reply->body)["etcdserver"_L1].toString(), 40);
                 node.clockAhead = clockAhead(*reply, sent);
                 return askStatus(node);
             });
}

/// Asks for the status in v3, which is served since 3.4 even if v2 is in use. Some versions tell it
/// to root only, or to any user but not without a login.
QFuture<Node> Members::askStatus(const Node &node)
{
    const auto sent = BootClock::now();
    return m_status.status(node)
           | then(this, [this, sent, node = node](const Result<HttpReply> &reply) mutable {
                 const bool isGrpc = reply && reply->grpcStatus;
                 const bool isGrpcOnly = !node.reachable; // or it is no node
                 if (isGrpcOnly && !isGrpc)
                     return ready(node);
                 if (isGrpcOnly) {
                     node.reachable = true;
                     node.lastError.reset();
                     node.latency = std::chrono::duration_cast<std::chrono::microseconds>(
                         reply->received - sent);
                 }
                 if (reply)
                     node.servesV3 = isGrpc || isServed(*reply);
                 if (node.servesV3 == true)
                     node.wire = isGrpc ? Wire::Grpc : Wire::Gateway;
                 node.whyNotGrpc = m_transport.grpc().whyNotSpokenBy(node.endpoint);
                 const Result<Answer> status = Answer::of(reply);
                 if (status) {
                     readStatus(node, *status);
                     if (isGrpcOnly)
                         node.version = quotable(status->text(ApiV3::Status::version), 40);
                     return ready(node);
                 }
                 node.unseen = status.error();
                 return askWithoutLogin(node);
             });
}

QFuture<Node> Members::askWithoutLogin(const Node &node)
{
    return m_status.metrics(node.endpoint)
           | then(this, [this, node = node](const Result<HttpReply> &reply) mutable {
                 if (!reply || reply->status != 200)
                     return ready(node);
                 readMetrics(node, reply->body);
                 if (node.hasLeader == false)
                     node.troubles += u"etcdserver: no leader"_s; // in the words of a status
                 // Before 3.5 /health takes a write through raft, and does not tell a reason.
                 return QVersionNumber::fromString(node.version) >= QVersionNumber(3, 5)
                            ? askHealth(node)
                            : ready(node);
             });
}

/// Adds the first alarm, which /health reports to users who may not read the status. Listing the
/// alarms would add an entry to the raft log with each poll.
QFuture<Node> Members::askHealth(const Node &node)
{
    return m_transport.ask(node.endpoint, {.path = "/health?serializable=true", .withLogin = false})
           | then(this, [node = node](const Result<HttpReply> &reply) mutable {
                 if (!reply)
                     return node;
                 const QJsonDocument health = QJsonDocument::fromJson(reply->body);
                 const QString reason = health["reason"_L1].toString();
                 if (reply->status == 503 && !reason.isEmpty())
                     node.troubles += quotable(reason);
                 if (reply->status == 200 && health["health"_L1] == "true"_L1
                     && node.hasLeader.has_value()
                     && node.unseen->code == Error::Code::PermissionDenied)
                     node.unseen.reset();
                 return node;
             });
}

QFuture<Node> Members::askV2(const Node &node)
{
    return m_transport.ask(node.endpoint,
                           {.path = "/v2/members", .withLogin = isKnown(node.endpoint)})
           | then(this, [node = node](const Result<HttpReply> &reply) mutable {
                 if (reply)
                     node.servesV2 = isServed(*reply);
                 if (reply && reply->clusterId != 0)
                     node.clusterId = reply->clusterId;
                 return node;
             });
}

QFuture<Node> Members::ask(const QUrl &endpoint)
{
    if (m_connection.text().requiresTls() && endpoint.scheme() == "http"_L1) {
        Node node{.endpoint = endpoint, .asked = true};
        node.kind = Node::Kind::WantsHttp;
        node.lastError = odd(node, tr("not queried: the connection requires https"));
        return m_transport.later(node);
    }
    return askVersion(endpoint)
           | then(this,
                  [this](const Node &node) {
                      return node.version.isEmpty() ? ready(node) : askV2(node);
                  })
           | then(this, [this](const Node &node) {
                 const bool isGrpc = node.wire == Wire::Grpc; // as peer ports speak, too
                 const bool isOdd =
                     node.version.isEmpty()
                         ? !isGrpc
                               && (!node.lastError
                                   || (node.lastError->code != Error::Code::Timeout
                                       && node.lastError->etcdCode == 0))
                         : node.servesV2 == false && (node.servesV3 == false || isGrpc);
                 return isOdd ? identify(node) : ready(node);
             });
}

/// Finds out what is at an endpoint that serves neither API.
QFuture<Node> Members::identify(const Node &node)
{
    if (!node.version.isEmpty()) {
        return arePeerPorts(m_transport, {node.endpoint})
               | then(this, [node = node](bool isPeerPort) mutable {
                     if (isPeerPort) {
                         node.kind = Node::Kind::PeerPort;
                         node.lastError =
                             odd(node, tr("this looks like the peer port (usually 2380); "
                                          "clients use 2379"));
                         node.reachable = false;
                     }
                     return node;
                 });
    }
    if (isUnixSocket(node.endpoint) || !m_connection.text().path.isEmpty()
        || m_connection.text().usesKubernetes())
        return ready(node); // the probe would look elsewhere
    return probe(node.endpoint, m_transport.route().proxyTo(node.endpoint),
                 m_transport.timeout(node.endpoint), this)
           | then(this, [node = node](const Spoken &spoken) mutable {
                 const bool isTls = node.endpoint.scheme() == "https"_L1;
                 const auto is = [&node](Node::Kind kind, const QString &what) {
                     node.kind = kind;
                     node.lastError = odd(node, what);
                     node.reachable = false;
                 };
                 node.server = spoken.server;
                 if (spoken.http2)
                     is(Node::Kind::GrpcOnly, tr("this port serves gRPC only; HTTP is served at "
                                                 "--listen-client-http-urls"));
                 else if (spoken.tls && !isTls)
                     is(Node::Kind::WantsHttps, tr("the server requires https"));
                 else if (spoken.http && isTls && !spoken.tls)
                     is(Node::Kind::WantsHttp, tr("the server uses http, not https"));
                 else if (spoken.http && node.lastError.value_or(Error()).code != Error::Code::Tls)
                     is(Node::Kind::WebServer,
                        spoken.server.isEmpty()
                            ? tr("a web server, not etcd (HTTP status %1)").arg(spoken.status)
                            : tr("a web server, not etcd (%1, HTTP status %2)")
                                  .arg(spoken.server)
                                  .arg(spoken.status));
                 return node;
             });
}

QFuture<Error> Members::explained(const Error &error)
{
    using Code = Error::Code;
    if (error.detail.contains("for learner"_L1)) {
        Error better = error;
        better.detail = tr("the node is a learner: connect to a voting member");
        return m_transport.later(better);
    }
    const QUrl endpoint(error.endpoint.section(", "_L1, 0, 0));
    const bool isOdd = error.code == Code::Protocol || error.code == Code::NotServed
                       || error.code == Code::Unreachable;
    if (!isOdd || !isKnown(endpoint) || error.httpStatus == 401)
        return m_transport.later(error);
    return ask(endpoint) | then(this, [error](const Node &node) {
               using Kind = Node::Kind;
               if (node.kind == Kind::PeerPort || node.kind == Kind::GrpcOnly
                   || node.kind == Kind::WebServer)
                   return *node.lastError;
               Error better = error;
               if (error.code == Code::NotServed && node.servesV3 == false
                   && node.servesV2 == false)
                   better.detail = tr("the JSON gateway is off (--enable-grpc-gateway=false)");
               return better;
           });
}

QFuture<QList<Node>> Members::askAll(const QList<QUrl> &endpoints)
{
    QList<QFuture<Node>> nodes;
    for (const QUrl &endpoint : endpoints)
        nodes += ask(endpoint);
    return whenAll(nodes, this);
}

bool Members::isForeign(const Node &node) const
{
    const quint64 ours = m_transport.pool().clusterId();
    return ours != 0 && node.clusterId != 0 && node.clusterId != ours;
}

void Members::beForeign(Node &node)
{
    node.kind = Node::Kind::Foreign;
    node.lastError = Error{.code = Error::Code::OtherCluster,
                           .endpoint = node.endpoint.toString(),
                           .detail = tr("belongs to another cluster")};
}

QFuture<Result<QList<Node>>> Members::survey()
{
    return list() | then(this, [this](const Result<QList<Member>> &told) {
               if (!told && told.error().code != Error::Code::NotServed)
                   return ready(Result<QList<Node>>(told.error()));
               const QList<Member> members = told ? *told : QList<Member>();
               QList<QUrl> endpoints = endpointsOf(members);
               endpoints.removeIf([this](const QUrl &endpoint) { return isKnown(endpoint); });
               endpoints += m_transport.pool().order();
               const auto askThem = [=, this](const QList<bool> &) { return askAll(endpoints); };
               return verify(members) | then(this, askThem)
                      | then(this, [this, members](QList<Node> nodes) {
                            nodes = memberRows(nodes, members, m_transport.pool().order(),
                                               m_connection.text().usesKubernetes());
                            for (Node &node : nodes) {
                                // Only root may see a status, but the member list has the ID too.
                                if (node.clusterId == 0 && node.reachable && !node.name.isEmpty())
                                    node.clusterId = m_transport.pool().clusterId();
                                if (isForeign(node) && !node.isOutOfReach)
                                    beForeign(node);
                            }
                            return Result<QList<Node>>(nodes);
                        });
           });
}

} // namespace EtcdRegistry
