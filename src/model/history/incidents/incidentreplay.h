// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/incidents/incidentlog.h"

namespace EtcdRegistry {

/// Replays the events, and forms the incidents as HealthMonitor does: after losses, and before
/// anything could have repaired them. The present verdict is the last of these moments. Any thread.
QList<PastIncident> replayIncidents(const EventTrace &trace, const SummaryContext &context);

/// Whether the event can be part of an incident by itself.
bool mayBeIncident(const EventTrace &trace, qsizetype event);

} // namespace EtcdRegistry
