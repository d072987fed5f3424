// SPDX-License-Identifier: MIT
#include "resolving/watchrouter.h"

#include "layout/layouts.h"
#include "resolving/resolverconnection.h"
#include "resolving/servicewatch.h"

namespace EtcdRegistry {

/// A registry may be far larger than what is needed of it, and in v2 its watch carries everyone's
/// heartbeats. But over HTTP each watch takes a socket.
constexpr qsizetype maxNarrowWatches = 32;

WatchRouter::WatchRouter(ResolverConnection &connection, ConnectionString registry)
    : m_connection(connection)
    , m_registry(std::move(registry))
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &WatchRouter::route);
    connect(&connection, &ResolverConnection::changed, &m_timer, qOverload<>(&QTimer::start));
}

void WatchRouter::add(ServiceWatch &service)
{
    m_services += &service;
    m_timer.start();
}

void WatchRouter::remove(ServiceWatch &service)
{
    m_services -= &service;
    m_timer.start();
}

void WatchRouter::route()
{
    if (!m_connection.api())
        return;
    if (std::exchange(m_api, m_connection.api()) != m_connection.api()) {
        m_whole.reset();
        m_narrow.clear();
    }
    QSet<QString> prefixes;
    for (const ServiceWatch *service : std::as_const(m_services))
        prefixes += service->prefix();
    updateWholeWatch(prefixes.size());
    for (ServiceWatch *service : std::as_const(m_services)) {
        const QString &prefix = service->prefix();
        std::shared_ptr<PrefixWatch> watch =
            m_whole && m_whole->covers(prefix) ? m_whole : m_narrow.value(prefix).lock();
        if (!watch) {
            watch = m_connection.watch(m_registry, service->name());
            m_narrow.insert(prefix, watch);
        }
        service->follow(watch);
    }
    m_narrow.removeIf([](const auto &each) { return each.value().expired(); });
}

/// It stays until half the limit, so that a resolver that comes and goes causes no listings.
void WatchRouter::updateWholeWatch(qsizetype prefixCount)
{
    if (prefixCount <= maxNarrowWatches / 2) {
        m_whole.reset();
    } else if (prefixCount > maxNarrowWatches && !m_whole
               && !KeyScope::isRootless(layoutOf(m_registry).prefix(m_registry.nameSpace))) {
        m_whole = m_connection.watch(m_registry, {});
        connect(m_whole.get(), &PrefixWatch::coverageChanged, &m_timer,
                qOverload<>(&QTimer::start));
    }
    if (m_whole)
        m_whole->sync().scope().setMaxPermittedRanges(prefixCount);
}

} // namespace EtcdRegistry
