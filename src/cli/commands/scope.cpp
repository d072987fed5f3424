// SPDX-License-Identifier: MIT
#include "cli/commands/scope.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cli/commands/command.h"
#include "cli/output/output.h"
#include "cluster/detection.h"

#include <QTimer>

namespace EtcdRegistry::Cli {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

QFuture<OtherRegistries> findOtherRegistries(const ConnectionString &connection,
                                             std::chrono::milliseconds limit, QObject *context)
{
    const auto promise = std::make_shared<QPromise<OtherRegistries>>();
    auto *detection = new Detection(connection, context);
    const auto finish = [promise, detection](const OtherRegistries &others) {
        detection->deleteLater();
        if (promise->addResult(others))
            promise->finish();
    };
    QObject::connect(detection, &Detection::found, detection,
                     [finish, api = connection.api](const Detection::Found &all) {
                         QList<FoundRegistry> found = all.registries;
                         const qsizetype native = found.removeIf(
                             [](const FoundRegistry &each) { return each.layout == "native"_L1; });
                         found.removeIf(
                             [api](const FoundRegistry &each) { return api && api != each.api; });
                         finish({found, native == 0, false});
                     });
    QObject::connect(detection, &Detection::failed, detection, [finish] { finish({}); });
    QTimer::singleShot(limit, detection, [finish] { finish({}); });
    promise->start();
    detection->start();
    return promise->future();
}

QFuture<Options> withScope(Options options, QObject *context)
{
    const QString command = options.command;
    const bool coversAll = options.scope == Options::Scope::Detected;
    options.allLayouts |= coversAll && (command == "watch"_L1 || command == "doctor"_L1);
    if (command == "doctor"_L1 && options.detectsRegistries()) {
        options.allLayouts |= options.scope != Options::Scope::Named;
        return ready(options);
    }
    // Without other registries, list and lookup keep the columns of the native one.
    const bool needsSearch =
        coversAll ? command == "list"_L1 || command == "lookup"_L1 || command == "leave"_L1
                  : command == "doctor"_L1 && options.scope == Options::Scope::Native;
    if (!needsSearch)
        return ready(options);
    return findOtherRegistries(options.connection, coversAll ? options.connection.deadline : 3s,
                               context)
           | then(context, [options, coversAll](const OtherRegistries &others) mutable {
                 for (const FoundRegistry &each : others.found)
                     options.otherRegistries += each.id();
                 if (coversAll && others.hasFailed)
                     complain(Command::tr("Other registries could not be detected."));
                 if (options.command != "leave"_L1)
                     options.allLayouts =
                         coversAll ? !others.found.isEmpty() : others.isNativeEmpty;
                 return options;
             });
}

QFuture<void> reportSkipped(const Options &options, QObject *context)
{
    const bool isLookup = options.command == "list"_L1 && !options.name().isEmpty();
    const bool skips =
        !isLookup && options.scope == Options::Scope::Native && !options.detectsRegistries();
    const auto limit = options.command == "watch"_L1 ? 1min : 2s; // the others wait for it
    return (skips ? findOtherRegistries(options.connection, limit, context)
                  : ready(OtherRegistries()))
           | then(context, [](const OtherRegistries &others) {
                 for (const FoundRegistry &each : others.found)
                     complain(Command::tr("Skipped %1. Use %2 to select that registry.")
                                  .arg(each.toString(), each.options()));
             });
}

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
