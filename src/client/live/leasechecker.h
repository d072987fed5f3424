// SPDX-License-Identifier: MIT
#pragma once

#include "live/leaseschedule.h"
#include "live/leasesource.h"
#include "live/packedliveinstance.h"
#include "live/querybudget.h"

#include <QTimer>

#include <memory>
#include <set>
#include <unordered_map>

namespace EtcdRegistry {

class LiveSync;

/// Checks the leases of a cluster's v3 registries within one budget: sends the queries that
/// LeaseSchedule plans, and writes the results into the registries' tables. Lives in the thread
/// that made it; `first` must outlive it.
class LeaseChecker : public QObject
{
    Q_OBJECT
public:
    explicit LeaseChecker(Connection &first);

    void setBudget(int queriesPerSecond);
    void setOnScreen(const QList<InstanceId> &instances);
    void setBackground(bool isBackground);

    /// After the registry's first listing. `sync` must stay until remove().
    void add(RegistryId registry, LiveSync &sync);
    void remove(RegistryId registry);
    /// Takes all later changes of a registry. Returns them with Left or Expired wherever the
    /// checks show how an instance ended.
    QList<Change> track(QList<Change> changes);

Q_SIGNALS:
    /// First readings, readings of visible or late instances, and flips of isUnchecked. In the
    /// background, first readings that change no state wait until it ends.
    void changed(const QList<EtcdRegistry::Change> &changes);
    void allChecked(); ///< after a changed() that leaves no lease unchecked

private:
    struct Round
    {
        LeaseSchedule::Round evidence;
        qint64 term = 0;
        QList<qint64> unsent;
        qsizetype awaited = 0;
    };

    void attach(const PackedInstance &instance, bool hasJoined);
    void detach(const Instance &instance);
    void planSoon();
    void plan();
    void send();
    void report(const QList<Change> &changes);
    void beginRound();
    void probed(qint64 lease, const std::optional<LeaseSchedule::Reading> &reading);
    void query(qint64 lease, bool isProbe);
    QList<Change> apply(qint64 lease, const LeaseSchedule::Reading &reading);

    LeaseSource m_source;
    LeaseSchedule m_schedule;
    QueryBudget m_budget;
    QHash<RegistryId, LiveSync *> m_syncs;
    /// By lease, as etcd's bytes, which take half the memory of a QString. Most leases have one
    /// key, for which a QSet would allocate over a kilobyte.
    std::unordered_map<qint64, std::set<std::pair<RegistryId, QByteArray>>> m_keys;
    QSet<InstanceId> m_onScreen;
    LeaseSchedule::Plan m_plan;
    std::unique_ptr<Round> m_round; ///< null between rounds
    BootClock::time_point m_planned;
    QTimer m_planTimer;
    QTimer m_sendTimer;
    QSet<qint64> m_unreported; ///< leases that were first read in the background
};

} // namespace EtcdRegistry
