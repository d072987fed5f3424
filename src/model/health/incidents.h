// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/review.h"

namespace EtcdRegistry {

// How losses become incidents. HealthMonitor takes these steps for the present, and the history for
// each moment of the past that matters: fill a Fleet, explain() it, judgeService() and
// formIncidents(). Pure; any thread.

/// The alarms about a service's registered instances, which no departure explains.
Reasons conditionsOf(const ServiceCounts &service);

void addTroubled(Fleet &fleet, const ServiceReview &review);
void addHealthy(Fleet &fleet, std::span<const Row> rows);

/// Returns each cause with all its losses, the worst first, and then one Cause::Kind::Service for
/// each service that has other losses or is down. Only alarms and questions make an incident.
/// `services` is sorted by ID. `loopOf` returns ServiceReview::restarts.
QList<Cause> formIncidents(const Explanation &explanation, const QList<ServiceCounts> &services,
                           const std::function<Cause(const ServiceId &)> &loopOf);

} // namespace EtcdRegistry
