// SPDX-License-Identifier: MIT
#pragma once

#include "base/bootclock.h"
#include "cluster/keyscope.h"
#include "cluster/pastbudget.h"
#include "live/replaylane.h"

#include <vector>

namespace EtcdRegistry {

/// Reads the past of a v3 registry, as far as etcd has not compacted it. Lives in the thread that
/// made it; deleting it cancels its requests.
class Replay : public QObject
{
    Q_OBJECT

public:
    struct Page
    {
        QList<Event> events{};      ///< by revision
        qint64 revision = 0;        ///< all events up to this one have been delivered
        bool isUnconfirmed = false; ///< some may be missing, here and in later pages
    };

    /// Shares sockets and credentials with `first`, which must outlive it.
    Replay(Connection &first, KeyScope &scope);

    /// Makes later calls read the ranges in which a rootless registry had keys at this revision
    /// too.
    QFuture<Result<void>> locateAt(qint64 revision);
    /// The same for the first of these revisions, and for as many more as maxPastSurveyCost allows.
    QFuture<Result<void>> locateAtSamples(QList<qint64> revisions);
    QFuture<Result<QList<Entry>>> list(qint64 revision);
    QFuture<Result<QList<Entry>>> get(const QString &key, qint64 revision); ///< at most one
    /// A revision after `from`, up to `to`, at which the last key with the prefix was deleted.
    /// There must be one at `from`. If there are still keys at `to`, the result is `to`.
    QFuture<Result<qint64>> findDisappearance(const QString &prefix, qint64 from, qint64 to);

    /// Waits until no other Replay of the connection has its turn, and estimates the backlog unless
    /// it has done so within `maxAge`. It ends a running replay. This one keeps the turn until it
    /// is deleted, or only has to confirm that no event is left.
    QFuture<Result<Backlog>> prepare(std::chrono::milliseconds maxAge);
    /// After prepare(): selects the events after revision `from`, up to `to`. `anchor`: see
    /// ReplayLane. False: etcd has compacted some, or would scan more than `maxBytes` for them.
    [[nodiscard]] bool seek(qint64 from, qint64 to, qint64 anchor, qint64 maxBytes);
    /// One call at a time, until the page's revision is `to`. After an error, prepare() again.
    QFuture<Result<Page>> next();

private:
    void deliver();

    Connection m_connection;
    QPointer<KeyScope> m_scope;
    QList<KeyRange> m_ranges;
    bool m_isLocated = false;
    PastBudget::Turn m_turn;
    QFuture<void> m_earlierTurns;
    Backlog m_backlog;
    BootClock::time_point m_estimated;
    std::vector<std::unique_ptr<ReplayLane>> m_lanes; ///< one scan by etcd serves all of them
    std::optional<Error> m_error;                     ///< why a lane has stopped
    std::optional<QPromise<Result<Page>>> m_promise;
    qint64 m_delivered = 0;
    QList<QUrl> m_failedNodes;
};

} // namespace EtcdRegistry
