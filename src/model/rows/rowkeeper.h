// SPDX-License-Identifier: MIT
#pragma once

#include "holding/registration.h"
#include "live/liveregistry.h"
#include "model/rows/row.h"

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

    void begin(const QList<LiveInstance> &instances);
    /// The first listing of another registry, after begin(). Its namespaces begin with its title.
    void add(const QList<LiveInstance> &instances);
    void hide(const QString &title); ///< all that add() and changes since have told of it
    void apply(const QList<Change> &changes);
    /// See LiveRegistry::deadlinesRead(). `title`: of a registry that was added.
    void setDeadlinesRead(Clock::time_point at, const QString &title = {});
    /// States are judged by LiveStatus::time(), which stands still while nothing is heard.
    void setStatus(const LiveStatus &status) { m_status = status; }
    void setOurs(const QList<Registration> &registrations); ///< that this client holds

    /// While paused, changes are collected and counted, and no updates are emitted.
    void setPaused(bool paused);
    void taken(); ///< the last update has been applied: the next may come

Q_SIGNALS:
    void updated(const EtcdRegistry::RowsUpdatePtr &update);
    void waiting(int changes); ///< while paused: instances that joined, left or changed
    void late(const EtcdRegistry::LiveInstance &live, EtcdRegistry::Instance::Clock::time_point at);

private:
    struct Less
    {
        bool operator()(const InstancePtr &a, const InstancePtr &b) const;
    };

    void set(const LiveInstance &live, Clock::time_point now);
    void remove(const InstancePtr &instance);
    const Row *shown(const InstancePtr &instance) const; ///< null: the instance is not shown
    void tellLate(const Row &before, const Row &row, Clock::time_point now);
    InstanceState stateOf(const LiveInstance &live, Clock::time_point now) const;
    InstancePtr renewed(const Instance &instance) const;
    Clock::time_point now() const;
    void updateStates();
    void schedule();
    void deliver();
    Rows merged() const;

    Rows m_rows;                                               ///< as in the last update
    std::map<InstancePtr, std::optional<Row>, Less> m_pending; ///< changed since; no value: gone
    QSet<QString> m_waiting;                                   ///< keys that changed while paused
    QHash<QString, Clock::time_point> m_ours; ///< by key: the time of its last beat
    QSet<QString> m_pausedKeys;
    LiveStatus m_status;
    Clock::time_point m_looked{};                    ///< when all deadlines were read
    QHash<QString, Clock::time_point> m_lookedAdded; ///< the same of registries that were added
    Clock::time_point m_nextState{}; ///< before this time no state changes by itself
    bool m_paused = false;
    bool m_taken = true;
    QTimer m_timer;
    QTimer m_stateTimer;
};

} // namespace EtcdRegistry
