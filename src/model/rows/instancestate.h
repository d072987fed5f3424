// SPDX-License-Identifier: MIT
#pragma once

#include "live/packedliveinstance.h"

#include <QDateTime>
#include <QString>

#include <array>
#include <optional>

namespace EtcdRegistry {

struct Row;
struct StateCounts;

/// The state of an instance. Each has a sign and a colour (see Theme). Settings store the values.
enum class InstanceState {
    Alive,
    Paused,      ///< this client holds it, and has paused its heartbeat
    NoTtl,       ///< never expires by itself: a zombie suspect
    Late,        ///< its next beat is overdue by its own cadence (see beatDue())
    Expiring,    ///< late with less than a fifth of its TTL left, or see directoryEndsSoon()
    Broken,      ///< see Instance::Problem
    Drained,     ///< see Instance::isDrained
    Unchecked,   ///< it is not known whether its lease is being renewed
    Down,        ///< no longer registered: a down or degraded service has lost it
    Failed,      ///< it reports a failure, or lacks its sign of life
    Question,    ///< only a sign: a service is gone or smaller, with no evidence of a failure
    Unreachable, ///< only a sign: see shownStateOf()
};

/// All states, the worst last.
inline constexpr std::array statesBySeverity{InstanceState::Alive,     InstanceState::Drained,
                                             InstanceState::Unchecked, InstanceState::Paused,
                                             InstanceState::NoTtl,     InstanceState::Failed,
                                             InstanceState::Late,      InstanceState::Expiring,
                                             InstanceState::Broken,    InstanceState::Down};
int severityOf(InstanceState state); ///< its index there; a mere sign follows them all

/// Whether clients of its registry would send requests to a registered instance.
bool isInTraffic(const AnyInstance auto &instance)
{
    return !instance.isDrained && instance.problem != Instance::Problem::NotAnObject
           && instance.problem != Instance::Problem::Unfit;
}

/// The state at the time `now`. `looked`: when the store was last asked whether the instance has
/// beaten; it is late only if that was after its beat was due, and not because we heard nothing.
/// `paused`: this client holds it, and has paused its heartbeat. Pure.
InstanceState stateOf(const PackedLiveInstance &live, Instance::Clock::time_point now,
                      Instance::Clock::time_point looked, bool paused = false);

/// The time from which an instance counts as expiring because a directory above it expires and
/// takes it along. Precondition: Instance::cutShort is not zero.
Instance::Clock::time_point directoryEndsSoon(const PackedInstance &instance);

/// "Alive", "Late", ... in the user's language.
QString stateName(InstanceState state);

/// The word for the state in filters and files, whatever the language: "late", "no TTL", ...
QString stateWord(InstanceState state);

/// What the state means, for any instance: a sentence.
QString stateMeaning(InstanceState state);

/// The state as a sentence: "Late: its beat is 1.6 s overdue; it expires in 3.4 s." `silentSince`:
/// see Session::silentSince(); then it says what the state was, and since when it is not known.
QString stateSentence(const Row &row, Instance::Clock::time_point now,
                      const std::optional<QDateTime> &silentSince = {});

/// The row of a table as it is read out: "orders, 10.0.0.5:8080, Late, 2.4 seconds left".
QString spokenRow(const Row &row, Instance::Clock::time_point now,
                  const std::optional<QDateTime> &silentSince = {});

QString instancesText(int count);                       ///< "5 instances"
QString countsText(const StateCounts &counts);          ///< "5 instances · 1 late"
QString stateCountText(InstanceState state, int count); ///< "1 late"; empty: it is never counted
QStringList stateCountTexts(const StateCounts &counts); ///< "1 late", "2 drained"

} // namespace EtcdRegistry
