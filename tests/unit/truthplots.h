// SPDX-License-Identifier: MIT
#pragma once

#include "truthworld.h"

namespace EtcdRegistry::Truth {

/// The names of everything that can happen in a story.
QStringList plotNames();

/// Schedules these plots: the first at a fixed time, and the others within two minutes after it.
/// Each acts on services of its own.
void schedulePlots(World &world, const QStringList &names);

} // namespace EtcdRegistry::Truth
