// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

/// When an instance was registered during the last hour, in steps of half a minute. Any thread.
namespace EtcdRegistry::Presence {

constexpr int stepCount = 120;
constexpr std::chrono::seconds stepTime{30};

/// How an instance was seen within one step; several flags if that has changed within it.
/// Nothing: not known.
enum Seen : quint8 { Nothing = 0, Absent = 1, Present = 2, Late = 4 };
using Steps = std::array<quint8, stepCount>; ///< flags of Seen; the last step includes `now`

/// `isHere`: whether the instance is registered now.
Steps lastHour(const RowsUpdate &update, const PackedInstance &instance, bool isHere, EpochMs now);

} // namespace EtcdRegistry::Presence
