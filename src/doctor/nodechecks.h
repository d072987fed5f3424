// SPDX-License-Identifier: MIT
#pragma once

#include "doctor/diagnosis.h"

namespace EtcdRegistry {

// Checks of a cluster's nodes and of the connection to them. Each returns what is wrong, if
// anything. Pure functions; any thread.

Findings reach(const Observations &seen);
QString reachVerdict(const Observations &seen); ///< what holds if reach() finds nothing
Findings tls(const Observations &seen);
Findings membership(const Observations &seen);
Findings versions(const Observations &seen);
Findings clocks(const Observations &seen);
Findings leader(const Observations &seen);
Findings alarms(const Observations &seen);

/// Nodes that do not serve v2 although others do, or do not serve v3 and v2 is not in use.
Findings oddApis(const Observations &seen);

/// Reads succeed, but a watch is neither accepted nor refused.
Finding silentWatch(const QString &where);

// Each returns why the nodes did not tell enough for that check; empty if they did.
QString clocksUnseen(const Observations &seen);
QString leaderUnseen(const Observations &seen);
QString alarmsUnseen(const Observations &seen);

/// True if hosts of the connection answer, but all that do are learners.
bool reachesOnlyLearners(const Observations &seen);

/// True if the cluster answers that it can't serve requests now, or no node answers in time.
bool isOutage(const Error &error);

} // namespace EtcdRegistry
