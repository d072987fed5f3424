// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/historyevent.h"

namespace EtcdRegistry {

/// Returns the instances that an event's service had just after it.
using ServiceAfter = std::function<QList<Instance>(const HistoryEvent &)>;

/// Finds rollouts, and instances that went together, in events that are in order. Returns the
/// latest 100, the oldest first. Pure; any thread.
QList<HistorySummary> summarize(const QList<HistoryEvent> &events,
                                const ServiceAfter &serviceAfter);

} // namespace EtcdRegistry
