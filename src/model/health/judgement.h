// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/review.h"

namespace EtcdRegistry {

/// Applies the rules of docs/internals/verdicts.md to a service whose counts, expectation and
/// statistics are set. Returns false if it gets no row; it may still have a note. Pure; any thread.
bool judgeService(ServiceCounts &service, const ServiceReview &review,
                  const Explanation &explanation, bool isDevelopment, HealthClock &clock);

} // namespace EtcdRegistry
