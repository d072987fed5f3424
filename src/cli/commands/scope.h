// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"

#include <QFuture>

namespace EtcdRegistry::Cli {

// Applies a command's CommandScope: which registries it covers, and where it searches for a name.

/// The options with their `coverage`, with api=v2 if only that store has the registry, and with the
/// root of an inferred one. The future finishes from the event loop of `context`. If the registry
/// or the name of a watch is ambiguous, the application exits instead.
QFuture<Options> withScope(const Options &options, QObject *context);

/// Where to search after the connection's own registry and namespace have no match.
enum class SearchRange : std::uint8_t {
    Nowhere,
    Named,    ///< where a path leads, and for a bare name the same namespace of other registries
    Anywhere, ///< a person reads which service was chosen
};
SearchRange searchRangeOf(const Options &options);

/// Whether the command leaves out registries although the user chose no layout.
bool skipsRegistries(const Options &options);

} // namespace EtcdRegistry::Cli
