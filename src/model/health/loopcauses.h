// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/processes.h"
#include "model/rows/verdict.h"

namespace EtcdRegistry {

/// The crash loops among the traced processes of one service, which has `restarts` > 0.
Cause restartCause(const Processes &processes, int restarts);

/// Replaces the crash loops of services that restart together on one host by one of that host.
QList<Cause> mergeLoops(const QList<Cause> &loops);

} // namespace EtcdRegistry
