// SPDX-License-Identifier: MIT
#include "layout/succession.h"

#include "layout/claims.h"
#include "layout/editrules.h"
#include "layout/layouts.h"

#include <algorithm>

namespace EtcdRegistry {

static bool isOwnerOf(RegistryId registry, const Entry &entry)
{
    return descriptionOf(registry) && layoutOf(registry).has(entry.key)
           && layoutOf(registry).owns(entry);
}

/// Whether every key of one shape has the other too.
static bool coversShape(const QString &shape, const QString &other)
{
    return std::ranges::equal(shape.split(u'/'), other.split(u'/'),
                              [](const QString &segment, const QString &otherSegment) {
                                  return segment == otherSegment
                                         || (segment.contains(u'*') && !otherSegment.isEmpty());
                              });
}

RegistryId successorOf(RegistryId stored)
{
    const LayoutDescription *former = descriptionOf(stored);
    if (!former || !former->isInferred)
        return stored;
    const QString shape = asDirectory(stored.root()) + former->key.shape();
    RegistryId successor = stored;
    qsizetype rootSize = -1;
    for (const LayoutDescription &each : describedLayouts()) {
        if (each.isBuiltIn || each.api.value_or(stored.api()) != stored.api()
            || (each.root.isEmpty() && !each.isRootFixed) || each.root.size() <= rootSize
            || (!each.savedFrom.isEmpty()
                && (each.savedFrom != former->name || each.root != stored.root()))
            || !coversShape(asDirectory(each.root) + each.key.shape(), shape))
            continue;
        successor = RegistryId(stored.api(), each.name);
        rootSize = each.root.size();
    }
    return successor;
}

bool wasSavedFrom(RegistryId registry, const QString &layout)
{
    const LayoutDescription *about = descriptionOf(registry);
    if (!about || about->isBuiltIn || about->isInferred)
        return false;
    return (layout == u"inferred" && about->isSaved())
           || successorOf(RegistryId(registry.api(), layout, about->root)) == registry;
}

RegistryId currentRegistry(RegistryId stored, const Entry &entry, const QList<RegistryId> &shown)
{
    if (stored.layout() == u"native")
        return stored;
    const bool isOwn = isOwnerOf(stored, entry);
    // Two inferred registries can have a key, of which detection shows one.
    if (isOwn && (shown.contains(stored) || !isInferred(stored)))
        return stored;
    if (const Layout &layout = layoutOf(stored);
        shown.contains(stored) && layout.ownsAmongInstances(entry)
        && layout.decode(entry, stored.api(), {}).problem != Instance::Problem::None)
        return stored;
    const auto found = std::ranges::find_if(shown, [&](RegistryId each) {
        return each.api() == stored.api() && (!isOwn || isInferred(each)) && isOwnerOf(each, entry);
    });
    return found == shown.end() ? stored : *found;
}

RegistryId detectedRegistry(RegistryId stored, const Entry &entry)
{
    if (stored.layout() == u"native" || isOwnerOf(stored, entry))
        return stored;
    const std::optional<Claim> claim = detectedClaim(entry, stored.api());
    return claim ? registryOf(*claim, stored.api()) : RegistryId();
}

std::optional<Instance> formerReading(const Instance &instance, const QString &layout,
                                      const std::optional<QString> &root)
{
    const Api api = instance.api;
    const LayoutDescription *former = descriptionOf(RegistryId(api, layout));
    const LayoutDescription *current = descriptionOf(instance.registry);
    if (!former || !current || former->api.value_or(api) != api)
        return {};
    const QString ownRoot = instance.registry.root();
    const QStringList roots =
        root ? QStringList{*root}
             : QStringList{{}, ownRoot.isEmpty() ? current->root : ownRoot} + former->formerRoots;
    const Entry entry = entryOf(instance);
    for (const QString &each : roots) {
        const RegistryId id(api, layout, each);
        if (id == instance.registry || !layoutOf(id).has(entry.key)
            || currentRegistry(id, entry, {instance.registry}) != instance.registry)
            continue;
        if (Instance read = layoutOf(id).decode(entry, api, {});
            read.problem == Instance::Problem::None)
            return read;
    }
    return {};
}

Entry entryOf(const Instance &instance)
{
    Entry entry = seenEntry(instance);
    entry.hasTtl |= instance.api == Api::V2;
    return entry;
}

} // namespace EtcdRegistry
