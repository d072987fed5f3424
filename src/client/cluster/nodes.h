// SPDX-License-Identifier: MIT
#pragma once

#include "base/bootclock.h"
#include "cluster/members.h"
#include "cluster/sparefailover.h"

#include <QHash>
#include <QObject>
#include <QSet>
#include <QTimer>

#include <chrono>

namespace EtcdRegistry {

class Connection;
class Transport;

/// Polls the state of the cluster's nodes, and follows its membership: with refresh=true to use all
/// members, and after learnSpares() to keep them as Spares.
///
/// The members are listed every 10 s, and every second for a while after a node has failed or the
/// membership has changed, as nodes are replaced one after the other. For spares, a list that is
/// not served is retried every minute. With refresh=true, new nodes are adopted only if they
/// respond and belong to this cluster, and only over https if all known nodes use that. The hosts
/// of the connection string stay as a fallback. Behind etcd's gRPC proxy no other address is used,
/// because the proxy may add a key prefix. Transport::cancelAll() has to be called before this
/// object is destroyed.
class Nodes : public QObject
{
    Q_OBJECT
public:
    explicit Nodes(Connection &connection, QObject *parent = nullptr);

    /// A member that responds at several addresses, as through a balancer and directly, is listed
    /// once.
    const QList<Node> &nodes() const { return m_listed; }

    /// Asks all nodes at once, and again after each `interval`. Zero stops it, which is the
    /// default: a command line tool has no use for it.
    void setInterval(std::chrono::milliseconds interval);
    void ask(); ///< all nodes now, besides that

    /// For a client that stays connected. Does nothing if the connection allows no spares.
    void learnSpares();
    /// The members' addresses that provably lead to this cluster, as those of Spares do. Empty if
    /// the connection names a member itself, or allows no other hosts.
    QFuture<QList<QUrl>> addressesBehindBalancer();
    bool followsMembership() const { return m_membershipTimer.isActive(); }
    void followMembership(); ///< lists the members now
    void setMembershipInterval(std::chrono::milliseconds interval) { m_calmInterval = interval; }

Q_SIGNALS:
    void changed();
    /// No named host leads to a member any more. Repeated when the members change again.
    void namedHostsGone(const QString &warning);

private:
    void askPool();
    void publish();
    void askDoubted();
    void askNode(const QUrl &endpoint, bool asksFormerLeader = true);
    void refreshLimits(const Node &answer);
    void followLeader(const Node &leader, bool asksFormer);
    QFuture<Result<QList<Member>>> listMembers();
    bool namesAnyOf(const QList<Member> &members) const;
    void askNames();
    void useMembers(const QList<Member> &members);
    void checkNamedHosts();
    void adopt(const QList<Member> &members);
    Node &node(const QUrl &endpoint);
    void failed(Node &node, const Error &error);
    void expectChange();

    Connection &m_connection;
    Transport &m_transport;
    Members m_members;
    Spares m_spares{m_connection};
    SpareFailover m_failover{m_connection, m_spares};
    bool m_learnsSpares = false;
    std::chrono::milliseconds m_calmInterval = std::chrono::seconds(10);
    QList<Node> m_nodes; ///< one for each address
    QList<Node> m_listed;
    QList<Member> m_named; ///< by askNames(), which may finish before a node has told its ID
    QSet<QUrl> m_asking;
    QHash<QUrl, BootClock::time_point> m_limitsDue; ///< missing: now
    QTimer m_askTimer;
    QTimer m_doubtTimer;
    QTimer m_membershipTimer;
    BootClock::time_point m_followed; ///< when the membership was last asked for
    BootClock::time_point m_calmFrom; ///< until then the membership is asked for often
    QList<Member> m_membership;       ///< as it was told last
    bool m_following = false;         ///< requests for that, or to new nodes, are under way
};

} // namespace EtcdRegistry
