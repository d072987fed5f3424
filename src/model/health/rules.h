// SPDX-License-Identifier: MIT
#pragma once

#include <chrono>

namespace EtcdRegistry {

/// The thresholds of the verdict, which docs/internals/verdicts.md explains.
struct HealthRules
{
    static constexpr std::chrono::seconds restartGrace{10}; ///< after the last clean exit
    static constexpr std::chrono::seconds leaderGrace{10};  ///< for a switchover
    static constexpr std::chrono::seconds together{30};     ///< plus the TTL
    static constexpr std::chrono::seconds afterElection{3}; ///< plus the TTL
    static constexpr std::chrono::minutes maxLeaderHang{2}; ///< in which it explains expiries
    static constexpr std::chrono::seconds nodePolling{10};
    static constexpr std::chrono::seconds maxElection{30}; ///< without a leader; longer: an outage
    static constexpr std::chrono::seconds outagePause{5};  ///< closer outages are one
    static constexpr std::chrono::seconds burst{2};        ///< also the precision of an expiry
    static constexpr std::chrono::seconds assumedLongTtl{
        90};                                                 ///< if too short a guess would mislead
    static constexpr std::chrono::seconds assumedTtl{30};    ///< if no instance shows one
    static constexpr std::chrono::seconds minLifetime{2};    ///< closer starts are one deployment
    static constexpr std::chrono::minutes maxOverlap{5};     ///< of a process and its replacement
    static constexpr std::chrono::minutes shutdownWindow{1}; ///< clean exits that belong together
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
    static constexpr int minBurstServices = 4;
    static constexpr int minRevokedServices = 3;      ///< an election is further evidence
    static constexpr double maxExpectedPlaces = 0.01; ///< that etcd's trouble empties by chance
    static constexpr int stallLossesPerSpared = 2;    ///< more prove that etcd stalled in a silence
    static constexpr int unprovenPerLoss = 2; ///< keys not yet renewed, in a place that seems dead
    static constexpr int minKeptDepartures = 20; ///< of a service; older ones may be forgotten
    static constexpr int minUsualSamples = 3;
    static constexpr int usualShare = 4;     ///< one in so many samples has a lower count
    static constexpr int recurringShare = 2; ///< one in so many has an absence
    static constexpr int minAbsences = 3;
    static constexpr int minGenerations = 4; ///< of a numbered family
};

/// The further thresholds of incidents and changes.
struct HistoryRules
{
    static constexpr std::chrono::minutes changePause{1};  ///< between the events of one change
    static constexpr std::chrono::seconds actionPause{10}; ///< between those of one own action
    static constexpr std::chrono::seconds minShortage{1};  ///< a briefer one is not seen as a loss
    static constexpr std::chrono::seconds minObservation{10}; ///< a shorter one joins its gaps
    static constexpr std::chrono::minutes maxSamplePause{5};  ///< in which a fault is taken to last
    // Without times, only the order shows which events belong together.
    static constexpr int nearEvents = 50;
    static constexpr int openLossEvents = 1000;
    static constexpr int maxListedBriefLosses = 5; ///< more of them are folded into one row
};

} // namespace EtcdRegistry
