// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "cluster/nodeanswers.h"
#include "cluster/statusqueries.h"
#include "http/http.h"

#include <QFuture>
#include <QObject>
#include <QSet>

namespace EtcdRegistry {

class Connection;
class Transport;

/// Asks the nodes of a cluster who its members are, and in which state each node is.
///
/// On a v3 connection these calls authenticate like all others; v2 needs no credentials for its
/// members. A member may advertise any address, so one outside the transport's pool gets
/// the v3 token only over https, or after it has shown without it that it is a member. It never
/// gets the password of v2.
/// Transport::cancelAll() has to be called before this object is destroyed.
class Members : public QObject
{
    Q_OBJECT
public:
    explicit Members(Connection &connection);
    ~Members() override;

    void setSpares(const QList<QUrl> &spares) { m_spares = spares; } ///< they may have the token

    /// The members, as told by the first node that answers; never an empty list.
    QFuture<Result<QList<Member>>> list();
    /// Whether a member with one of these ids answers at the endpoint.
    QFuture<bool> isOneOf(const QUrl &endpoint, const QSet<QString> &ids);

    /// The state of one node: whether it is reachable (by GET /version, the cheapest answer etcd
    /// gives), whether it leads, which APIs it serves, and what is there if it is not a client port
    /// of etcd. An error is in Node::lastError.
    QFuture<Node> ask(const QUrl &endpoint);
    /// The same for several nodes, in no particular order. Precondition: there are some.
    QFuture<QList<Node>> askAll(const QList<QUrl> &endpoints);

    /// The state of all members, and of all other nodes in the pool; sorted by name. See
    /// memberRows(). Where no node tells the members, as behind etcd's gRPC proxy, these are the
    /// nodes in the pool.
    QFuture<Result<QList<Node>>> survey();

    /// Asks the node that gave the error, and returns a better one if that is no client port of
    /// etcd, or does not serve what was asked for; else the same error.
    QFuture<Error> explained(const Error &error);

    /// Whether the node names another cluster. As etcd makes a member's ID from its address, one
    /// that lost its data and began anew by itself has the same ID as before.
    bool isForeign(const Node &node) const;
    /// Marks a node as one of another cluster.
    static void beForeign(Node &node);

private:
    QFuture<Result<HttpReply>> askV3(const QUrl &endpoint, const HttpRequest &request);
    QFuture<QString> memberIdByV3(const QUrl &endpoint);
    QFuture<QList<bool>> verify(const QList<Member> &members);
    bool isKnown(const QUrl &endpoint) const;
    bool mayHaveToken(const QUrl &endpoint) const;
    QFuture<Node> askVersion(const QUrl &endpoint);
    QFuture<Node> askStatus(const Node &node);
    QFuture<Node> askWithoutLogin(const Node &node);
    QFuture<Node> askHealth(const Node &node);
    QFuture<Node> askV2(const Node &node);
    QFuture<Node> identify(const Node &node);

    Connection &m_connection;
    Transport &m_transport;
    StatusQueries m_status{m_connection, std::bind_front(&Members::askV3, this)};
    QList<QUrl> m_spares;
    QSet<QUrl> m_verified; ///< addresses at which isOneOf() last found a member
};

} // namespace EtcdRegistry
