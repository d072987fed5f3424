// SPDX-License-Identifier: MIT
#pragma once

#include "doctor/finding.h"
#include "model/rows/row.h"

namespace EtcdRegistry {

// The verdict of model/health as findings. They add no rule. Pure; any thread.

/// No value: the service is not down, and at most the states of its instances degrade it.
std::optional<Finding> serviceFinding(const ServiceCounts &service);
Finding causeFinding(const Cause &cause);

} // namespace EtcdRegistry
