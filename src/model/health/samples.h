// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/past.h"

#include <vector>

namespace EtcdRegistry {

// What the order of a v3 cluster's starts and departures shows to be usual. Pure; any thread.

struct ClusterEvent
{
    qint64 revision = 0;
    bool isStart = false;
    int service = 0; ///< an index that identifies it
    size_t address = 0;
};
/// For the functions below, sorted by revision, with departures before starts. They omit our own
/// registrations.
using ClusterEvents = std::vector<ClusterEvent>;

/// The revisions at which all counts are sampled: each start after the first departure. Consecutive
/// starts of one service count once, as do consecutive returns after a mass expiry.
QList<qint64> startSamples(const ClusterEvents &events);

/// The revisions at which absences are sampled: each start that follows a departure which left its
/// service running. A restart of the whole fleet therefore gives none.
QList<qint64> deploySamples(const ClusterEvents &events);

/// Those of `services`, which the events index, whose names come and go with a number, as those of
/// previews do: each of four first started after the previous one had ended. A member that ran
/// while such a chain began is a standing one, and is left out.
QSet<ServiceId> numberedServices(const ClusterEvents &events, const QList<ServiceId> &services);

} // namespace EtcdRegistry
