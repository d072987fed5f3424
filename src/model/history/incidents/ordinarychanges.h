// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/incidents/eventtrace.h"

namespace EtcdRegistry {

// Groups the events that are no incidents. Any thread.

struct Rollout
{
    QString version;
    EventIndexes events{};
    QStringList former{};
    qsizetype updated = 0; ///< of the instances after its last event
    qsizetype instances = 0;
};

/// Runs in which one version arrives and others depart, in either order.
QList<Rollout> findRollouts(const EventTrace &trace);

/// The events of each edit, drain or leave from this machine, one for each instance.
QList<EventIndexes> findOwnActions(const EventTrace &trace);

/// The departures of each service that follow one another, and single ones that were made up for.
QList<EventIndexes> findDepartures(const EventTrace &trace, const std::vector<bool> &isExplained);

} // namespace EtcdRegistry
