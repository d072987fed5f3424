// SPDX-License-Identifier: MIT
#include "live/livestatus.h"

#include "live/freshness.h"

#include <algorithm>
#include <iterator>

using namespace std::chrono_literals;

namespace EtcdRegistry {

using Freshness = LiveStatus::Freshness;

/// The longest time between two signs of life while all is well.
constexpr auto longestSilence = 2500ms;
constexpr auto longestSilenceByListings = 15s;

Instance::Clock::time_point LiveStatus::time(Instance::Clock::time_point now) const
{
    const auto silence = means == Means::Listings || means == Means::Polls
                             ? Instance::Clock::duration(longestSilenceByListings)
                             : longestSilence;
    return std::min(now, heard + silence);
}

bool LiveStatus::isSilent(Instance::Clock::time_point now) const
{
    return freshness == Freshness::Stale || (freshness != Freshness::Connecting && time(now) < now);
}

static constexpr struct
{
    Freshness from;
    FreshnessEvent event;
    Freshness to;
} statusTransitions[] = {
    // Before the first listing there is nothing that could be stale.
    {Freshness::Connecting, FreshnessEvent::Listed, Freshness::CatchingUp},
    {Freshness::Connecting, FreshnessEvent::CutOff, Freshness::Connecting},

    {Freshness::CatchingUp, FreshnessEvent::Doubted, Freshness::CatchingUp},
    {Freshness::CatchingUp, FreshnessEvent::CutOff, Freshness::Stale},
    {Freshness::CatchingUp, FreshnessEvent::CaughtUp, Freshness::Live},

    {Freshness::Live, FreshnessEvent::Doubted, Freshness::CatchingUp},
    {Freshness::Live, FreshnessEvent::CutOff, Freshness::Stale},
    {Freshness::Live, FreshnessEvent::CaughtUp, Freshness::Live},

    // Stale data stays so, whatever else goes wrong, until everything is known again.
    {Freshness::Stale, FreshnessEvent::CutOff, Freshness::Stale},
    {Freshness::Stale, FreshnessEvent::CaughtUp, Freshness::Live},
};

std::optional<Freshness> freshnessAfter(Freshness freshness, FreshnessEvent event)
{
    const auto *row = std::ranges::find_if(statusTransitions, [&](const auto &each) {
        return each.from == freshness && each.event == event;
    });
    return row == std::end(statusTransitions) ? std::nullopt : std::optional(row->to);
}

} // namespace EtcdRegistry
