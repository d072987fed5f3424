// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"
#include "etcd/watch.h"

#include <vector>

namespace EtcdRegistry {

/// Reads the past of some v3 keys, as far as etcd has not compacted it. Lives in the thread that
/// made it; deleting it cancels its requests.
class Replay : public QObject
{
    Q_OBJECT
public:
    struct Page
    {
        QList<Event> events{};      ///< by revision
        qint64 revision = 0;        ///< all events up to this one have been delivered
        qint64 compactRevision = 0; ///< positive: nothing was read, as etcd has nothing before it
    };

    /// Shares sockets and credentials with `first`, which must outlive it.
    Replay(Connection &first, QList<KeyRange> ranges);

    QFuture<Result<QList<Entry>>> list(qint64 revision);
    QFuture<Result<QList<Entry>>> get(const QString &key, qint64 revision); ///< at most one

    /// Selects the events after revision `from`, up to `to`. `anchor` is the revision of a known
    /// event at or before `from`, or 0. It saves waiting for events where there are none.
    void seek(qint64 from, qint64 to, qint64 anchor = 0);
    /// One call at a time, until the page's revision is `to`. After an error it can be called
    /// again.
    QFuture<Result<Page>> next();

private:
    struct Lane
    {
        KeyRange range;
        qint64 reached = 0;
        qint64 anchor = 0;
        qint64 stride = 0; ///< revisions that one response covers; 0: not known yet
        QList<Event> events{};
    };

    QFuture<Result<QList<Entry>>> read(QList<KeyRange> ranges, qint64 revision, QList<Entry> done);
    QFuture<Result<Page>> firstResponse(const KeyRange &range, qint64 start);
    QFuture<Result<Page>> advance(Lane &lane);
    Page takePage();

    Connection m_connection;
    const QList<KeyRange> m_ranges;
    std::vector<Lane> m_lanes;
    qint64 m_to = 0;
    qsizetype m_failures = 0; ///< each one moves on to the next node
};

} // namespace EtcdRegistry
