// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/storev3.h"
#include "etcd/watch.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace EtcdRegistry {

/// Replays one key range from one node, and finds out when it has all events. Lives in the thread
/// of the store, which must outlive it.
///
/// etcd shows the end of a replay by a response with fewer than 1,000 revisions, but sends nothing
/// if no event is left. Then two things have to confirm the end:
/// - Later watches on the same connection open. That takes the lock under which etcd scans for
///   this one, so its events would have begun to arrive.
/// - The number of keys is the same at other revisions. On the gateway each watch has its own
///   connection, so there it has to be counted at every revision.
///
/// If the counts do not confirm it, events may still be coming, so the lane waits longer.
class ReplayLane : public QObject
{
    Q_OBJECT

public:
    struct Span
    {
        qint64 from = 0;      ///< events after this revision,
        qint64 to = 0;        ///< up to this one
        qint64 anchor = 0;    ///< of a known event up to `from`, which ensures a response; or 0
        bool isPaced = false; ///< the watch ends after each response, or etcd would scan on at once
    };

    ReplayLane(StoreV3 &store, QUrl node, KeyRange range, const Span &span);

    void resume();                                 ///< opens a watch if one is needed
    qint64 reached() const { return m_span.from; } ///< all events up to this revision have arrived
    /// Whether etcd may still scan its past for this lane.
    bool isBehind() const { return m_span.from < m_span.to && (m_span.isPaced || m_barriers == 0); }
    /// The revision after which the events could not be read, or not be shown to be none, although
    /// reached() is at the end.
    std::optional<qint64> unconfirmedFrom() const { return m_unconfirmedFrom; }
    QList<Event> takeUpTo(qint64 revision);

Q_SIGNALS:
    void advanced();
    void caughtUp(); ///< isBehind() has become false without an event
    void failed(const EtcdRegistry::Error &error);

private:
    void take(const QList<Event> &events);
    void checkSilence();
    void passBarrier(qint64 revision);
    void stopConfirming();
    void countAt(qint64 revision, qint64 stride, std::optional<qint64> expected);
    void finish(bool isConfirmed);
    void close();

    StoreV3 &m_store;
    const QUrl m_node;
    const KeyRange m_range;
    Span m_span;
    std::optional<qint64> m_unconfirmedFrom;
    QList<Event> m_events;
    Watch *m_watch = nullptr; ///< a child
    std::unique_ptr<Watch> m_barrier;
    std::unique_ptr<QObject> m_counting; ///< context of countAt()
    qint64 m_openedAt = 0;               ///< the node's revision then; 0: the watch is not open
    int m_barriers = 0;                  ///< that have opened since the last byte
    bool m_isWaiting = false;            ///< for a barrier
    qsizetype m_pendingBytes = 0;
    QDeadlineTimer m_patience;
    QTimer m_timer;
};

} // namespace EtcdRegistry
