// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "cluster/foundregistry.h"

#include <QFuture>

namespace EtcdRegistry::Cli {

// Which registries a command covers. Futures finish from the event loop of `context`.

struct OtherRegistries
{
    QList<FoundRegistry> found; ///< all but native ones
    bool isNativeEmpty = false; ///< false also if the search failed
    bool hasFailed = true;
};

/// Finds none if the search fails or exceeds `limit`. The command reports an unusable cluster.
QFuture<OtherRegistries> findOtherRegistries(const ConnectionString &connection,
                                             std::chrono::milliseconds limit, QObject *context);

/// The options, extended to the detected registries if the command is to cover them.
QFuture<Options> withScope(Options options, QObject *context);

/// Names on stderr the registries that Options::Scope::Native leaves out.
QFuture<void> reportSkipped(const Options &options, QObject *context);

/// Whether the connection's registry has instances in the v2 store and none in v3. False if either
/// store cannot be read. Finishes from the event loop of `context`.
QFuture<bool> isOnlyInV2(const ConnectionString &connection, QObject *context);

} // namespace EtcdRegistry::Cli
