// SPDX-License-Identifier: MIT
#pragma once

#include "base/waiters.h"
#include "cluster/connection.h"
#include "cluster/members.h"

#include <QTimer>

namespace EtcdRegistry {

/// Decides whether the cluster serves v2, and moves a connection with api=auto to the API that a
/// new one would choose, through Connection::moveTo(). Its v2 requests carry no credentials.
///
/// It moves to v3 once every voting member has responded without v2, as at the end of an upgrade.
/// A 404 counts only from an address at which a member of this cluster has a leader, both before
/// and after that was seen, because a reverse proxy sends the same during an outage.
///
/// It moves back as soon as a host serves v2 again, within an hour of Connection::v2OffSince(), and
/// unless that would bypass v3's authentication. Otherwise it stays, and warns once.
///
/// The connection must outlive this object.
class V2Availability : public QObject
{
    Q_OBJECT
public:
    using Obstacle = std::optional<Error>;

    explicit V2Availability(Connection &connection);

    /// The members, if this node serves v2. NotServed: it does not. `context` must not outlive the
    /// transport.
    static QFuture<Result<QList<Member>>> query(Transport &transport, const QUrl &address,
                                                QObject *context);
    /// Whether `first` or any other host serves v2. NotServed: none of those that respond does.
    static QFuture<Result<void>> servedByAny(Transport &transport, const QUrl &first,
                                             QObject *context);
    static QString announcement(Api api); ///< a sentence for the user, after a move to this API

    /// For a client that stays connected: from now on it checks whether v2 has returned, after each
    /// lost connection and otherwise up to a minute apart.
    void watchForReturn();
    bool mayReturn() const;      ///< whether a check could move the connection to v2
    QFuture<bool> checkReturn(); ///< at all hosts, now. Returns whether the connection uses v2.

    /// Why v2 keys may have expired although their owners are running; no value: there is no
    /// reason. During an upgrade, members without v2 refuse their heartbeats, and the last one with
    /// v2 keeps reporting expiries while it shuts down.
    QFuture<Obstacle> findObstacle();

private:
    enum class Verdict : quint8 { Served, TurnedOff, Unknown };
    struct Survey;

    static QFuture<Survey> survey(Transport &transport, const QList<QUrl> &addresses,
                                  QObject *context);
    QFuture<Survey> surveyOthers(const QList<Member> &members);

    void checkShutdown();
    QFuture<Verdict> askMembers(const QList<QUrl> &refusingHosts);
    QFuture<Verdict> identify(const QList<QUrl> &refusing, const QList<Member> &voters);
    void concludeShutdown(Verdict verdict);

    void scheduleReturnCheck();
    QFuture<bool> checkReturnAt(const QList<QUrl> &hosts);
    QFuture<void> returnIfAllowed(const QUrl &serving);

    Connection &m_connection;
    Transport &m_transport;
    Connection m_v3{Api::V3, m_connection};
    Members m_members{m_v3};

    QTimer m_shutdownTimer;
    bool m_isCheckingShutdown = false;
    int m_undecided = 0; ///< checks in a row

    QTimer m_returnTimer;
    std::chrono::seconds m_returnPause;
    BootClock::time_point m_returnChecked;
    bool m_watchesReturn = false;
    bool m_hasReconnected = false; ///< since the last check
    size_t m_nextHost = 0;
    Waiters<bool> m_returnWaiters;

    Waiters<Obstacle> m_obstacleWaiters;
    Obstacle m_obstacle;
    QDeadlineTimer m_obstacleCached{0};
};

} // namespace EtcdRegistry
