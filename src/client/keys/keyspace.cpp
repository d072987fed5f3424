// SPDX-License-Identifier: MIT
#include "keys/keyspace.h"

#include <QVersionNumber>

namespace EtcdRegistry {

static ConnectionString withoutRegistry(ConnectionString text, Api api)
{
    text.api = api;
    text.layout = ConnectionString().layout;
    text.root.clear();
    text.nameSpace.clear();
    return text;
}

Keyspace::Keyspace(Api api, Connection &first)
    : m_connection(withoutRegistry(first.text(), api), first)
    , m_api(api)
{}

QFuture<Result<Swapped>> Keyspace::swap(const Swap &swap)
{
    return write<Swapped>([this, swap] { return m_connection.store().swap(swap); });
}

QFuture<Result<bool>> Keyspace::remove(const Entry &seen)
{
    return write<bool>([this, seen] {
        return m_connection.store().remove(seen)
               | then(&m_connection, [](const Result<std::optional<Entry>> &deleted) {
                     return deleted ? Result<bool>(deleted->has_value()) : deleted.error();
                 });
    });
}

QString childDirectory(const QString &prefix, const QString &key)
{
    return key.first(key.indexOf(u'/', std::max<qsizetype>(prefix.size(), 1)) + 1);
}

KeyPager::Mode modeWithLeases(const QString &version)
{
    const auto number = QVersionNumber::fromString(version);
    return number.segmentCount() > 1 && number < QVersionNumber(3, 7) ? KeyPager::Mode::Keys
                                                                      : KeyPager::Mode::Values;
}

} // namespace EtcdRegistry
