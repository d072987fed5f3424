// SPDX-License-Identifier: MIT
#include "layout/contradiction.h"

#include <QHostAddress>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

/// Host and port, as clients read them from the fields of a document.
struct HostAndPort
{
    QString host;
    int port = -1;
};

/// The address in "10.0.0.1:80", "[::1]:80" or a host alone.
HostAndPort hostAndPortIn(const QString &host)
{
    const QUrl url(u"http://"_s + host, QUrl::StrictMode);
    return {url.host(), url.port()};
}

bool isBareIpv6(const QString &host)
{
    return QHostAddress(host).protocol() == QAbstractSocket::IPv6Protocol;
}

} // namespace

int defaultPortOf(QStringView protocol)
{
    return protocol == "https"_L1 ? 443 : protocol == "http"_L1 ? 80 : -1;
}

bool contradictsItself(const Instance &instance)
{
    const QUrl url(instance.url);
    const auto isOther = [&](const HostAndPort &address) {
        return (!address.host.isEmpty() && address.host.compare(url.host(), Qt::CaseInsensitive))
               || (address.port > 0 && address.port != url.port(defaultPortOf(url.scheme())));
    };
    const HostAndPort host = hostAndPortIn(instance.host);
    const HostAndPort hostname{
        isBareIpv6(instance.hostname) ? instance.hostname : hostAndPortIn(instance.hostname).host,
        instance.port.toInt()};
    return isOther(host) || isOther(hostname);
}

} // namespace EtcdRegistry
