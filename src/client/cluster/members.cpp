// SPDX-License-Identifier: MIT
#include "cluster/members.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cluster/connection.h"
#include "cluster/discovery.h"
#include "cluster/nodeprobe.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/etcderror.h"
#include "http/transport.h"

#include <QJsonDocument>
#include <QPromise>
#include <QVersionNumber>

#include <algorithm>
#include <tuple>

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

/// Whether the login that requests carry is a v3 token.
bool Members::hasToken() const
{
    const Cluster &cluster = m_connection.cluster();
    return !cluster.version.isEmpty() && cluster.api == Api::V3;
}

static HttpRequest ofV3(const ApiV3::Method &method, bool withLogin)
{
    HttpRequest request = ApiV3::requestOf(method);
    request.withLogin = withLogin;
    return request;
}

HttpRequest Members::listRequest(bool v2) const
{
    return v2 ? HttpRequest{.path = "/v2/members", .effect = Effect::Read}
              : ofV3(ApiV3::memberList, hasToken());
}

bool Members::isKnown(const QUrl &endpoint) const
{
    return m_transport.pool().order().contains(endpoint);
}

HttpRequest Members::to(const QUrl &endpoint, HttpRequest request) const
{
    request.withLogin = endpoint.scheme() == "https"_L1 || isKnown(endpoint);
    return request;
}

QFuture<Result<QList<Member>>> Members::list()
{
    const bool v2First = !hasToken() && !m_connection.cluster().version.isEmpty();
    return m_transport.send(listRequest(v2First))
           | then(this, [=, this](const Result<HttpReply> &reply) {
                 const Result<QList<Member>> told = membersIn(reply, v2First ? Api::V2 : Api::V3);
                 if (told || (!reply && told.error().code != Error::Code::NotServed))
                     return ready(told);
                 // This API is not served, or wants a login: the other one may tell the members.
                 return m_transport.send(listRequest(!v2First))
                        | then(this, [told, v2First](const Result<HttpReply> &reply) {
                              const Result<QList<Member>> other =
                                  membersIn(reply, v2First ? Api::V3 : Api::V2);
                              return other ? other : told;
                          });
             });
}

QFuture<bool> Members::isOneOf(const QUrl &endpoint, const QSet<QString> &ids)
{
    return m_transport.ask(endpoint, {.path = "/metrics", .withLogin = false})
           | then(this, [=, this](const Result<HttpReply> &reply) {
                 Node node;
                 if (reply && reply->status == 200)
                     readMetrics(node, reply->body);
                 if (!node.id.isEmpty())
                     return ready(ids.contains(node.id));
                 // Its clients' address speaks gRPC only, as with --listen-client-http-urls.
                 return m_transport.ask(endpoint, ofV3(ApiV3::status, false))
                        | then(this, [ids](const Result<HttpReply> &reply) {
                              Node node;
                              if (const Result<Answer> status = Answer::of(reply))
                                  readStatus(node, *status);
                              return ids.contains(node.id);
                          });
             });
}

QFuture<Node> Members::askVersion(const QUrl &endpoint)
{
    const auto sent = BootClock::now();
    return m_transport.ask(endpoint, to(endpoint, {.path = "/version"}))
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
    HttpRequest request = to(node.endpoint, ofV3(ApiV3::status, true));
    request.withLogin &= hasToken();
    return m_transport.ask(node.endpoint, request)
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
    return m_transport.ask(node.endpoint, {.path = "/metrics", .withLogin = false})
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

/// Adds the alarm that /health tells, if any. If it tells none there may still be one.
QFuture<Node> Members::askHealth(const Node &node)
{
    return m_transport.ask(node.endpoint, {.path = "/health?serializable=true", .withLogin = false})
           | then(this, [node = node](const Result<HttpReply> &reply) mutable {
                 const QString reason =
                     reply ? QJsonDocument::fromJson(reply->body)["reason"_L1].toString()
                           : QString();
                 if (reply && reply->status == 503 && !reason.isEmpty())
                     node.troubles += quotable(reason);
                 return node;
             });
}

QFuture<Node> Members::askV2(const Node &node)
{
    return m_transport.ask(node.endpoint, to(node.endpoint, {.path = "/v2/members"}))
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
    return probe(node.endpoint, m_transport.route().proxyTo(node.endpoint),
                 m_connection.text().timeout, this)
           | then(this, [node = node](const Spoken &spoken) mutable {
                 const bool isTls = node.endpoint.scheme() == "https"_L1;
                 const auto is = [&node](Node::Kind kind, const QString &what) {
                     node.kind = kind;
                     node.lastError = odd(node, what);
                     node.reachable = false;
                 };
                 node.server = spoken.server;
                 if (spoken.http2)
                     is(Node::Kind::GrpcOnly, tr("it speaks gRPC only, and HTTP at the address of "
                                                 "--listen-client-http-urls"));
                 else if (spoken.tls && !isTls)
                     is(Node::Kind::WantsHttps, tr("it wants https"));
                 else if (spoken.http && isTls && !spoken.tls)
                     is(Node::Kind::WantsHttp, tr("it speaks http, not https"));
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
        better.detail = tr("it is a learner: name a voting member");
        return m_transport.later(better);
    }
    const QUrl endpoint(error.endpoint.section(", "_L1, 0, 0));
    const bool isOdd = error.code == Code::Protocol || error.code == Code::NotServed
                       || error.code == Code::Unreachable;
    if (!isOdd || !isKnown(endpoint))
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
    struct Asking
    {
        QPromise<QList<Node>> promise;
        QList<Node> nodes;
    };
    auto asking = std::make_shared<Asking>();
    asking->promise.start();
    for (const QUrl &endpoint : endpoints) {
        ask(endpoint) | then(this, [asking, count = endpoints.size()](const Node &node) {
            asking->nodes += node;
            if (asking->nodes.size() == count) {
                asking->promise.addResult(asking->nodes);
                asking->promise.finish();
            }
        });
    }
    return asking->promise.future();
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

/// Adds what the membership says: names, ids and learners, members that have not started, and which
/// nodes are not members.
static QList<Node> introduced(QList<Node> nodes, const QList<Member> &members)
{
    for (Node &node : nodes) {
        const auto member = std::ranges::find_if(members, [&](const Member &member) {
            return node.id.isEmpty() ? member.endpoints.contains(node.endpoint)
                                     : member.id == node.id;
        });
        if (member != members.end()) {
            node.id = member->id;
            node.name = member->name;
            node.learner |= member->learner;
        } else if (!node.id.isEmpty() && !members.isEmpty()) {
            Members::beForeign(node);
        }
    }
    for (const Member &member : members) {
        if (member.endpoints.isEmpty())
            nodes += Node{.id = member.id,
                          .name = member.name,
                          .lastError = Error{.code = Error::Code::Unreachable,
                                             .detail = Members::tr("has not started yet")}};
    }
    std::ranges::sort(nodes, {}, [](const Node &node) {
        return std::tuple(node.name, node.endpoint.toString());
    });
    return nodes;
}

/// Removes addresses, outside the pool, of members that also answer at another one. Such an address
/// serves just the same, or gRPC only, as is meant where HTTP has an address of its own.
static void removeSpare(QList<Node> &nodes, const QList<Member> &members, const QList<QUrl> &pool)
{
    const auto memberAt = [&](const Node &node) {
        const auto member = std::ranges::find_if(members, [&](const Member &member) {
            return member.id == node.id || member.endpoints.contains(node.endpoint);
        });
        return member == members.end() ? QString() : member->id;
    };
    for (qsizetype i = 0; i < nodes.size();) {
        const Node &node = nodes.at(i);
        const bool isOther = node.reachable || node.kind == Node::Kind::GrpcOnly;
        const QString id = memberAt(node);
        const bool isSpare =
            isOther && !id.isEmpty() && !pool.contains(node.endpoint)
            && std::ranges::any_of(std::as_const(nodes), [&](const Node &other) {
                   return &other != &node && other.reachable && memberAt(other) == id;
               });
        if (isSpare)
            nodes.removeAt(i);
        else
            ++i;
    }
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
               return askAll(endpoints) | then(this, [this, members](QList<Node> nodes) {
                          removeSpare(nodes, members, m_transport.pool().order());
                          nodes = introduced(nodes, members);
                          for (Node &node : nodes) {
                              if (isForeign(node))
                                  beForeign(node);
                          }
                          return Result<QList<Node>>(nodes);
                      });
           });
}

} // namespace EtcdRegistry
