// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/store/historyevent.h"

namespace EtcdRegistry {

// Reads the versions of one feed as events and instances. Call these in a transaction.

using ServicesByRow = QHash<qint64, ServiceId>; ///< by their row IDs
using ServiceTtls = QHash<ServiceId, std::optional<std::chrono::milliseconds>>;

/// How many of the latest events are read. Each weight has a limit of its own, so that changed
/// documents displace nothing else.
struct EventLimits
{
    qsizetype major = 0;       ///< one more is read if there are more
    qsizetype other = 0;       ///< 0: no change is read at all
    bool foldsChanges = false; ///< see HistoryQuery
};

struct StoredEvents
{
    QList<HistoryEvent> events{}; ///< in no order
    qsizetype omittedChanges = 0;
};

/// Those of the feed's source. `moved`: the names that some have today; see HistoryReader.
ServicesByRow servicesIn(const Feed &feed, const ServicesByRow &moved = {});

/// Those after the revision `from`, up to `to`. `areFew`: `services` are a small part of the feed.
StoredEvents storedEvents(const Feed &feed, const ServicesByRow &services, bool areFew,
                          std::pair<qint64, qint64> revisions, const EventLimits &limits);

/// By revision within an era, and by time between eras, as those of v2 and v3 run side by side.
QList<HistoryEvent> inHistoryOrder(QList<HistoryEvent> events);

/// From the columns key, value, created, revision, lease, ending, ended and until of a version.
HistoryEvent storedEnding(const Feed &feed, const Database::Cursor &row);

QList<Instance> storedState(const Feed &feed, qint64 revision);
/// The same for some services, with each key decoded alone, as in events.
QList<Instance> storedInstances(const Feed &feed, const ServicesByRow &services, bool areFew,
                                qint64 revision);
/// Those that ever had an instance whose address contains the text.
ServicesByRow servicesOnHost(const Feed &feed, const ServicesByRow &services, const QString &text);
bool isOnHost(const Instance &instance, const QString &text);

ServiceTtls storedTtls(const Feed &feed);

/// For a key that has gone. With the `revision` of its end, storedEnding() returns the TTL too.
void storeTtl(Database &database, qint64 feed, const ServiceId &service,
              std::chrono::milliseconds ttl, qint64 revision);

} // namespace EtcdRegistry
