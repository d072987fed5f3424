// SPDX-License-Identifier: MIT
#include "model/history/store/feed.h"

#include <algorithm>

namespace EtcdRegistry {

static Feed loadFeed(Database &database, const HistorySource &source, qint64 era, qint64 since)
{
    Feed feed{.era = era, .source = source, .database = &database};
    if (auto row = database.query(
            "SELECT id, floor FROM feeds WHERE era = ? AND registry = ? AND viewer = ?",
            {era, source.registry.toString(), notNull(source.viewer)});
        row.next()) {
        feed.id = row.integer(0);
        feed.floor = row.integer(1);
    }
    if (database.hasTable("thinned"))
        feed.thinned = database.integer("SELECT max(last) FROM thinned WHERE feed = ?", {feed.id});
    feed.hasKeyTtls = database.hasTable("key_ttls");
    feed.restoredAfter = database.integer("SELECT max(ended) FROM feeds CROSS JOIN spans ON feed = "
                                          "feeds.id WHERE era < ? AND registry = ?",
                                          {era, source.registry.toString()});
    // What was recorded for a whole registry also covers its namespaces.
    for (const QStringList prefixes = spanPrefixes(database, feed.id);
         const QString &each : prefixes) {
        if (notNull(source.prefix).startsWith(each))
            feed.spans += loadSpans(database, feed.id, each, since);
    }
    std::ranges::sort(feed.spans, {},
                      [](const CoveredSpan &each) { return std::pair(each.first, each.id); });
    return feed;
}

static QList<ClockJump> jumpsIn(const QList<Feed> &feeds)
{
    QList<CoveredSpan> spans;
    for (const Feed &feed : feeds)
        spans += feed.spans;
    std::ranges::sort(spans, {}, &CoveredSpan::id);
    QList<ClockJump> jumps;
    qint64 began = 0;
    qint64 ended = 0;
    for (const CoveredSpan &span : std::as_const(spans)) {
        // Retention moves the beginning of the spans that it cuts.
        if (span.began != 0 && span.gap != GapReason::Deleted
            && std::exchange(began, span.began) > span.began + ClockJump::minMs)
            jumps.append({span.id, span.began, ended});
        ended = std::max(ended, span.ended);
    }
    return jumps;
}

/// etcd confirms the revision of a quiet watch only every ten minutes. But whatever revision any
/// feed had reached while the watch was connected holds for it too.
static void extendQuietSpans(Database &database, Feed &feed)
{
    const QList<CoveredSpan> stored = feed.spans;
    std::vector<qint64> covered; // the last revision of the spans up to each
    for (const CoveredSpan &span : stored)
        covered.push_back(std::max(span.last, covered.empty() ? 0 : covered.back()));
    for (CoveredSpan &span : feed.spans) {
        const auto later = std::ranges::upper_bound(stored, span.last, {}, &CoveredSpan::first);
        // A later span may show that the store stayed at that revision.
        if (span.began == 0 || feed.jumpAt(span.ended)
            || covered.at(later - stored.begin() - 1) > span.last
            || std::prev(later)->began > span.ended)
            continue;
        qint64 reached = database.integer(
            "SELECT max((SELECT revision FROM marks WHERE feed = feeds.id AND time BETWEEN ? AND ? "
            "ORDER BY time DESC LIMIT 1)) FROM feeds WHERE era = ?",
            {span.began, span.ended, feed.era});
        for (auto other = later; other != stored.end() && other->began < span.ended; ++other) {
            if (span.began <= other->began)
                reached = std::max(reached, other->first);
        }
        if (reached <= span.last)
            continue;
        const bool hasMissedEvents =
            database.integer(
                "SELECT EXISTS (SELECT 1 FROM versions WHERE feed = ? AND revision > ? AND "
                "revision <= ? AND beginning IN (Beginning::Listed, Beginning::JoinedUnseen, "
                "Beginning::ChangedUnseen)) OR EXISTS (SELECT 1 FROM versions WHERE "
                "feed = ? AND until > ? AND until <= ? AND ending IN (Ending::Unknown, "
                "Ending::Vanished))",
                {feed.id, span.last, reached, feed.id, span.last, reached})
            != 0;
        if (!hasMissedEvents)
            span.last = std::max(span.last, reached);
    }
}

Feed Feed::current(Database &database, const HistorySource &source, qint64 since)
{
    return loadFeed(
        database, source,
        database.integer("SELECT max(id) FROM eras WHERE api = ?", {int(source.registry.api())}),
        since);
}

QList<Feed> Feed::all(Database &database, const HistorySource &source, qint64 since)
{
    QList<Feed> feeds;
    for (auto row = database.query("SELECT id FROM eras WHERE api = ? ORDER BY id",
                                   {int(source.registry.api())});
         row.next();) {
        if (!feeds.isEmpty())
            feeds.last().isCurrent = false;
        if (const Feed feed = loadFeed(database, source, row.integer(0), since);
            !feed.spans.isEmpty())
            feeds.append(feed);
    }
    for (const QList<ClockJump> jumps = jumpsIn(feeds); Feed & feed : feeds) {
        feed.jumps = jumps;
        if (source.registry.api() == Api::V3)
            extendQuietSpans(database, feed);
    }
    return feeds;
}

const ClockJump *Feed::jumpAt(qint64 time) const
{
    const auto jump = std::ranges::find_if(
        jumps, [time](const ClockJump &each) { return each.to <= time && time <= each.from; });
    return jump == jumps.end() ? nullptr : &*jump;
}

static Feed::Bounds ownBoundsAt(const Feed &feed, const Moment &moment)
{
    using Bounds = Feed::Bounds;
    if (moment.revision > 0 && (moment.era == feed.era || (moment.era == 0 && feed.isCurrent)))
        return {moment.revision, moment.revision};
    if (!moment.time.isValid())
        return moment.era == 0 || moment.era > feed.era ? Bounds{feed.lastRevision(), openEnd}
                                                        : Bounds{0, 0};
    const qint64 time = moment.time.toMSecsSinceEpoch();
    Bounds bounds;
    const ClockJump *jump = feed.jumpAt(time);
    // Either clock may have been the wrong one, unless the earlier one's times are still to come.
    const bool wasFast = jump && jump->from > QDateTime::currentMSecsSinceEpoch();
    for (const CoveredSpan &span : feed.spans) {
        if (span.began == 0)
            continue;
        if (jump && span.ended >= jump->to && span.began <= jump->from
            && (!wasFast || span.id < jump->span)) {
            if (span.began < jump->to)
                bounds.low = std::max(bounds.low, span.first);
            if (span.ended > jump->from)
                bounds.high = std::min(bounds.high, span.last);
            continue;
        }
        if (span.ended <= time)
            bounds.low = std::max(bounds.low, span.last);
        if (span.began >= time)
            bounds.high = std::min(bounds.high, span.first);
        if (span.began <= time && time <= span.ended) {
            // Departures are recorded when their leases are checked, and so not always in order.
            const qint64 marked = feed.database->integer(
                "SELECT max(revision) FROM (SELECT revision FROM marks WHERE feed = ? AND time "
                "BETWEEN ? AND ? AND revision > ? ORDER BY time DESC LIMIT 64)",
                {feed.id, span.began, time, span.first});
            const qint64 revision =
                time == span.ended ? span.last : std::clamp(marked, span.first, span.last);
            return {revision, revision};
        }
    }
    return bounds;
}

Feed::Bounds Feed::boundsAt(const Moment &moment) const
{
    const Bounds own = ownBoundsAt(*this, moment);
    if (!partner || own.low >= own.high)
        return own;
    const Bounds other = ownBoundsAt(*partner, moment);
    const qint64 low = std::clamp(other.low, own.low, own.high);
    return {low, std::clamp(other.high, low, own.high)};
}

bool Feed::covers(qint64 from, qint64 to) const
{
    for (const CoveredSpan &span : spans) {
        if (span.first > from || span.last < from)
            continue;
        if (span.last >= to)
            return true;
        from = span.last;
    }
    return false;
}

qint64 Feed::lastRevision() const
{
    return spans.isEmpty() ? 0 : std::ranges::max(spans, {}, &CoveredSpan::last).last;
}

qint64 Feed::lastTime() const
{
    return spans.isEmpty() ? 0 : std::ranges::max(spans, {}, &CoveredSpan::ended).ended;
}

QList<RevisionGap> Feed::gaps() const
{
    QList<RevisionGap> gaps;
    if (restoredAfter != 0 && !spans.isEmpty())
        gaps.append({0, spans.first().first, GapReason::Restored});
    QList<CoveredSpan> all = spans;
    if (partner && !partner->isPartial) {
        all = isPartial ? partner->spans : all + partner->spans;
        std::ranges::stable_sort(all, {}, &CoveredSpan::first);
    }
    qint64 reached = 0;
    for (const CoveredSpan &span : std::as_const(all)) {
        // Revision 1 is the empty store.
        if (span.first > std::max<qint64>(reached, 1))
            gaps.append({reached, span.first, span.gap});
        reached = std::max(reached, span.last);
    }
    return gaps;
}

QList<RevisionGap> Feed::skippedGaps() const
{
    Feed early;
    const qint64 last = database->integer("SELECT max(first) FROM spans NOT INDEXED WHERE gap IN "
                                          "(GapReason::TooOld, GapReason::Unreadable) AND feed = ?",
                                          {id});
    if (last == 0)
        return {};
    for (auto row = database->query("SELECT first, last, gap FROM spans NOT INDEXED WHERE first <= "
                                    "? AND feed = ? AND instr(?, prefix) = 1 ORDER BY first, id",
                                    {last, id, notNull(source.prefix)});
         row.next();)
        early.spans.append(
            {.first = row.integer(0), .last = row.integer(1), .gap = GapReason(row.integer(2))});
    QList<RevisionGap> skipped = early.gaps();
    skipped.removeIf([](const RevisionGap &each) {
        return each.reason != GapReason::TooOld && each.reason != GapReason::Unreadable;
    });
    return skipped;
}

static std::pair<qint64, qint64> timesAround(const Feed &feed, qint64 revision)
{
    if (!feed.times)
        feed.times = std::make_shared<const RevisionTimes>(feed.spans);
    return feed.times->around(revision);
}

TimeBounds Feed::timeOf(qint64 revision, qint64 time) const
{
    if (time != 0)
        return {storedTime(time), storedTime(time)};
    auto [earliest, latest] = timesAround(*this, revision);
    if (partner) {
        const auto [after, before] = timesAround(*partner, revision);
        if (before > earliest && (latest == 0 || before < latest))
            latest = before;
        if (after < latest)
            earliest = std::max(earliest, after);
    }
    return {storedTime(earliest), storedTime(latest)};
}

/// FNV-1a. An index of whole keys would be ten times as large.
qint64 storedKeyHash(qint64 feed, const QByteArray &key)
{
    quint64 hash = 0xcbf29ce484222325 + quint64(feed) * 0x9e3779b97f4a7c15;
    for (const char byte : key)
        hash = (hash ^ uchar(byte)) * 0x100000001b3;
    return qint64(hash >> 17);
}

} // namespace EtcdRegistry
