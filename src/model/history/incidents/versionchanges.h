// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/incidents/eventtrace.h"

#include <optional>

namespace EtcdRegistry {

/// Changes that are further apart than this belong to different rollouts.
inline constexpr EpochMs rolloutPause = inMs(std::chrono::minutes(15));

/// An instance joins, goes or gets another version. A version is empty if the instance has none.
struct VersionChange
{
    qsizetype event = 0; ///< in the trace
    std::optional<QString> departed{};
    std::optional<QString> arrived{};
};

/// The changes of a service that can be steps of a rollout, in order. Crashes and actions from this
/// machine are left out. So are canaries: versions that were added beside the other instances and
/// replaced none of them. Any thread.
QList<VersionChange> rolloutSteps(const EventTrace &trace, const TracedService &service);

} // namespace EtcdRegistry
