// SPDX-License-Identifier: MIT
#include "layout/serviceaddress.h"

#include "base/address.h"
#include "base/json.h"
#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "layout/layouts.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

/// Empty for the values that the npm package takes for a missing field.
QString addressField(const Service &service, QStringView name)
{
    const QByteArrayView value = Json::valueAt(service.document, name);
    const bool isMissing = value.isNull() || value == "null" || value == "false" || value == "0";
    return isMissing ? QString() : Json::text(value);
}

/// Splits an address that is only a protocol, a host and a port.
class AddressSplitter
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ServiceAddress)
public:
    AddressSplitter(Service &service, bool isNative)
        : m_service(service)
        , m_isNative(isNative)
        , m_hostname(service.hostname.isEmpty() ? addressField(service, u"hostname")
                                                : service.hostname)
        , m_port(service.port == 0 ? addressField(service, u"port") : QString::number(service.port))
        , m_protocol(service.protocol.isEmpty() ? addressField(service, u"protocol")
                                                : service.protocol)
    {}

    const QString &hostname() const { return m_hostname; }

    /// Returns the part that is not plain, and then leaves the service as it is; empty: none.
    QString split()
    {
        if (!m_port.isEmpty() && !isValidPort(m_port))
            return invalidPort(m_port);
        if (!m_protocol.isEmpty() && !isValidProtocol(m_protocol))
            return invalidProtocol(m_protocol);
        return m_hostname.isEmpty() ? QString() : readHostname(Address::split(m_hostname));
    }

private:
    static QString invalidPort(const QString &port)
    {
        return tr("Invalid port \"%1\": use a number from 1 to 65535.").arg(quotable(port, 40));
    }

    static QString invalidProtocol(const QString &protocol)
    {
        return tr("Invalid protocol \"%1\": use a name such as http, https or grpc.")
            .arg(quotable(protocol, 40));
    }

    QString readHostname(const Address &address)
    {
        if (!address.user.isNull() || (!address.path.isNull() && address.path != u'/'))
            return m_isNative ? tr("This host name gives no usable URL. Give the host and port "
                                   "alone, or put the whole URL in the field url.")
                              : tr("This host name gives no usable URL. Give the host and port "
                                   "alone.");
        const bool lacksBrackets = address.host.contains(u':') && !address.host.startsWith(u'[');
        if (!isValidHost(address.host) || (lacksBrackets && !address.isHostOnly()))
            return tr("Invalid host \"%1\": use a host name, an IPv4 address or an IPv6 address in "
                      "brackets.")
                .arg(quotable(m_hostname, 100));
        if (!address.port.isNull() && !isValidPort(address.port))
            return invalidPort(address.port);
        if (!address.protocol.isNull() && !isValidProtocol(address.protocol))
            return invalidProtocol(address.protocol);
        if (!address.port.isNull() && !m_port.isEmpty() && address.port != m_port)
            return tr("The host name has the port %1, but the port is %2. Give only one of them.")
                .arg(address.port, m_port);
        if (!address.protocol.isNull() && !m_protocol.isEmpty()
            && address.protocol.compare(m_protocol, Qt::CaseInsensitive) != 0)
            return tr("The host name has the protocol %1, but the protocol is %2. Give only one of "
                      "them.")
                .arg(address.protocol, m_protocol);
        if (!address.isHostOnly())
            m_service.hostname = address.host;
        if (!address.port.isNull())
            m_service.port = address.port.toInt();
        if (!address.protocol.isNull())
            m_service.protocol = address.protocol.toLower();
        return {};
    }

    Service &m_service;
    bool m_isNative;
    const QString m_hostname;
    const QString m_port;
    const QString m_protocol;
};

bool isNative(const Layout &layout)
{
    return !descriptionOf(layout.id(Api::V3));
}

/// Whether clients would read a URL that they can dial, or that the user has written out.
bool givesUsableUrl(Service service, const Layout &layout)
{
    if (isNative(layout) && !addressField(service, u"url").isEmpty())
        return true;
    if (service.name.isEmpty()) // that is reported by itself
        service.name = u"a"_s;
    const Result<Layout::Record> record = layout.encode(service);
    if (!record)
        return false;
    const QString url =
        layout.decode({.key = record->key, .value = record->value}, Api::V3, {}).url;
    if (url.contains("://"_L1))
        return isUsableUrl(url);
    return Address::split(url).path.isNull() && isUsableUrl("tcp://"_L1 + url);
}

} // namespace

Result<Service> withCheckedAddress(Service service, const Layout &layout)
{
    if (service.restores || !service.key.isEmpty())
        return service;
    AddressSplitter splitter(service, isNative(layout));
    const QString fault = splitter.split();
    if (fault.isEmpty() || givesUsableUrl(service, layout))
        return service;
    if (const QString trimmed = splitter.hostname().trimmed();
        !trimmed.isEmpty() && trimmed != splitter.hostname()) {
        service.hostname = trimmed;
        return withCheckedAddress(service, layout);
    }
    return Error{.code = Error::Code::InvalidArgument, .detail = fault};
}

} // namespace EtcdRegistry
