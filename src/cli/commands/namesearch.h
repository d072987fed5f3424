// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/registrysearch.h"
#include "cli/options/selection.h"
#include "cluster/servicescan.h"

namespace EtcdRegistry::Cli {

/// Looks for NAME beyond the connection's own registry and namespace. It reads the key prefixes
/// that NAME may stand for and a bounded number of other keys, never a whole registry. Main thread;
/// the client must outlive it.
class NameSearch : public QObject
{
    Q_OBJECT
public:
    NameSearch(Registry &client, Options options);

    QFuture<FoundRegistries> registries() const { return m_registries; }
    const NameContext &context() const { return m_options.context; } ///< after registries()
    /// The instances that NAME selects, sorted. Fails if a registry could not be found or read, and
    /// so may have more.
    QFuture<Result<QList<Instance>>> instances();
    QFuture<NearMisses> nearMisses(); ///< searches only once

private:
    QList<RegistryId> withOwn(const QList<FoundRegistry> &found) const;
    QList<ServiceId> readingsIn(RegistryId registry) const;
    QFuture<Result<QList<Instance>>> list(const QList<ServiceId> &services);
    QFuture<ServiceScan> servicesOfRegistry(RegistryId registry, const FoundRegistries &found);
    QFuture<NearMisses> scan(const FoundRegistries &found);
    bool isReachedByPath(const ServiceId &id) const; ///< with the same options
    QFuture<NearMisses> confirm(const QList<ServiceId> &candidates, const FoundRegistries &found,
                                NearMisses misses, bool isComplete);

    Registry &m_client;
    Options m_options;
    RegistrySearch m_search;
    QFuture<FoundRegistries> m_registries;
    std::optional<QFuture<NearMisses>> m_nearMisses;
};

} // namespace EtcdRegistry::Cli
