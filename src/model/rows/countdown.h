// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

namespace EtcdRegistry {

/// Whether a row's expiry and last heartbeat are current. A healthy lease off screen is checked
/// without being queried, so its last reading grows old.
inline bool hasCountdown(const Row &row, Instance::Clock::time_point now)
{
    constexpr std::chrono::seconds maxAge{5};
    const PackedInstance &instance = *row.instance;
    return instance.expires
           && (instance.lease == 0 || now - instance.observed < maxAge
               || row.state == InstanceState::Late || row.state == InstanceState::Expiring
               || row.state == InstanceState::Paused);
}

} // namespace EtcdRegistry
