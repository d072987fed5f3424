// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/incidents/incidentlog.h"

namespace EtcdRegistry {

/// The times in which the registered instances of a service raised an alarm; see conditionsOf().
/// Any thread.
QList<PastIncident> findConditions(const EventTrace &trace, const SummaryContext &context);

} // namespace EtcdRegistry
