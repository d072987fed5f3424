// SPDX-License-Identifier: MIT
#pragma once

#include "base/duration.h"
#include "cluster/keyscope.h"
#include "etcd/watch.h"
#include "live/backofftimer.h"
#include "live/livetable.h"

#include <deque>
#include <memory>

namespace EtcdRegistry {

/// Follows the store's events by one watch at a time. Where a watch ends it asks the next node for
/// one; where no watch can go on it says what would help, and waits for the next follow().
class Follower : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;

    /// Why no watch can go on.
    enum class Obstacle {
        NoNode,   ///< no node opens a watch, or none as needed
        HeldBack, ///< a node accepts the request, but does not open the watch: it starts, or
                  ///< something between here and etcd holds back answers that have not ended
        Outdated, ///< everything has to be listed first, which logs in again, too
    };

    Follower(Connection &connection, KeyScope &scope, const LiveTable &table);

    /// The table has a listing that was requested at this time. Shortly afterwards a watch can
    /// start from it without a query of how far the store has moved on.
    void setListed(Clock::time_point requested) { m_listed = requested; }
    Clock::time_point requested() const { return m_requested; }        ///< of the current watch
    void setReplaysAll(bool replaysAll) { m_replaysAll = replaysAll; } ///< see LiveCluster
    void follow();      ///< asks one node after the other for a watch
    void followLater(); ///< the same after a pause, longer each time until an event
    void drop();        ///< ends the watch, and forgets which nodes were tried
    /// Ends the watch for a reason of the caller's, as if it had ended by itself.
    void end(const Error &error);
    void leaveFor(const Error &error); ///< the same, if another node is yet to be tried

    bool isFollowing() const { return m_watch != nullptr; } ///< there is a watch, open or not
    bool isOpen() const { return m_isOpen; }
    /// Whether the open watch still tells the events that were missed before (v3).
    bool isCatchingUp() const { return m_caughtUpTimer.isActive(); }
    QUrl endpoint() const { return m_watch->endpoint(); } ///< precondition: isFollowing()
    qint64 revision() const { return m_revision; }        ///< the last that this watch has told
    bool hasTold() const { return m_hasTold; }            ///< whether this watch told an event
    /// Whether the watch is open and will end if its connection dies: see Watch.
    bool detectsSilence() const { return m_isOpen && m_watch->detectsSilence(); }
    /// The time since the open watch last received anything.
    std::chrono::milliseconds silence() const { return since(m_received); }

Q_SIGNALS:
    void opened(qint64 revision); ///< see Watch
    void events(const QList<EtcdRegistry::Event> &events, qint64 revision);
    void caughtUp(); ///< see isCatchingUp()
    /// v2: so many events come that etcd is likely to end the stream, without saying why.
    void flooded();
    /// v2: the stream has gone silent after a burst, so etcd may have ended it.
    void mayBeDropped();
    void closed(); ///< there is no watch any more, whoever ended it
    void interrupted(const EtcdRegistry::Error &error); ///< the watch has ended, not by drop()
    void stuck(EtcdRegistry::Follower::Obstacle obstacle, const EtcdRegistry::Error &error);

private:
    bool isV2() const { return m_connection.cluster().api == Api::V2; }
    QList<QUrl> untried() const;
    void checkBacklog(const QUrl &node);
    void watchOn(const QUrl &node);
    void noteV2Events(qsizetype count);
    void ended(const WatchEnd &end);
    void outdated(const Error &error);
    void awaitSpareOrGiveUp();
    void giveUp();
    void release();

    /// What has happened since a watch worked.
    struct Attempts
    {
        QList<QUrl> tried;
        std::optional<Error> last;       ///< why the last watch ended
        std::optional<Error> silent;     ///< a node did not open its watch in time
        std::optional<Error> leaderless; ///< a node has no leader
        bool hasAwaitedSpare = false;
        bool wasOutdated = false; ///< everything was listed for these attempts
    };

    Connection &m_connection;
    KeyScope &m_scope;
    const LiveTable &m_table;
    std::unique_ptr<Watch> m_watch;
    Attempts m_attempts;
    qsizetype m_pendingBytes = 0; ///< of the watch, when it last seemed to have caught up
    bool m_replaysAll = false;
    bool m_awaitsSpare = false;
    bool m_isOpen = false;
    bool m_hasTold = false;
    qint64 m_revision = 0;
    qint64 m_openedAtRevision = 0;
    std::optional<Clock::time_point> m_listed; ///< until a watch has used it
    Clock::time_point m_requested;
    Clock::time_point m_opened;
    Clock::time_point m_received;
    BackOffTimer m_laterTimer{std::chrono::seconds(30), std::chrono::minutes(10)};
    QTimer m_unopenedTimer;
    QTimer m_caughtUpTimer;
    std::deque<Clock::time_point> m_arrivals; ///< v2: of the latest events
    QTimer m_silenceTimer;
};

} // namespace EtcdRegistry
