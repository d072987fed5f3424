// SPDX-License-Identifier: MIT
#include "cli/commands/scope.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cli/commands/command.h"
#include "cli/commands/survey.h"
#include "cli/output/output.h"
#include "cluster/detection.h"
#include "cluster/elsewhere.h"
#include "layout/layouts.h"
#include "registryaccess.h"

#include <QCoreApplication>
#include <QTimer>

namespace EtcdRegistry::Cli {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

static QFuture<OtherRegistries> detectOthers(const ConnectionString &connection,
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
                         finish({found, native == 0, false, all.isPartial || all.hasMore});
                     });
    QObject::connect(detection, &Detection::failed, detection, [finish](const Error &error) {
        finish({.isRestricted = !error.retryable()});
    });
    QTimer::singleShot(limit, detection, [finish] { finish({}); });
    promise->start();
    detection->start();
    return promise->future();
}

/// Whether the connection's namespace has keys, of this service if one is named. No value: unknown.
static QFuture<std::optional<bool>> hasKeysOf(const QString &name, ConnectionString text,
                                              QObject *context)
{
    text.deadline = std::min<std::chrono::milliseconds>(text.deadline, 2s);
    auto *registry = new Registry(text, context);
    return keysBelow(RegistryAccess::connectionTo(*registry, {}),
                     layoutOf(text).prefix(text.nameSpace, name))
           | then(context, [registry](const Result<Listing> &keys) {
                 registry->deleteLater();
                 return keys ? std::optional(!keys->entries.isEmpty()) : std::nullopt;
             });
}

QFuture<QList<FoundRegistry>> keepInNamespace(const QList<FoundRegistry> &found,
                                              const ConnectionString &connection, QObject *context)
{
    if (connection.nameSpace.isEmpty() || found.isEmpty())
        return ready(found);
    QList<QFuture<std::optional<bool>>> checks;
    for (const FoundRegistry &each : found) {
        ConnectionString text = connectionFor(each.id(), connection);
        text.nameSpace = connection.nameSpace;
        checks += checkLayout(text) ? hasKeysOf({}, text, context) : ready(std::optional(false));
    }
    return whenAll(checks, context)
           | then(context, [found](const QList<std::optional<bool>> &hasKeys) {
                 QList<FoundRegistry> kept;
                 for (qsizetype i = 0; i < found.size(); ++i) {
                     if (hasKeys[i].value_or(true))
                         kept += found[i];
                 }
                 return kept;
             });
}

QFuture<OtherRegistries> findOtherRegistries(const ConnectionString &connection,
                                             std::chrono::milliseconds limit, QObject *context)
{
    return detectOthers(connection, limit, context)
           | then(context, [=](const OtherRegistries &all) {
                 return keepInNamespace(all.found, connection, context)
                        | then(context, [others = all](const QList<FoundRegistry> &kept) mutable {
                              others.found = kept;
                              return others;
                          });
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

/// False if either store cannot be read.
static QFuture<bool> isOnlyInV2(const ConnectionString &connection, QObject *context)
{
    return countInStore(connection, Api::V2, context)
           | then(context, [connection, context](qsizetype inV2) {
                 return inV2 <= 0 ? ready(false)
                                  : countInStore(connection, Api::V3, context)
                                        | then(context, [](qsizetype inV3) { return inV3 == 0; });
             });
}

/// A namespace selects the native registry, unless only others have something there.
static QFuture<Options> withNamespaceScope(const Options &options, QObject *context)
{
    const bool isWait = options.command == "wait"_L1; // its service may appear in any registry
    const auto widen = [isWait, options](const OtherRegistries &others) {
        Options widened = options;
        widened.isWidened = !others.found.isEmpty() || (isWait && !others.isRestricted);
        return widened;
    };
    return hasKeysOf(options.name(), options.connection, context)
           | then(context, [=](const std::optional<bool> &hasKeys) {
                 return hasKeys.value_or(!isWait)
                            ? ready(options)
                            : findOtherRegistries(options.connection, options.connection.deadline,
                                                  context)
                                  | then(context, widen);
             });
}

/// A watch selects each event by itself, so its name is resolved in advance.
static QFuture<Options> withResolvedPath(Options options, QObject *context)
{
    options.isWidened = !options.namesLayout;
    auto *search = new ServiceSearch(options, context);
    QObject::connect(search, &Command::finished, context, &QCoreApplication::exit);
    return search->run() | then(context, [search, options](const Result<void> &) mutable {
               options.fit = search->fit();
               search->deleteLater();
               return options;
           });
}

QFuture<Options> withScope(Options options, QObject *context)
{
    if (std::exchange(options.mayUseV2, false)) {
        return isOnlyInV2(options.connection, context) | then(context, [=](bool usesV2) mutable {
                   if (usesV2) {
                       options.connection.api = Api::V2;
                       complain(Command::tr("Using api=v2: only the v2 store has this registry."));
                   }
                   return withScope(options, context);
               });
    }
    const QString command = options.command;
    const bool isWatch = command == "watch"_L1;
    const bool coversAll = options.scope == Options::Scope::Detected;
    options.allLayouts |= coversAll && (isWatch || command == "doctor"_L1);
    if (command == "doctor"_L1 && options.detectsRegistries()) {
        options.allLayouts |= options.scope != Options::Scope::Named;
        return ready(options);
    }
    if (isWatch && options.hasPath())
        return withResolvedPath(options, context);
    if (!options.namesLayout && !options.connection.nameSpace.isEmpty()
        && options.expectations.path.isEmpty()
        && (isWatch ? !options.name().isEmpty() : options.detectsRegistries()))
        return withNamespaceScope(options, context);
    options.isWidened = !options.namesLayout && !options.moment.isNull() && options.hasPath();
    // Without other registries, list keeps the columns of the native one.
    const bool needsSearch =
        coversAll ? command == "list"_L1
                  : command == "doctor"_L1 && options.scope == Options::Scope::Native;
    if (!needsSearch)
        return ready(options);
    return findOtherRegistries(options.connection, coversAll ? options.connection.deadline : 3s,
                               context)
           | then(context, [options, coversAll](const OtherRegistries &others) mutable {
                 if (coversAll && others.hasFailed)
                     complain(Command::tr("Other registries could not be detected."));
                 options.allLayouts = coversAll ? !others.found.isEmpty() : others.isNativeEmpty;
                 return options;
             });
}

bool skipsRegistries(const Options &options)
{
    const bool hasNamespace = !options.connection.nameSpace.isEmpty();
    const bool isLookup =
        !options.name().isEmpty() && (hasNamespace || options.command == "list"_L1);
    return !isLookup && !options.namesLayout && !options.allLayouts && !options.isWidened
           && (hasNamespace || !options.detectsRegistries());
}

void printSkipped(const QList<FoundRegistry> &registries)
{
    for (const FoundRegistry &each : registries)
        complain(Command::tr("Skipped %1. Use %2 to select that registry.")
                     .arg(each.toString(), each.options()));
}

QFuture<void> reportSkipped(const Options &options, QObject *context)
{
    const bool isExport = options.command == "export"_L1;
    const auto limit =
        isExport || options.command == "watch"_L1 ? 1min : 2s; // keeps the others quick
    return (skipsRegistries(options) ? findOtherRegistries(options.connection, limit, context)
                                     : ready(OtherRegistries{.hasFailed = false}))
           | then(context, [isExport](const OtherRegistries &others) {
                 printSkipped(others.found);
                 if (isExport && others.hasFailed)
                     complain(Command::tr("Other registries could not be detected."));
                 else if (isExport && !others.found.isEmpty())
                     complain(Command::tr("Add --layout all to include other frameworks."));
             });
}

} // namespace EtcdRegistry::Cli
