// SPDX-License-Identifier: MIT
#include "gui/window/bookmark.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

constexpr auto connectionBookmark = "connection:"_L1;
constexpr auto profileBookmark = "profile:"_L1;
constexpr auto registryBookmark = "registry:"_L1;

static ConnectionString withRegistryOf(const ConnectionString &source, ConnectionString connection)
{
    connection.api = source.api;
    connection.layout = source.layout;
    connection.root = source.root;
    connection.nameSpace = source.nameSpace;
    connection.isNativeOnly = source.isNativeOnly;
    return connection;
}

Bookmark Bookmark::of(const Profile &profile, const ConnectionString &open)
{
    if (profile.name.isEmpty())
        return {.connection = open.toString()};
    const auto saved = ConnectionString::parse(profile.connection);
    if (!saved || withRegistryOf(open, *saved) == *saved)
        return {.profile = profile.name};
    const ConnectionString anywhere{.endpoints = {QUrl(u"http://host:1"_s)}};
    return {profile.name, withRegistryOf(open, anywhere).toString()};
}

Bookmark Bookmark::fromString(const QString &text)
{
    const QString rest = text.section(u':', 1);
    if (text.startsWith(profileBookmark))
        return {.profile = rest};
    if (text.startsWith(registryBookmark))
        return {rest.section(u':', 1),
                QUrl::fromPercentEncoding(rest.section(u':', 0, 0).toUtf8())};
    return {.connection = rest};
}

QString Bookmark::toString() const
{
    if (profile.isEmpty())
        return connection.isEmpty() ? QString() : connectionBookmark + connection;
    if (connection.isEmpty())
        return profileBookmark + profile;
    return registryBookmark + QString::fromLatin1(QUrl::toPercentEncoding(connection)) + u':'
           + profile;
}

Result<ConnectionString> Bookmark::resolve(const QString &saved) const
{
    if (profile.isEmpty() || connection.isEmpty())
        return ConnectionString::parse(profile.isEmpty() ? connection : saved);
    const auto cluster = ConnectionString::parse(saved);
    const auto registry = ConnectionString::parse(connection);
    if (!cluster || !registry)
        return (cluster ? registry : cluster).error();
    return withRegistryOf(*registry, *cluster);
}

} // namespace EtcdRegistry
