// SPDX-License-Identifier: MIT
#pragma once

#include "live/replay.h"
#include "model/history/historystore.h"

#include <QElapsedTimer>

namespace EtcdRegistry {

/// Fills the gaps in the history of one v3 source from etcd, the latest first, and marks those that
/// it can't fill. Lives in the thread of its Replay; the store must outlive it.
class Backfill : public QObject
{
    Q_OBJECT
public:
    static constexpr qint64 firstContactRevisions = 50'000;
    /// etcd scans all later revisions for each response, so older ones cost it too much.
    static constexpr qint64 maxRevisions = 500'000;
    /// Beyond this, the listing that a replay has to start from would cost too much.
    static constexpr qsizetype maxInstances = 200'000;
    static constexpr qint64 maxEventsPerSecond = 50'000;

    Backfill(HistoryStore &store, HistorySource source, std::unique_ptr<Replay> replay,
             qsizetype instances);

    void start();

Q_SIGNALS:
    void progressed();
    void finished(const QString &error); ///< empty: no gap is left that could be filled

private:
    using Outcome = HistoryStore::Outcome;

    void fill(const RevisionGap &gap, qint64 lastEvent, qint64 lastRevision);
    void skipTo(qint64 revision, GapReason reason);
    void readPage();
    void takePage(const Replay::Page &page);
    void writeBaseline(const Replay::Page &page);
    void writePage(const Replay::Page &page);
    void giveUp(GapReason reason);
    void fail(const Error &error);

    HistoryStore &m_store;
    const HistorySource m_source;
    const std::unique_ptr<Replay> m_replay;
    const qsizetype m_instances;
    qint64 m_from = 0; ///< of the next page
    qint64 m_first = 0;
    qint64 m_to = 0;
    std::optional<GapReason> m_skipped; ///< the state at m_from has to be listed first
    QFuture<Outcome> m_writing;         ///< the previous page, while the next one is read
    QElapsedTimer m_pageTime;
    int m_failures = 0;
};

} // namespace EtcdRegistry
