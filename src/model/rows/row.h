// SPDX-License-Identifier: MIT
#pragma once

#include "live/packedliveinstance.h"
#include "model/base/timetext.h"
#include "model/rows/instancestate.h"
#include "model/rows/serviceid.h"
#include "model/rows/servicestats.h"
#include "model/rows/sharedanswer.h"
#include "model/rows/verdict.h"

#include <QList>

#include <array>
#include <memory>
#include <utility>
#include <vector>

namespace EtcdRegistry {

/// The result of the last check whether an instance's address accepts connections.
enum class Reach : quint8 { Unknown, Reachable, Unreachable };
/// What a failed check counts against. None: it did not fail, or the user has dismissed that.
enum class Concern : quint8 { None, Note, Service };

/// One instance as the window shows it: what watching it told, and what the session adds.
struct Row : PackedLiveInstance
{
    InstanceState state = InstanceState::Alive;
    bool ours = false; ///< held by this client
    Reach reach = Reach::Unknown;
    bool isReplaced = false;          ///< its lease is running out, but a newer key has its address
    bool isAcceptedPermanent = false; ///< it has no TTL, and the user has accepted that
    bool isShared = false;  ///< it is lost, and may come from the shared history, which has masks
    bool isDeleted = false; ///< it has no key in etcd; see RowOverlay
    Concern concern = Concern::None;
    bool isTest = false; ///< it is another program's test registration
    /// If it is `older`: when it joined, by the history. The default: that is not known.
    Clock::time_point joined{};

    Clock::time_point seenSince() const
    {
        return joined == Clock::time_point() ? firstSeen : joined;
    }

    bool operator==(const Row &) const = default;
};

/// Sorted by clusterLess; implicitly shared.
using Rows = QList<Row>;

QList<Instance> instancesOf(const Rows &rows);
/// The state that the window shows. Verdicts, filters and exports use Row::state, which no probe
/// changes.
InstanceState shownStateOf(const Row &row);

/// How many instances are in each state; indexed by InstanceState.
struct StateCounts
{
    std::array<int, statesBySeverity.size()> of{};
    int downServices = 0;
    int shortServices = 0; ///< degraded for a reason that the states of their instances lack
    int questions = 0;     ///< services that are gone or smaller, with no evidence of a failure
    int unreachable = 0;   ///< instances with Concern::Service; they are in `of` as well

    int operator[](InstanceState state) const { return of[size_t(state)]; }
    void add(InstanceState state) { ++of[size_t(state)]; }
    void add(const Row &row);
    StateCounts &operator+=(const StateCounts &other);
    int total() const { return rows() - (*this)[InstanceState::Down]; } ///< registered instances
    int rows() const;
    /// The worst state of an instance; at least Late with a short service or an unreachable
    /// instance, and Down with a down service.
    InstanceState worst() const;

    bool operator==(const StateCounts &) const = default;
};

/// How much trouble instances are in, the worst last: their worst state, if it is NoTtl or a worse
/// one, and how many are in such states.
using Trouble = std::pair<int, int>;
Trouble troubleOf(const StateCounts &counts);

/// A service and the states of its instances. HealthMonitor fills in what rows do not show.
struct ServiceCounts
{
    QString nameSpace;
    QString service;
    StateCounts counts;
    RegistryId registry;
    int inTraffic = 0;   ///< processes: keys with one address count once
    int lost = 0;        ///< and not replaced. If it is down: how many it had
    QDateTime downSince; ///< invalid: it is not down, or the time is not known
    /// Set if nothing was watching when it went down; downSince is only when that was noticed.
    std::optional<TimeBounds> wentDown{};
    bool lacksWeight = false;      ///< see lacksWeight()
    bool hasInvalidRecord = false; ///< at or below its DNS name, so that every query fails
    bool isFinished = false;       ///< it is absent, and that is no outage
    bool isRolloutStalled = false;
    Reasons reasons{};
    int expected = 0;            ///< the user's minimum, else the registered and lost processes
    int restarts = 0;            ///< in its current crash loops
    int unobservedRestarts = 0;  ///< if they are as many as in a loop
    Rule rule = Rule::None;      ///< the strongest of its departures that were not replaced
    int departed = 0;            ///< how many those are, including clean exits
    Stamp lastDeparture{};       ///< of those
    Exit lastExit = Exit::Clean; ///< its Lifetime::keyExit()
    int failed = 0;              ///< of those, the ones with Exit::Failed that nobody has dismissed
    bool isDevelopment = false;  ///< only that makes it a question instead of an alarm
    Expectation expectation{};
    QList<Lifetime> missing{}; ///< the departures behind `lost`
    ServiceStats stats{};
    Symptoms symptoms{};
    int testsInTraffic = 0;      ///< of `inTraffic`; test registrations make up for no loss
    bool hasOthersTests = false; ///< some of those tests are from another machine
    bool hasEndedTest = false;   ///< a test from another machine ended within the last hour
    bool hasOthersKeys = false;  ///< that no program on this machine and no scenario has registered
    bool hasRecorder = false;    ///< one is sharing the history of its registry
    QStringList expiredOn{};     ///< Rule::Moved: the hosts on which processes were seen to expire
    bool wasSimulated = false;   ///< its last departure was that of a scenario's instance
    QList<AnswerNote> answers{}; ///< the shared ones that apply

    ServiceId id() const { return {registry, nameSpace, service}; }
    bool operator==(const ServiceCounts &) const = default;
};

/// New rows, and how they differ from the former ones, so that models can insert, remove and change
/// ranges. It is made outside of the GUI's thread, which then need not compare the strings of
/// 100,000 instances.
struct RowsUpdate
{
    Rows rows;
    Rows registered;             ///< the same without those in the state Down
    std::vector<int> newIndexes; ///< for each former row: its index in `rows`; -1: gone
    std::vector<int> added;      ///< indexes into `rows`, ascending
    /// Indexes into `rows`, ascending, where document, state or `ours` changed; times don't count.
    std::vector<int> changed;
    QList<ServiceCounts> services; ///< in the order of the rows
    StateCounts counts;
    QList<Cause> incidents;              ///< see formIncidents()
    QList<Cause> causes;                 ///< those that are not of Cause::Kind::Service
    bool isDevelopment = false;          ///< see HealthMonitor::setDevelopment()
    QList<ServiceId> dormant;            ///< optional services that are absent, and no longer shown
    QHash<ServiceId, ServicePast> pasts; ///< the record of lifetimes
    ClusterPast cluster;                 ///< with which the history judges earlier events
    QHash<ServiceId, Dismissal> dismissals;
    std::shared_ptr<const SharedAnswers> sharedAnswers = std::make_shared<SharedAnswers>();
    QList<ServiceCounts> unlisted; ///< absent services that have a note, but no row
    QList<ServiceId> patterns;     ///< the stored and the shared ones; see Expectation::isPattern
    QList<ServiceId> orphanedMinimums; ///< services with a minimum, whose layout has gone
    QStringList ambiguities; ///< sentences about expected names that could not be resolved

    /// Whether rows were added or removed, so that indexes have changed.
    bool movesRows() const
    {
        return !added.empty() || std::cmp_not_equal(rows.size(), newIndexes.size());
    }
};
using RowsUpdatePtr = std::shared_ptr<const RowsUpdate>;

/// Compares former and new rows in linear time. Both must be sorted by clusterLess.
RowsUpdate updateOf(const Rows &before, Rows after);

} // namespace EtcdRegistry

Q_DECLARE_TYPEINFO(EtcdRegistry::Row, Q_RELOCATABLE_TYPE);
Q_DECLARE_METATYPE(EtcdRegistry::RowsUpdatePtr)
