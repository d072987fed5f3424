// SPDX-License-Identifier: MIT
#include "model/history/timeline.h"

#include "base/keyvalues.h"

#include <algorithm>
#include <map>
#include <numeric>

namespace EtcdRegistry {

namespace {

constexpr qint64 timelineColumns = 240;
constexpr qint64 negligibleMs = 3000;

/// A time in which the cluster was observed, or the revisions between two such times.
struct Stretch
{
    qint64 began = 0;
    qint64 ended = 0;
    bool isObserved = false;
    qint64 era = 0;
    qint64 from = 0;
    qint64 to = 0;
};

/// The registries of one session stop a moment apart; only the earliest end is known for all.
qint64 commonEnd(const QList<Feed> &feeds, const Stretch &stretch)
{
    qint64 common = stretch.ended;
    for (const Feed &feed : feeds) {
        qint64 ended = 0;
        for (const CoveredSpan &span : feed.spans)
            ended = span.ended <= stretch.ended ? std::max(ended, span.ended) : ended;
        if (ended >= std::max(stretch.began, stretch.ended - negligibleMs))
            common = std::min(common, ended);
    }
    return common;
}

QList<Stretch> observedStretches(const QList<Feed> &feeds, qint64 since, qint64 until)
{
    QList<Stretch> all;
    for (const Feed &feed : feeds) {
        for (const CoveredSpan &span : feed.spans) {
            if (span.began != 0 && span.ended >= since && span.began <= until)
                all.append({std::max(span.began, since), std::min(span.ended, until), true});
        }
    }
    std::ranges::sort(all, {}, &Stretch::began);
    QList<Stretch> merged;
    for (const Stretch &each : std::as_const(all)) {
        if (!merged.isEmpty() && each.began <= merged.last().ended + negligibleMs)
            merged.last().ended = std::max(merged.last().ended, each.ended);
        else
            merged.append(each);
    }
    merged = merged.last(std::min<qsizetype>(merged.size(), timelineColumns + 1));
    for (qsizetype i = 0; i + 1 < merged.size(); ++i) // the last one is still growing
        merged[i].ended = commonEnd(feeds, merged[i]);
    return merged;
}

/// What happened in the latest era between two times; `began` may be before all that is stored.
Stretch unobservedStretch(const QList<Feed> &feeds, qint64 began, qint64 ended)
{
    Stretch stretch{.began = began, .ended = ended};
    const Moment start{storedTime(std::max<qint64>(began, 1))};
    for (const Feed &feed : feeds) {
        const qint64 low = feed.boundsAt(start).low;
        const qint64 high = feed.boundsAt({storedTime(ended)}).high;
        const qint64 from = std::max(low, feed.spans.first().first);
        // A registry that was first seen much later says nothing about this stretch.
        constexpr qint64 sameVisitMs = 60'000;
        if (high == openEnd || from >= high || feed.era < stretch.era
            || feed.timeOf(high).latest > storedTime(ended + sameVisitMs))
            continue;
        const bool isFirst = std::exchange(stretch.era, feed.era) != feed.era;
        stretch.from = isFirst ? from : std::min(stretch.from, from);
        stretch.to = isFirst ? high : std::max(stretch.to, high);
    }
    // Revisions are the cluster's: what any registry had reached by then is not replayed here.
    for (const Feed &feed : feeds) {
        if (feed.era == stretch.era) {
            const qint64 low = feed.boundsAt(start).low;
            stretch.from = std::clamp(low, stretch.from, stretch.to);
        }
    }
    return stretch;
}

/// Whether the history begins at `time` or later only because etcd had compacted what was before.
bool beginsWithGap(const QList<Feed> &feeds, qint64 time)
{
    return std::ranges::any_of(feeds, [time](const Feed &feed) {
        const CoveredSpan &first = feed.spans.first();
        return first.gap == GapReason::Compacted
               && (!feed.partner || feed.partner->spans.first().first >= first.first)
               && feed.timeOf(first.first).latest >= storedTime(time);
    });
}

QList<Stretch> stretchesSince(const QList<Feed> &feeds, qint64 since, qint64 until)
{
    QList<Stretch> stretches;
    qint64 previous = since;
    for (const Stretch &observed : observedStretches(feeds, since, until)) {
        if (observed.began > previous) {
            const Stretch between = unobservedStretch(feeds, previous, observed.began);
            if (between.to > between.from || !stretches.isEmpty()
                || beginsWithGap(feeds, observed.began))
                stretches.append(between);
        }
        stretches.append(observed);
        previous = observed.ended;
    }
    constexpr qsizetype maxStretches = 2 * timelineColumns;
    return stretches.last(std::min(stretches.size(), maxStretches));
}

void addColumns(Timeline &timeline, const QList<Feed> &feeds, const QList<Stretch> &stretches)
{
    constexpr qint64 minColumnMs = 500;
    qint64 observedMs = 1;
    qint64 replayed = 0;
    for (const Stretch &each : stretches) {
        observedMs += each.isObserved ? each.ended - each.began : 0;
        replayed += each.to > each.from;
    }
    for (const Stretch &each : stretches) {
        if (each.isObserved) {
            const qint64 length = each.ended - each.began;
            const qint64 count = std::max<qint64>(
                1, std::min(timelineColumns * length / observedMs, length / minColumnMs));
            for (qint64 i = 1; i <= count; ++i) {
                const QDateTime time = storedTime(each.began + length * i / count);
                timeline.columns.append({.end = {time}, .when = {time, time}});
            }
            continue;
        }
        TimeBounds when{.latest = storedTime(each.ended)};
        for (const Feed &feed : feeds) {
            for (const CoveredSpan &span : feed.spans) {
                if (span.ended <= each.began)
                    when.earliest = std::max(when.earliest, storedTime(span.ended));
            }
        }
        const qint64 revisions = each.to - each.from;
        // Beside a long observation, a few revisions would be too narrow to select.
        const qint64 maxCount =
            std::max<qint64>(1, timelineColumns / 2 / std::max<qint64>(replayed, 1));
        const bool isWidened = revisions > 0 && observedMs > timelineColumns / 2 * minColumnMs;
        qint64 count = isWidened ? (maxCount + 1) / 2 : std::clamp<qint64>(revisions, 1, maxCount);
        // Between two observations, it is never wider than an observed time of the same length.
        if (&each != &stretches.constFirst()) {
            const qint64 columnMs = std::max(observedMs / timelineColumns, minColumnMs);
            count = std::clamp<qint64>((each.ended - each.began) / columnMs, 1, count);
        }
        for (qint64 i = 1; i <= count; ++i)
            timeline.columns.append(
                {.end = {when.latest, each.from + (revisions * i + count - 1) / count, each.era},
                 .when = when});
    }
    const Stretch &first = stretches.first();
    timeline.start = {storedTime(first.began), first.from, first.era};
}

/// The revisions that a feed had reached at the start, and at the end of each column.
struct FeedColumns
{
    const Feed *feed = nullptr;
    qint64 start = 0;
    std::vector<qint64> revisions{};
    std::vector<bool> isKnown{};
};

FeedColumns addCounts(Timeline &timeline, const Feed &feed, const ServicesByRow &services,
                      std::map<ServiceId, Timeline::Series> &all)
{
    const qsizetype size = timeline.columns.size();
    const qint64 start = std::max(feed.boundsAt(timeline.start).low, feed.spans.first().first);
    std::vector<qint64> revisions;
    std::vector<bool> isKnown;
    for (const Timeline::Column &column : std::as_const(timeline.columns)) {
        auto [low, high] = feed.boundsAt(column.end);
        // The registries of one session are listed a moment apart.
        if (low < high && high != openEnd && column.when.isExact()
            && column.when.latest.msecsTo(feed.timeOf(high).latest) < negligibleMs)
            low = high;
        // In a gap, a column shows the last sample that lies in it.
        if (!column.when.isExact() && !revisions.empty() && !feed.covers(low, low)) {
            const auto later = std::ranges::upper_bound(feed.spans, low, {}, &CoveredSpan::first);
            if (later != feed.spans.begin() && (later - 1)->gap == GapReason::TooOld
                && (later - 1)->first > revisions.back())
                low = (later - 1)->last;
        }
        revisions.push_back(std::max(low, revisions.empty() ? 0 : revisions.back()));
        // The revisions of another era say nothing about this feed, unless it has stayed as it was.
        const bool isPlaced =
            column.when.isExact() || column.end.era == feed.era
            || (column.when.earliest.isValid() && feed.boundsAt({column.when.earliest}).low == low);
        isKnown.push_back(isPlaced && feed.covers(low, low) && (feed.isCurrent || high != openEnd));
    }
    const auto columnOf = [&](qint64 revision) {
        return std::ranges::lower_bound(revisions, revision) - revisions.begin();
    };
    for (const RevisionGap &gap : feed.gaps()) {
        if (gap.to < start
            || (gap.from == 0 && gap.reason != GapReason::Restored
                && gap.reason != GapReason::Compacted))
            continue;
        for (auto i = columnOf(gap.from == 0 ? gap.to : gap.from + 1);
             i <= std::min<qsizetype>(columnOf(gap.to), size - 1)
             && (gap.from == 0 || gap.to > start);
             ++i)
            timeline.columns[i].hasGap = true;
    }

    QHash<qint64, QList<int>> deltas;
    auto row =
        feed.database->query("SELECT service, revision, until FROM versions INDEXED BY "
                             "versions_by_end WHERE feed = ? AND until > ? AND revision <= ?",
                             {feed.id, start, revisions.back()});
    while (row.next()) {
        const qint64 service = row.integer(0);
        if (!services.contains(service))
            continue;
        QList<int> &delta = deltas[service];
        delta.resize(size + 1);
        ++delta[columnOf(row.integer(1))];
        --delta[columnOf(row.integer(2))];
    }
    for (const auto &[service, delta] : keyValues(deltas)) {
        const ServiceId id = services.value(service);
        Timeline::Series &series =
            all.try_emplace(id,
                            Timeline::Series{id, QList<int>(size, -1), QList<Timeline::Mark>(size),
                                             QList<ServiceState>(size, ServiceState::Healthy)})
                .first->second;
        int count = 0;
        for (qsizetype i = 0; i < size; ++i) {
            count += delta.at(i);
            series.counts[i] = isKnown[size_t(i)] ? count : series.counts[i];
        }
    }
    return {&feed, start, std::move(revisions), std::move(isKnown)};
}

/// A service that only a feed's partner has was absent wherever the feed knows the registry.
void addAbsences(const FeedColumns &columns, std::map<ServiceId, Timeline::Series> &all)
{
    for (auto &[id, series] : all) {
        if (!columns.feed->partner || columns.feed->isPartial
            || id.registry != columns.feed->source.registry)
            continue;
        for (qsizetype i = 0; i < series.counts.size(); ++i) {
            if (columns.isKnown[size_t(i)])
                series.counts[i] = std::max(series.counts.at(i), 0);
        }
    }
}

/// Gives the services of summaries their states and marks.
class SummaryMarker
{
public:
    SummaryMarker(const Timeline &timeline, const std::vector<FeedColumns> &feeds,
                  bool reachesPresent)
        : m_timeline(timeline)
        , m_feeds(feeds)
        , m_size(timeline.columns.size())
        , m_reachesPresent(reachesPresent)
    {}

    void mark(Timeline::Series &series, const HistorySummary &summary,
              const AffectedService &service) const
    {
        const auto addMark = [&](const Stamp &when, Timeline::Mark mark) {
            if (const qsizetype i = columnOf(when, service); i >= 0 && i < m_size)
                series.marks[i] = std::max(series.marks[i], mark);
        };
        if (summary.kind == HistorySummary::Kind::Version)
            addMark(service.began, Timeline::Mark::Deploy);
        if (!summary.isIncident)
            return;
        for (const Stamp &failure : summary.isTrouble ? service.failures : QList<Stamp>())
            addMark(failure, Timeline::Mark::Failure);
        // What was never repaired lasts only as long as the verdict or the incident has it.
        const auto addState = [&](const Stamp &from, const Stamp &to, ServiceState state) {
            const qsizetype first = columnOf(from, service);
            const qsizetype end = service.isOngoing && to.isNull() ? m_size
                                  : to.isNull() ? columnOf(Stamp::of(0, summary.ended), service)
                                                : columnOf(to, service);
            for (qsizetype i = std::max<qsizetype>(first, 0);
                 i < std::min(std::max(end, first + 1), m_size); ++i) {
                if (i == first || state != ServiceState::Down || series.counts[i] <= 0
                    || !summary.cause.isLoop())
                    series.states[i] = std::max(series.states[i],
                                                summary.isTrouble ? state : ServiceState::Unknown);
            }
        };
        // A time has no place among the revisions of an unobserved stretch.
        const Stamp silent{0, service.firstSilent, service.firstSilent};
        const qsizetype column = service.firstSilent != 0 ? columnOf(silent, service) : m_size;
        const bool isPlaced =
            column < m_size && m_timeline.columns.at(std::max<qsizetype>(column, 0)).when.isExact();
        addState(isPlaced ? silent : service.began,
                 summary.lastRestart.isExact() ? Stamp::of(0, summary.lastRestart)
                                               : service.restored,
                 ServiceState::Degraded);
        if (service.wasDown)
            addState(service.wentDown.isNull() ? service.began : service.wentDown, service.cameBack,
                     ServiceState::Down);
    }

private:
    /// -1: before the first column, or not known; m_size: after the last.
    qsizetype columnOf(const Stamp &when, const AffectedService &service) const
    {
        const FeedColumns *own = nullptr;
        for (const FeedColumns &each :
             m_feeds) { // an inherited one comes first, and knows earlier times better
            const Feed &feed = *each.feed;
            const auto observed = std::ranges::find_if(
                feed.spans, [](const CoveredSpan &span) { return span.began != 0; });
            if (!when.isExact() && when.revision > 0 && feed.era == service.era
                && feed.source.registry == service.service.registry
                && (!own || (observed != feed.spans.end() && when.revision > observed->first)))
                own = &each;
        }
        qsizetype column = -1;
        if (own && when.revision > own->start) {
            column =
                std::ranges::lower_bound(own->revisions, when.revision) - own->revisions.begin();
        } else if (const QDateTime time = storedTime(when.latest);
                   !own && time > m_timeline.start.time) {
            column = std::ranges::lower_bound(
                         m_timeline.columns, time, {},
                         [](const Timeline::Column &each) { return each.when.latest; })
                     - m_timeline.columns.begin();
        }
        return m_reachesPresent ? std::min(column, m_size - 1) : column;
    }

    const Timeline &m_timeline;
    const std::vector<FeedColumns> &m_feeds;
    const qsizetype m_size;
    const bool m_reachesPresent;
};

void addNotes(Timeline &timeline, const QList<JournalEntry> &notes)
{
    using What = JournalEntry::What;
    for (const JournalEntry &note : notes) {
        const auto column =
            std::ranges::lower_bound(timeline.columns, note.time, {},
                                     [](const Timeline::Column &each) { return each.when.latest; });
        Timeline::Column &nearest =
            column == timeline.columns.end() ? timeline.columns.last() : *column;
        nearest.hasElection |= note.what == What::Leads;
        nearest.hasOutage |= note.what == What::CutOff || note.what == What::NoLeader;
    }
}

} // namespace

Timeline readTimeline(Database &database, const QList<HistorySource> &sources,
                      const HistoryQuery &query, const SharedView &shared)
{
    const qint64 since = query.from.time.isValid() ? query.from.time.toMSecsSinceEpoch() : 0;
    const qint64 until = query.to.time.isValid() ? query.to.time.toMSecsSinceEpoch() : openEnd;
    const HistoryReader reader(database, sources, shared, query.firstNeeded());
    const QList<Stretch> stretches = stretchesSince(reader.feeds(), since, until);
    Timeline timeline{.span = reader.span(query)};
    if (stretches.isEmpty())
        return timeline;
    addColumns(timeline, reader.feeds(), stretches);
    std::map<ServiceId, Timeline::Series> all;
    std::vector<FeedColumns> feeds;
    QString host;
    for (const QList<ServicesByRow> wanted = reader.wantedServices(query, host);
         const ServicesByRow &services : wanted)
        feeds.push_back(addCounts(timeline, reader.feeds().at(std::ssize(feeds)), services, all));
    for (const FeedColumns &each : feeds)
        addAbsences(each, all);
    const SummaryMarker marker(timeline, feeds, until == openEnd);
    QHash<ServiceId, qsizetype> places; // so that the first rows show every larger incident
    for (const HistorySummary &summary : std::as_const(timeline.span.summaries)) {
        qsizetype place = summary.isBriefLoss() ? std::ssize(all) : 0;
        for (const AffectedService &each : summary.services) {
            if (summary.isIncident)
                places.insert(each.service, std::min(place, places.value(each.service, place)));
            ++place;
            if (const auto found = all.find(each.service); found != all.end())
                marker.mark(found->second, summary, each);
        }
    }
    for (auto &[service, series] : all) {
        if (until == openEnd)
            series.states.last() =
                std::max(series.states.constLast(),
                         query.verdict.alarms.value(service, ServiceState::Healthy));
        series.worst = std::ranges::max(series.states);
        timeline.series.append(std::move(series));
    }
    std::ranges::sort(timeline.series, isNaturallyBefore, &Timeline::Series::service);
    std::ranges::stable_sort(timeline.series, std::greater(),
                             [&places](const Timeline::Series &each) {
                                 return std::tuple(each.worst, -places.value(each.service),
                                                   std::ranges::max(each.marks));
                             });
    const Stretch &first = stretches.first();
    addNotes(timeline, reader.notes({first.isObserved ? first.began : first.ended, until},
                                    HistoryQuery::defaultMaxEvents));
    return timeline;
}

} // namespace EtcdRegistry
