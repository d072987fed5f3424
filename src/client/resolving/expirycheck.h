// SPDX-License-Identifier: MIT
#pragma once

#include "base/waiters.h"
#include "cluster/connection.h"
#include "cluster/nodeanswers.h"

namespace EtcdRegistry {

/// Finds out whether v2 keys may have expired although their owners are running. During an upgrade,
/// members without v2 refuse their heartbeats, and the last one with v2 keeps reporting expiries
/// while it shuts down. It sends no credentials. The connection must outlive it.
class ExpiryCheck : public QObject
{
public:
    using Obstacle = std::optional<Error>; ///< no value: nothing keeps an owner from renewing

    explicit ExpiryCheck(Connection &connection);

    QFuture<Obstacle> findObstacle(); ///< concurrent callers share the requests

private:
    using Replies = QList<Result<QList<Member>>>;

    QFuture<Replies> listMembersAt(const QList<QUrl> &addresses);
    QFuture<Obstacle> judge(const Replies &hosts);

    Connection &m_connection;
    Waiters<Obstacle> m_waiters;
    Obstacle m_found;
    QDeadlineTimer m_cached{0};
};

} // namespace EtcdRegistry
