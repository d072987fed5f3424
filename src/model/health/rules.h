// SPDX-License-Identifier: MIT
#pragma once

#include <chrono>

namespace EtcdRegistry {

/// The thresholds of the verdict, which docs/internals/verdicts.md explains.
struct HealthRules
{
    static constexpr std::chrono::seconds restartGrace{10};   ///< after the last clean exit
    static constexpr std::chrono::seconds leaderGrace{10};    ///< for a switchover
    static constexpr std::chrono::seconds together{30};       ///< plus the TTL
    static constexpr std::chrono::seconds afterElection{5};   ///< plus the TTL
    static constexpr std::chrono::seconds assumedTtl{30};     ///< if no instance shows one
    static constexpr std::chrono::seconds minLifetime{2};     ///< closer starts are one deployment
    static constexpr std::chrono::minutes maxOverlap{5};      ///< of a process and its replacement
    static constexpr std::chrono::minutes shutdownWindow{1};  ///< clean exits that belong together
    static constexpr std::chrono::minutes smallLossAlarm{15}; ///< then it is a note
    static constexpr std::chrono::hours lossLifetime{24};     ///< unless the service is down
    static constexpr std::chrono::days memory{8};             ///< of departures, for what is usual
    static constexpr std::chrono::minutes maxJobDuration{10};
    static constexpr std::chrono::minutes maxRollback{10}; ///< the life of an extra process
    static constexpr std::chrono::hours finishedShown{1};
    static constexpr std::chrono::minutes restartWindow{10};
    static constexpr std::chrono::minutes shortLife{2};
    static constexpr std::chrono::minutes stalledRollout{15};
    static constexpr int minRestarts = 3;
    static constexpr int minCauseServices = 2;
    static constexpr int minCauseProcesses = 3;
    static constexpr int minKeptDepartures = 20; ///< of a service; older ones may be forgotten
    static constexpr int minUsualSamples = 3;
    static constexpr int usualShare = 4;     ///< one in so many samples has a lower count
    static constexpr int recurringShare = 2; ///< one in so many has an absence
    static constexpr int minAbsences = 3;
    static constexpr int minGenerations = 4; ///< of a numbered family
};

} // namespace EtcdRegistry
