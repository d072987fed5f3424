// SPDX-License-Identifier: MIT
#include "live/replay.h"

#include "etcd/apiv3.h"
#include "etcd/gatewayjson.h"
#include "etcd/storev3.h"

#include <QTimer>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// etcd sends a watch that is behind this many revisions every 100 ms, and fewer only when it has
/// caught up. Several watches from different revisions share one scan of its database.
constexpr qint64 revisionsPerResponse = 1000;
constexpr int parallelReplays = 8;
/// etcd does not report that a watch has missed nothing, so silence has to.
constexpr auto replaySilence = 2s;
constexpr qint64 revisionsScannedPerMs = 50; ///< by a slow server

static qint64 revisionCountOf(const QList<Event> &events)
{
    qint64 count = 0;
    qint64 previous = 0;
    for (const Event &event : events)
        count += std::exchange(previous, event.entry.modRevision) != event.entry.modRevision;
    return count;
}

Replay::Replay(Connection &first, QList<KeyRange> ranges)
    : m_connection(Api::V3, first)
    , m_ranges(std::move(ranges))
{}

QFuture<Result<QList<Entry>>> Replay::list(qint64 revision)
{
    return m_connection.withStore<QList<Entry>>([=, this] { return read(m_ranges, revision, {}); });
}

QFuture<Result<QList<Entry>>> Replay::get(const QString &key, qint64 revision)
{
    const QByteArray begin = GatewayJson::bytesOf(key);
    return m_connection.withStore<QList<Entry>>([=, this] {
        return read({{begin, begin + '\0'}}, revision, {});
    });
}

QFuture<Result<QList<Entry>>> Replay::read(QList<KeyRange> ranges, qint64 revision,
                                           QList<Entry> done)
{
    using Entries = Result<QList<Entry>>;
    constexpr int entriesPerRead = 5000;
    CallsV3 &calls = *m_connection.calls();
    HttpRequest request = calls.requestOf(ApiV3::range, {{ApiV3::Range::key, ranges.first().begin},
                                                         {ApiV3::Range::end, ranges.first().end},
                                                         {ApiV3::Range::limit, entriesPerRead},
                                                         {ApiV3::Range::revision, revision}});
    request.large = request.page = true;
    auto take = [this, ranges = std::move(ranges), revision,
                 done = std::move(done)](const Result<HttpReply> &reply) mutable {
        bool hasMore = false;
        const Result<Listing> page =
            reply ? ListingV3::decodePage(*reply, &hasMore) : reply.error();
        if (!page)
            return ready(Entries(page.error()));
        done += page->entries;
        if (done.size() > Listing::mostEntries)
            return ready(Entries(page->tooMuch()));
        if (hasMore && !page->entries.isEmpty())
            ranges.first().begin = GatewayJson::bytesOf(done.constLast().key) + '\0';
        else
            ranges.removeFirst();
        return ranges.isEmpty() ? ready(Entries(done)) : read(ranges, revision, std::move(done));
    };
    return calls.call(request) | then(this, std::move(take));
}

void Replay::seek(qint64 from, qint64 to, qint64 anchor)
{
    m_to = to;
    m_lanes.clear();
    for (const KeyRange &range : m_ranges)
        m_lanes.push_back({.range = range, .reached = from, .anchor = anchor});
}

QFuture<Result<Replay::Page>> Replay::next()
{
    const auto merge = [this](const QList<Result<Page>> &advanced) -> Result<Page> {
        for (const Result<Page> &each : advanced) {
            m_failures += each ? 0 : 1;
            if (!each || each->compactRevision > 0)
                return each;
        }
        return takePage();
    };
    return m_connection.withStore<Page>([this, merge] {
        QList<QFuture<Result<Page>>> advancing;
        for (Lane &lane : m_lanes) {
            if (lane.reached < m_to && lane.events.isEmpty())
                advancing += advance(lane);
        }
        return whenAll(advancing, this) | then(this, merge);
    });
}

/// Adds events to the lane. The page only reports a compaction.
QFuture<Result<Replay::Page>> Replay::advance(Lane &lane)
{
    const qint64 anchor = std::exchange(lane.anchor, 0);
    QList<qint64> starts{anchor > 0 ? anchor : lane.reached + 1};
    while (lane.stride > 0 && starts.size() < parallelReplays
           && starts.last() + lane.stride <= m_to)
        starts += starts.last() + lane.stride;
    QList<QFuture<Result<Page>>> responses;
    for (const qint64 start : std::as_const(starts))
        responses += firstResponse(lane.range, start);
    const auto chain = [&lane, starts, anchor,
                        this](const QList<Result<Page>> &pages) -> Result<Page> {
        if (!pages.first())
            return pages.first();
        if (pages.first()->compactRevision > 0)
            return anchor > 0 ? Page() : *pages.first(); // perhaps only the anchor is gone
        for (qsizetype i = 0; i < pages.size() && pages[i] && starts[i] <= lane.reached + 1; ++i) {
            for (const Event &event : pages[i]->events) {
                if (event.entry.modRevision > lane.reached && event.entry.modRevision <= m_to)
                    lane.events += event;
            }
            lane.reached = std::clamp(pages[i]->revision, lane.reached, m_to);
        }
        // With a margin, as the next responses may cover fewer revisions and leave a hole.
        const qint64 covered = pages.first()->revision - starts.first() + 1;
        lane.stride = std::max(revisionsPerResponse, covered * 4 / 5);
        return Page();
    };
    return whenAll(responses, this) | then(this, chain);
}

QFuture<Result<Replay::Page>> Replay::firstResponse(const KeyRange &range, qint64 start)
{
    const QList<QUrl> nodes = m_connection.transport().pool().order();
    if (nodes.isEmpty())
        return ready(Result<Page>(Error{.code = Error::Code::Unreachable}));
    const QUrl &node = nodes.at(m_failures % nodes.size());
    Watch *watch = m_connection.storeV3()->watch(node, range, start).release();
    watch->setParent(this);
    auto promise = std::make_shared<QPromise<Result<Page>>>();
    promise->start();
    auto *timer = new QTimer(watch);
    timer->setSingleShot(true);
    const auto finish = [this, watch, timer, promise](const Result<Page> &page) {
        if (promise->future().isFinished())
            return;
        watch->disconnect(this);
        timer->stop();
        watch->deleteLater();
        promise->addResult(page);
        promise->finish();
    };
    const auto isUpToDate = std::make_shared<bool>(false);
    connect(watch, &Watch::opened, this, [this, timer, isUpToDate, start](qint64 revision) {
        *isUpToDate = revision >= m_to; // a node that lags may be silent about events that exist
        if (*isUpToDate)
            timer->start(replaySilence + 1ms * ((revision - start) / revisionsScannedPerMs));
    });
    connect(watch, &Watch::events, this, [this, finish, isUpToDate](const QList<Event> &events) {
        if (!events.isEmpty()) {
            const bool isAll = *isUpToDate && revisionCountOf(events) < revisionsPerResponse;
            finish(Page{events, isAll ? m_to : events.last().entry.modRevision});
        }
    });
    connect(watch, &Watch::ended, this, [finish](const WatchEnd &end) {
        finish(end.compactRevision > 0 ? Result<Page>(Page{.compactRevision = end.compactRevision})
                                       : end.error);
    });
    connect(timer, &QTimer::timeout, this, [this, finish, isUpToDate, node] {
        finish(*isUpToDate ? Result<Page>(Page{.revision = m_to})
                           : Error{.code = Error::Code::Timeout,
                                   .endpoint = node.toString(),
                                   .detail = tr("the watch did not start in time")});
    });
    timer->start(2 * m_connection.transport().timeout(node));
    return promise->future();
}

Replay::Page Replay::takePage()
{
    Page page{.revision = std::ranges::min(m_lanes, {}, &Lane::reached).reached};
    const auto revisionOf = [](const Event &event) { return event.entry.modRevision; };
    for (Lane &lane : m_lanes) {
        const QList<Event> &events = lane.events;
        const qsizetype count =
            std::ranges::upper_bound(events, page.revision, {}, revisionOf) - events.begin();
        page.events += events.first(count);
        lane.events.remove(0, count);
    }
    if (m_lanes.size() > 1)
        std::ranges::stable_sort(page.events, {}, revisionOf);
    return page;
}

} // namespace EtcdRegistry
