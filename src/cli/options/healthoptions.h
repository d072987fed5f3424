// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"

#include <QCommandLineParser>

namespace EtcdRegistry::Cli {

// The detail of an error is a sentence for the user.

/// Reads the options about expectations, `wait` and Prometheus. Needs the command and its
/// arguments.
Result<void> readHealthOptions(const QCommandLineParser &parser, Options &options);

/// Reads Options::expectations, if it has a path. Needs the connection.
Result<void> readExpectationsFile(Options &options);

/// The JSON object that `wait` prints, even for an invalid command line.
QByteArray waitResultJson(const QString &name, const QString &message, bool isMet = false,
                          qsizetype matching = 0, qsizetype others = 0);

/// What wait --json prints if it cannot begin; empty for other commands and formats.
QByteArray failedWaitOutput(const Options &options, const QString &name, const QString &reason);

} // namespace EtcdRegistry::Cli
