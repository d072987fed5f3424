// SPDX-License-Identifier: MIT
#include "live/replay.h"

#include "base/duration.h"
#include "cluster/pastdetection.h"
#include "etcd/keyranges.h"
#include "etcd/rangesv3.h"

namespace EtcdRegistry {

static Result<QList<Entry>> listedEntries(const Result<Listing> &listing)
{
    return listing ? Result<QList<Entry>>(listing->entries) : listing.error();
}

Replay::Replay(Connection &first, KeyScope &scope)
    : m_connection(Api::V3, first)
    , m_scope(&scope)
    , m_ranges(scope.ranges())
{}

QFuture<Result<void>> Replay::locateAt(qint64 revision)
{
    if (!m_scope)
        return ready(Result<void>(Error{.code = Error::Code::NotServed}));
    return m_scope->rangesAt(revision)
           | then(this, [this](const Result<QList<KeyRange>> &ranges) -> Result<void> {
                 if (!ranges)
                     return ranges.error();
                 m_ranges = std::exchange(m_isLocated, true)
                                ? intersected(m_ranges + *ranges, rangeOf({}))
                                : *ranges;
                 return {};
             });
}

QFuture<Result<void>> Replay::locateAtSamples(QList<qint64> revisions)
{
    const qint64 first = revisions.takeFirst();
    return locateAt(first) | then(this, [this, revisions](const Result<void> &located) {
               return located && !revisions.isEmpty() && m_scope
                              && m_scope->pastSurveyCost() <= maxPastSurveyCost
                          ? locateAtSamples(revisions)
                          : ready(located);
           });
}

QFuture<Result<QList<Entry>>> Replay::list(qint64 revision)
{
    const auto read = [=, this](const Result<void> &located) {
        if (!located)
            return ready(Result<Listing>(located.error()));
        return m_connection.withStore<Listing>(
            [=, this] { return m_connection.storeV3()->list(m_ranges, {}, revision); });
    };
    return (m_isLocated ? ready(Result<void>()) : locateAt(revision)) | then(this, read)
           | then(this, &listedEntries);
}

QFuture<Result<QList<Entry>>> Replay::get(const QString &key, qint64 revision)
{
    return m_connection.withStore<Listing>([=, this] {
        return readValue(*m_connection.calls(), key, revision);
    }) | then(this, &listedEntries);
}

QFuture<Result<qint64>> Replay::findDisappearance(const QString &prefix, qint64 from, qint64 to)
{
    const QList<KeyRange> ranges = intersected(m_ranges, rangeOf(prefix));
    if (to - from <= 1 || ranges.size() != 1)
        return ready(Result<qint64>(to));
    const qint64 middle = from + (to - from) / 2;
    return countKeys(*m_connection.calls(), ranges.first(), middle)
           | then(this, [=, this](const Result<Listing> &counted) {
                 if (!counted)
                     return ready(Result<qint64>(counted.error()));
                 return counted->count > 0 ? findDisappearance(prefix, middle, to)
                                           : findDisappearance(prefix, from, middle);
             });
}

QFuture<Result<Backlog>> Replay::prepare(std::chrono::milliseconds maxAge)
{
    m_lanes.clear();
    if (m_turn && m_backlog.revision > 0 && since(m_estimated) < maxAge)
        return ready(Result<Backlog>(m_backlog));
    const auto estimate = [this] {
        const QList<QUrl> all = m_connection.transport().pool().order();
        QList<QUrl> nodes = all;
        nodes.removeIf([this](const QUrl &node) { return m_failedNodes.contains(node); });
        return m_connection.pastBudget().estimate(m_ranges.constFirst().begin,
                                                  nodes.isEmpty() ? all : nodes);
    };
    const auto keep = [this](const Result<Backlog> &backlog) {
        m_backlog = backlog ? *backlog : Backlog();
        m_estimated = BootClock::now();
        return backlog;
    };
    return m_connection.withStore<Backlog>([=, this] {
        if (!m_turn)
            std::tie(m_turn, m_earlierTurns) = m_connection.pastBudget().queue();
        return m_earlierTurns | then(this, estimate) | then(this, keep);
    });
}

bool Replay::seek(qint64 from, qint64 to, qint64 anchor, qint64 maxBytes)
{
    if (m_backlog.revision == 0 || from + 1 < m_backlog.oldest
        || m_backlog.bytesAfter(from) > maxBytes)
        return false;
    const qint64 reach = m_backlog.reach(PastBudget::maxReplayBytes);
    const ReplayLane::Span span{from, to, anchor > reach ? anchor : 0, from + 1 < reach};
    m_delivered = from;
    m_error.reset();
    m_lanes.clear();
    for (const KeyRange &range : std::as_const(m_ranges)) {
        const ReplayLane *lane = m_lanes
                                     .emplace_back(std::make_unique<ReplayLane>(
                                         *m_connection.storeV3(), m_backlog.node, range, span))
                                     .get();
        connect(lane, &ReplayLane::advanced, this, &Replay::deliver);
        connect(lane, &ReplayLane::caughtUp, this, [this] {
            if (std::ranges::none_of(m_lanes, &ReplayLane::isBehind))
                m_turn.reset();
        });
        connect(lane, &ReplayLane::failed, this, [this](const Error &error) {
            m_failedNodes += m_backlog.node;
            m_error = error;
            deliver();
        });
    }
    return true;
}

QFuture<Result<Replay::Page>> Replay::next()
{
    m_promise.emplace().start();
    const QFuture<Result<Page>> future = m_promise->future();
    deliver();
    return future;
}

void Replay::deliver()
{
    if (!m_promise)
        return;
    Page page{.revision =
                  (*std::ranges::min_element(m_lanes, {}, &ReplayLane::reached))->reached()};
    const bool hasAdvanced = std::exchange(m_delivered, page.revision) < page.revision;
    if (!hasAdvanced && !m_error) {
        std::ranges::for_each(m_lanes, &ReplayLane::resume);
        return;
    }
    for (const auto &lane : m_lanes) {
        page.events += lane->takeUpTo(page.revision);
        page.isUnconfirmed |= lane->unconfirmedFrom().value_or(page.revision) < page.revision;
    }
    if (m_lanes.size() > 1)
        std::ranges::stable_sort(page.events, {},
                                 [](const Event &event) { return event.entry.modRevision; });
    m_promise->addResult(hasAdvanced ? Result<Page>(page) : *m_error);
    m_promise->finish();
    m_promise.reset();
}

} // namespace EtcdRegistry
