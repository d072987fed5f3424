// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <chrono>

namespace EtcdRegistry {

// Each prints the seconds since `began`, when the process was asked for, and returns what main()
// has to.

/// Until a window that was opened for a connection has painted the overview of so many instances.
/// `historyFolder`: empty for a new one.
int measureStart(const QString &connection, int instances, std::chrono::nanoseconds began,
                 const QString &historyFolder);
/// Until a window with nothing in it is painted.
int measureBareStart(std::chrono::nanoseconds began);

} // namespace EtcdRegistry
