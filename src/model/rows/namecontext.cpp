// SPDX-License-Identifier: MIT
#include "model/rows/namecontext.h"

#include "base/keyvalues.h"
#include "layout/layouts.h"
#include "layout/succession.h"
#include "model/rows/registrytitles.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

RegistryId namedRegistry(const ConnectionString &connection)
{
    return layoutOf(connection).id(connection.api.value_or(Api::V3));
}

static bool hasUsualPrefix(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    return !about || !(about->hasAnyPrefix || about->root.isEmpty());
}

static bool hasUsualRoot(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    return registry.root().isEmpty() || (about && about->formerRoots.contains(registry.root()));
}

NameContext::NameContext(QString nameSpace, RegistryId own)
    : m_nameSpace(std::move(nameSpace))
    , m_layout(own.layout())
    , m_roots{{own.layout(), own.root()}}
{}

/// For each layout that has no result yet: its only candidate, or else the default.
static void decide(QHash<QString, QString> &results,
                   const QHash<QString, QSet<QString>> &candidates)
{
    for (const auto &[layout, values] : keyValues(candidates)) {
        if (!results.contains(layout))
            results.insert(layout, values.size() == 1 ? *values.begin() : QString());
    }
}

void NameContext::learn(const QList<ServiceId> &services, QList<RegistryId> registries)
{
    for (const ServiceId &id : services) {
        if (!registries.contains(id.registry))
            registries += id.registry;
    }
    QHash<QString, QSet<QString>> roots;
    for (const RegistryId registry : std::as_const(registries)) {
        const QString layout = registry.layout(), root = registry.root();
        if (hasUsualRoot(registry) || !hasUsualPrefix(registry))
            roots[layout] += root;
        // A layout that was saved from it names the user's own registry, even while that is empty.
        const auto isSavedFromIt = [&](const LayoutDescription &each) {
            const RegistryId source(each.api.value_or(registry.api()), layout, each.root);
            return !each.isBuiltIn && successorOf(source).layout() == each.name;
        };
        if (isInferred(registry) && std::ranges::any_of(describedLayouts(), isSavedFromIt))
            roots[layout] += QString();
    }
    decide(m_roots, roots);

    QHash<QString, QSet<QString>> nameSpaces;
    for (const ServiceId &id : services) {
        if (needsServices(id.registry))
            nameSpaces[id.registry.layout()] += id.nameSpace;
    }
    decide(m_nameSpaces, nameSpaces);
}

bool NameContext::hasRoot(RegistryId registry) const
{
    const QString own = m_roots.value(registry.layout());
    // v2 spells every root with a leading slash.
    return registry.root() == own
           || (registry.api() == Api::V2 && !own.isEmpty() && registry.root() == u'/' + own);
}

bool NameContext::isOnlyRegistry(const ServiceId &service) const
{
    const RegistryId registry = service.registry;
    const bool hasLearntRoot =
        registry.layout() != m_layout && !hasUsualRoot(registry) && registry.root() != u'/';
    return contains(service)
           && (hasLearntRoot || (needsServices(registry) && !service.nameSpace.isEmpty()));
}

bool NameContext::hasNameSpace(const ServiceId &service) const
{
    return service.nameSpace == m_nameSpace
           || service.nameSpace == meaning(service.name, service.registry).nameSpace;
}

ServiceId NameContext::meaning(const QString &name, RegistryId like) const
{
    const QString layout = like.layout();
    const LayoutDescription *about = descriptionOf(like);
    return {hasRoot(like) ? like : RegistryId(like.api(), layout, m_roots.value(layout)),
            about && m_nameSpace.isEmpty()
                ? m_nameSpaces.value(layout, about->usualParts.value(u"namespace"_s))
                : m_nameSpace,
            name};
}

bool NameContext::needsServices(RegistryId registry) const
{
    const LayoutDescription *about = descriptionOf(registry);
    return about && about->hasAnyPrefix && about->key.indexOf(u"namespace"_s) >= 0
           && m_nameSpace.isEmpty() && hasRoot(registry);
}

bool NameContext::isNarrowedByPrefix(RegistryId registry) const
{
    const LayoutDescription *about = descriptionOf(registry);
    if (!about || about->key.indexOf(u"namespace"_s) < 0)
        return true;
    const Layout &layout = layoutOf(registry);
    const QString name = u"name"_s, prefix = layout.prefix(m_nameSpace, name);
    return !needsServices(registry) && prefix != layout.prefix(m_nameSpace)
           && prefix != layout.prefix(m_nameSpace + name, name);
}

QStringList NameContext::paths(const QList<ServiceId> &services) const
{
    // What a path omits would be taken from the connection.
    QList<RegistryId> registries;
    for (const ServiceId &id : services) {
        const LayoutDescription *about = descriptionOf(id.registry);
        registries += about && id.registry.root().isEmpty() && !hasRoot(id.registry)
                          ? RegistryId(id.registry.api(), about->name, about->root)
                      : id.registry.isNull() ? RegistryId(Api::V3, u"native"_s) // in an old journal
                                             : id.registry;
    }
    const RegistryTitles titles(registries);
    QStringList paths;
    for (qsizetype i = 0; i < services.size(); ++i) {
        const ServiceId &id = services[i];
        QStringList parts{titles.readableLayout(registries[i]), id.name};
        if (!id.nameSpace.isEmpty() || !m_nameSpace.isEmpty())
            parts.insert(1, id.nameSpace);
        paths += parts.join(u'/');
    }
    paths.removeDuplicates();
    return paths;
}

} // namespace EtcdRegistry
