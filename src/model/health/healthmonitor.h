// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/expectedservices.h"
#include "model/health/review.h"

namespace EtcdRegistry {

/// Keeps the record of a cluster's recent past, and judges its services. Every view and command
/// presents this assessment. Pure logic: the caller supplies the time. One thread.
class HealthMonitor
{
public:
    static constexpr qsizetype maxLastInstances = 100;   ///< shown and stored for each service
    static constexpr qsizetype maxAbsentServices = 5000; ///< beyond this the oldest are dropped

    /// Only services of registries that are listed have a state.
    void setListed(RegistryId registry, bool isListed);
    const QSet<RegistryId> &listed() const { return m_listed; }
    void invalidate() { m_isDirty = true; } ///< makes an update due

    void record(const Change &change, const Stamp &when, qint64 lastSeen = 0); ///< see Lifetime
    void addClaims(const KeyClaims &keys);       ///< that this program has written; they are stored
    void recordOutage(const EtcdOutage &outage); ///< see outagesIn(); a known one changes nothing
    /// The registry was restored or rebuilt and is now at `revision`, so later ones are void.
    void rewind(RegistryId registry, qint64 revision, EpochMs now);
    void merge(const RecentPast &past, const HealthClock &clock);
    void restore(const ServiceRecords &records);
    bool takeHasNewPast() { return std::exchange(m_hasNewPast, false); } ///< from merge()
    Stamp startOf(const PackedInstance &instance) const; ///< of a registered key; null: unknown

    /// Replaces all shared answers and test marks. They are never stored. A file of expectations
    /// and a minimum from expect() take precedence over a shared setting.
    void setTeamRecords(const TeamRecords &records);

    /// Dismisses some departures of a service, by default all, and the minimum of an absent one.
    void dismiss(const ServiceId &id, const QList<Lifetime> &only = {}, bool keepsMinimum = false);
    void undismiss(const ServiceId &id, const QList<Lifetime> &departures);
    void expect(const ServiceId &id, const Expectation &expectation);
    /// What the last three change, for undo().
    ServiceRecords recordsOf(const QList<ServiceId> &services);
    void undo(const ServiceRecords &before);
    /// Accepts that these keys have no TTL, or takes that back. It affects no other state.
    void setPermanent(const KeysByService &keys, bool isAccepted);
    void setStale(const QSet<RegistryId> &registries); ///< their accepted keys are not checked
    /// By default, it is one if all processes have one host, which is this machine.
    void setDevelopment(std::optional<bool> isDevelopment);
    void
    setExpected(const ExpectedServices &entries); ///< they override expect(), and are not stored

    /// Returns updateOf() the registered rows and the last instances of down services, with the
    /// verdict. `before`: the rows of the previous update.
    RowsUpdate update(const Rows &before, const Rows &registered, HealthClock clock);
    bool isUpdateDue(EpochMs now) const { return m_isDirty || now >= m_nextUpdate; }
    ServiceRecords takeChanges(); ///< since the last call

private:
    /// A v2 service's stored losses, closed as long as `needed` of the `keys` are no tests.
    struct ClosedLosses
    {
        QList<Lifetime> losses{};
        PackedInstances keys{};
        qsizetype needed = 0;
    };
    struct Tracked : ServiceRecord
    {
        Expectation expectation;
        const SharedAnswer *shared = nullptr; ///< in m_shared
        bool hasSharedPermanent = false;      ///< a key's state depends on that
        ServiceStats stats;
        ServiceReview review;
        bool isRestored = false; ///< and not reviewed since
        ClosedLosses closed;
    };

    Tracked &touch(const ServiceId &id);
    void follow(const RowsUpdate &difference);
    void closeStoredLosses(const ServiceId &id, Tracked &service) const;
    void review(const ServiceId &id, Tracked &service, const HealthClock &clock);
    // In healthsuccession.cpp:
    void followDepartures();
    void followAnswers();
    void handOver(const ServiceId &from, const ServiceId &to);

    void forgetShared(RegistryId registry);
    void sampleStarts();
    void reviewRevocations(const HealthClock &clock);
    bool isAllLocal() const;
    void explainLosses(const Rows &rows, HealthClock &clock);
    void remember(Tracked &service, ServiceCounts &verdict, const HealthClock &clock);
    void dropOldestAbsent();
    void markRows(Rows &rows, const ServiceId &id, Tracked &service) const;
    Expectation settingOf(const ServiceId &id, const Tracked &service,
                          const ResolvedExpectations &resolved) const;
    ResolvedExpectations trackExpected(const QList<ServiceCounts> &registered);

    std::map<ServiceId, Tracked> m_services;
    QSet<RegistryId> m_listed;
    QSet<RegistryId> m_stale;
    QSet<RegistryId> m_recording; ///< see RecentPast
    ExpectedServices m_expected;
    std::shared_ptr<const SharedAnswers> m_shared = std::make_shared<SharedAnswers>();
    ClusterPast m_cluster;
    QHash<ServiceId, ServicePast> m_pasts; ///< as of their last review; see RowsUpdate
    bool m_needsSamples = false; ///< only unobserved departures do, so observed events add none
    bool m_mayHaveMoved = false; ///< some keys may belong to another registry now
    bool m_hasNewServices = false;
    bool m_hasNewPast = false;
    bool m_hasOwnNews = false; ///< a key or an exit may have turned out to be ours
    std::optional<bool> m_isDevelopment;
    Rows m_rows; ///< registered, as of the last update
    Explanation m_explanation;
    EpochMs m_explainedAt = 0;
    bool m_needsExplanation = false;
    ServiceRecords m_changes;
    EpochMs m_nextUpdate = HealthClock::never;
    bool m_isDirty = false;
};

} // namespace EtcdRegistry
