// SPDX-License-Identifier: MIT
#include "live/replaylane.h"

#include "base/continuation.h"
#include "cluster/pastbudget.h"
#include "etcd/rangesv3.h"
#include "http/transport.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;

constexpr qint64 revisionsPerResponse = 1000;
constexpr auto barrierPause = 125ms; ///< etcd serves watches that are behind every 100 ms
constexpr int minBarriers = 2;       ///< before the counts can confirm the end
constexpr int maxBarriers = 5;       ///< before the lane gives up
constexpr auto replayPatience = 30s; ///< without a byte
constexpr qint64 countsWithBarriers = 8;
constexpr qint64 maxCountedRevisions = 500;
constexpr qint64 maxCountedKeys = 5'000'000;
constexpr qint64 maxKeysCountedAtOnce = 50'000;

ReplayLane::ReplayLane(StoreV3 &store, QUrl node, KeyRange range, const Span &span)
    : m_store(store)
    , m_node(std::move(node))
    , m_range(std::move(range))
    , m_span(span)
{
    connect(&m_timer, &QTimer::timeout, this, &ReplayLane::checkSilence);
}

void ReplayLane::resume()
{
    if (m_watch || m_span.from >= m_span.to || !m_events.isEmpty())
        return;
    const qint64 anchor = std::exchange(m_span.anchor, 0);
    m_watch = m_store.watch(m_node, m_range, anchor > 0 ? anchor : m_span.from + 1).release();
    m_watch->setParent(this);
    m_openedAt = 0;
    m_patience.setRemainingTime(m_span.isPaced ? replayPatience
                                               : 2 * m_store.calls().transport().timeout(m_node));
    m_timer.start(barrierPause);
    connect(m_watch, &Watch::opened, this, [this](qint64 revision) {
        m_openedAt = revision;
        m_patience.setRemainingTime(replayPatience);
        m_timer.start();
    });
    connect(m_watch, &Watch::events, this, &ReplayLane::take);
    connect(m_watch, &Watch::ended, this, [this](const WatchEnd &end) {
        close();
        if (end.reason == WatchEnd::Reason::Compacted && end.compactRevision == 0) // too large
            finish(false);
        else
            Q_EMIT failed(end.error);
    });
}

void ReplayLane::stopConfirming()
{
    m_barrier.reset();
    m_counting.reset();
    m_isWaiting = false;
}

void ReplayLane::close()
{
    m_timer.stop();
    stopConfirming();
    m_watch->disconnect(this);
    std::exchange(m_watch, nullptr)->deleteLater();
}

void ReplayLane::take(const QList<Event> &events)
{
    if (events.isEmpty())
        return;
    qint64 revisions = 0;
    qint64 last = 0;
    for (const Event &event : events) {
        revisions += std::exchange(last, event.entry.modRevision) != event.entry.modRevision;
        if (last > m_span.from && last <= m_span.to)
            m_events += event;
    }
    // A node that lags has reached only the revision at which it opened the watch.
    const qint64 complete = revisions < revisionsPerResponse ? std::max(last, m_openedAt) : last;
    m_span.from = std::clamp(complete, m_span.from, m_span.to);
    m_barriers = 0;
    stopConfirming();
    m_timer.start();
    m_patience.setRemainingTime(replayPatience);
    if (m_span.isPaced || m_span.from == m_span.to)
        close();
    Q_EMIT advanced();
}

void ReplayLane::checkSilence()
{
    if (const qsizetype pending = m_watch->pendingBytes();
        std::exchange(m_pendingBytes, pending) != pending) {
        m_counting.reset();
        m_patience.setRemainingTime(replayPatience);
    }
    if (m_counting)
        return;
    if (m_patience.hasExpired()) {
        close();
        Q_EMIT failed({.code = Error::Code::Timeout,
                       .endpoint = m_node.toString(),
                       .detail = tr("the past events did not arrive in time")});
        return;
    }
    if (m_openedAt == 0 || m_pendingBytes > 0 || m_isWaiting)
        return;
    m_isWaiting = true;
    m_barrier = m_store.watch(m_node, m_range, PastBudget::farFuture);
    connect(m_barrier.get(), &Watch::opened, this, &ReplayLane::passBarrier);
    connect(m_barrier.get(), &Watch::ended, this, [this] { m_isWaiting = false; });
}

void ReplayLane::passBarrier(qint64 revision)
{
    m_isWaiting = false;
    m_timer.start();
    if (revision < m_span.to || m_watch->pendingBytes() > 0)
        return;
    if (++m_barriers == minBarriers || m_barriers >= maxBarriers) {
        m_counting = std::make_unique<QObject>();
        // Odd, as an instance that joins and leaves in turn is absent at every second revision.
        const qint64 stride = (m_span.to - m_span.from) / countsWithBarriers | 1;
        countAt(m_span.to, m_watch->detectsSilence() ? stride : 1, std::nullopt);
    } else if (m_barriers == 1 && !isBehind()) {
        Q_EMIT caughtUp();
    }
}

void ReplayLane::countAt(qint64 revision, qint64 stride, std::optional<qint64> expected)
{
    const qint64 atOnce = expected ? std::clamp<qint64>(maxKeysCountedAtOnce / (*expected + 1), 1,
                                                        m_store.calls().transport().readsAtOnce())
                                   : 1;
    QList<QFuture<Result<Listing>>> counts;
    for (; revision > m_span.from && counts.size() < atOnce; revision -= stride)
        counts += countKeys(m_store.calls(), m_range, revision);
    const auto compare = [=, this](const QList<Result<Listing>> &counted) {
        if (m_watch->pendingBytes() > 0)
            return m_counting.reset();
        for (const Result<Listing> &each : counted) {
            if (!each) {
                close();
                Q_EMIT failed(each.error());
                return;
            }
        }
        const qint64 count = expected.value_or(counted.first()->count);
        const qint64 left = (revision + stride - m_span.from - 1) / stride;
        const bool isConfirming =
            std::ranges::all_of(counted, [count](const auto &each) { return each->count == count; })
            && left <= maxCountedRevisions
            && (left <= countsWithBarriers || left * count <= maxCountedKeys);
        if (isConfirming && left > 0)
            return countAt(revision, stride, count);
        if (!isConfirming && m_barriers < maxBarriers)
            return m_counting.reset();
        close();
        finish(isConfirming);
    };
    whenAll(counts, m_counting.get()) | then(m_counting.get(), compare);
}

void ReplayLane::finish(bool isConfirmed)
{
    if (!isConfirmed)
        m_unconfirmedFrom = m_span.from;
    m_span.from = m_span.to;
    Q_EMIT advanced();
}

QList<Event> ReplayLane::takeUpTo(qint64 revision)
{
    const auto end =
        std::ranges::upper_bound(std::as_const(m_events), revision, {},
                                 [](const Event &event) { return event.entry.modRevision; });
    const QList<Event> taken(m_events.cbegin(), end);
    m_events.remove(0, taken.size());
    return taken;
}

} // namespace EtcdRegistry
