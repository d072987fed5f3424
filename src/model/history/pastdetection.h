// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/detectionv3.h"
#include "cluster/pastbudget.h"

namespace EtcdRegistry {

/// Finds the v3 registries that had keys at past revisions, and may have none now. For one run().
/// Lives in the thread of `first`, which must outlive it.
class PastDetection : public QObject
{
public:
    explicit PastDetection(Connection &first);

    /// At one revision or, for 0, at samples back to the compaction: the larger the store, the
    /// fewer.
    QFuture<Result<void>> run(qint64 revision);
    const QList<RegistryId> &found() const { return m_found; }

private:
    QFuture<Result<Backlog>> estimate(const QByteArray &key);
    QFuture<Result<void>> lookNext();

    Connection m_connection;
    DetectionV3 m_detection;
    QList<qint64> m_revisions;
    qint64 m_cost = 0; ///< in keys read
    QList<RegistryId> m_found;
};

} // namespace EtcdRegistry
