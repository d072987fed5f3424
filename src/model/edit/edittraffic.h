// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/editplan.h"

namespace EtcdRegistry {

// What a change means for the traffic of its services. Pure functions; any thread.

/// Sets the plan's traffic and harm, given all instances of its services before and after it.
/// Returns the warnings about services that are left empty.
QStringList compareTraffic(EditPlan &plan, const EditRequest &request,
                           QHash<InstanceId, Instance> present,
                           QHash<InstanceId, Instance> planned);

} // namespace EtcdRegistry
