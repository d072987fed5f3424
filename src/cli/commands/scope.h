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
    bool isRestricted = false; ///< some keys could not be searched, although etcd responds
};

/// With a namespace, finds only those that have keys in it.
/// Finds none if the search fails or exceeds `limit`. The command reports an unusable cluster.
QFuture<OtherRegistries> findOtherRegistries(const ConnectionString &connection,
                                             std::chrono::milliseconds limit, QObject *context);

/// The options, extended to the detected registries if the command is to cover them, and with
/// api=v2 if only that store has the registry. Exits the application if the name of a watch is
/// ambiguous.
QFuture<Options> withScope(Options options, QObject *context);

/// Those of the registries that may have keys in the connection's namespace, if it has one.
QFuture<QList<FoundRegistry>> keepInNamespace(const QList<FoundRegistry> &found,
                                              const ConnectionString &connection, QObject *context);

bool skipsRegistries(const Options &options); ///< whether reportSkipped() searches
void printSkipped(const QList<FoundRegistry> &registries);
/// Names on stderr the registries that a command leaves out although no layout was chosen.
QFuture<void> reportSkipped(const Options &options, QObject *context);

} // namespace EtcdRegistry::Cli
