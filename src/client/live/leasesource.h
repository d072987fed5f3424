// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"
#include "cluster/members.h"
#include "etcd/storev3.h"

#include <functional>

namespace EtcdRegistry {

/// Sends lease queries, each once, and to the leader if that is one of the connection's nodes. It
/// contacts no other address. Lives in the thread that made it; `first` must outlive it.
class LeaseSource : public QObject
{
    Q_OBJECT
public:
    explicit LeaseSource(Connection &first);

    QFuture<Result<Cluster>> open() { return m_connection.open(); }
    /// Whether it is open, has room for another query, and is not pausing after a failure.
    bool isReady();
    /// Calls `done` from the event loop, unless this is destroyed first. A further future would be
    /// a large part of a query's cost.
    void timeToLive(qint64 lease, std::function<void(const Result<LeaseTime> &)> done);

    /// Whether list() may be called. If the leader is unknown, starts a search when one is due.
    bool prepareList();
    /// No value: the list failed, or did not come from the leader.
    QFuture<std::optional<LeaseList>> list();
    /// Reports whether the last list was in order. Repeated disorder suspends lists.
    void noteOrder(bool wasOrdered);

Q_SIGNALS:
    void leaderFound(); ///< by the search that prepareList() has started

private:
    void noteTerm(qint64 term);
    void forgetLeader();

    Connection m_connection;
    Members m_members;
    QUrl m_leader; ///< empty: unknown
    quint64 m_leaderId = 0;
    qint64 m_term = 0;
    QSet<QUrl> m_failed; ///< nodes to avoid until all have failed
    qsizetype m_nodesSearched = 0;
    std::chrono::milliseconds m_searchPause{0};
    BootClock::time_point m_searched;
    BootClock::time_point m_noListUntil;
    BootClock::time_point m_noQueryUntil;
    int m_disorders = 0;
    int m_inFlight = 0;
};

} // namespace EtcdRegistry
