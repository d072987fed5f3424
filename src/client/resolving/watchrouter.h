// SPDX-License-Identifier: MIT
#pragma once

#include "resolving/prefixwatch.h"

namespace EtcdRegistry {

class ResolverConnection;
class ServiceWatch;

/// Decides which PrefixWatch serves each service of one registry. A few services have a watch each.
/// More share one of the whole registry, except for those that it does not cover, and unless the
/// layout has no root: that would watch other programs' keys too.
class WatchRouter : public QObject
{
public:
    /// The connection must outlive the router.
    WatchRouter(ResolverConnection &connection, ConnectionString registry);

    /// From the event loop, calls ServiceWatch::follow() with the right watch, now and later.
    void add(ServiceWatch &service);
    void remove(ServiceWatch &service);

private:
    void route();
    void updateWholeWatch(qsizetype prefixCount);

    ResolverConnection &m_connection;
    const ConnectionString m_registry;
    QSet<ServiceWatch *> m_services;
    std::optional<Api> m_api; ///< of the watches
    std::shared_ptr<PrefixWatch> m_whole;
    QHash<QString, std::weak_ptr<PrefixWatch>> m_narrow; ///< by prefix
    QTimer m_timer;
};

} // namespace EtcdRegistry
