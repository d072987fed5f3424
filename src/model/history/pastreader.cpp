// SPDX-License-Identifier: MIT
#include "model/history/pastreader.h"

#include "model/health/rules.h"
#include "model/history/historyreader.h"
#include "model/history/store/feedpast.h"
#include "model/history/store/journaltable.h"
#include "model/journal/etcdoutages.h"

namespace EtcdRegistry {

RecentPast readRecentPast(Database &database, const QList<HistorySource> &sources, EpochMs now)
{
    const EpochMs since = now - inMs(HealthRules::memory);
    constexpr int maxNotes = 1000;
    const HistoryReader reader(database, sources, {}, {storedTime(now)});
    RecentPast past;
    for (const Feed &feed : reader.feeds()) {
        if (feed.isCurrent) // only as far as its own events are confirmed
            past.registries += readRegistryPast(Feed::current(database, feed.source, since),
                                                reader.services(feed), since);
        if (!feed.former || !feed.wasCurrent || feed.lastTime() <= since)
            continue;
        Feed stored = Feed::current(database, *feed.former, since);
        stored.source = feed.source;
        const QHash<qint64, ServiceId> services = reader.services(feed);
        past.registries += readRegistryPast(stored, services, since);
        addLastKeys(past.registries.last(), stored, services, now);
    }
    past.outages = outagesIn(JournalTable::notes(database, since, openEnd, maxNotes));
    past.testJoins = JournalTable::testJoins(database);
    return past;
}

static void copySpans(QList<CoveredSpan> spans, qint64 feed, const QString &prefix, Database &to)
{
    std::ranges::sort(spans, {}, &CoveredSpan::id);
    for (const CoveredSpan &each : std::as_const(spans))
        to.run("INSERT INTO spans VALUES (NULL, ?, ?, ?, ?, ?, ?, ?)",
               {feed, prefix, each.first, each.last, each.began, each.ended, int(each.gap)});
}

void copyLastState(Database &from, Database &to)
{
    for (auto row = from.query("SELECT id, api FROM eras"); row.next();)
        to.run("INSERT INTO eras VALUES (?, ?)", {row.integer(0), row.integer(1)});
    for (auto row = from.query("SELECT * FROM feeds"); row.next();) {
        const qint64 feed = row.integer(0);
        to.run("INSERT INTO feeds VALUES (?, ?, ?, ?, ?)",
               {feed, row.integer(1), row.text(2), notNull(row.text(3)), row.integer(4)});
        for (const QStringList prefixes = spanPrefixes(from, feed);
             const QString &prefix : prefixes)
            copySpans(loadSpans(from, feed, prefix, openEnd), feed, prefix, to);
    }
    for (auto row = from.query("SELECT * FROM services"); row.next();)
        to.run("INSERT INTO services VALUES (?, ?, ?, ?, ?)",
               {row.integer(0), row.integer(1), notNull(row.text(2)), notNull(row.text(3)),
                row.bytes(4)});
    // With the last departure, by which a restored cluster is recognised.
    for (auto row =
             from.query("SELECT versions.* FROM feeds CROSS JOIN versions INDEXED BY "
                        "versions_by_end WHERE feed = feeds.id AND until >= coalesce((SELECT "
                        "max(until) FROM versions WHERE feed = feeds.id AND until < ?), 0)",
                        {openEnd});
         row.next();)
        to.run("INSERT INTO versions VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
               {row.integer(0), row.integer(1), row.integer(2), row.integer(3), row.integer(4),
                row.integer(5), row.integer(6), row.integer(7), row.integer(8), row.integer(9),
                row.integer(10), row.integer(11), row.bytes(12), row.bytes(13)});
}

} // namespace EtcdRegistry
