// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"
#include "cluster/node.h"
#include "model/sharing/segmentchain.h"

namespace EtcdRegistry {

/// The requests with which a shared history is read and written. They use v3, whatever the
/// connection's store. Lives in the thread of `first`, which must outlive it.
class SharedKeys : public QObject
{
public:
    enum class Access : quint8 { Read, Write };
    static constexpr qsizetype maxKeys = 10'000;
    static constexpr qint64 maxFetchedBytes = 24 << 20;

    SharedKeys(Connection &first, Access access);

    static QString lockKey();

    /// The keys of the segments that the user may read, sorted, without values. `registries` are
    /// tried if etcd does not report the user's permissions.
    QFuture<Result<QList<Entry>>> list(const QList<RegistryId> &registries = {});
    /// Those that still exist, the last first, until they exceed maxFetchedBytes.
    QFuture<Result<QList<Entry>>> fetch(const QStringList &keys);
    quint64 clusterId(); ///< 0: not known

    // These need a list() that has succeeded.
    Store &store() { return m_connection.store(); }
    QFuture<Result<qint64>> compaction(); ///< the oldest revision that etcd has
    /// Whether the keys with this prefix need a login in v2, while v3 needs none.
    QFuture<Result<bool>> wouldExpose(const QString &prefix);
    /// In transactions that need the lock as it was read, and the anchor, if that is not empty.
    /// Conflict: one of them has gone. After any error, a part may have been written.
    QFuture<Result<void>> write(SharedWrite write, const Entry &lock, const QString &anchor);

private:
    QFuture<Result<QList<Entry>>> listRanges(const QList<KeyRange> &ranges);
    QFuture<Result<QList<Entry>>> fetchRest(QStringList keys, QList<Entry> fetched, qint64 bytes);
    QFuture<Result<bool>> needsLoginInV2(const QString &prefix);

    Connection m_connection;
};

/// Whether the user, or the lack of one, is the reason.
bool isAccessError(const Error &error);

/// How far etcd's clock is ahead of this machine's, in ms. It stays `known` unless the nodes show
/// a difference of seconds.
qint64 clockAheadOf(const QList<Node> &nodes, qint64 known);

} // namespace EtcdRegistry
