// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"

class QCommandLineParser;

namespace EtcdRegistry::Cli {

/// Adds to the options what `join`, `import` and `apply` are to register, from their flags and
/// files. The connection and the numbers must have been read. Errors are whole sentences.
Result<void> readServices(const QCommandLineParser &parser, Options &options);

} // namespace EtcdRegistry::Cli
