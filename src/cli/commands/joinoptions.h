// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"

namespace EtcdRegistry::Cli {

// The parsers of the commands that register the services of their options or of a file.
CommandFactory parseJoin(CommandLine &line);
CommandFactory parseImport(CommandLine &line);

} // namespace EtcdRegistry::Cli
