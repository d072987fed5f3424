// SPDX-License-Identifier: MIT
#include "layout/usability.h"

#include "base/address.h"
#include "base/jsonpath.h"
#include "layout/entryreader.h"
#include "layout/layout.h"
#include "layout/layouts.h"
#include "layout/semantics.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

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

bool hasUnusableEndpoint(const PackedInstance &instance)
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (!hasUsableAddress(instance))
        return true;
    if (!about || !about->needsAddress || (about->endpoints.field < 0 && about->endpoints.part < 0))
        return false;
    // Few instances have any of these, which spares decoding the rest of a large registry.
    static constexpr std::array signs{"0.0.0.0", "::", ":0", "/:", ",:"};
    const QByteArray text =
        about->endpoints.part < 0 ? instance.document() : instance.key().toUtf8();
    return std::ranges::any_of(signs, [&](const char *sign) { return text.contains(sign); })
           && !std::ranges::all_of(endpointsOf(instance), isDialable);
}

bool hasIgnoredKey(const PackedInstance &instance)
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    return about && !about->allowsLeadingSlash && instance.key().startsWith(u'/');
}

static bool speaks(const QUrl &url, const QString &protocol)
{
    const QString scheme = url.scheme();
    return scheme == protocol || (protocol == "http"_L1 && scheme == "https"_L1)
           || (protocol == "grpc"_L1 // "tri" is Dubbo's Triple
               && (scheme.startsWith("grpc"_L1) || scheme == "tri"_L1));
}

/// `withHttpField`: the address in the layout's `http` field comes first.
static QList<QUrl> usableEndpoints(const Instance &instance, bool withHttpField)
{
    QStringList all = endpointsOf(instance) << instance.host;
    if (const LayoutDescription *about = descriptionOf(instance.registry);
        about && withHttpField && instance.problem == Instance::Problem::None
        && (about->http.field >= 0 || about->http.part >= 0 || !about->http.constant.isEmpty())) {
        const QString http = EntryReader(*about, instance).text(about->http);
        bool isPort = false;
        http.toLongLong(&isPort);
        const QString address = isPort ? Layout::addressOf(instance.hostname, http) : http;
        all.prepend(address.contains("://"_L1) ? address : "http://"_L1 + address);
    }
    QList<QUrl> urls;
    for (const QString &each : std::as_const(all)) {
        QUrl url(each.contains("://"_L1) ? each : "//"_L1 + each);
        if (!url.isValid() || url.host().isEmpty() || !isDialable(each))
            continue;
        if (speaks(url, u"http"_s))
            url.setPort(url.port(url.scheme() == "http"_L1 ? 80 : 443));
        urls += url;
    }
    return urls;
}

static std::optional<QUrl> firstSpeaking(const QList<QUrl> &urls, const QString &protocol)
{
    const auto found =
        std::ranges::find_if(urls, [&](const QUrl &url) { return speaks(url, protocol); });
    return found == urls.end() ? std::nullopt : std::optional(*found);
}

QUrl endpointFor(const Instance &instance, EndpointKind kind)
{
    const QList<QUrl> urls = usableEndpoints(instance, kind == EndpointKind::Http);
    if (kind == EndpointKind::First)
        return urls.value(0);
    return firstSpeaking(urls, kind == EndpointKind::Http ? u"http"_s : u"grpc"_s)
        .value_or(urls.value(0));
}

QUrl Instance::endpoint(QAnyStringView protocol) const
{
    const QString name = protocol.toString().toLower();
    if (name.isEmpty())
        return {};
    return firstSpeaking(usableEndpoints(*this, name.startsWith("http"_L1)), name).value_or(QUrl());
}

SelfReport selfReportOf(const PackedInstance &instance)
{
    const auto *about = instance.isDrained ? descriptionOf(instance.registry) : nullptr;
    if (!about || about->failed.size() + about->busy.size() + about->stopped.size() == 0)
        return SelfReport::None;
    const Instance unpacked = instance;
    const EntryReader reader(*about, unpacked);
    return !reader.reasons(about->failed).isEmpty()    ? SelfReport::Failed
           : !reader.reasons(about->busy).isEmpty()    ? SelfReport::Busy
           : !reader.reasons(about->stopped).isEmpty() ? SelfReport::Stopped
                                                       : SelfReport::None;
}

bool isExpectedToEnd(const PackedInstance &instance)
{
    if (!instance.isDrained)
        return false;
    const LayoutDescription *about = descriptionOf(instance.registry);
    const bool announcesStops = about && !about->stopped.isEmpty();
    return selfReportOf(instance) == (announcesStops ? SelfReport::Stopped : SelfReport::None);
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
