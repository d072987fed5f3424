// SPDX-License-Identifier: MIT
#include "base/address.h"

#include <QHostAddress>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

bool isIpv6(const QString &text)
{
    static const QRegularExpression form(uR"(\A[0-9A-Fa-f.]*:[0-9A-Fa-f:.]+(%[\w.-]+)?\z)"_s);
    return text.contains(form) && !QHostAddress(text).isNull();
}

} // namespace

const QRegularExpression &addressPattern()
{
    static const QRegularExpression pattern(
        uR"(\A(?:(?<protocol>[^:/]*(?::[A-Za-z]\w*)*)://)?(?:(?<user>[^/?#]*)@)?(?<host>\[[^\]]*\]|[^/?#]*?))"
        uR"((?::(?<port>[^:/?#]*))?(?<path>[/?#].*)?\z)"_s,
        QRegularExpression::DotMatchesEverythingOption);
    return pattern;
}

Address Address::split(const QString &text)
{
    if (isIpv6(text))
        return {.host = text};
    const QRegularExpressionMatch match = addressPattern().match(text);
    return {match.captured(u"protocol"), match.captured(u"user"), match.captured(u"host"),
            match.captured(u"port"), match.captured(u"path")};
}

bool Address::isHostOnly() const
{
    return protocol.isNull() && user.isNull() && port.isNull() && path.isNull();
}

bool Address::isSplittable() const
{
    return (!protocol.isEmpty() || !port.isEmpty()) && user.isNull()
           && (path.isNull() || path == u'/') && isValidHost(host)
           && (host.startsWith(u'[') || !host.contains(u':'));
}

bool isValidProtocol(const QString &protocol)
{
    static const QRegularExpression scheme(uR"(\A[A-Za-z][\w+.-]*\z)"_s);
    return protocol.contains(scheme);
}

bool isValidHost(const QString &host)
{
    static const QRegularExpression name(
        uR"(\A(\*|[\p{L}\p{M}\p{N}_-]+)(\.[\p{L}\p{M}\p{N}_-]+)*\.?\z)"_s);
    // A longer number may be a container's name.
    static const QRegularExpression numeric(uR"(\A([0-9]{1,5}|[0-9]*\.[0-9.]*)\z)"_s);
    if (const QString bare = withoutBrackets(host); bare.contains(u':'))
        return isIpv6(bare);
    return host.contains(numeric)
               ? host == u'0' || (host.count(u'.') == 3 && !QHostAddress(host).isNull())
               : host.contains(name);
}

bool isValidPort(const QString &port)
{
    static const QRegularExpression digits(uR"(\A[1-9][0-9]{0,4}\z)"_s);
    return port.contains(digits) && port.toInt() <= maxPort;
}

bool isUsableUrl(const QString &url)
{
    static const QRegularExpression blank(uR"([\s\p{C}])"_s);
    static const QRegularExpression digits(uR"(\A[0-9]+\z)"_s);
    const Address address = Address::split(url);
    if (url.contains(blank) || address.user.contains(u'[')
        || !std::ranges::all_of(address.protocol.split(u':'), isValidProtocol))
        return false;
    if (!address.port.isNull()
        && !(address.port.contains(digits) && isValidPort(QString::number(address.port.toInt()))))
        return false;
    const bool isHttp = address.protocol.startsWith("http"_L1, Qt::CaseInsensitive);
    if (address.host.isEmpty()) // a socket's or a file's
        return !isHttp && address.port.isNull() && address.path.size() > 1;
    const auto isHost = [](const QString &host) {
        return isValidHost(host) && (host.startsWith(u'[') || !host.contains(u':'));
    };
    return isHttp ? isHost(address.host) : std::ranges::all_of(address.host.split(u','), isHost);
}

QString withoutBrackets(const QString &host)
{
    return host.startsWith(u'[') && host.endsWith(u']') ? host.sliced(1).chopped(1) : host;
}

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

bool isLoopbackHost(const QString &host)
{
    return host == "localhost"_L1 || host.endsWith(".localhost"_L1)
           || QHostAddress(host).isLoopback();
}

bool isUnixSocket(const QUrl &endpoint)
{
    return endpoint.scheme().startsWith("unix"_L1);
}

bool usesTls(const QUrl &endpoint)
{
    return endpoint.scheme() == "https"_L1 || endpoint.scheme() == "unixs"_L1;
}

QUrl originOf(const QUrl &endpoint)
{
    if (!isUnixSocket(endpoint))
        return endpoint;
    return QUrl(usesTls(endpoint) ? u"https://localhost"_s : u"http://localhost"_s);
}

} // namespace EtcdRegistry
