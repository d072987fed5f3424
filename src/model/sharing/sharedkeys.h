// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"
#include "cluster/node.h"
#include "model/sharing/segmentchain.h"

namespace EtcdRegistry {

/// The keys below sharedHistoryPrefix that a user may read, sorted and without values.
struct SharedListing
{
    QList<Entry> segments{};
    QList<Entry> answers{};   ///< and test marks
    QList<KeyRange> ranges{}; ///< that etcd has allowed
    QStringList truncated{};  ///< the prefixes that have more than SharedKeys::maxKeys

    bool hasHistoryOf(RegistryId registry) const;
    QMap<RegistryId, QStringList> segmentKeys() const;
};

/// The requests with which a shared history is read and written. They use v3, whatever the
/// connection's store. Lives in the thread of `first`, which must outlive it.
class SharedKeys : public QObject
{
public:
    enum class Access : quint8 { Read, Write };
    static constexpr qsizetype maxKeys = 10'000;          ///< of one registry, or of all answers
    static constexpr qint64 maxFetchedBytes = 24 << 20;   ///< of one registry
    static constexpr qsizetype maxRequestBytes = 1 << 20; ///< etcd's default limit is 1.5 MiB

    SharedKeys(Connection &first, Access access);

    static QString lockKey();

    /// `registries` are tried if etcd does not report the user's permissions.
    QFuture<Result<SharedListing>> list(const QList<RegistryId> &registries = {});
    QFuture<Result<std::optional<Entry>>> find(const QString &key);

    /// The segments that still exist. Those of one registry end once they exceed maxFetchedBytes,
    /// and all once they exceed maxRegistryBudgets times that. Small registries come first.
    QFuture<Result<QList<Entry>>> fetch(const QStringList &keys);

    /// The `wanted` ones of the listed answers, and perhaps others between them.
    QFuture<Result<QList<Entry>>> fetchAnswers(const QList<Entry> &listed,
                                               const QSet<QString> &wanted);

    quint64 clusterId(); ///< 0: not known

    // These need a list() or find() that has succeeded.
    Store &store() { return m_connection.store(); }
    QFuture<Result<qint64>> compaction(); ///< the oldest revision that etcd has
    /// Whether the keys with this prefix need a login in v2, while v3 needs none.
    QFuture<Result<bool>> wouldExpose(const QString &prefix);
    /// In transactions that need the lock as it was read, and the anchor, if that is not empty.
    /// Conflict: one of them has gone. After any error, a part may have been written.
    QFuture<Result<void>> write(SharedWrite write, const Entry &lock, const QString &anchor,
                                qsizetype requestBytes);

private:
    struct Fetch;

    QFuture<Result<SharedListing>> listRanges(const QList<KeyRange> &ranges);
    QFuture<Result<SharedListing>> listRest(const KeyRange &range, SharedListing listed,
                                            int pagesLeft);
    QFuture<Result<QList<Entry>>> fetchRest(const std::shared_ptr<Fetch> &fetch);
    QFuture<Result<bool>> needsLoginInV2(const QString &prefix);

    Connection m_connection;
};

/// The registries whose segments exceed SharedKeys::maxFetchedBytes.
QSet<RegistryId> oversizedIn(const QList<Entry> &segments);

Error sharingProblem(const QString &sentences); ///< its message() is exactly these

/// Whether the user, or the lack of one, is the reason.
bool isAccessError(const Error &error);

bool hasClock(const QList<Node> &nodes); ///< whether one has reported its time

/// How far etcd's clock is ahead of this machine's, in ms. It stays `known` unless the nodes show
/// a difference of seconds.
qint64 clockAheadOf(const QList<Node> &nodes, qint64 known);

} // namespace EtcdRegistry
