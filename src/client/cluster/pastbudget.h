// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/node.h"
#include "etcd/storev3.h"

#include <QDeadlineTimer>

namespace EtcdRegistry {

/// What etcd has to scan for a watch that starts in the past. An estimate; any thread.
struct Backlog
{
    qint64 revision = 0;            ///< the store's current one
    qint64 oldest = 1;              ///< that is not compacted
    qint64 bytesPerRevision = 2000; ///< this default applies where the database size is unknown
    QUrl node{};                    ///< to watch on: a follower if one was found

    qint64 bytesAfter(qint64 from) const
    {
        return (revision - std::max(from, oldest)) * bytesPerRevision;
    }
    /// The earliest revision whose bytesAfter() are at most these.
    qint64 reach(qint64 bytes) const
    {
        return std::max(oldest, revision - bytes / bytesPerRevision);
    }
};

/// Decides whether a v3 watch may start in the past. For such a watch etcd decodes every later
/// revision, whatever its key, under a lock that all writes and lease renewals need. One for each
/// connection; it lives in the thread of the store, which must outlive it.
class PastBudget : public QObject
{
public:
    static constexpr qint64 maxReplayBytes = 50'000'000; ///< about 100 ms of etcd's time
    /// Less, because live views do not wait for their turn. They can list instead.
    static constexpr qint64 maxResumeBytes = maxReplayBytes / 10;
    /// A watch from this revision delivers nothing, and only reports the current one.
    static constexpr qint64 farFuture = qint64(1) << 53;

    /// The right to replay, until the last copy is destroyed.
    using Turn = std::shared_ptr<QPromise<void>>;

    explicit PastBudget(StoreV3 &store);

    /// Joins the queue of replays. The future finishes when all earlier turns have ended.
    std::pair<Turn, QFuture<void>> queue();
    /// Only Backlog::revision and Backlog::oldest. key: any that the user may read.
    QFuture<Result<Backlog>> keptRevisions(const QByteArray &key);
    /// The same with the size. nodes: those to choose from, the preferred one first.
    QFuture<Result<Backlog>> estimate(const QByteArray &key, const QList<QUrl> &nodes);
    /// Whether a live view that knows revision `known` may catch up with a node that is at
    /// `current`.
    QFuture<bool> mayResume(const QByteArray &key, const QUrl &node, qint64 known, qint64 current);

private:
    QFuture<Result<Backlog>> findCompaction(const KeyRange &key, const QUrl &node);
    QFuture<Result<Backlog>> measure(Backlog backlog, QList<QUrl> nodes);
    QFuture<Node> statusOf(const QUrl &endpoint);

    StoreV3 &m_store;
    QList<QFuture<void>> m_turns;
    QHash<QUrl, std::pair<QDeadlineTimer, QFuture<Node>>> m_metrics; ///< each is 100 kB or more
};

} // namespace EtcdRegistry
