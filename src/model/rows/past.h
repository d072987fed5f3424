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

/// When something happened, by etcd's order and by the clock.
struct Stamp
{
    qint64 revision = 0;
    EpochMs earliest = 0;
    EpochMs latest = 0;

    static Stamp of(qint64 revision, const TimeBounds &when);
    bool isExact() const { return latest != 0 && earliest == latest; }
    TimeBounds bounds() const;
    bool operator==(const Stamp &) const = default;
};

enum class Exit : quint8 { Running, Clean, Expired, Unknown };
/// The departure of a drained instance or a permanent key is always clean.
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
    /// The revision at which it was judged to be missing, so that the events that led to this are
    /// no longer needed; 0: it was not.
    qint64 missingAt = 0;

    bool hasFailed() const { return exit == Exit::Expired || exit == Exit::Unknown; }
    /// Identifies it in every program. Unlike a revision, a rebuilt cluster does not reuse it.
    QString fingerprint() const;
    bool operator==(const Lifetime &) const = default;
};

struct ServicePast
{
    QList<Lifetime> departures{};
    QHash<QString, Stamp> starts{}; ///< of registered keys, where known
    Stamp lastChange{};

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
    QList<std::pair<EpochMs, EpochMs>> observed{};
    std::map<ServiceId, ServicePast> services{};
};

struct RecentPast
{
    QList<RegistryPast> registries{}; ///< a registry can occur once for each source
    QSet<InstanceId> testKeys{};      ///< that a window registered
    QList<EpochMs> quorumLosses{};    ///< times at which etcd had no leader
};

/// What the user expects of a service.
struct Expectation
{
    static constexpr int maxMinimum = 1'000'000;

    int minimum = 0;         ///< processes in traffic; 0: none
    bool isOptional = false; ///< it may be absent
    bool isFromFile = false; ///< an expectations file sets it, and overrides the local choice

    bool operator==(const Expectation &) const = default;
};

/// The departures up to `revision` that the user has dismissed.
struct Dismissal
{
    qint64 revision = 0;
    QSet<QString> fingerprints{};

    bool operator==(const Dismissal &) const = default;
};

/// The processes that a service is missing.
struct Shortage
{
    QList<Lifetime> departures{}; ///< the latest ones
    int expected = 0;

    bool operator==(const Shortage &) const = default;
};

/// What is kept about a cluster's services between runs. As a change, a default value removes the
/// entry.
struct ServiceRecords
{
    std::map<ServiceId, Shortage> shortages{};
    std::map<ServiceId, Expectation> expectations{};
    std::map<ServiceId, Dismissal> dismissals{};

    bool isEmpty() const { return shortages.empty() && expectations.empty() && dismissals.empty(); }
};

} // namespace EtcdRegistry
