// SPDX-License-Identifier: MIT
#pragma once

#include "holding/registration.h"
#include "live/liveregistry.h"
#include "live/observation.h"
#include "model/health/healthmonitor.h"
#include "model/rows/rowoverlay.h"

#include <QHash>
#include <QObject>
#include <QSet>
#include <QTimer>

#include <map>
#include <optional>

namespace EtcdRegistry {

/// Makes the rows of a window from the changes of a live registry, in whose thread it lives. It
/// collects changes and emits updates, at most every 100 ms and never before the window has taken
/// the last one. It also notices when instances become late as time passes.
class RowKeeper : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;

    explicit RowKeeper(QObject *parent = nullptr);

    /// The first listing of a registry, sorted. It is delivered at once, unless paused.
    void begin(const QList<PackedLiveInstance> &instances, RegistryId registry = {});
    void hide(RegistryId registry);
    void apply(const QList<Change> &changes);
    void setDeadlinesRead(Clock::time_point at, RegistryId registry = {}); ///< see LiveRegistry
    /// States are judged by LiveStatus::time(), which stands still while nothing is heard.
    /// The instances of a registry that is stale while another is live count as not checked.
    void setStatus(const LiveStatus &status, RegistryId registry = {});
    /// Call it at once for each registration of this client that changes, and then updateStates().
    void setRegistrations(const QList<Registration> &changed);
    void updateStates();

    void setOverlay(const RowOverlay &overlay); ///< delivered at once, unless paused

    void changeHealth(const std::function<void(HealthMonitor &)> &change);
    void observe(RegistryId registry, const Observation &observation);

    /// While paused, changes are collected and counted, and no updates are emitted.
    void setPaused(bool paused);
    void setBackground(bool isBackground); ///< in the background, updates are less frequent
    void flush();                          ///< delivers waiting changes now, unless paused
    void taken();                          ///< the last update has been applied: the next may come

Q_SIGNALS:
    void updated(const EtcdRegistry::RowsUpdatePtr &update);
    void waiting(int changes); ///< while paused: instances that joined, left or changed
    /// While paused: what an update would show.
    void assessed(const EtcdRegistry::RowsUpdatePtr &update);
    void late(const EtcdRegistry::LiveInstance &live, EtcdRegistry::Instance::Clock::time_point at,
              bool isOurs);
    /// The changes of apply(), and which of their instances this client registered.
    void recorded(const QList<EtcdRegistry::Change> &changes,
                  const QSet<EtcdRegistry::InstanceId> &ours);
    void recordsChanged(const EtcdRegistry::ServiceRecords &changes);

private:
    struct Less
    {
        bool operator()(const PackedInstancePtr &a, const PackedInstancePtr &b) const;
    };

    struct Own
    {
        KeyClaim key{};
        /// The watch can report our write before its response says which key it made.
        Clock::time_point writingSince = Clock::time_point::max();
        Clock::time_point lastBeat{};
        bool isPaused = false;
    };

    void set(const PackedLiveInstance &live, Clock::time_point now);
    void adoptStarts();
    void remove(const PackedInstancePtr &instance);
    const Row *shown(const PackedInstancePtr &instance) const; ///< null: the instance is not shown
    void tellLate(const Row &before, const Row &row, Clock::time_point now);
    InstanceState stateOf(const PackedLiveInstance &live, Clock::time_point now) const;
    PackedInstancePtr renewed(const PackedInstance &instance) const;
    Clock::time_point now() const;
    void schedule();
    void deliver();
    void deliverNow();
    void assess();
    RowsUpdatePtr updateTo(const Rows &registered);
    bool hasNews() const;
    const Own *ownOf(const PackedInstance &instance) const; ///< null: the key is not ours
    Rows merged() const;

    Rows m_rows;      ///< the registered instances, without m_pending
    Rows m_delivered; ///< as in the last update
    std::map<PackedInstancePtr, std::optional<Row>, Less>
        m_pending; ///< changed since; no value: gone
    HealthMonitor m_services;
    QHash<RegistryId, Stamp> m_lastCurrent; ///< when each was last known to be up to date
    RowOverlay m_overlay;
    QSet<InstanceId> m_waiting;             ///< changed while paused
    QHash<InstanceId, Own> m_registrations; ///< also former ones, whose keys may linger
    QHash<RegistryId, LiveStatus> m_statuses;
    QSet<RegistryId> m_stale;
    QHash<RegistryId, Clock::time_point> m_looked; ///< when all deadlines were read
    Clock::time_point m_nextState{};               ///< before this time no state changes by itself
    bool m_paused = false;
    bool m_isAssessed = true; ///< false: instances changed while paused, since assess()
    bool m_isBehind = false;  ///< assess() has seen what no update has shown yet
    bool m_taken = true;
    QTimer m_timer;
    QTimer m_stateTimer;
};

} // namespace EtcdRegistry
