// SPDX-License-Identifier: MIT
#include "model/history/backfill.h"

#include "cluster/pastdetection.h"
#include "etcd/etcderror.h"
#include "layout/layouts.h"

namespace EtcdRegistry {

using namespace std::chrono_literals;

constexpr int maxBackfillFailures = 3;

static HistoryStep replayedStep(const HistorySource &source, qint64 from, const Replay::Page &page)
{
    const Layout &layout = layoutOf(source.registry);
    HistoryStep step{.from = from, .to = page.revision};
    for (const Event &event : page.events) {
        const bool exists = event.kind == Event::Kind::Put && layout.owns(event.entry);
        step.changes.append({exists ? Change::Kind::Changed : Change::Kind::Gone,
                             PackedInstancePtr(exists ? layout.decode(event.entry, Api::V3, {})
                                                      : Instance{.key = event.entry.key}),
                             event.entry.modRevision});
    }
    return step;
}

Backfill::Backfill(HistoryStore &store, HistorySource source, std::unique_ptr<Replay> replay,
                   qsizetype instances, qint64 approvedBytes)
    : m_store(store)
    , m_source(std::move(source))
    , m_replay(std::move(replay))
    , m_instances(instances)
    , m_approvedBytes(approvedBytes)
{}

void Backfill::start()
{
    const auto readGaps = [source = m_source](HistoryStore &store) {
        return store.read([&](Database &database) {
            FeedWriter writer(database, source);
            Gaps gaps{.skipped = writer.feed().skippedGaps()};
            for (const RevisionGap &gap : writer.feed().gaps()) {
                if (gap.reason == GapReason::Pending)
                    gaps.pending = gap;
            }
            gaps.lastEvent = gaps.pending ? writer.lastEvent(gaps.pending->from) : 0;
            return gaps;
        });
    };
    m_store.run(readGaps) | then(this, [this](const Result<Gaps> &gaps) {
        if (!gaps || (!gaps->pending && gaps->skipped.isEmpty())) {
            Q_EMIT finished(gaps ? QString() : gaps.error().message());
            return;
        }
        // A failure may be due to a compaction since the last estimate.
        m_replay->prepare(m_failures == 0 ? 1s : 0s)
            | then(this, [this, gaps](const Result<Backlog> &backlog) {
                  backlog ? choose(*gaps, *backlog) : fail(backlog.error());
              });
    });
}

void Backfill::choose(const Gaps &gaps, const Backlog &backlog)
{
    m_isFull = false;
    if (gaps.pending)
        return fill(*gaps.pending, gaps.lastEvent, backlog);
    if (gaps.skipped.first().to <= backlog.oldest) {
        m_from = 0;
        m_to = backlog.oldest;
        return giveUp(GapReason::Compacted);
    }
    // As one replay, because etcd scans up to the present for each.
    const RevisionGap all{gaps.skipped.first().from, gaps.skipped.last().to};
    const qint64 bytes = backlog.bytesAfter(all.from);
    m_isFull = m_approvedBytes > 0 && bytes <= m_approvedBytes;
    if (m_isFull)
        return fill(all, 0, backlog);
    m_skippedBytes = bytes;
    Q_EMIT finished({});
}

void Backfill::fill(const RevisionGap &gap, qint64 lastEvent, const Backlog &backlog)
{
    m_first = m_from = gap.from;
    m_to = gap.to;
    const qint64 first = std::max(gap.from, backlog.oldest);
    if (std::exchange(m_locatedAt, first) != first && KeyScope::isRootless(m_source.prefix)) {
        // If it has no keys now, it may have come and gone among those of another program.
        QList<qint64> revisions = m_instances == 0 ? pastRevisionSamples(backlog) : QList<qint64>();
        revisions.removeIf([&](qint64 each) { return each <= first || each >= gap.to; });
        revisions.prepend(first);
        m_replay->locateAtSamples(revisions) | then(this, [this](const Result<void> &located) {
            located ? start() : fail(located.error());
        });
        return;
    }
    const qint64 maxBytes = m_isFull ? m_approvedBytes : PastBudget::maxReplayBytes;
    m_writing = ready(Outcome::Written);
    if (gap.from > 0 && m_replay->seek(gap.from, gap.to, lastEvent, maxBytes))
        return readPage();
    if (first >= gap.to || m_instances > maxInstances)
        return giveUp(first >= gap.to ? GapReason::Compacted : GapReason::TooOld);
    // With a margin for what is written until the rest is replayed
    sample(first, backlog.bytesAfter(first) <= maxBytes
                      ? first
                      : std::min(backlog.reach(maxBytes / 5 * 4), gap.to));
}

void Backfill::sample(qint64 first, qint64 last)
{
    m_sampler = std::make_unique<GapSampler>(m_store, m_source, *m_replay, m_instances);
    m_sampler->run(first, last) | then(this, [this](const Result<Outcome> &outcome) {
        if (!outcome)
            return isOversized(outcome.error()) ? giveUp(GapReason::TooOld) : fail(outcome.error());
        Q_EMIT progressed();
        if (isWritten(*outcome))
            start();
    });
}

/// If not, it gives up the gap or finishes.
bool Backfill::isWritten(Outcome outcome)
{
    if (outcome == Outcome::Failed)
        Q_EMIT finished(tr("The history can't be written."));
    else if (outcome != Outcome::Written)
        giveUp(GapReason::Deleted);
    return outcome == Outcome::Written;
}

void Backfill::readPage()
{
    m_pageTime.start();
    m_replay->next() | then(this, [this](const Result<Replay::Page> &page) {
        page ? takePage(*page) : fail(page.error());
    });
}

void Backfill::takePage(const Replay::Page &page)
{
    const std::chrono::milliseconds readTime(m_pageTime.elapsed());
    m_writing | then(this, [this, page, readTime](Outcome previous) {
        if (!isWritten(previous))
            return;
        writePage(page);
        Q_EMIT progressed();
        if (page.revision >= m_to)
            return;
        // Each response of a full replay blocks writes, which get twice as long to catch up.
        const auto pause = std::max<std::chrono::milliseconds>(
            m_isFull ? 2 * readTime : 0ms,
            1000ms * page.events.size() / maxEventsPerSecond - 1ms * m_pageTime.elapsed());
        QTimer::singleShot(std::max(pause, 0ms), this, &Backfill::readPage);
    });
}

void Backfill::writePage(const Replay::Page &page)
{
    const bool isLast = page.revision >= m_to;
    m_writing = m_store.run(
        [source = m_source, first = m_first, from = m_from, page, isLast](HistoryStore &store) {
            return store.write(source, [&](FeedWriter &writer) {
                HistoryStep step = replayedStep(source, from, page);
                if (page.isUnconfirmed) {
                    writer.writeChanges(step);
                    return Outcome::Written;
                }
                if (!isLast)
                    return writer.write(step) ? Outcome::Written : Outcome::NeedsBaseline;
                // A replay counts as complete only if it leads to the listing.
                step.to = page.events.isEmpty()
                              ? from
                              : std::min(page.events.last().entry.modRevision, page.revision - 1);
                const bool isComplete =
                    writer.write(step) && writer.isExplained(first, page.revision)
                    && writer.write(HistoryStep{.from = step.to, .to = page.revision});
                return isComplete ? Outcome::Written : Outcome::NeedsBaseline;
            });
        });
    if (!isLast) {
        m_from = page.isUnconfirmed ? m_from : page.revision;
        return;
    }
    m_writing | then(this, [this, isUnconfirmed = page.isUnconfirmed](Outcome outcome) {
        if (m_isFull)
            m_approvedBytes = 0;
        if (isUnconfirmed || outcome == Outcome::NeedsBaseline)
            giveUp(GapReason::Unreadable);
        else if (isWritten(outcome))
            start();
    });
}

void Backfill::giveUp(GapReason reason)
{
    m_failures = 0;
    if (m_isFull)
        m_approvedBytes = 0;
    m_store.run([source = m_source, from = m_from, to = m_to, reason](HistoryStore &store) {
        return store.write(source, [&](FeedWriter &writer) {
            writer.setGaps(from, to, reason);
            return Outcome::Written;
        });
    }) | then(this, [this](Outcome outcome) {
        if (outcome == Outcome::Written)
            start();
        else
            Q_EMIT finished(tr("The history can't be written."));
    });
}

void Backfill::fail(const Error &error)
{
    m_locatedAt = 0;
    if (++m_failures >= maxBackfillFailures)
        Q_EMIT finished(error.message());
    else
        start();
}

} // namespace EtcdRegistry
