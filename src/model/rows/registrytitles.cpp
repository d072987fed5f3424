// SPDX-License-Identifier: MIT
#include "model/rows/registrytitles.h"

#include "base/plaintext.h"
#include "layout/inferredlayout.h"
#include "layout/layouts.h"
#include "layout/roots.h"

#include <QCoreApplication>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct RegistryTitlesText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::RegistryTitles)
};

} // namespace

bool isNative(RegistryId registry)
{
    return registry.isNull() || registry.layout() == "native"_L1;
}

QString servicePath(const ServiceId &id)
{
    const QString path = id.nameSpace.isEmpty() ? id.name : id.nameSpace + u'/' + id.name;
    return isNative(id.registry) ? path : RegistryTitles().registry(id.registry) + u'/' + path;
}

QString registryPath(const ServiceId &id)
{
    return id.nameSpace.isEmpty() ? RegistryTitles().registry(id.registry)
                                  : plainLine(servicePath({id.registry, {}, id.nameSpace}));
}

QString inferredPrefix(RegistryId registry)
{
    const LayoutDescription *layout = descriptionOf(registry);
    return registry.root().size() > 1 || !layout ? registry.root()
                                                 : QString(registry.root() + layout->key.make({}));
}

QString inferredKeys(RegistryId registry)
{
    return asDirectory(registry.root()) + inferredPatternOf(registry.layout());
}

RegistryTitles::RegistryTitles(QList<RegistryId> registries)
    : m_registries(std::move(registries))
{}

RegistryTitles::RegistryTitles(const QList<ServiceCounts> &services)
{
    for (const ServiceCounts &service : services) {
        if (m_registries.isEmpty() || m_registries.constLast() != service.registry)
            m_registries.append(service.registry);
    }
}

bool RegistryTitles::isInBothStores(RegistryId id) const
{
    return std::ranges::any_of(m_registries, [id](RegistryId other) {
        return other != id && other.layout() == id.layout() && other.root() == id.root();
    });
}

QString RegistryTitles::registry(RegistryId id) const
{
    const LayoutDescription *layout = descriptionOf(id);
    if (layout && layout->isInferred)
        return qualified(RegistryTitlesText::tr("Inferred"), id, id.root());
    return qualified(layout         ? layout->title
                     : isNative(id) ? u"etcd-registry"_s
                                    : id.layout(),
                     id, id.root());
}

QString RegistryTitles::layout(RegistryId id) const
{
    return qualified(id.layout(), id, id.root());
}

QString RegistryTitles::readableLayout(RegistryId id) const
{
    if (!isInferred(id))
        return layout(id);
    const QString prefix = inferredPrefix(id);
    const bool hasNamesake = std::ranges::any_of(m_registries, [&](RegistryId other) {
        return other.layout() != id.layout() && isInferred(other)
               && inferredPrefix(other) == prefix;
    });
    return qualified(u"inferred"_s, id,
                     hasNamesake || prefix.isEmpty() ? inferredKeys(id) : prefix);
}

QString RegistryTitles::qualified(const QString &title, RegistryId id, const QString &place) const
{
    QStringList details;
    if (!place.isEmpty())
        details.append(place);
    if (isInBothStores(id))
        details.append(id.api() == Api::V2 ? u"v2"_s : u"v3"_s);
    return plainLine(details.isEmpty()
                         ? title
                         : RegistryTitlesText::tr("%1 (%2)").arg(title, details.join(u", "_s)));
}

QString RegistryTitles::group(RegistryId id, const QString &nameSpace) const
{
    const bool isAlone = m_registries.size() <= 1;
    if (nameSpace.isEmpty())
        return isAlone && isNative(id) ? RegistryTitlesText::tr("(no namespace)") : registry(id);
    return isAlone || (isNative(id) && !isInBothStores(id))
               ? plainLine(nameSpace)
               : RegistryTitlesText::tr("%1 / %2").arg(registry(id), plainLine(nameSpace));
}

QString RegistryTitles::location(RegistryId id, const QString &nameSpace) const
{
    return nameSpace.isEmpty() || m_registries.size() <= 1
               ? group(id, nameSpace)
               : RegistryTitlesText::tr("%1 / %2").arg(registry(id), plainLine(nameSpace));
}

QString RegistryTitles::service(const ServiceId &id) const
{
    return m_registries.size() <= 1 && id.nameSpace.isEmpty()
               ? plainLine(id.name)
               : RegistryTitlesText::tr("%1 / %2").arg(group(id.registry, id.nameSpace),
                                                       plainLine(id.name));
}

QString RegistryTitles::prefixOrTitle(RegistryId id) const
{
    const QString prefix = isInferred(id) ? inferredPrefix(id) : QString();
    return prefix.isEmpty() ? registry(id) : plainLine(prefix);
}

QString RegistryTitles::label(RegistryId id) const
{
    const QString title = prefixOrTitle(id);
    const bool hasNamesake = std::ranges::any_of(m_registries, [&](RegistryId other) {
        return other != id && other.root() == id.root() && prefixOrTitle(other) == title;
    });
    return hasNamesake ? readableLayout(id) : title;
}

static QStringList segmentsOf(const QString &nameSpace)
{
    QStringList segments;
    for (QString rest = nameSpace; !rest.isEmpty();) {
        const QString parent = parentNameSpace(rest);
        segments.prepend(rest.sliced(parent.isEmpty() ? 0 : parent.size() + 1));
        rest = parent;
    }
    return segments;
}

QString RegistryTitles::place(const ServiceId &id, const Scope &open) const
{
    QStringList segments = segmentsOf(id.nameSpace);
    if (open.nameSpace && open.contains(id))
        segments = segments.mid(segmentsOf(*open.nameSpace).size());
    else if (m_registries.size() != 1 || m_registries.constFirst() != id.registry)
        segments.prepend(label(id.registry));
    return plainLine(segments.join(placeSeparator));
}

QString RegistryTitles::briefPlace(const ServiceId &id) const
{
    const bool isClear = isNative(id.registry) && !isInBothStores(id.registry);
    return place(id, isClear ? Scope{QString(), {}, id.registry} : Scope());
}

QString RegistryTitles::placeAndName(const ServiceId &id) const
{
    const QString above = briefPlace(id);
    return above.isEmpty() ? plainLine(id.name)
                           : QString(above + placeSeparator + plainLine(id.name));
}

} // namespace EtcdRegistry
