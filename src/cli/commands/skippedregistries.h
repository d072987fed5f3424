// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/detectionv2.h"
#include "cluster/detectionv3.h"
#include "registryaccess.h"

namespace EtcdRegistry::Cli {

/// A faster reportSkipped() for a listing of the native registry. It searches outside services/
/// while etcd prepares that listing, and takes the keys inside from the listing itself. Errors are
/// ignored. Main thread; the registry must outlive it.
class SkippedRegistries : public QObject
{
public:
    explicit SkippedRegistries(Registry &native); ///< starts the search

    RegistryAccess::InspectPage inspector() const; ///< for the listing
    /// Once, after the listing: prints what is found within two seconds, then calls `next`.
    void report(const std::function<void()> &next);

private:
    void search();
    QFuture<void> add(QList<FoundRegistry> found);

    Connection &m_connection;
    std::optional<DetectionV2> m_v2;
    std::optional<DetectionV3> m_v3;
    std::shared_ptr<QMap<QString, Entry>> m_strays; ///< listed keys that do not look native
    QList<QFuture<void>> m_searches;
    QMap<RegistryId, FoundRegistry> m_found;
    bool m_isReported = false;
};

} // namespace EtcdRegistry::Cli
