// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"

#include <variant>

namespace EtcdRegistry::Cli {

/// A command that is ready to run, once withScope() has completed its options.
struct Invocation
{
    Options options;
    CommandFactory make;
};

/// Reads the command line (with the program's name in front), the environment and the files that
/// the command line names. Returns what to print instead if no cluster is needed, or for an error.
std::variant<Invocation, Message> parseCommandLine(const QStringList &arguments);

} // namespace EtcdRegistry::Cli
