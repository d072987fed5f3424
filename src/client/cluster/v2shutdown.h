// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"
#include "cluster/members.h"

#include <QTimer>

namespace EtcdRegistry {

/// Calls Connection::moveToV3() once every voting member has responded without v2, as at the end of
/// an upgrade to etcd 3.6. It sends requests only after a node has refused v2 to a connection with
/// api=auto.
///
/// A 404 counts only from an address at which a member of this cluster has a leader, because a
/// reverse proxy sends the same during an outage. The connection must outlive this object.
class V2Shutdown : public QObject
{
    Q_OBJECT
public:
    explicit V2Shutdown(Connection &connection);

    static QString announcement(); ///< a sentence for the user, after the move

private:
    enum class Verdict : quint8 { Served, TurnedOff, Unknown };
    /// Those of some addresses that refuse v2; no value: one of them serves it.
    using Refusals = std::optional<QList<QUrl>>;

    void check();
    QFuture<Refusals> refusalsAmong(const QList<QUrl> &addresses);
    QFuture<Verdict> askMembers(const QList<QUrl> &refusingHosts);
    QFuture<Verdict> identify(const QList<QUrl> &refusing, const QList<Member> &voters);
    void conclude(Verdict verdict);

    Connection &m_connection;
    Connection m_v3{Api::V3, m_connection};
    Members m_members{m_v3};
    QTimer m_timer;
    bool m_isChecking = false;
    int m_undecided = 0; ///< checks in a row
};

} // namespace EtcdRegistry
