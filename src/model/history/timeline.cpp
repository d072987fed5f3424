// SPDX-License-Identifier: MIT
#include "model/history/timeline.h"

#include "model/history/report.h"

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

QList<Stretch> observedStretches(const QList<Feed> &feeds, qint64 since)
{
    QList<Stretch> all;
    for (const Feed &feed : feeds) {
        for (const CoveredSpan &span : feed.spans) {
            if (span.began != 0 && span.ended >= since)
                all.append({std::max(span.began, since), span.ended, true});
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
    for (qsizetype i = 0; i + 1 < merged.size(); ++i) // the last one is still growing
        merged[i].ended = commonEnd(feeds, merged[i]);
    return merged;
}

/// What happened in the latest era between two times; `began` may be before all that is stored.
Stretch unobservedStretch(Database &database, const QList<Feed> &feeds, qint64 began, qint64 ended)
{
    Stretch stretch{.began = began, .ended = ended};
    const Moment start{storedTime(std::max<qint64>(began, 1))};
    for (const Feed &feed : feeds) {
        const qint64 low = feed.boundsAt(database, start).low;
        const qint64 high = feed.boundsAt(database, {storedTime(ended)}).high;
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
            const qint64 low = feed.boundsAt(database, start).low;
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
               && feed.timeOf(first.first).latest >= storedTime(time);
    });
}

QList<Stretch> stretchesSince(Database &database, const QList<Feed> &feeds, qint64 since)
{
    QList<Stretch> stretches;
    qint64 previous = since;
    for (const Stretch &observed : observedStretches(feeds, since)) {
        if (observed.began > previous) {
            const Stretch between = unobservedStretch(database, feeds, previous, observed.began);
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
        const qint64 count =
            isWidened ? (maxCount + 1) / 2 : std::clamp<qint64>(revisions, 1, maxCount);
        for (qint64 i = 1; i <= count; ++i)
            timeline.columns.append(
                {.end = {when.latest, each.from + (revisions * i + count - 1) / count, each.era},
                 .when = when});
    }
    const Stretch &first = stretches.first();
    timeline.start = {storedTime(first.began), first.from, first.era};
}

/// The columns of an event and of what ended its effects; past the last column if nothing has.
struct EventPlace
{
    qsizetype column = 0;
    qsizetype replacement = 0;
    qsizetype recovery = 0;
    bool isSet = false;
};
using EventPlaces = std::vector<EventPlace>;

void addCounts(Timeline &timeline, Database &database, const Feed &feed,
               const QHash<qint64, ServiceId> &services, std::map<ServiceId, Timeline::Series> &all,
               EventPlaces &places)
{
    const qsizetype size = timeline.columns.size();
    const qint64 start =
        std::max(feed.boundsAt(database, timeline.start).low, feed.spans.first().first);
    std::vector<qint64> revisions;
    std::vector<bool> isKnown;
    for (const Timeline::Column &column : std::as_const(timeline.columns)) {
        auto [low, high] = feed.boundsAt(database, column.end);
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
        isKnown.push_back(feed.covers(low, low) && (feed.isCurrent || high != openEnd));
    }
    const auto columnOf = [&](qint64 revision) {
        return std::ranges::lower_bound(revisions, revision) - revisions.begin();
    };
    const auto observed =
        std::ranges::find_if(feed.spans, [](const CoveredSpan &each) { return each.began != 0; });
    for (qsizetype i = 0; i < timeline.span.events.size(); ++i) {
        const HistoryEvent &event = timeline.span.events.at(i);
        // An inherited feed, which comes first, knows better when earlier events happened.
        if (event.era == feed.era && event.instance->registry == feed.source.registry
            && (!places[i].isSet
                || (observed != feed.spans.end() && event.revision > observed->first)))
            places[i] = {std::min<qsizetype>(columnOf(event.revision), size - 1),
                         event.replacedAt == 0 ? size : columnOf(event.replacedAt),
                         event.recoveredAt == 0 ? size : columnOf(event.recoveredAt), true};
    }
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

    QHash<qint64, Timeline::Series> deltas;
    auto row = database.query("SELECT service, revision, until, ending FROM versions INDEXED BY "
                              "versions_by_end WHERE feed = ? AND until > ?",
                              {feed.id, start});
    while (row.next()) {
        if (!services.contains(row.integer(0)))
            continue;
        Timeline::Series &delta = deltas[row.integer(0)];
        delta.counts.resize(size + 1);
        delta.marks.resize(size + 1);
        const qint64 revision = row.integer(1);
        const qint64 until = row.integer(2);
        ++delta.counts[columnOf(revision)];
        --delta.counts[columnOf(until)];
        if (Ending(row.integer(3)) >= Ending::Left)
            delta.marks[columnOf(until)] = EventRole::Departure;
        delta.hasChanged |= revision > start || until != openEnd;
    }
    for (auto service = services.cbegin(); service != services.cend(); ++service) {
        const auto delta = deltas.constFind(service.key());
        if (delta == deltas.cend())
            continue;
        Timeline::Series &series =
            all.try_emplace(*service,
                            Timeline::Series{*service, QList<int>(size, -1), QList<EventRole>(size),
                                             QList<ServiceState>(size, ServiceState::Healthy)})
                .first->second;
        series.hasChanged |= delta->hasChanged;
        int count = 0;
        for (qsizetype i = 0; i < size; ++i) {
            count += delta->counts[i];
            series.counts[i] = isKnown[size_t(i)] ? count : series.counts[i];
            series.marks[i] = std::max(series.marks[i], delta->marks[i]);
        }
    }
}

/// A loss lasts until it is replaced. If it never was, the current verdict decides whether it
/// matters, so a service that was dismissed or is optional stays neutral.
void markEvent(Timeline::Series &series, const HistoryEvent &event, const EventPlace &place,
               bool hasAlarm, bool isDevelopment)
{
    const bool isCrash = event.role == EventRole::Crash;
    const bool isNeutral = !hasAlarm && (isDevelopment || series.counts.last() == 0);
    if (!isCrash || !isNeutral)
        series.marks[place.column] = std::max(series.marks[place.column], event.role);
    const auto mark = [&](ServiceState state, qsizetype end, int minCount) {
        for (qsizetype i = place.column; i < end; ++i) {
            if (series.counts[i] >= minCount)
                series.states[i] = std::max(series.states[i], state);
        }
    };
    if (!isNeutral && isCrash && (event.replacedAt != 0 || hasAlarm))
        mark(ServiceState::Degraded, place.replacement, 1);
    if (!isNeutral && event.isOutage && (event.recoveredAt != 0 || hasAlarm))
        mark(ServiceState::Down, place.recovery, 0);
}

void addIncidents(Timeline &timeline, const EventPlaces &places)
{
    qsizetype current = 0;
    for (qsizetype i = 0; i < timeline.span.summaries.size(); ++i) {
        const HistorySummary &summary = timeline.span.summaries.at(i);
        const HistoryLine line(timeline.span, HistoryLine::Kind::Summary, i);
        if (!summary.cause.isEmpty())
            timeline.incidents.insert(
                line.isCause() ? current++ : current,
                Timeline::Incident{places[summary.firstEvent].column, summary.cause,
                                   line.sign().value_or(InstanceState::Unchecked)});
    }
}

void addNotes(Timeline &timeline, qint64 since)
{
    using What = JournalEntry::What;
    for (const JournalEntry &note : std::as_const(timeline.span.notes)) {
        if (note.time.toMSecsSinceEpoch() <= since)
            continue;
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
                      const HistoryQuery &query)
{
    const auto &alarms = query.verdict.alarms;
    const QDateTime &since = query.from.time;
    const HistoryReader reader(database, sources);
    const QList<Stretch> stretches =
        stretchesSince(database, reader.feeds(), since.isValid() ? since.toMSecsSinceEpoch() : 0);
    Timeline timeline{.span = reader.span(query)};
    if (stretches.isEmpty())
        return timeline;
    addColumns(timeline, reader.feeds(), stretches);
    std::map<ServiceId, Timeline::Series> all;
    const QList<HistoryEvent> &events = timeline.span.events;
    EventPlaces places(events.size());
    for (const Feed &feed : reader.feeds())
        addCounts(timeline, database, feed, reader.services(feed, query.isWanted), all, places);
    for (qsizetype i = 0; i < events.size(); ++i) {
        if (const auto found = all.find(ServiceId::of(*events[i].instance)); found != all.end())
            markEvent(found->second, events[i], places[i],
                      alarms.value(found->first) >= ServiceState::Degraded,
                      query.verdict.isDevelopment);
    }
    for (auto &[service, series] : all) {
        series.states.last() = alarms.value(service, ServiceState::Healthy);
        series.worst = std::ranges::max(series.states);
        timeline.series.append(std::move(series));
    }
    std::ranges::stable_sort(timeline.series, std::greater(), [](const Timeline::Series &each) {
        return std::tuple(each.worst, std::ranges::max(each.marks), each.hasChanged);
    });
    addIncidents(timeline, places);
    addNotes(timeline,
             stretches.first().isObserved ? stretches.first().began : stretches.first().ended);
    return timeline;
}

} // namespace EtcdRegistry
