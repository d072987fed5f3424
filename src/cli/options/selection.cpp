// SPDX-License-Identifier: MIT
#include "cli/options/selection.h"

#include "base/plaintext.h"
#include "layout/layoutdescription.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/servicenames.h"
#include "layout/succession.h"
#include "layout/titledlayout.h"
#include "model/join/copyas.h"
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

static NameFit selectionFit(const Instance &instance, const Options &options)
{
    const QString &scope = options.connection.nameSpace;
    if (options.coversOthers() && !scope.isEmpty() && !isBelow(instance.nameSpace, scope))
        return NameFit::None;
    const QString name = options.name();
    if (name.isEmpty())
        return NameFit::Literal;
    const NameFit fit = hasExactName(instance, name) || hasName(instance, name)
                            ? NameFit::Literal
                            : nameFit(name, ServiceId::of(instance), scope);
    const bool isFallback = (options.coverage == Options::Coverage::Widened && !scope.isEmpty()
                             && !isNative(instance.registry))
                            || (fit == NameFit::Literal && isInferred(instance.registry));
    return isFallback ? std::min(fit, NameFit::Widened) : fit;
}

static Instance sampleOf(const ServiceId &service)
{
    return {.nameSpace = service.nameSpace,
            .service = service.name,
            .key = layoutOf(service.registry).prefix(service.nameSpace, service.name),
            .registry = service.registry};
}

static NameFit selectionFit(const ServiceId &service, const Options &options)
{
    return selectionFit(sampleOf(service), options);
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

static QStringList pathsOf(const QList<ServiceId> &services)
{
    QList<RegistryId> registries;
    for (const ServiceId &id : services)
        registries += id.registry;
    const RegistryTitles titles(registries);
    QStringList names;
    for (const ServiceId &id : services)
        names += layoutText(titles, id.registry, stderr) + u'/'
                 + servicePath({{}, id.nameSpace, id.name});
    names.removeDuplicates();
    return names;
}

QString fullNames(const QList<ServiceId> &services)
{
    return plainText(pathsOf(services).join(u", "), 1000);
}

bool isTypoOf(QStringView word, QStringView name)
{
    const qsizetype same = std::ranges::mismatch(word, name).in1 - word.begin();
    const QStringView a = word.sliced(same), b = name.sliced(same);
    return a.mid(1) == b || a == b.mid(1) || a.mid(1) == b.mid(1)
           || (a.size() > 1 && b.size() > 1 && a[0] == b[1] && a[1] == b[0]
               && a.mid(2) == b.mid(2));
}

bool fitsName(const ServiceId &id, const Options &options)
{
    return nameFit(options.name(), id, options.connection.nameSpace) != NameFit::None
           || (!options.hasPath() && mayBeNamed(sampleOf(id), options.name()));
}

QList<ServiceId> resembling(QList<ServiceId> services, const Options &options)
{
    constexpr qsizetype maxSuggestions = 10;
    const auto fits = [&options](const ServiceId &id) { return fitsName(id, options); };
    const QString typed = options.name().section(u'/', -1).toLower();
    const bool isSpeltRight = std::ranges::any_of(services, fits);
    services.removeIf([&](const ServiceId &id) {
        return isSpeltRight ? !fits(id) : typed.size() < 2 || !isTypoOf(typed, id.name.toLower());
    });
    std::sort(services.begin(), services.end());
    const auto end = std::unique(services.begin(), services.end());
    return services.first(std::min<qsizetype>(end - services.begin(), maxSuggestions));
}

QStringList suggestions(const QList<ServiceId> &services, const Options &options)
{
    QList<ServiceId> inside;
    QList<ServiceId> outside;
    const QString &own = options.connection.nameSpace;
    for (const ServiceId &id : services)
        (own.isEmpty() || isBelow(id.nameSpace, own) ? inside : outside) += id;
    const auto typeable = [](const QList<ServiceId> &some) {
        QStringList paths = pathsOf(some);
        for (QString &path : paths)
            path = shellWord(path);
        return plainText(paths.join(SelectionText::tr(" or ")), 1000);
    };
    QStringList sentences;
    if (!inside.isEmpty())
        sentences += SelectionText::tr("Did you mean %1?").arg(typeable(inside));
    if (!outside.isEmpty()) {
        sentences +=
            SelectionText::tr("To select %1, remove the namespace from the connection string.")
                .arg(typeable(outside));
    }
    return sentences;
}

QString ambiguity(const QList<ServiceId> &services, const Options &options)
{
    // Reading may cover both stores, but a change must name one.
    const bool writes = options.scope.changesInstances;
    const auto isFirst = [&](const ServiceId &id) {
        return isSamePlace(id, services.first())
               && (!writes || id.registry == services.first().registry);
    };
    if (options.name().isEmpty() || std::ranges::all_of(services, isFirst))
        return {};
    if (pathsOf(services).size() == 1) { // they divide it differently into namespace and name
        return SelectionText::tr("%1 fits services in different namespaces. End the connection "
                                 "string with the namespace, and give the name alone.")
            .arg(options.name());
    }
    return SelectionText::tr("%1 could mean %2. Use one of these names.")
        .arg(options.name(), fullNames(services));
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
               && nameFit(name, ServiceId::of(instance), options.connection.nameSpace)
                      >= options.fit);
}

bool isInOwnNamespace(const Instance &instance, const Options &options)
{
    const QString &own = options.connection.nameSpace;
    const LayoutDescription *about = descriptionOf(instance.registry);
    return instance.nameSpace == own
           || (about && own.isEmpty()
               && instance.nameSpace == about->usualParts.value(u"namespace"_s));
}

static bool isBareName(const Instance &instance, const Options &options)
{
    // A service's own name may contain slashes, and is still a bare name.
    return !options.name().isEmpty() && (!options.hasPath() || hasName(instance, options.name()));
}

bool isNamesakeElsewhere(const Instance &instance, const Options &options)
{
    return isBareName(instance, options) && !isInOwnNamespace(instance, options);
}

static bool hasUnchosenRoot(const ServiceId &service, const Options &options)
{
    const RegistryId registry = service.registry;
    return isBareName(sampleOf(service), options) && !registry.root().isEmpty()
           && registry != layoutOf(options.connection).id(registry.api());
}

bool isBelowOtherRoot(const ServiceId &service, const QList<RegistryId> &registries,
                      const Options &options)
{
    const RegistryId own = service.registry;
    return hasUnchosenRoot(service, options)
           && std::ranges::any_of(registries, [own](RegistryId other) {
                  return other.layout() == own.layout() ? other.root() != own.root()
                                                        : wasSavedFrom(other, own.layout());
              });
}

QString namesakeNote(QList<ServiceId> services, const Options &options)
{
    const auto isElsewhere = [&options](const ServiceId &id) {
        return isNamesakeElsewhere(sampleOf(id), options);
    };
    services.removeIf(
        [&](const ServiceId &id) { return !isElsewhere(id) && !hasUnchosenRoot(id, options); });
    if (services.isEmpty())
        return {};
    return (std::ranges::any_of(services, isElsewhere)
                ? SelectionText::tr("Using %1, which is in another namespace.")
                : SelectionText::tr("Using %1."))
        .arg(fullNames(services));
}

QList<Instance> preferOwnNamespace(QList<Instance> instances, const Options &options)
{
    const QString &own = options.connection.nameSpace;
    QSet<RegistryId> decided;
    for (const Instance &each : std::as_const(instances)) {
        if (!own.isEmpty() || each.nameSpace.isEmpty())
            decided.insert(each.registry);
    }
    instances.removeIf([&](const Instance &each) {
        return each.nameSpace != own && decided.contains(each.registry)
               && (!options.hasPath() || each.service == options.name());
    });
    return instances;
}

} // namespace EtcdRegistry::Cli
