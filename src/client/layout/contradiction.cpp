// SPDX-License-Identifier: MIT
#include "layout/contradiction.h"

#include "base/address.h"
#include "layout/layout.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

int defaultPortOf(QStringView protocol)
{
    return protocol == "https"_L1 ? 443 : protocol == "http"_L1 ? 80 : -1;
}

bool contradictsItself(const Instance &instance)
{
    const QUrl url(instance.url);
    const auto isOther = [&](const QString &host, const QString &port) {
        // QUrl writes each host in one way.
        const QString canonical =
            QUrl("//"_L1 + Layout::addressOf(host, {}), QUrl::StrictMode).host();
        return (!canonical.isEmpty() && canonical.compare(url.host(), Qt::CaseInsensitive) != 0)
               || (port.toInt() > 0 && port.toInt() != url.port(defaultPortOf(url.scheme())));
    };
    const Address host = Address::split(instance.host);
    return isOther(host.host, host.port)
           || isOther(Address::split(instance.hostname).host, instance.port);
}

} // namespace EtcdRegistry
