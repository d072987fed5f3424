// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveinstance.h"
#include "model/base/healthclock.h"
#include "model/base/timetext.h"
#include "model/rows/serviceid.h"

#include <QSet>

#include <map>

namespace EtcdRegistry {

// What is known of a cluster's recent past. Values; any thread.

using TimeSpan = std::pair<EpochMs, EpochMs>; ///< one that lasts ends at HealthClock::never

/// When something happened, by etcd's order and by the clock.
struct Stamp
{
    qint64 revision = 0;
    EpochMs earliest = 0;
    EpochMs latest = 0;

    static Stamp of(qint64 revision, const TimeBounds &when);
    bool isNull() const { return revision == 0 && latest == 0; }
    bool isExact() const { return latest != 0 && earliest == latest; }
    TimeBounds bounds() const;
    bool operator==(const Stamp &) const = default;
};

/// The values are stored. Failed: `join` has reported a FailureReason.
enum class Exit : quint8 { Running, Clean, Expired, Unknown, Failed };
/// Whether the exit itself is evidence that the process did not stop as planned.
inline bool provesFailure(Exit exit)
{
    return exit == Exit::Expired || exit == Exit::Failed;
}
/// The departure of a permanent key, or of one that isExpectedToEnd(), is always clean.
Exit exitOf(Change::Kind kind, const PackedInstance &instance);

/// A key from its registration to its end.
struct Lifetime
{
    PackedInstancePtr instance; ///< its last value
    Stamp began{};
    Stamp ended{};
    Exit exit = Exit::Running;
    /// If only a listing showed that it had gone: the last revision that had it. Else 0.
    qint64 lastSeen = 0;
    /// Events up to this revision are no longer known, but none of them replaced it; 0: all are.
    qint64 checkpoint = 0;
    /// Set by the review: it only stands for a loss, which may have been that of its successor.
    bool isPlaceUnknown = false;
    bool isAddressRegistered = false; ///< likewise: a present key of its service has its address
    bool isShared = false; ///< only the shared history knows of its end, or when that was
    bool isDeletedAfterDrain = false; ///< as opposed to an expiry, which is clean too; not stored
    qint64 recreatedAt = 0; ///< v2: createRevision(), where `instance` has another; not stored

    /// `last`: as it was before the event of this kind ended it.
    static Lifetime endedBy(Change::Kind kind, const PackedInstancePtr &last, Stamp began,
                            const Stamp &ended);

    /// At its end. In v2 it shows who held the key last.
    qint64 createRevision() const
    {
        return recreatedAt != 0 ? recreatedAt : instance->createRevision;
    }
    bool hasFailed() const { return provesFailure(exit) || exit == Exit::Unknown; }
    bool isEvidence() const { return exit != Exit::Unknown || ended.isExact(); } ///< of its end
    Exit keyExit() const; ///< `exit`, but Clean only if the key is known to have been deleted
    /// One TTL before its expiry; 0: it was not seen to expire.
    EpochMs lastHeartbeat(std::chrono::milliseconds ttl) const
    {
        return exit == Exit::Expired && ended.isExact() ? ended.latest - inMs(ttl) : 0;
    }
    bool wasObservedHere() const { return ended.isExact() && !isShared; } ///< its end
    /// Identifies it in every program. Unlike a revision, a rebuilt cluster does not reuse it.
    QString fingerprint() const;
    bool operator==(const Lifetime &) const = default;
};

struct ServicePast
{
    QList<Lifetime> departures{};
    QHash<QString, Stamp> starts{}; ///< of registered keys, where known
    Stamp lastChange{};
    std::optional<std::chrono::milliseconds> ttl{}; ///< for instances that do not show theirs

    /// Adds what another source knows. If both have a departure, observed times win.
    void merge(const ServicePast &other);
};

/// What the history has of one registry.
struct RegistryPast
{
    RegistryId registry;
    qint64 era = 0;
    qint64 firstRevision = 0; ///< earlier departures are not known
    qint64 lastRevision = 0;
    QList<TimeSpan> observed{};
    std::map<ServiceId, ServicePast> services{};
};

/// When the journal shows that a window held a key. It is all that 1.3.0 recorded; see KeyClaim.
using TestJoins = QMultiHash<InstanceId, EpochMs>;

/// A time in which clients may have been unable to renew their keys, through no fault of their own.
/// Its functions are in model/health/outages.cpp, as they use the thresholds of the verdict.
struct EtcdOutage
{
    EpochMs began = 0;
    EpochMs ended = 0;
    bool hasSilence = true;    ///< etcd did not respond, which may have been the fault of our link
    bool lackedLeader = false; ///< etcd itself reported that
    bool hasElection = false;
    bool hadHungLeader = false;   ///< the former one timed out, rather than refusing connections
    EpochMs leaderAnsweredAt = 0; ///< when it responded again; 0: it has not

    /// A new leader that was seen at `time`. `after`: how long ago the former one was last seen.
    static EtcdOutage election(EpochMs time, std::optional<std::chrono::milliseconds> after);
    bool isElection() const; ///< and no long time without a leader
    EpochMs settled() const; ///< its end, or when the former leader was last in trouble
    bool operator==(const EtcdOutage &) const = default;
};
using EtcdOutages = QList<EtcdOutage>; ///< the oldest first

/// Merges it with those that it overlaps or adjoins.
void addOutage(EtcdOutages &outages, EtcdOutage added);

/// Who gave a shared answer, when and why. Its texts come from etcd, and are not verified.
struct Attribution
{
    static constexpr qsizetype maxComment = 200; ///< in UTF-16 units

    QString author{}; ///< user@host
    EpochMs time = 0;
    QString comment{};

    bool operator==(const Attribution &) const = default;
};

/// What the user expects of a service.
struct Expectation
{
    static constexpr int maxMinimum = 1'000'000;

    int minimum = 0;         ///< processes in traffic; 0: none
    bool isOptional = false; ///< it may be absent
    bool isFromFile = false; ///< an expectations file sets it, and overrides the local choice
    /// It is for all services at or below this namespace whose names match, with * for any text.
    bool isPattern = false;
    QString namesakes{}; ///< their paths, while only they have the name in the file's entry
    std::optional<Attribution> sharedBy{}; ///< of the shared answer that sets it; not stored

    bool operator==(const Expectation &) const = default;
};

/// One departure that a user has accepted. It never stands for a later one of the same key.
struct AcceptedDeparture
{
    QString fingerprint{};
    qint64 createRevision = 0; ///< 0: any, as in v2, where a heartbeat can create the key again
    qint64 revision = 0;       ///< the key had gone by then
    EpochMs time = 0; ///< it had gone by then, for a store whose revisions begin again; 0: any time
    /// `revision` is only known to follow the key's last write, as 1.5.0 stored it.
    bool isApproximate = false;

    static AcceptedDeparture of(const Lifetime &departure);
    bool operator==(const AcceptedDeparture &) const = default;
    bool operator<(const AcceptedDeparture &other) const; ///< by the fingerprint first
};

/// The accepted departures of one service.
class AcceptedDepartures
{
public:
    bool isEmpty() const { return m_sorted.isEmpty(); }
    const QList<AcceptedDeparture> &all() const { return m_sorted; }
    bool covers(const Lifetime &departure) const;
    void add(const AcceptedDeparture &accepted);
    void keepLatest(qsizetype count); ///< by their revisions
    void shiftTimes(qint64 ms);

    bool operator==(const AcceptedDepartures &) const = default;

private:
    QList<AcceptedDeparture> m_sorted;
};

/// What the user has accepted about a service: departures, and keys without a TTL.
struct Dismissal
{
    AcceptedDepartures departures{};
    int removedMinimum = 0; ///< for undoing it
    QSet<QString> permanentKeys{};

    bool isEmpty() const { return *this == Dismissal(); }
    bool operator==(const Dismissal &) const = default;
};

struct RecentPast
{
    QList<RegistryPast> registries{}; ///< a registry can occur once for each source
    TestJoins testJoins{};
    EtcdOutages outages{};
    QSet<RegistryId> recording{}; ///< a recorder is sharing their history
    QSet<RegistryId> abandoned{}; ///< their shared history is too old to be evidence
};

using KeysByService = std::map<ServiceId, QSet<QString>>;

/// The processes that a service is missing.
struct Shortage
{
    QList<Lifetime> departures{}; ///< the latest ones
    int expected = 0;
    bool isAbsence() const { return expected > 0 && expected == departures.size(); }

    bool operator==(const Shortage &) const = default;
};

/// One deletion by a program on this machine.
struct OwnExit
{
    /// The version of the key that etcd confirmed to have deleted.
    struct Deletion
    {
        Api api = Api::V3;
        qint64 createRevision = 0;     ///< 0: not known, but the lease was that program's own
        bool hasOwnerReturned = false; ///< the key was seen to be registered again

        bool operator==(const Deletion &) const = default;
    };

    qint64 lease = 0;
    EpochMs time = 0;     ///< before the request was sent
    bool wasHeld = false; ///< that program had also registered it
    QString movedTo{};    ///< the key that an edit wrote in its place; empty: none
    /// No value: a release up to 1.4.0 noted it, before a write that may have failed.
    std::optional<Deletion> deletion{};

    static OwnExit of(const Instance &deleted, EpochMs time);

    bool operator==(const OwnExit &) const = default;
};
using OwnExits = QMultiHash<QString, OwnExit>; ///< by the key

/// A key that a program on this machine has written. Neither its name nor its document shows
/// whose it is now: only its lease does, or in v2 the index at which it was created.
struct KeyClaim
{
    enum class Kind : quint8 { // the values are stored
        Test,                  ///< by a window
        TakeOver,              ///< by a window, in place of another client's
        Join,                  ///< by the command
        Released, ///< v2: a real service has renewed it, which leaves its index as it is
    };

    qint64 lease = 0;
    qint64 createRevision = 0; ///< v2
    EpochMs time = 0;
    Kind kind = Kind::Test;

    /// Whether a key with these is still the one that we wrote.
    bool covers(qint64 keyLease, qint64 keyCreateRevision) const;
    /// In v2 a key keeps its index when another client makes it permanent.
    bool covers(const PackedInstance &key) const
    {
        return key.hasTtl && covers(key.lease, key.createRevision);
    }
    bool operator==(const KeyClaim &) const = default;
};
using KeyClaims = QMultiHash<QString, KeyClaim>; ///< by the key

/// What the rest of a cluster adds to the lifetimes of one service.
struct ClusterPast
{
    QList<qint64> samples{};                    ///< see startSamples()
    QList<qint64> deploys{};                    ///< see deploySamples()
    QSet<ServiceId> numbered{};                 ///< see numberedServices()
    QHash<RegistryId, qint64> firstRevisions{}; ///< see RegistryPast
    EtcdOutages outages{};
    QList<TimeSpan> revocations{}; ///< see findRevocations()
    OwnExits ownExits{};
    TestJoins testJoins{};
    KeyClaims claims{};
    KeyClaims sharedTests{}; ///< of all machines; only v2 needs them
};

/// What is kept about a cluster's services between runs. As a change, a default value removes the
/// entry.
struct ServiceRecords
{
    std::map<ServiceId, Shortage> shortages{};
    std::map<ServiceId, Expectation> expectations{};
    std::map<ServiceId, Dismissal> dismissals{};
    std::optional<OwnExits> ownExits{}; ///< all of them, if they have changed
    QSet<RegistryId> monitored{};       ///< see RegistryList::isAdvisory(); never removed
    KeyClaims claims{};                 ///< never removed either

    bool isEmpty() const
    {
        return shortages.empty() && expectations.empty() && dismissals.empty() && !ownExits
               && monitored.isEmpty() && claims.isEmpty();
    }
};

} // namespace EtcdRegistry
