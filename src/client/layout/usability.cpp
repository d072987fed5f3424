// SPDX-License-Identifier: MIT
#include "layout/usability.h"

#include "base/jsonpath.h"
#include "layout/layouts.h"
#include "layout/semantics.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

bool isWildcardHost(QStringView host)
{
    if (host.startsWith(u'[') && host.endsWith(u']'))
        host = host.sliced(1).chopped(1);
    if (host.startsWith("::ffff:"_L1, Qt::CaseInsensitive))
        host = host.sliced(7);
    return !host.isEmpty() && std::ranges::all_of(host, [](QChar c) {
        return c == u'0' || c == u'.' || c == u':';
    });
}

/// For a URL or host:port. QUrl would be too slow for every row of a large registry.
static bool isDialable(QStringView address)
{
    if (address.startsWith("unix:"_L1) || address.contains(":///"_L1)) // a socket or a gRPC target
        return true;
    if (const qsizetype scheme = address.indexOf("://"_L1); scheme >= 0)
        address = address.sliced(scheme + 3);
    address = address.left(address.indexOf(u'/'));
    address = address.left(address.indexOf(u'?'));
    address = address.sliced(address.lastIndexOf(u'@') + 1);
    const qsizetype colon = address.lastIndexOf(u':');
    const QStringView host = colon > address.lastIndexOf(u']') ? address.first(colon) : address;
    return !host.isEmpty() && !isWildcardHost(host) && !address.endsWith(":0"_L1);
}

bool hasUsableAddress(const Instance &instance)
{
    if (isDialable(!instance.url.isEmpty()    ? instance.url
                   : !instance.host.isEmpty() ? instance.host
                                              : instance.hostname))
        return true;
    const LayoutDescription *about = descriptionOf(instance.registry);
    return about
           && (!about->needsAddress || std::ranges::any_of(endpointsOf(instance), isDialable));
}

bool hasUsableAddress(const PackedInstance &instance)
{
    return isDialable(instance.url()) || hasUsableAddress(Instance(instance));
}

static bool hasSiblingField(const Instance &instance, QString LayoutDescription::*name)
{
    const auto *about = instance.siblings.isEmpty() ? nullptr : descriptionOf(instance.registry);
    return about && !(about->*name).isEmpty()
           && !Json::valueAt(instance.siblings, about->*name).isEmpty();
}

bool lacksSignOfLife(const Instance &instance)
{
    return hasSiblingField(instance, &LayoutDescription::signOfLife);
}

bool isOwnershipRecord(const PackedInstance &instance)
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    return about && about->dns && !about->dns->ownership.isEmpty()
           && instance.documentView().contains(about->dns->ownership);
}

bool namesRecordType(RegistryId registry, const QString &service)
{
    const LayoutDescription *about = descriptionOf(registry);
    return about && about->dns && about->dns->recordType
           && service.contains(*about->dns->recordType);
}

bool needsLeader(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    return about && !about->leader.isEmpty();
}

bool isLeader(const Instance &instance)
{
    return hasSiblingField(instance, &LayoutDescription::leader);
}

} // namespace EtcdRegistry
