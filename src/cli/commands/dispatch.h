// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"

namespace EtcdRegistry::Cli {

/// Parses the command line and does the work that needs no cluster. Returns what to print if that
/// is all, else the options for makeCommand().
std::variant<Options, Message> prepareCommand(const QStringList &arguments);

std::unique_ptr<Command> makeCommand(const Options &options);

} // namespace EtcdRegistry::Cli
