// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "live/liveinstance.h"

#include <QHash>
#include <QSet>

#include <algorithm>
#include <unordered_map>
#include <vector>

namespace EtcdRegistry {

/// Decides which leases to query, and which count as checked; docs/internals/leases.md describes
/// the method. For each lease it keeps a time before which that cannot expire, from the lease's own
/// reading or from its place in the leader's list. Pure logic without I/O or clock.
class LeaseSchedule
{
    Q_DISABLE_COPY_MOVE(LeaseSchedule)
public:
    LeaseSchedule() = default;

    using TimePoint = BootClock::time_point;
    using Duration = BootClock::duration;

    struct Reading
    {
        TimePoint sent;
        LeaseTime time;

        // etcd rounds the remaining time down to seconds.
        TimePoint minExpiry() const { return sent + std::min(time.left, time.granted); }
        TimePoint maxExpiry() const { return time.observed + time.left + std::chrono::seconds(1); }
    };
    /// One list from the leader, and later readings of some leases in it.
    struct Round
    {
        TimePoint sent;
        QList<qint64> order;
        QHash<qint64, Reading> readings;
    };
    struct Plan
    {
        QList<qint64> queries;                ///< most urgent first
        QList<std::pair<qint64, bool>> flips; ///< leases that became unchecked (true) or checked
        bool wantsList = false;
        /// In the background: for how long no plan is needed, unless the schedule is changed.
        Duration idle{0};
    };

    /// An instance on this lease was listed, or has just joined. `service` identifies its service.
    void add(qint64 id, size_t service, bool hasJoined);
    void remove(qint64 id);
    void setOnScreen(const QSet<qint64> &ids) { m_onScreen = ids; }
    /// In the background lists are rarer, and a lease that one shows to be on time and to outlive
    /// the next counts as checked until then.
    void setBackground(bool isBackground) { m_isBackground = isBackground; }
    bool isBackground() const { return m_isBackground; }
    qsizetype size() const { return std::ssize(m_leases); }
    bool isAllChecked() const { return m_unchecked == 0; }

    /// Takes time linear in size(). budget: queries per second.
    Plan plan(TimePoint now, int budget);
    /// Keeps the lease out of plans until this time or its next reading.
    void postpone(qint64 id, TimePoint until);
    /// threshold: the remaining time below which the lease is late. It counts as checked now.
    /// Returns whether a new plan could use the reading for other leases of its service.
    bool read(qint64 id, const Reading &reading, Duration threshold, bool isLate);

    /// The leases of the round's list to query before finishRound().
    QList<qint64> beginRound(const Round &round, int budget);
    /// For the last round begun. Returns false, and learns nothing, if the readings contradict the
    /// order.
    bool finishRound(const Round &round);

    /// Left, Expired or, without evidence, Gone, for a key of this lease that was deleted.
    Change::Kind outcome(qint64 id, TimePoint deleted) const;

private:
    struct ServiceState
    {
        qsizetype leases = 0;
        std::optional<Duration> threshold; ///< the largest of its leases that were read
    };
    struct State
    {
        qint64 id = 0;
        size_t service = 0;
        ServiceState *usual = nullptr; ///< in m_services; a plan would look it up for each lease
        Duration ttl{0};               ///< 0: never read
        Duration threshold{0};
        TimePoint minExpiry{};
        std::optional<TimePoint> suspectedExpiry{}; ///< at the latest, if the list shows it overdue
        TimePoint lastRead{};
        TimePoint notBefore{};
        TimePoint deferredUntil{}; ///< its next check is left to a list that is due by then
        bool hasJoined = false;
        bool isLate = false;
        bool isUnchecked = true;

        TimePoint checkDue(Duration left) const
        {
            return std::max(minExpiry - left, deferredUntil);
        }
    };
    enum class Priority { Visible, Joined, Due, NewService, Unchecked, UnknownTtl };

    State *find(qint64 id);
    std::vector<int> indexesOf(const QList<qint64> &ids) const; ///< -1: not one of ours
    void bound(State &lease, TimePoint listed, TimePoint floor, TimePoint ceiling) const;
    void defer(State &lease, TimePoint listed) const;
    std::optional<Duration> thresholdOf(const State &lease) const;
    bool isUnchecked(const State &lease, std::optional<Duration> threshold, TimePoint now) const;
    static std::pair<Priority, TimePoint> nextQuery(const State &lease,
                                                    std::optional<Duration> threshold);

    /// Contiguous, because a plan or a round spends most of its time on cache misses otherwise.
    std::vector<State> m_leases;
    QHash<qint64, size_t> m_indexes;  ///< into m_leases
    std::vector<int> m_listedIndexes; ///< of the last round's list; empty: outdated
    std::unordered_map<size_t, ServiceState> m_services;
    QSet<qint64> m_onScreen;
    qsizetype m_unchecked = 0;
    TimePoint m_listed{};
    Duration m_period = std::chrono::seconds(1); ///< between two lists
    TimePoint m_nextBackgroundList{};
    bool m_isBackground = false;
    bool m_presumesTtls = false; ///< until a lease is read, it is judged like its service
    bool m_othersFirst = false;
};

} // namespace EtcdRegistry
