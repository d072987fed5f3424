// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <functional>

namespace EtcdRegistry {

/// The body of a program that runs a test cluster for manual use, until SIGINT or SIGTERM. `start`
/// returns an error message, or an empty one. `runCommand` gets each line of standard input.
/// Returns the exit status. The application object must exist.
int runClusterProgram(const std::function<QString()> &start,
                      const std::function<void(const QString &)> &runCommand);

} // namespace EtcdRegistry
