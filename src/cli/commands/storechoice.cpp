// SPDX-License-Identifier: MIT
#include "cli/commands/storechoice.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "registry.h"

#include <algorithm>

namespace EtcdRegistry::Cli {

/// The number of readable instances; -1: unknown.
static QFuture<qsizetype> countInStore(ConnectionString connection, Api api, QObject *context)
{
    connection.api = api;
    // The command itself reports an unreachable cluster, after its own deadline.
    connection.deadline =
        std::min<std::chrono::milliseconds>(connection.deadline, std::chrono::seconds(2));
    auto *registry = new Registry(connection, context);
    return registry->list()
           | then(context, [registry](const Result<Snapshot> &snapshot) -> qsizetype {
                 registry->deleteLater();
                 return snapshot ? std::ranges::count(snapshot->instances, Instance::Problem::None,
                                                      &Instance::problem)
                                 : -1;
             });
}

QFuture<bool> isOnlyInV2(const ConnectionString &connection, QObject *context)
{
    return countInStore(connection, Api::V2, context)
           | then(context, [connection, context](qsizetype inV2) {
                 return inV2 <= 0 ? ready(false)
                                  : countInStore(connection, Api::V3, context)
                                        | then(context, [](qsizetype inV3) { return inV3 == 0; });
             });
}

} // namespace EtcdRegistry::Cli
