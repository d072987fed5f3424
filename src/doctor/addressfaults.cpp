// SPDX-License-Identifier: MIT
#include "doctor/addressfaults.h"

#include "base/address.h"
#include "layout/contradiction.h"
#include "layout/usability.h"
#include "model/base/thismachine.h"

#include <QHostAddress>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

/// True if an IPv6 address lacks the brackets that separate it from the port.
bool lacksBrackets(const Instance &instance)
{
    const auto lacks = [](const QString &authority) {
        return !authority.startsWith(u'[') && authority.count(u':') > 1;
    };
    const QString authority =
        instance.url.section(u"://"_s, 1, 1).section(u'/', 0, 0).section(u'@', -1);
    return lacks(instance.host) || lacks(authority);
}

AddressFaults::Host kindOfHost(const QString &name)
{
    using enum AddressFaults::Host;
    const QHostAddress address(name);
    if (name.isEmpty() || isWildcardHost(name))
        return None;
    if (isLoopbackHost(name))
        return Loopback;
    if (address.isLinkLocal())
        return LinkLocal;
    static const QHostAddress bridge(u"172.17.0.0"_s);
    if (address.isInSubnet(bridge, 16))
        return DockerBridge;
    return address.isInSubnet(bridge, 12) ? NearBridge : Remote;
}

bool isNoUrl(const Instance &instance)
{
    const QUrl url(instance.url, QUrl::StrictMode);
    return !url.isValid() || url.scheme().isEmpty() || url.host().isEmpty();
}

/// Usable, although QUrl finds no host and port in it: a socket's, or one such as jdbc:mysql://db.
bool isSpecialUrl(const QString &url)
{
    const Address address = Address::split(url);
    return (address.host.isEmpty() || address.protocol.contains(u':')) && isUsableUrl(url);
}

QString hostOf(const Instance &instance)
{
    QString host = QUrl(instance.url).host();
    if (host.isEmpty() && isSpecialUrl(instance.url))
        host = withoutBrackets(Address::split(instance.url).host);
    return host.isEmpty() ? QString(instance.hostname).remove(u'[').remove(u']') : host;
}

} // namespace

AddressFaults AddressFaults::of(const Instance &instance, bool needsUrl)
{
    AddressFaults faults;
    const QString name = hostOf(instance);
    faults.host = kindOfHost(name);
    faults.isLocal = faults.host <= Host::Loopback || isThisMachine(name);
    const bool isDocument = instance.problem == Instance::Problem::None
                            || instance.problem == Instance::Problem::KeyMismatch;
    if (isDocument && !instance.isDrained && !hasUsableAddress(instance))
        faults.form = isWildcardHost(name) ? Form::Wildcard : Form::Undialable;
    if (!needsUrl || !isDocument)
        return faults;
    if (isWildcardHost(name) || isWildcardHost(instance.hostname))
        faults.form = Form::Wildcard;
    else if (lacksBrackets(instance))
        faults.form = Form::NoBrackets;
    else if (isNoUrl(instance))
        faults.form = isSpecialUrl(instance.url) ? faults.form : Form::InvalidUrl;
    else if (contradictsItself(instance))
        faults.form = Form::Contradictory;
    else if (instance.port.isEmpty() && QUrl(instance.url).port() < 0)
        faults.form = Form::NoPort;
    return faults;
}

size_t AddressFaults::cacheKey(const PackedInstance &instance)
{
    return qHashMulti(0, instance.url(), instance.host(), instance.hostname(), instance.port(),
                      int(instance.problem), instance.isDrained);
}

} // namespace EtcdRegistry
