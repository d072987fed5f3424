// SPDX-License-Identifier: MIT
#include "model/rows/namefit.h"

#include "base/typedtext.h"
#include "layout/layouts.h"
#include "layout/servicenames.h"
#include "layout/succession.h"
#include "model/base/shellword.h"
#include "model/rows/registrytitles.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

NameFit registryFit(const QString &typed, RegistryId id)
{
    const auto compact = [](const QString &text) {
        return halfWidth(text).remove(u' ').replace("/)"_L1, ")"_L1);
    };
    const LayoutDescription *about = descriptionOf(id);
    const QString root = id.root(), api = id.api() == Api::V2 ? u"v2"_s : u"v3"_s;
    for (const QString &title : {id.layout(), about ? about->title : u"etcd-registry"_s}) {
        if (title.isEmpty() || !typed.startsWith(title, Qt::CaseInsensitive))
            continue;
        const QString details = compact(typed.sliced(title.size()));
        if (details.isEmpty() || details == u"(%1)"_s.arg(api))
            return root.isEmpty() ? NameFit::Full : NameFit::AnyRoot;
        const auto isPlace = [&](const QString &place) {
            return details == compact(u"(%1)"_s.arg(place))
                   || details == compact(u"(%1,%2)"_s.arg(place, api));
        };
        if (isPlace(root) || (about && root.isEmpty() && isPlace(about->root))
            || (about && about->isInferred
                && (isPlace(inferredPrefix(id)) || isPlace(inferredKeys(id)))))
            return NameFit::Full;
    }
    // The same keys may have had another layout.
    const QString title = compact(typed).section(u'(', 0, 0);
    const QString typedRoot =
        compact(typed).section(u'(', 1).section(u')', 0, 0).section(u',', 0, 0);
    if (!about || about->isBuiltIn || title.isEmpty())
        return NameFit::None;
    const bool isAtRoot =
        typedRoot == compact(about->isInferred ? root : about->root)
        || (about->root.size() < 2 && typedRoot == compact(about->root + about->key.make({})));
    if (wasSavedFrom(id, title.left(1).toLower() + title.sliced(1)))
        return isAtRoot ? NameFit::Full : typedRoot.isEmpty() ? NameFit::AnyRoot : NameFit::None;
    return isAtRoot && !typedRoot.isEmpty() && layoutNamed(title) ? NameFit::AnyRoot
                                                                  : NameFit::None;
}

/// For the part of a path before the name.
static NameFit placeFit(const QString &place, const ServiceId &id, const NameContext &context)
{
    const QString &scope = context.nameSpace();
    NameFit fit = registryFit(place, id.registry);
    if (fit > NameFit::AnyNamespace && !context.hasNameSpace(id))
        fit = NameFit::AnyNamespace;
    if (place == id.nameSpace || (!scope.isEmpty() && scope + u'/' + place == id.nameSpace))
        fit = std::max(fit, context.hasRoot(id.registry) ? NameFit::AnyLayout : NameFit::AnyRoot);
    if (const QString suffix = u'/' + id.nameSpace; place.endsWith(suffix))
        fit = std::max(fit, registryFit(place.chopped(suffix.size()), id.registry));
    return fit;
}

static NameFit plainNameFit(const ServiceId &service, const NameContext &context)
{
    return context.contains(service) ? NameFit::Literal : NameFit::Namesake;
}

NameFit nameFit(const QString &typed, const ServiceId &service, const NameContext &context)
{
    if (typed == service.name)
        return plainNameFit(service, context);
    if (!typed.contains(u'/'))
        return NameFit::None;
    QString path = typed;
    if (path.endsWith(service.name) && path == servicePath(service))
        return NameFit::Literal;
    if (!service.name.contains(" / "_L1))
        path.replace(" / "_L1, "/"_L1); // as RegistryTitles::service() writes it
    const Instance sample{.service = service.name, .registry = service.registry};
    NameFit fit = NameFit::None;
    for (qsizetype at = path.indexOf(u'/', 1); at > 0; at = path.indexOf(u'/', at + 1)) {
        if (const QString name = path.sliced(at + 1);
            hasExactName(sample, name) || hasName(sample, name))
            fit = std::max(fit, placeFit(path.first(at), service, context));
    }
    return fit;
}

NameFit nameFit(const QString &typed, const Instance &instance, const NameContext &context)
{
    return hasExactName(instance, typed) || hasName(instance, typed)
               ? plainNameFit(ServiceId::of(instance), context)
               : nameFit(typed, ServiceId::of(instance), context);
}

Instance sampleInstanceOf(const ServiceId &service)
{
    return {.nameSpace = service.nameSpace,
            .service = service.name,
            .key = layoutOf(service.registry).prefix(service.nameSpace, service.name),
            .registry = service.registry};
}

NameFit bestFit(const QList<ServiceId> &services,
                const std::function<NameFit(const ServiceId &)> &fitOf)
{
    NameFit best = NameFit::None;
    for (const ServiceId &id : services) {
        const auto isAtDefaultRoot = [&id](const ServiceId &each) {
            return each.registry.layout() == id.registry.layout() && each.registry.root().isEmpty();
        };
        if (const NameFit fit = fitOf(id);
            fit != NameFit::AnyRoot || std::ranges::none_of(services, isAtDefaultRoot))
            best = std::max(best, fit);
    }
    return best;
}

bool reliesOnOnlyRegistry(const QString &typed, const QList<ServiceId> &selected,
                          const NameContext &context)
{
    return !typed.isEmpty() && selected.size() == 1 && context.isOnlyRegistry(selected[0])
           && nameFit(typed, selected[0]) < NameFit::AnyLayout;
}

QList<ServiceId> placesFor(const QString &path, const QList<ServiceId> &known)
{
    QList<ServiceId> places;
    for (ServiceId id : known) {
        id.name = path.section(u'/', -1);
        if (nameFit(path, id) >= NameFit::AnyLayout && !places.contains(id))
            places += id;
    }
    return places;
}

ConnectionString connectionForPath(const QString &path, ConnectionString connection)
{
    static const QRegularExpression form(
        uR"(\A(?<title>[^/(（]+?) ?([(（](?<root>.*?)(,? ?v[23])?[)）])? ?/ ?(?<rest>.*))"_s);
    const QRegularExpressionMatch match = form.match(path);
    const std::optional<QString> layout = layoutNamed(match.captured(u"title"));
    if (!match.hasMatch() || !layout)
        return connection;
    if (const QString rest = match.captured(u"rest").replace(" / "_L1, "/"_L1);
        rest.contains(u'/') && !rest.startsWith(connection.nameSpace + u'/'))
        connection.nameSpace.clear();
    if (*layout == connection.layout && descriptionOf(connection)
        && !match.captured(u"root").isEmpty())
        connection.root = match.captured(u"root");
    return connection;
}

QString typeablePaths(const QList<ServiceId> &services, const NameContext &context,
                      const QString &separator)
{
    constexpr qsizetype maxPaths = 10;
    const QStringList paths = context.paths(services);
    QStringList words;
    for (const QString &path : paths.first(std::min(paths.size(), maxPaths)))
        words += shellWord(path);
    if (paths.size() > maxPaths)
        words += u"..."_s;
    return words.join(separator);
}

std::optional<QString> layoutNamed(const QString &text)
{
    if (checkLayout({.layout = text}))
        return text;
    for (const LayoutDescription &each : describedLayouts()) {
        if (QStringList{each.name, each.title}.contains(text, Qt::CaseInsensitive))
            return each.name;
    }
    return {};
}

std::optional<QString> layoutInPath(const QString &path)
{
    return path.indexOf(u'/') > 0 ? layoutNamed(path.section(u'/', 0, 0).section(" ("_L1, 0, 0))
                                  : std::nullopt;
}

} // namespace EtcdRegistry
