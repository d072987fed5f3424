// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"

#include <QFuture>

namespace EtcdRegistry::Cli {

// Applies a command's CommandScope: which registries it covers.

/// The options with their `coverage` and `context`, with api=v2 if only that store has the
/// registry, and with the root of an inferred one or a path. The future finishes from the event
/// loop of `context`. If the registry or the name of a watch is ambiguous, the application exits
/// instead.
QFuture<Options> withScope(Options options, QObject *context);

/// Whether to search further if the connection's own registry has no match.
bool searchesOthers(const Options &options);

/// Whether the command leaves out registries although the user chose no layout.
bool skipsRegistries(const Options &options);

} // namespace EtcdRegistry::Cli
