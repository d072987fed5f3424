// SPDX-License-Identifier: MIT
#include "cli/commands/scope.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cli/commands/command.h"
#include "cli/commands/registrysearch.h"
#include "cli/commands/survey.h"
#include "cli/options/waitresult.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "layout/succession.h"
#include "process/terminal.h"
#include "registryaccess.h"

#include <QCoreApplication>

namespace EtcdRegistry::Cli {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// The command itself reports an unusable cluster.
static QFuture<FoundRegistries> findRegistries(const ConnectionString &connection,
                                               std::chrono::milliseconds limit, QObject *context)
{
    auto *client = new Registry(connection, context);
    RegistryAccess::allowReadsWithoutStoreChoice(*client);
    const auto search = std::make_shared<RegistrySearch>(*client, RegistrySearch::Mode::Counted);
    return search->result(limit) | then(client, [search, client](const FoundRegistries &found) {
               client->deleteLater();
               return found;
           });
}

/// The number of readable instances; -1: unknown.
static QFuture<qsizetype> countInStore(ConnectionString connection, Api api, QObject *context)
{
    connection.api = api;
    // The command itself reports an unreachable cluster, after its own deadline.
    connection.deadline = std::min<std::chrono::milliseconds>(connection.deadline, 2s);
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

/// A namespace selects the native registry, unless only others have NAME, or a file needs them.
static QFuture<Options> withNamespaceScope(const Options &options, LayoutNeed need,
                                           QObject *context)
{
    const bool isAwaited = options.scope.name == CommandScope::Name::Awaited;
    const auto widen = [=](const FoundRegistries &found) {
        Options widened = options;
        if (need == LayoutNeed::Others || !found.others.isEmpty()
            || (isAwaited && !found.isRestricted))
            widened.widen();
        return widened;
    };
    return hasKeysOf(options.name(), options.connection, context)
           | then(context, [=](const std::optional<bool> &hasKeys) {
                 if (need == LayoutNeed::Native && hasKeys.value_or(!isAwaited))
                     return ready(options);
                 return findRegistries(options.connection, options.connection.deadline, context)
                        | then(context, widen);
             });
}

/// A watch selects each event by itself, so its name is resolved in advance.
static QFuture<Options> withResolvedPath(Options options, QObject *context)
{
    options.widen();
    auto *search = new ServiceSearch(options, context);
    QObject::connect(search, &Command::finished, context, &QCoreApplication::exit);
    return search->run() | then(context, [search, options](const Result<void> &) mutable {
               options.fit = search->options().fit;
               search->deleteLater();
               return options;
           });
}

/// Without other registries, list keeps the columns of the native one.
static QFuture<Options> withOthersIfAny(Options options, QObject *context)
{
    return findRegistries(options.connection, options.connection.deadline, context)
           | then(context, [options](const FoundRegistries &found) mutable {
                 if (found.hasFailed)
                     complain(Command::tr("Other registries could not be detected."));
                 if (!found.others.isEmpty())
                     options.coverage = Options::Coverage::All;
                 return options;
             });
}

static QFuture<Options> withCoverage(Options options, QObject *context)
{
    using enum CommandScope::Registries;
    options.context = {options.connection.nameSpace, namedRegistry(options.connection)};
    const bool hasNamespace = !options.connection.nameSpace.isEmpty();
    const bool isOpen = !options.namesLayout && !hasNamespace;
    const bool isResolvedFirst = options.scope.name == CommandScope::Name::InAdvance;
    if (!options.moment.isNull() && options.hasPath() && !options.detectsRegistries())
        options.widen();
    if (isOpen && options.scope.registries == OthersOnTerminal && options.isListedForPeople)
        return withOthersIfAny(options, context);
    if (isOpen && options.scope.registries == All)
        options.coverage = Options::Coverage::All;
    if (isResolvedFirst && options.hasPath())
        return withResolvedPath(options, context);
    const LayoutNeed need =
        options.scope.changesInstances ? LayoutNeed::Native : options.expectations.layoutNeed();
    const bool maySelectOthers =
        isResolvedFirst ? !options.name().isEmpty() : options.detectsRegistries();
    if (!options.namesLayout && hasNamespace && (maySelectOthers || need != LayoutNeed::Native))
        return withNamespaceScope(options, need, context);
    return ready(options);
}

/// Anyone could plant the only instance in an open v2: see StoreChoice.
static QFuture<bool> mayFallBackToV2(const Options &options, QObject *context)
{
    if (!options.scope.needsStoreChoice || options.connection.user.isEmpty())
        return ready(true);
    ConnectionString native = options.connection;
    native.api.reset();
    native.layout = ConnectionString().layout;
    native.root.clear();
    auto *registry = new Registry(native, context);
    return registry->open() | then(context, [registry](const Result<Cluster> &opened) {
               registry->deleteLater();
               return bool(opened);
           });
}

static QFuture<Options> withStore(Options options, QObject *context)
{
    if (!options.hasDefaultApi || !options.scope.fallsBackToV2)
        return ready(options);
    const auto check = [options, context](bool isOnlyThere) {
        return isOnlyThere ? mayFallBackToV2(options, context) : ready(false);
    };
    return isOnlyInV2(options.connection, context) | then(context, check)
           | then(context, [options](bool usesV2) mutable {
                 if (usesV2) {
                     options.connection.api = Api::V2;
                     complain(Command::tr("Using api=v2: only the v2 store has this registry."));
                 }
                 return options;
             });
}

/// An inferred layout has no default root, so the registry that has this layout provides it.
static QFuture<Options> withInferredRoot(Options options, QObject *context)
{
    const LayoutDescription *about = descriptionOf(options.connection);
    if (!about || !about->isInferred
        || (!options.connection.root.isEmpty() && options.inferredTitle.isEmpty()))
        return ready(options);
    const auto refuse = [options](const QString &reason, ExitStatus status) {
        complain(reason);
        print(failedWaitOutput(options, options.name(), reason));
        QCoreApplication::exit(status);
        return QFuture<Options>(); // cancelled
    };
    const auto choose = [options, refuse](FoundRegistries found) mutable {
        ConnectionString &connection = options.connection;
        const bool isAny = connection.layout == "inferred"_L1;
        const QString &title = options.inferredTitle;
        found.all.removeIf([&](const FoundRegistry &each) {
            return !title.isEmpty() && registryFit(title, each.id()) != NameFit::Full;
        });
        const auto isMeant = [&](const FoundRegistry &each) {
            return isInferred(each.id()) && (isAny || each.layout == connection.layout);
        };
        const bool isSaved = std::ranges::none_of(found.all, isMeant);
        found.all.removeIf([&](const FoundRegistry &each) {
            return !(isSaved ? wasSavedFrom(each.id(), connection.layout) : isMeant(each))
                   || (!options.hasDefaultApi && connection.api != each.api);
        });
        QStringList choices;
        for (const FoundRegistry &each : std::as_const(found.all)) {
            if (each.layout == connection.layout && each.root.isEmpty() && title.isEmpty())
                return ready(options);
            choices += layoutOptions(each, found.all);
        }
        if (choices.size() > 1) {
            return refuse(Command::tr("Several registries are inferred. To select one, use %1.")
                              .arg(choices.join(Command::tr(" or "))),
                          WrongUsage);
        }
        if (choices.isEmpty() && (found.hasFailed || found.isRestricted || !title.isEmpty())) {
            return refuse(Command::tr("The inferred registry could not be detected. Check the "
                                      "connection, or name its key prefix with --root."),
                          Failed);
        }
        for (const FoundRegistry &only : std::as_const(found.all)) {
            if (title.isEmpty())
                complain(Command::tr("Using %1.").arg(choices.constFirst()));
            connection.layout = only.layout;
            connection.root = only.root;
            connection.api = only.api;
            options.hasDefaultApi = false;
        }
        return ready(options);
    };
    return findRegistries(options.connection, options.connection.deadline, context)
           | then(context, choose);
}

static QFuture<Options> withServedStores(const Options &options, QObject *context)
{
    const auto served = std::make_shared<Options>(options);
    QList<QFuture<void>> checks;
    for (const Api api : options.stores) {
        ConnectionString text = connectionFor(RegistryId(api, u"native"_s), options.connection);
        text.deadline = std::min<std::chrono::milliseconds>(text.deadline, 2s);
        checks += (new Registry(text, context))->open()
                  | then(context, [served, api](const Result<Cluster> &opened) {
                        if (!opened && opened.error().code == Error::Code::NotServed)
                            served->stores.remove(api);
                    });
    }
    return whenAll(checks, context) | then(context, [served] { return *served; });
}

QFuture<Options> withScope(Options options, QObject *context)
{
    if (!options.stores.isEmpty())
        return withServedStores(options, context);
    if (options.scope.name != CommandScope::Name::Never && options.hasPath())
        options.connection = connectionAlong(options.name(), options);
    return withInferredRoot(options, context)
           | then(context, [context](const Options &next) { return withStore(next, context); })
           | then(context, [context](const Options &next) { return withCoverage(next, context); });
}

bool searchesOthers(const Options &options)
{
    if (options.namesLayout || options.isUnattended)
        return options.hasPath();
    return !options.name().isEmpty() || options.scope.changesInstances
           || (!options.connection.nameSpace.isEmpty()
               && (options.scope.isBackup || isTerminal(stdout)));
}

bool skipsRegistries(const Options &options)
{
    const bool hasNamespace = !options.connection.nameSpace.isEmpty();
    const bool isLookup =
        !options.name().isEmpty()
        && (hasNamespace || options.scope.registries == CommandScope::Registries::OthersOnTerminal);
    return !isLookup && !options.namesLayout && !options.coversOthers()
           && (hasNamespace || !options.detectsRegistries());
}

} // namespace EtcdRegistry::Cli
