// SPDX-License-Identifier: MIT
#include "cluster/nodes.h"

#include "base/address.h"
#include "base/continuation.h"
#include "cluster/connection.h"
#include "cluster/nodelimits.h"

#include <algorithm>
#include <functional>

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto membershipFirst = 1s; ///< a client that ends before needs no further nodes
constexpr auto membershipIntervalInTrouble = 1s;
constexpr auto membershipTrouble = 30s; ///< how long trouble lasts after its latest sign
/// etcd's gRPC proxy may never list the members, but another proxy's 404 passes.
constexpr auto membershipIntervalUnserved = 1min;
constexpr auto doubtInterval = 500ms;
constexpr auto limitsInterval = 10min;

static bool isOutsider(const Node &node)
{
    return node.kind == Node::Kind::Foreign || node.kind == Node::Kind::Removed;
}

static void beRemoved(Node &node)
{
    node.kind = Node::Kind::Removed;
    node.lastError = Error{.code = Error::Code::Unreachable,
                           .endpoint = node.endpoint.toString(),
                           .detail = Nodes::tr("was removed from the cluster")};
}

Nodes::Nodes(Connection &connection, QObject *parent)
    : QObject(parent)
    , m_connection(connection)
    , m_transport(connection.transport())
    , m_members(connection)
{
    for (const QUrl &endpoint : connection.text().endpoints)
        m_nodes.append({.endpoint = endpoint});
    m_listed = m_nodes;
    connect(&m_askTimer, &QTimer::timeout, this, &Nodes::ask);
    connect(&m_doubtTimer, &QTimer::timeout, this, &Nodes::askDoubted);
    connect(&m_transport, &Transport::failedOver, this,
            [this, &connection](const QUrl &endpoint, const Error &error) {
                // The first requests find out how to speak to the nodes. Those that speak gRPC only
                // refuse them, and are well.
                if (connection.cluster().version.isEmpty())
                    return;
                // A request may fail for reasons of its own: a write takes too long without a
                // leader, etcd's grpc-proxy has no v2, and a refusal names no cluster. A probe then
                // decides whether the node is alive.
                const bool isAsked =
                    m_askTimer.isActive()
                    && (error.code == Error::Code::Timeout || error.code == Error::Code::NotServed
                        || error.code == Error::Code::Unidentified);
                if (isAsked)
                    expectChange();
                else
                    failed(node(endpoint), error);
                if (m_askTimer.isActive() && !m_asking.contains(endpoint))
                    askNode(endpoint);
                publish();
            });
    connect(&m_membershipTimer, &QTimer::timeout, this, &Nodes::followMembership);
    if (connection.text().refresh)
        m_membershipTimer.start(membershipFirst);
    connect(&m_failover, &SpareFailover::switched, this, &Nodes::expectChange);
    connect(&m_spares, &Spares::changed, this, [this] {
        m_members.setSpares(m_spares.accepted().keys());
        if (m_askTimer.isActive())
            ask();
    });
}

void Nodes::learnSpares()
{
    if (Spares::areAllowed(m_connection.text()) && !std::exchange(m_learnsSpares, true))
        followMembership();
}

QFuture<QList<QUrl>> Nodes::addressesBehindBalancer()
{
    if (m_connection.text().namedHostsOnly || m_connection.text().usesKubernetes())
        return m_transport.later(QList<QUrl>());
    return listMembers() | then(this, [this](const Result<QList<Member>> &members) {
               if (!members || namesAnyOf(*members))
                   return ready(QList<QUrl>());
               auto *candidates = new Spares(m_connection); // which must not become spares
               candidates->setParent(this);
               return m_connection.isBehindGrpcProxy() | then(this, [=](bool isBehindProxy) {
                          return candidates->verify(isBehindProxy ? QList<Member>() : *members);
                      });
           });
}

bool Nodes::namesAnyOf(const QList<Member> &members) const
{
    const QList<QUrl> named = m_connection.text().possibleEndpoints();
    return std::ranges::any_of(endpointsOf(members),
                               [&named](const QUrl &each) { return named.contains(each); });
}

Node &Nodes::node(const QUrl &endpoint)
{
    const auto known = std::ranges::find(m_nodes, endpoint, &Node::endpoint);
    if (known != m_nodes.end())
        return *known;
    m_nodes.append({.endpoint = endpoint});
    return m_nodes.last();
}

/// Notes the error. A node that did not answer counts as unreachable until it does.
void Nodes::failed(Node &node, const Error &error)
{
    const QDateTime now = QDateTime::currentDateTime();
    const bool isNews = !node.asked || node.reachable || !node.lastError
                        || node.lastErrorAt.addDuration(membershipTrouble) < now;
    node.asked = true;
    if (error.code == Error::Code::Unreachable) // it may restart with other settings
        m_limitsDue.remove(node.endpoint);
    if (error.code != Error::Code::Unavailable && error.code != Error::Code::NoLeader)
        node.reachable = node.leader = false;
    if (node.kind == Node::Kind::Removed) // that remains the reason
        return;
    node.lastError = error;
    node.lastErrorAt = now;
    if (isNews)
        expectChange();
}

/// Asks for the membership more often: a node may have been replaced, and the others may be next.
void Nodes::expectChange()
{
    m_calmFrom = BootClock::now() + membershipTrouble;
    if (!m_membershipTimer.isActive())
        return;
    if (BootClock::now() - m_followed > membershipIntervalInTrouble)
        followMembership();
    else
        m_membershipTimer.start(membershipIntervalInTrouble);
}

void Nodes::setInterval(std::chrono::milliseconds interval)
{
    if (interval == 0ms) {
        m_askTimer.stop();
        m_doubtTimer.stop();
        return;
    }
    m_limitsDue.clear();
    m_askTimer.start(interval);
    m_doubtTimer.start(std::min<std::chrono::milliseconds>(interval, doubtInterval));
    ask();
}

void Nodes::publish()
{
    const QList<QUrl> named = m_transport.pool().namedHosts() + m_connection.text().endpoints;
    for (Node &node : m_nodes)
        node.isSpare = m_learnsSpares && !named.contains(node.endpoint);
    const auto isSameMember = [](const Node &a, const Node &b) {
        return a.reachable == b.reachable && !a.id.isEmpty() && a.id == b.id
               && a.clusterId == b.clusterId && a.kind == b.kind;
    };
    // Addresses from the membership come last, and stay with their member: a balancer's does not.
    m_listed.clear();
    for (auto node = m_nodes.cbegin(); node != m_nodes.cend(); ++node) {
        const auto isTwin = std::bind_front(isSameMember, std::cref(*node));
        const bool isNamed = std::ranges::any_of(
            m_nodes, [&](const Node &other) { return !other.isSpare && isTwin(other); });
        if (node->reachable ? std::any_of(node + 1, m_nodes.cend(), isTwin)
                            : node->isSpare && isNamed)
            continue;
        m_listed.emplaceBack(*node).isSpare &= !isNamed;
    }
    Q_EMIT changed();
}

void Nodes::ask()
{
    if (m_connection.text().portlessHosts.isEmpty())
        return askPool();
    m_connection.choosePorts() | then(this, [this](const Result<void> &) { askPool(); });
}

void Nodes::askPool()
{
    const QList<QUrl> endpoints = m_transport.pool().order() + m_spares.accepted().keys();
    m_nodes.removeIf([&](const Node &node) { return !endpoints.contains(node.endpoint); });
    for (const QUrl &endpoint : endpoints) {
        if (!m_asking.contains(endpoint)) // a node that hangs is asked once at a time
            askNode(endpoint);
    }
    askNames();
}

/// Asks nodes that other requests found slow or gone, before it is their turn.
void Nodes::askDoubted()
{
    for (const Node &node : std::as_const(m_nodes)) {
        if (node.reachable && !m_asking.contains(node.endpoint)
            && m_transport.pool().isDoubted(node.endpoint))
            askNode(node.endpoint);
    }
}

void Nodes::askNode(const QUrl &endpoint, bool asksFormerLeader)
{
    m_asking.insert(endpoint);
    // Nodes respond at different times. Only entries committed before this request count as lag.
    qint64 committed = 0;
    for (const Node &other : std::as_const(m_nodes)) {
        if (other.reachable && other.kind == Node::Kind::Etcd && other.endpoint != endpoint)
            committed = std::max(committed, other.committedIndex);
    }
    const auto started = BootClock::now();
    m_members.ask(endpoint) | then(this, [=, this](Node answer) {
        m_asking.remove(endpoint);
        if (answer.hasLeader == false)
            m_transport.reconnectProbes(endpoint, started);
        Node &asked = node(endpoint);
        if (answer.reachable) {
            const auto named = std::ranges::find(m_named, answer.id, &Member::id);
            // Behind a balancer, another member may respond each time.
            const bool isOther =
                !answer.id.isEmpty() && !asked.id.isEmpty() && asked.id != answer.id;
            const bool isNamed = named != m_named.end() && !m_members.isForeign(answer);
            answer.name = isNamed ? named->name : isOther ? QString() : asked.name;
            if (!isOther) {
                answer.advertised = asked.advertised;
                answer.isAdvertisedUnreachable = asked.isAdvertisedUnreachable;
            }
            answer.lastError = asked.lastError;
            answer.lastErrorAt = asked.lastErrorAt;
            if (isOutsider(asked) && asked.id == answer.id)
                answer.kind = asked.kind; // until the membership says otherwise
            if (answer.appliedIndex > 0 && answer.kind == Node::Kind::Etcd)
                answer.raftLag = std::max({committed, answer.committedIndex, answer.appliedIndex})
                                 - answer.appliedIndex;
            // A deposed leader may hang, and its last response must not make it a rival.
            for (Node &former : m_nodes) {
                if (&former != &asked && former.id == asked.leaderId
                    && former.id != answer.leaderId)
                    former.leaderId.clear();
            }
            const NodeLimits limits = asked.limits;
            asked = answer;
            asked.limits = limits;
            if (answer.limits.quota != 0)
                asked.limits.quota = answer.limits.quota;
            refreshLimits(answer);
            if (answer.leader)
                followLeader(answer, asksFormerLeader);
        } else {
            if (asked.kind != Node::Kind::Removed)
                asked.kind = answer.kind;
            asked.server = answer.server;
            failed(asked, *answer.lastError);
        }
        publish();
    });
}

void Nodes::refreshLimits(const Node &answer)
{
    if (BootClock::now() < m_limitsDue.value(answer.endpoint))
        return;
    m_limitsDue.insert(answer.endpoint, BootClock::now() + limitsInterval);
    queryLimits(m_connection, answer, &m_members)
        | then(this, [this, endpoint = answer.endpoint](NodeLimits limits) {
              const auto known = std::ranges::find(m_nodes, endpoint, &Node::endpoint);
              if (known == m_nodes.end())
                  return;
              // A failed query must not end a warning.
              if (limits.quota == 0)
                  limits.quota = known->limits.quota;
              if (!limits.serverCertificate.until.isValid())
                  limits.serverCertificate = known->limits.serverCertificate;
              if (std::exchange(known->limits, limits) != limits)
                  publish();
          });
}

/// A cluster has one leader: who led before has stepped down, or is gone, which is asked at once.
/// If that node still thinks that it leads, nobody is asked again for it: they would never end.
void Nodes::followLeader(const Node &leader, bool asksFormer)
{
    for (Node &node : m_nodes) {
        if (node.endpoint == leader.endpoint || (!leader.id.isEmpty() && node.id == leader.id)
            || node.clusterId != leader.clusterId || !std::exchange(node.leader, false))
            continue;
        if (asksFormer && !m_asking.contains(node.endpoint))
            askNode(node.endpoint, false);
    }
}

/// Opens the connection first, or else any host that responds would decide on the cluster.
QFuture<Result<QList<Member>>> Nodes::listMembers()
{
    return m_connection.withStore<QList<Member>>([this] { return m_members.list(); });
}

void Nodes::askNames()
{
    listMembers() | then(this, [this](const Result<QList<Member>> &members) {
        if (!members)
            return;
        m_named = *members;
        for (Node &known : m_nodes) {
            if (known.id.isEmpty())
                continue;
            const auto member = std::ranges::find(*members, known.id, &Member::id);
            const bool isForeign = m_members.isForeign(known);
            if (member == members->end() || isForeign) {
                // Only the membership gives a node its name.
                (isForeign || known.name.isEmpty()) ? Members::beForeign(known) : beRemoved(known);
                known.lastErrorAt = QDateTime::currentDateTime();
                continue;
            }
            known.name = member->name;
            known.advertised = member->endpoints;
            if (isOutsider(known))
                known.kind = Node::Kind::Etcd;
        }
        publish();
    });
}

void Nodes::followMembership()
{
    m_followed = BootClock::now();
    m_membershipTimer.start(m_followed < m_calmFrom ? membershipIntervalInTrouble : m_calmInterval);
    if (std::exchange(m_following, true))
        return;
    listMembers() | then(this, [this](const Result<QList<Member>> &members) {
        if (!members) {
            m_following = false;
            if (m_learnsSpares && members.error().code == Error::Code::NotServed) {
                m_membershipTimer.stop(); // so that no failure brings the retry forward
                QTimer::singleShot(membershipIntervalUnserved, this, &Nodes::followMembership);
            }
            return;
        }
        m_connection.isBehindGrpcProxy() | then(this, [this, members](bool isBehindProxy) {
            if (isBehindProxy)
                m_following = false;
            else
                useMembers(*members);
        });
    });
}

void Nodes::useMembers(const QList<Member> &members)
{
    const QList<Member> before = std::exchange(m_membership, members);
    if (!before.isEmpty() && before != m_membership) {
        expectChange();
        checkNamedHosts();
    }
    if (!m_learnsSpares)
        return adopt(members);
    m_following = false;
    m_spares.update(members);
}

/// A host that no member advertises may still be a balancer, or another name of a member.
void Nodes::checkNamedHosts()
{
    const QList<QUrl> named = m_connection.text().possibleEndpoints();
    if (named.isEmpty() || namesAnyOf(m_membership))
        return;
    m_members.askAll(named) | then(this, [this](const QList<Node> &hosts) {
        const auto leadsToMember = [this](const Node &host) {
            return host.reachable
                   && (host.id.isEmpty()
                       || std::ranges::count(m_membership, host.id, &Member::id) > 0);
        };
        if (std::ranges::any_of(hosts, leadsToMember))
            return;
        Q_EMIT namedHostsGone(
            tr("The cluster's members have changed, and no host of this connection leads to one. "
               "The next start will fail unless you name the current members: %1")
                .arg(QUrl::toStringList(endpointsOf(m_membership)).join(u',')));
    });
}

/// Tells the pool which members to use. Advertised addresses may be out of reach from here, speak
/// no JSON, or lead to another cluster (every etcd that was not told otherwise says localhost), so
/// a new node has to show first that it is a member of this cluster. A member that is in use
/// already stays, even if it does not answer now.
void Nodes::adopt(const QList<Member> &members)
{
    QSet<QString> ids;
    for (const Member &member : members)
        ids.insert(member.id);
    const QList<QUrl> known = m_transport.pool().order();
    const bool staysTls = std::ranges::all_of(known, usesTls);
    QList<QUrl> adopted, strangers;
    for (const QUrl &address : endpointsOf(members)) {
        if (known.contains(address))
            adopted.append(address);
        else if (usesTls(address) || !staysTls)
            strangers.append(address);
    }
    QList<QFuture<bool>> answers;
    for (const QUrl &stranger : strangers)
        answers.append(m_members.isOneOf(stranger, ids));
    if (answers.isEmpty()) {
        m_following = false;
        m_transport.pool().setMembers(adopted);
        return;
    }
    whenAll(answers, this)
        | then(this, [this, adopted, strangers](const QList<bool> &done) mutable {
              for (qsizetype i = 0; i < strangers.size(); ++i) {
                  if (done.at(i))
                      adopted.append(strangers.at(i));
              }
              for (Node &node : m_nodes)
                  node.isAdvertisedUnreachable = adopted.isEmpty();
              m_following = false;
              m_transport.pool().setMembers(adopted);
          });
}

} // namespace EtcdRegistry
