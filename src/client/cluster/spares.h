// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/waiters.h"
#include "cluster/nodeanswers.h"
#include "cluster/raftstatus.h"

#include <QMap>
#include <QObject>
#include <QTimer>

namespace EtcdRegistry {

class Connection;

/// Finds the spare members: those that the connection string does not name, and whose advertised
/// address provably leads to this cluster. SpareFailover uses them.
///
/// Clusters that were deployed alike share their IDs, so an address is accepted only if it reports
/// the same leader and term as a host in use, and keeps pace with its raft index and revision. No
/// credentials are sent for that. A rejected address is retried often in the first minute, and then
/// every few minutes.
class Spares : public QObject
{
    Q_OBJECT
public:
    explicit Spares(Connection &connection);

    static bool areAllowed(const ConnectionString &connection);
    /// The advertised addresses that are worth checking, with the IDs of their members.
    static QMap<QUrl, QString> candidatesAmong(const QList<Member> &members,
                                               const QList<QUrl> &namedHosts, int minVoters = 2);

    /// Takes a member list that a host in use has just reported. A change checks all spares again.
    void update(const QList<Member> &members);
    /// For a caller that needs no failover, so a single member counts too. Returns the accepted
    /// addresses when each was checked once.
    QFuture<QList<QUrl>> verify(const QList<Member> &members);
    void retryRejected();             ///< with the next update()
    void reject(const QUrl &address); ///< it no longer leads to its member
    void clear();

    QMap<QUrl, QString> accepted() const; ///< with the IDs of their members

Q_SIGNALS:
    void changed(); ///< see accepted()

private:
    struct Candidate
    {
        QString memberId;
        size_t failures = 0; ///< in a row
        BootClock::time_point due{};
        bool isAccepted = false;
        bool isBeingChecked = false;
    };
    struct Sample
    {
        RaftStatus trusted;
        RaftStatus spare;
    };
    enum class Verdict : quint8 { Accepted, Rejected, Silent, Unknown };

    void checkDue();
    QFuture<Result<RaftStatus>> query(const QUrl &endpoint);
    void check(const QUrl &address, const QFuture<Result<RaftStatus>> &trusted,
               const std::optional<Sample> &earlier);
    void conclude(const QUrl &address, Verdict verdict);
    void endVerifying();

    Connection &m_connection;
    int m_minVoters = 2;
    Waiters<QList<QUrl>> m_verifying;
    QList<Member> m_members;
    QMap<QUrl, Candidate> m_candidates;
};

} // namespace EtcdRegistry
