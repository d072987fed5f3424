// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QSet>

#include <map>
#include <set>

namespace EtcdRegistry {

/// A service without an instance in traffic.
struct Outage
{
    QDateTime since;              ///< UTC; invalid: there is no outage
    int was = 0;                  ///< how many instances it had
    QList<InstancePtr> instances; ///< the last of them, at most ServiceTracker::maxLastInstances
    std::optional<TimeBounds> unobserved{}; ///< see ServiceCounts::wentDown
};

/// What is remembered about a cluster's services between runs. As a change, an invalid outage or a
/// minimum of 0 removes the entry.
struct ServiceRecords
{
    std::map<ServiceId, Outage> outages;
    std::map<ServiceId, int> minimums;

    bool isEmpty() const { return outages.empty() && minimums.empty(); }
};

/// Follows instances into and out of traffic, to find services that are down or have lost
/// instances. Pure logic: the caller supplies the time. One thread.
class ServiceTracker
{
public:
    /// A service whose last instance left cleanly may be restarting: it is down only after this.
    static constexpr std::chrono::seconds restartGrace{10};
    /// An expired instance degrades its service for this long, unless another one replaces it.
    static constexpr std::chrono::minutes lossWindow{5};
    /// Instances that leave within this time of the last one count as those that a service had.
    static constexpr std::chrono::minutes shutdownWindow{1};
    static constexpr qsizetype maxLastInstances = 100;
    static constexpr size_t maxOutages = 5000; ///< beyond this the oldest are dropped

    /// Only services of registries that are listed have a state.
    void setListed(RegistryId registry, bool isListed);
    const QSet<RegistryId> &listed() const { return m_listed; }
    void invalidate() { m_isDirty = true; } ///< makes an update due
    /// Not for our own test registrations, which neither cause an outage nor end one.
    void record(const Change &change, const QDateTime &now);

    void restore(const ServiceRecords &records); ///< what was seen in this run takes precedence
    /// Takes an outage that the history shows, unless a later one is known.
    void adopt(QList<InstancePtr> lastInstances, const TimeBounds &when);
    /// Forgets an outage or a loss; also the minimum of a service that has no rows.
    void dismiss(const ServiceId &service, const Rows &registered);
    void setMinimum(const ServiceId &service, int minimum);

    /// Returns updateOf() the registered rows and the last instances of down services, with every
    /// service's state filled in. `before`: the rows of the previous update.
    RowsUpdate update(const Rows &before, const Rows &registered, const QDateTime &now);
    bool isUpdateDue(const QDateTime &now) const; ///< although no row has changed
    ServiceRecords takeChanges();                 ///< since the last call

private:
    struct Departure
    {
        InstancePtr instance;
        QDateTime time;
        Change::Kind how;
    };
    struct History
    {
        QList<Departure> expired; ///< recent, and not replaced; the oldest first
        QList<Departure> left;    ///< the other departures since an instance last joined
        Outage outage;
        QDateTime graceEnd; ///< valid while the outage is not shown yet
    };

    void arrive(const Instance &instance);
    void review(const ServiceId &id, History &history, const Rows &registered,
                const QDateTime &now);
    void beginOutage(const ServiceId &id, History &history);
    void dropOldestOutages();
    Rows withLastInstances(const Rows &registered) const;
    void assess(RowsUpdate &update) const;
    void wakeAt(const QDateTime &time);

    QSet<RegistryId> m_listed;
    std::map<ServiceId, History> m_histories;
    std::set<ServiceId> m_touched; ///< to be reviewed in the next update
    std::map<ServiceId, int> m_minimums;
    ServiceRecords m_changes;
    QDateTime m_nextReview; ///< of all histories; invalid: never
    bool m_isDirty = false; ///< all are to be reviewed now
};

} // namespace EtcdRegistry
