// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/gapsampler.h"

#include <QElapsedTimer>

namespace EtcdRegistry {

/// Fills the gaps in the history of one v3 source from etcd, the latest first. What the PastBudget
/// does not allow to replay is sampled, and stays a gap. Lives in the thread of its Replay; the
/// store must outlive it.
class Backfill : public QObject
{
    Q_OBJECT
public:
    /// Beyond this, the listing that a replay has to start from would cost too much.
    static constexpr qsizetype maxInstances = 200'000;
    static constexpr qint64 maxEventsPerSecond = 50'000;

    /// `approvedBytes`: the backlog up to which the user has agreed to a full replay; 0: to none.
    Backfill(HistoryStore &store, HistorySource source, std::unique_ptr<Replay> replay,
             qsizetype instances, qint64 approvedBytes);

    void start();
    /// After finished(): the backlog of a full replay; 0: it would add nothing.
    qint64 skippedBytes() const { return m_skippedBytes; }

Q_SIGNALS:
    void progressed();
    void finished(const QString &error); ///< empty: no gap is left that could be filled

private:
    using Outcome = HistoryStore::Outcome;

    struct Gaps
    {
        std::optional<RevisionGap> pending; ///< the latest
        qint64 lastEvent = 0;               ///< before that
        QList<RevisionGap> skipped;         ///< those that a full replay could fill
    };

    void choose(const Gaps &gaps, const Backlog &backlog);
    void fill(const RevisionGap &gap, qint64 lastEvent, const Backlog &backlog);
    void sample(qint64 first, qint64 last);
    bool isWritten(Outcome outcome);
    void readPage();
    void takePage(const Replay::Page &page);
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
    qint64 m_approvedBytes;
    qint64 m_skippedBytes = 0;
    bool m_isFull = false; ///< the current replay is the approved one
    qint64 m_locatedAt = 0;
    std::unique_ptr<GapSampler> m_sampler;
    QFuture<Outcome> m_writing; ///< the previous page, while the next one is read
    QElapsedTimer m_pageTime;
    int m_failures = 0;
};

} // namespace EtcdRegistry
