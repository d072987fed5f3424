// SPDX-License-Identifier: MIT
#include "model/history/backfill.h"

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
                   qsizetype instances)
    : m_store(store)
    , m_source(std::move(source))
    , m_replay(std::move(replay))
    , m_instances(instances)
{}

void Backfill::start()
{
    struct Next
    {
        std::optional<RevisionGap> gap;
        qint64 lastEvent = 0;
        qint64 lastRevision = 0;
    };
    m_store.run([source = m_source](HistoryStore &store) {
        return store.read([&](Database &database) {
            FeedWriter writer(database, source);
            Next next{.lastRevision = writer.feed().lastRevision()};
            for (const RevisionGap &gap : writer.feed().gaps()) {
                if (gap.reason == GapReason::Pending)
                    next.gap = gap;
            }
            next.lastEvent = next.gap ? writer.lastEvent(next.gap->from) : 0;
            return next;
        });
    }) | then(this, [this](const Result<Next> &next) {
        if (next && next->gap)
            fill(*next->gap, next->lastEvent, next->lastRevision);
        else
            Q_EMIT finished(next ? QString() : next.error().message());
    });
}

void Backfill::fill(const RevisionGap &gap, qint64 lastEvent, qint64 lastRevision)
{
    constexpr qint64 maxAnchorDistance = 10'000;
    m_to = gap.to;
    m_writing = ready(Outcome::Written);
    const qint64 oldest =
        std::max<qint64>(1, lastRevision - (gap.from == 0 ? firstContactRevisions : maxRevisions));
    if (gap.from < oldest)
        return skipTo(oldest, GapReason::TooOld);
    m_skipped.reset();
    m_first = m_from = gap.from;
    m_replay->seek(m_from, m_to, m_from - lastEvent < maxAnchorDistance ? lastEvent : 0);
    readPage();
}

void Backfill::skipTo(qint64 revision, GapReason reason)
{
    if (revision >= m_to || m_instances > maxInstances)
        return giveUp(reason);
    m_skipped = reason;
    m_first = m_from = revision;
    m_replay->seek(m_from, m_to);
    readPage();
}

void Backfill::readPage()
{
    m_pageTime.start();
    m_replay->next() | then(this, [this](const Result<Replay::Page> &page) {
        if (!page)
            fail(page.error());
        else if (page->compactRevision > 0)
            skipTo(std::max(page->compactRevision, m_from + 1), GapReason::Compacted);
        else
            m_skipped ? writeBaseline(*page) : takePage(*page);
    });
}

void Backfill::writeBaseline(const Replay::Page &page)
{
    m_replay->list(m_from) | then(this, [this, page](const Result<QList<Entry>> &entries) {
        if (!entries)
            return isCompacted(entries.error()) ? skipTo(m_from + 1, GapReason::Compacted)
                                                : fail(entries.error());
        m_writing = m_store.run([source = m_source, revision = m_from, reason = *m_skipped,
                                 entries](HistoryStore &store) {
            const Layout &layout = layoutOf(source.registry);
            Baseline baseline{.revision = revision};
            for (const Entry &entry : layout.ownOf(*entries))
                baseline.instances.append(
                    std::make_shared<const Instance>(layout.decode(entry, Api::V3, {})));
            return store.write(source, baseline, 0, reason);
        });
        m_skipped.reset();
        takePage(page);
    });
}

void Backfill::takePage(const Replay::Page &page)
{
    const std::chrono::milliseconds readTime(m_pageTime.elapsed());
    m_writing | then(this, [this, page, readTime](Outcome previous) {
        if (previous == Outcome::TooLarge || previous == Outcome::NeedsBaseline)
            return giveUp(previous == Outcome::TooLarge ? GapReason::TooOld : GapReason::Deleted);
        if (previous == Outcome::Failed) {
            Q_EMIT finished(tr("The history can't be written."));
            return;
        }
        writePage(page);
        Q_EMIT progressed();
        if (page.revision >= m_to)
            return;
        // A server that responds slowly gets as much time to rest.
        const auto pause = std::max<std::chrono::milliseconds>(
            readTime - 500ms,
            1000ms * page.events.size() / maxEventsPerSecond - 1ms * m_pageTime.elapsed());
        QTimer::singleShot(std::max(pause, 0ms), this, &Backfill::readPage);
    });
}

void Backfill::writePage(const Replay::Page &page)
{
    const bool isLast = page.revision >= m_to;
    m_writing = m_store.run([source = m_source, first = m_first,
                             from = std::exchange(m_from, page.revision), page,
                             isLast](HistoryStore &store) {
        return store.write(source, [&](FeedWriter &writer) {
            HistoryStep step = replayedStep(source, from, page);
            if (!isLast)
                return writer.write(step) ? Outcome::Written : Outcome::NeedsBaseline;
            // The end of a replay is only inferred, so it counts only if it leads to the listing.
            step.to = page.events.isEmpty()
                          ? from
                          : std::min(page.events.last().entry.modRevision, page.revision - 1);
            const bool isComplete =
                writer.write(step) && writer.isExplained(first, page.revision)
                && writer.write(HistoryStep{.from = step.to, .to = page.revision});
            return isComplete ? Outcome::Written : Outcome::NeedsBaseline;
        });
    });
    if (!isLast)
        return;
    m_writing | then(this, [this](Outcome outcome) {
        if (outcome == Outcome::Failed)
            Q_EMIT finished(tr("The history can't be written."));
        else if (outcome == Outcome::Written || ++m_failures < maxBackfillFailures)
            start();
        else
            giveUp(GapReason::Unreadable);
    });
}

void Backfill::giveUp(GapReason reason)
{
    m_failures = 0;
    m_store.run([source = m_source, to = m_to, reason](HistoryStore &store) {
        return store.write(source, [&](FeedWriter &writer) {
            writer.setGap(to, reason);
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
    if (++m_failures >= maxBackfillFailures)
        Q_EMIT finished(error.message());
    else // the read renews an expired token, which a watch cannot
        m_replay->get(m_source.prefix + u'?', 0)
            | then(this, [this](const Result<QList<Entry>> &) { start(); });
}

} // namespace EtcdRegistry
