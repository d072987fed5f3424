// SPDX-License-Identifier: MIT
#include "cli/options/selection.h"

#include "base/plaintext.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/servicenames.h"
#include "layout/titledlayout.h"
#include "process/terminal.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

struct SelectionText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CommandLine)
};

ConnectionString scopeOf(const Options &options)
{
    ConnectionString connection = options.connection;
    if (options.coversOthers())
        connection.nameSpace.clear(); // isSelected() applies it to every registry
    else if (!options.detectsRegistries())
        connection.isNativeOnly = true;
    return connection;
}

ConnectionString connectionAlong(const QString &path, const Options &options)
{
    return options.scope.changesInstances ? options.connection
                                          : connectionForPath(path, options.connection);
}

static NameFit selectionFit(const Instance &instance, const Options &options)
{
    const QString &scope = options.connection.nameSpace;
    if (!scope.isEmpty() && !isBelow(instance.nameSpace, scope))
        return NameFit::None;
    const QString name = options.name();
    if (name.isEmpty())
        return NameFit::Literal;
    NameFit fit = nameFit(name, instance, options.context);
    if (fit == NameFit::Namesake && options.includesNamesakes)
        fit = NameFit::Literal;
    const bool isFallback = (options.coverage == Options::Coverage::Widened && !scope.isEmpty()
                             && !isNative(instance.registry))
                            || (fit == NameFit::Literal && isInferred(instance.registry));
    return isFallback ? std::min(fit, NameFit::Widened) : fit;
}

static NameFit selectionFit(const ServiceId &service, const Options &options)
{
    return selectionFit(sampleInstanceOf(service), options);
}

NameFit resolveName(const QList<ServiceId> &services, const Options &options)
{
    return bestFit(services, [&](const ServiceId &id) { return selectionFit(id, options); });
}

QString layoutText(const RegistryTitles &titles, RegistryId registry, std::FILE *stream)
{
    return isTerminal(stream) ? titles.readableLayout(registry) : titles.layout(registry);
}

QString layoutCell(RegistryId registry)
{
    return isInferred(registry) && isTerminal(stdout) ? RegistryTitles().readableLayout(registry)
                                                      : registry.layout();
}

QString fullNames(const QList<ServiceId> &services, const Options &options)
{
    return typeablePaths(services, options.context, u", "_s);
}

QString suggestion(const QList<ServiceId> &services, const Options &options)
{
    const QString paths = typeablePaths(services, options.context, SelectionText::tr(" or "));
    if (paths.isEmpty())
        return {};
    const QString &own = options.connection.nameSpace;
    const auto isInside = [&own](const ServiceId &id) {
        return own.isEmpty() || isBelow(id.nameSpace, own);
    };
    return (options.scope.changesInstances && !std::ranges::all_of(services, isInside)
                ? SelectionText::tr(
                    "To select %1, remove the namespace from the connection string.")
                : SelectionText::tr("Did you mean %1?"))
        .arg(paths);
}

QString namesakeText(const QList<ServiceId> &services, const Options &options)
{
    const auto isNamesake = [&](const ServiceId &id) {
        return hasName(sampleInstanceOf(id), options.name());
    };
    if (std::ranges::none_of(services, isNamesake))
        return {};
    return SelectionText::tr("%1 is not registered here. %2")
        .arg(options.name(), suggestion(services, options));
}

QString choiceNote(const QList<ServiceId> &services, const Options &options)
{
    return reliesOnOnlyRegistry(options.name(), services, options.context)
                   || (options.fit < NameFit::AnyLayout && !services.isEmpty())
               ? SelectionText::tr("Using %1.").arg(fullNames(services, options))
               : QString();
}

bool isWrongPassword(const std::optional<Error> &refusal, const Options &options)
{
    return refusal && refusal->code == Error::Code::LoginRefused && options.connection.credentials
           && options.connection.api != Api::V2; // which has its own users
}

QString ambiguity(const QList<ServiceId> &services, const Options &options)
{
    // Reading may cover both stores, but a change must name one. Inferred layouts are read-only.
    const bool writes = options.scope.changesInstances;
    if (writes && options.yes && options.url.isEmpty() && !isInferred(services.value(0).registry)
        && reliesOnOnlyRegistry(options.name(), services, options.context))
        return SelectionText::tr("%1 is only at %2, which may be another environment. With --yes, "
                                 "write the path that you mean.")
            .arg(options.name(), fullNames(services, options));
    const auto isFirst = [&](const ServiceId &id) {
        return isSamePlace(id, services.first())
               && (!writes || id.registry == services.first().registry);
    };
    if (options.name().isEmpty() || std::ranges::all_of(services, isFirst))
        return {};
    if (options.context.paths(services).size()
        == 1) { // they divide it differently into namespace and name
        return SelectionText::tr("%1 fits services in different namespaces. End the connection "
                                 "string with the namespace, and give the name alone.")
            .arg(options.name());
    }
    return SelectionText::tr("%1 could mean %2. Use one of these names.")
        .arg(options.name(), fullNames(services, options));
}

QList<ServiceId> servicesOf(const QList<Instance> &instances)
{
    QList<ServiceId> services;
    for (const Instance &each : instances) {
        if (!services.endsWith(ServiceId::of(each)))
            services += ServiceId::of(each);
    }
    return services;
}

bool isSelected(const Instance &instance, const Options &options)
{
    return selectionFit(instance, options) >= options.fit;
}

bool isSelected(const ServiceId &service, const Options &options)
{
    return selectionFit(service, options) >= options.fit;
}

bool matchesFilter(const Instance &instance, const Options &options)
{
    if (options.filter.isEmpty())
        return true;
    const PackedLiveInstance live = continued({}, instance, instance.observed, true);
    return options.filter.matches({live, stateOf(live, instance.observed, instance.observed)});
}

static bool hasExactUrl(const Instance &instance, const QString &wanted)
{
    const auto isMeant = [&wanted](const QString &url) {
        return url == wanted || withoutLogin(url) == wanted || maskSecrets(url) == wanted;
    };
    return instance.host == wanted || instance.key == wanted
           || std::ranges::any_of(endpointsOf(instance), isMeant);
}

bool hasUrl(const Instance &instance, const Options &options)
{
    const QString &url = options.url;
    return url.isEmpty() || hasExactUrl(instance, url)
           || (url.size() > 1
               && hasExactUrl(instance, url.endsWith(u'/') ? url.chopped(1) : QString(url + u'/')));
}

QList<Instance> withUrl(QList<Instance> instances, const Options &options)
{
    const auto isExact = [&](const Instance &each) { return hasExactUrl(each, options.url); };
    if (!options.url.isEmpty() && std::ranges::any_of(std::as_const(instances), isExact))
        instances.removeIf(std::not_fn(isExact));
    else
        instances.removeIf([&](const Instance &each) { return !hasUrl(each, options); });
    return instances;
}

QString urlsText(const QList<Instance> &instances)
{
    constexpr qsizetype maxListed = 10;
    QStringList urls;
    for (const Instance &each : instances.first(std::min(instances.size(), maxListed)))
        urls += plainLine(maskSecrets(each.url.isEmpty() ? each.key : each.url));
    if (instances.size() > maxListed)
        urls += u"..."_s;
    return SelectionText::tr("Registered: %1").arg(urls.join(u", "));
}

bool isNamedExactly(const Instance &instance, const Options &options)
{
    const QString name = options.name();
    return name.isEmpty() || hasExactName(instance, name)
           || (name.endsWith(instance.service)
               && nameFit(name, ServiceId::of(instance), options.context) >= options.fit);
}

} // namespace EtcdRegistry::Cli
