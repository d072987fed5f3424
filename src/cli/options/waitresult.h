// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"

namespace EtcdRegistry::Cli {

/// The JSON object that `wait` prints, even for an invalid command line.
QByteArray waitResultJson(const QString &name, const QString &message, bool isMet = false,
                          qsizetype matching = 0, qsizetype others = 0);

/// What wait --json prints if it cannot begin; empty for other commands and formats.
QByteArray failedWaitOutput(const Options &options, const QString &name, const QString &reason);

} // namespace EtcdRegistry::Cli
