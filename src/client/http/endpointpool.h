// SPDX-License-Identifier: MIT
#pragma once

#include "base/bootclock.h"
#include "base/error.h"

#include <QHash>
#include <QList>
#include <QSet>
#include <QUrl>

#include <chrono>
#include <functional>
#include <optional>
#include <tuple>

namespace EtcdRegistry {

/// Knows the nodes of a cluster and decides which one to ask next, by how they fared in operations
/// and pings. Pure logic with an injected clock and random factor: no I/O, no timers. Health
/// decides the order and never excludes a node, so there is always one to ask.
class EndpointPool
{
public:
    using Clock = BootClock;
    using Now = std::function<Clock::time_point()>;
    using Jitter = std::function<double()>; ///< random factor of a back-off

    /// seeds: the hosts of the connection string, first choice first. They are never forgotten.
    explicit EndpointPool(QList<QUrl> seeds, Now now = &Clock::now, Jitter jitter = &aQuarter);

    /// All nodes, best first: healthy ones (the one that answered last leads, so that reads follow
    /// writes), untried ones, doubted ones (see overtaken()), failed ones whose back-off is over,
    /// other failed ones by the end of their back-off, and last the unfit ones: they are not etcd,
    /// do not serve this API, or belong to another cluster. Within each of these groups members of
    /// the cluster come before seeds that are no members.
    QList<QUrl> order() const;
    /// The first node of order(); empty if no node is known.
    QUrl first() const;

    /// The node has answered a request. took: the time it needed, only for a short read.
    void succeeded(const QUrl &endpoint, std::optional<std::chrono::milliseconds> took = {});

    /// The node has failed a request, and others are preferred during its back-off: 250 ms after
    /// the first failure, doubled with each that follows, 4 s at most, and up to a quarter more or
    /// less, so that clients that lost a node at the same time return to it at different times.
    void failed(const QUrl &endpoint, const Error &error);

    /// Another node answered first although it was asked later: the node has not failed yet, but is
    /// doubted. waited: the time it has taken so far, only for a short read.
    void overtaken(const QUrl &endpoint, std::optional<std::chrono::milliseconds> waited = {});

    /// Nodes to ping now: doubted ones, and those that did not answer and whose back-off is over.
    /// Nodes that answered with an error are not among them, as they are alive.
    QList<QUrl> toPing() const;
    /// When the next ping is due, nodes in `underWay` aside; nothing if no node needs one.
    std::optional<Clock::time_point> nextPing(const QSet<QUrl> &underWay) const;
    /// The node has answered a ping: it is healthy, but comes after nodes that served since it did.
    void revived(const QUrl &endpoint);

    using Milliseconds = std::chrono::duration<double, std::milli>;
    /// How long a node may take for a short read before another is asked as well: four times what
    /// it usually takes for one, and at least 100 ms. Writes are not measured, as a dead leader
    /// makes them slow on every node.
    std::chrono::milliseconds patience(const QUrl &endpoint) const;
    static std::chrono::milliseconds patience(Milliseconds usual);

    /// The node has named its cluster. The first node that does so decides which cluster this is.
    /// False if the node belongs to another one and so is not to be used.
    bool belongs(const QUrl &endpoint, quint64 clusterId);
    /// Whether the node has named this cluster within the last second, and not failed since.
    bool isProven(const QUrl &endpoint) const;
    /// Whether the node was ever seen to belong to this cluster.
    bool hasBelonged(const QUrl &endpoint) const { return m_nodes.value(endpoint).hasBelonged; }
    quint64 clusterId() const { return m_clusterId; } ///< 0: not known yet

    /// The node answers as it did when it last named its cluster: it is still there.
    void stillBelongs(const QUrl &endpoint);
    /// Whether the node has named another cluster than this one.
    bool isForeign(const QUrl &endpoint) const;

    /// Whether a node that belonged to this cluster now belongs to another: it was wiped and
    /// started alone, or the whole cluster was rebuilt, as from a backup.
    bool isReplaced() const;
    /// Takes another cluster for ours, and returns whether it did. That is so if this one was
    /// rebuilt: isReplaced(), and no node has named this cluster for two seconds. It is so, too, if
    /// more nodes name the former cluster again than this one: they had only been away. All nodes
    /// have to be asked for their cluster right before.
    bool followReplacement();
    bool hasFollowed() const { return m_formerId != 0; }

    /// Follows the cluster's membership: nodes that left it are forgotten unless they are seeds.
    /// An empty list changes nothing.
    void setMembers(const QList<QUrl> &members);
    /// Adds a spare member to order(), in place of any other; empty: none. It is dropped when it
    /// refuses a connection or is unfit, because another program may get its address.
    void setSpare(const QUrl &spare);
    const QUrl &spare() const { return m_spare; }
    QList<QUrl> namedHosts() const; ///< all nodes except the spare
    bool hasWorkingNode() const;    ///< one whose last attempt, if any, has not failed

    /// A response has shown how far the cluster is. 0: it does not say.
    void noteProgress(qint64 raftIndex, qint64 revision);
    qint64 lastRaftIndex() const { return m_lastRaftIndex; } ///< 0: unknown
    qint64 lastRevision() const { return m_lastRevision; }   ///< of the v3 store; 0: unknown

    /// The seed turned out to have another port.
    void replaceSeed(const QUrl &former, const QUrl &seed);

    /// Whether the node's last attempt succeeded and was not overtaken.
    bool isHealthy(const QUrl &endpoint) const;
    /// Whether its last attempt was overtaken or got no response. False for an unused node.
    bool isDoubted(const QUrl &endpoint) const { return isToPing(m_nodes.value(endpoint)); }

private:
    struct Node
    {
        int failures = 0; ///< in a row
        bool tried = false;
        bool doubted = false;
        bool silent = false;     ///< it failed without any HTTP answer
        bool unfit = false;      ///< its answer was of no use: see order()
        quint64 clusterId = 0;   ///< that it named last; 0: none
        Clock::time_point named; ///< when it did so
        bool hasBelonged = false;
        Clock::time_point proven; ///< when it last named this cluster, unless it failed since
        Milliseconds usual{0};    ///< time for a short read, smoothed
        Clock::time_point retryAt;
        Clock::time_point lastSuccess;
    };

    std::tuple<int, bool, Clock::duration> rank(const QUrl &endpoint, Clock::time_point now) const;
    QList<QUrl> all() const;
    /// Whether the node has moved to another cluster, and told so since any node named this one.
    /// What a node said before that proves nothing: it may be down since.
    bool isOfReplacement(const Node &node) const;
    qsizetype votesFor(quint64 clusterId) const;
    static double aQuarter(); ///< a random factor from 0.75 to 1.25
    static bool isToPing(const Node &node) { return node.doubted || node.silent; }
    static void took(Node &node, std::chrono::milliseconds time);

    QList<QUrl> m_seeds;
    QList<QUrl> m_members;
    QUrl m_spare;
    qint64 m_lastRaftIndex = 0;
    qint64 m_lastRevision = 0;
    quint64 m_clusterId = 0;
    quint64 m_formerId = 0;        ///< before followReplacement(); 0: it never did
    Clock::time_point m_lastProof; ///< when any node last named this cluster
    QHash<QUrl, Node> m_nodes;
    Now m_now;
    Jitter m_jitter;
};

} // namespace EtcdRegistry
