// SPDX-License-Identifier: MIT
#pragma once

#include "base/waiters.h"
#include "cluster/detectionv3.h"

namespace EtcdRegistry {

/// Looks for a service in the v3 registries of other frameworks, for resolvers that name no layout
/// and find nothing. However many ask, it searches the store at most once in `cacheTime`. The
/// connection must outlive it.
class LayoutHint : public QObject
{
public:
    static constexpr std::chrono::seconds cacheTime{60};

    explicit LayoutHint(Connection &first);

    /// How long a caller waits before registryWith(), so that etcd gets ten lookups a second.
    std::chrono::milliseconds reserveTurn();
    /// No value: none has the service, or that was not found out.
    QFuture<std::optional<FoundRegistry>> registryWith(const QString &service);

private:
    QFuture<QList<FoundRegistry>> registries();
    QFuture<bool> has(const FoundRegistry &registry, const QString &service);

    Connection m_connection;
    std::unique_ptr<DetectionV3> m_detection;
    Waiters<QList<FoundRegistry>> m_waiters;
    QList<FoundRegistry> m_registries;
    QDeadlineTimer m_cached{0};
    QDeadlineTimer m_nextTurn{0};
};

} // namespace EtcdRegistry
