// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/incidents/eventtrace.h"

namespace EtcdRegistry {

// Describes what changed by its counts alone, because events cannot tell a canary from a slow
// deploy. Any thread.

/// A version that appeared in a service, or else joins and departures that followed one another.
struct ServiceChange
{
    EventIndexes events{};
    qsizetype before = 0; ///< the service's instances before the events
    qsizetype after = 0;
    qsizetype most = 0;     ///< at any time in between; only those of `version`, if there is one
    qsizetype replaced = 0; ///< instances that were there before the events, and not after them

    QString version{};       ///< empty: none appeared, and the following fields are not set
    qsizetype appeared = -1; ///< the event with its first instance
    qsizetype vanished = -1; ///< the event with which it went; -1: it runs after the events
    qsizetype instances = 0; ///< of that version, after the events
    QStringList remaining{}; ///< the earlier versions that still run
    QStringList ended{};     ///< the earlier versions that have gone
};

/// One for each version that appears in a service.
QList<ServiceChange> findVersionChanges(const EventTrace &trace);

/// The joins and departures that nothing else has explained.
QList<ServiceChange> findCountChanges(const EventTrace &trace,
                                      const std::vector<bool> &isExplained);

/// The events of each edit, drain or leave from this machine, one for each instance.
QList<EventIndexes> findOwnActions(const EventTrace &trace);

} // namespace EtcdRegistry
