// SPDX-License-Identifier: MIT
#pragma once

#include "live/follower.h"

namespace EtcdRegistry {

/// The timer and the requests that all Pulses of a connection share, so that a node gets one
/// request a second, however many registries are followed on it.
class PulseSource : public QTimer
{
public:
    PulseSource();

    QFuture<Result<void>> ask(Store &store, const QUrl &endpoint);

private:
    QMap<std::pair<Api, QUrl>, QFuture<Result<void>>> m_requests;
};

/// Asks the followed node each second whether it is alive, or else ends the watch, and whether it
/// has a leader: without one it still answers reads. Sends one request at a time, and ignores the
/// answer of a node that is no longer followed.
class Pulse : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;

    /// What is known of the followed node's leader.
    enum class Leader { Unknown, Found, Missing };

    Pulse(Connection &connection, PulseSource &source, Follower &follower);

    /// Sets the node that is asked until a watch opens or ends, and asks it at once if it is
    /// another one.
    void follow(const QUrl &endpoint);
    /// From now on, asks by itself only while the node is in doubt.
    void beQuiet() { m_isQuiet = true; }
    void ask();
    Leader leader() const { return m_leader; }
    void missLeader(const Error &error); ///< takes from another answer that there is no leader

Q_SIGNALS:
    void alive(EtcdRegistry::Pulse::Leader before); ///< the node answers, and has a leader
    /// isElection: a new leader may be found in a moment, and the node is asked again then.
    void leaderless(const EtcdRegistry::Error &error, bool isElection);
    void awoke(); ///< this machine was asleep, and connections may have died meanwhile

private:
    void beat();
    void stop();
    bool isInDoubt() const;
    void answered(const Result<void> &pulse);

    Connection &m_connection;
    PulseSource &m_source;
    Follower &m_follower;
    QUrl m_endpoint; ///< empty: none is followed
    Leader m_leader = Leader::Unknown;
    std::optional<Clock::time_point> m_leaderlessSince; ///< since when no node has had a leader
    bool m_isQuiet = false;
    bool m_isAsking = false;
    int m_missed = 0;   ///< requests in a row without an answer
    int m_followed = 0; ///< number of nodes that were followed, by which late answers are known
    Clock::time_point m_beaten = Clock::now(); ///< when the timer fired last
};

} // namespace EtcdRegistry
