// SPDX-License-Identifier: MIT
#pragma once

#include "live/livestatus.h"

namespace EtcdRegistry {

/// What happens to a live registry that may change how fresh it is.
enum class FreshnessEvent {
    Listed,   ///< everything was listed for the first time
    Doubted,  ///< the watch has ended, or may be out of date; another way is being tried
    CutOff,   ///< no node answers, or none as needed
    CaughtUp, ///< all that has happened is known
};

/// The freshness after the event; no value if the event has no meaning at this freshness.
std::optional<LiveStatus::Freshness> freshnessAfter(LiveStatus::Freshness freshness,
                                                    FreshnessEvent event);

} // namespace EtcdRegistry
