// SPDX-License-Identifier: MIT
#include "model/history/store/retention.h"

#include "model/history/store/thinning.h"

namespace EtcdRegistry {

/// A feed that has not been observed for this long is no longer being recorded.
constexpr qint64 abandonedMs = 3'600'000;
/// What a version takes beside its key and value: other columns, indexes and free space.
constexpr qint64 bytesPerRow = 160;

static QList<qint64> storedFeeds(Database &database)
{
    QList<qint64> feeds;
    for (auto row = database.query("SELECT id FROM feeds"); row.next();)
        feeds.append(row.integer(0));
    return feeds;
}

static void dropFeed(Database &database, qint64 feed)
{
    for (const char *statement :
         {"DELETE FROM versions WHERE feed = ?", "DELETE FROM services WHERE feed = ?",
          "DELETE FROM marks WHERE feed = ?", "DELETE FROM spans WHERE feed = ?",
          "DELETE FROM ttls WHERE feed = ?", "DELETE FROM thinned WHERE feed = ?",
          "DELETE FROM key_ttls WHERE feed = ?", "DELETE FROM feeds WHERE id = ?"})
        database.run(statement, {feed});
}

/// Keeps the state at the revision, and all that follows it.
static void forgetUpTo(Database &database, qint64 feed, qint64 revision)
{
    if (revision <= database.integer("SELECT floor FROM feeds WHERE id = ?", {feed}))
        return;
    database.run("UPDATE feeds SET floor = ? WHERE id = ?", {revision, feed});
    database.run("DELETE FROM versions WHERE feed = ? AND until <= ?", {feed, revision});
    database.run("DELETE FROM services WHERE feed = ? AND NOT EXISTS (SELECT 1 FROM versions WHERE "
                 "service = services.id)",
                 {feed});
    database.run("DELETE FROM ttls WHERE feed = ? AND NOT EXISTS (SELECT 1 FROM services WHERE "
                 "feed = ttls.feed AND namespace = ttls.namespace AND name = ttls.name)",
                 {feed});
    const qint64 time = database.integer(
        "SELECT time FROM marks WHERE feed = ? AND revision >= ? ORDER BY time LIMIT 1",
        {feed, revision});
    database.run("DELETE FROM thinned WHERE feed = ? AND last < ?", {feed, revision});
    database.run("DELETE FROM key_ttls WHERE feed = ? AND revision <= ?", {feed, revision});
    database.run("DELETE FROM marks WHERE feed = ? AND revision < ?", {feed, revision});
    database.run("DELETE FROM spans WHERE feed = ? AND last < ?", {feed, revision});
    database.run("UPDATE spans SET first = ?, began = iif(? BETWEEN began AND ended, ?, ended) "
                 "WHERE feed = ? AND first < ?",
                 {revision, time, time, feed, revision});
    database.run("UPDATE spans SET gap = ? WHERE feed = ? AND first = (SELECT min(first) FROM "
                 "spans WHERE feed = ?)",
                 {int(GapReason::Deleted), feed, feed});
}

static void releaseFreePages(Database &database)
{
    // Each step of the statement frees one page, and Qt steps once for a result without columns.
    for (qint64 pages = database.integer("PRAGMA freelist_count"); pages > 0; --pages)
        database.integer("PRAGMA incremental_vacuum(1)");
}

qint64 usedBytes(Database &database)
{
    return (database.integer("PRAGMA page_count") - database.integer("PRAGMA freelist_count"))
           * database.integer("PRAGMA page_size");
}

bool baselineFits(Database &database, const HistorySource &source, const Baseline &baseline,
                  qint64 maxBytes)
{
    qint64 room = maxBytes;
    for (const PackedInstancePtr &instance : baseline.instances)
        room -= bytesPerRow + keyView(*instance).size() + instance->documentView().size();
    if (room < 0 || usedBytes(database) <= room)
        return room >= 0;
    return database.integer(
               "SELECT sum(? + length(key) + length(value)) FROM versions WHERE until = ? AND feed "
               "IN (SELECT id FROM feeds WHERE NOT (registry = ? AND viewer = ?)"
               " AND era IN (SELECT max(id) FROM eras GROUP BY api)"
               " AND EXISTS (SELECT 1 FROM spans WHERE feed = feeds.id AND ended >= ?))",
               {bytesPerRow, openEnd, source.registry.toString(), notNull(source.viewer),
                QDateTime::currentMSecsSinceEpoch() - abandonedMs})
           <= room;
}

void forgetBefore(Database &database, qint64 time)
{
    database.run("PRAGMA secure_delete = FAST");
    database.run("DELETE FROM entries WHERE time < ?", {time});
    for (const qint64 feed : storedFeeds(database)) {
        if (database.integer("SELECT max(ended) FROM spans WHERE feed = ?", {feed}) < time) {
            dropFeed(database, feed);
            continue;
        }
        forgetUpTo(database, feed,
                   std::max(database.integer("SELECT revision FROM marks WHERE feed = ? AND time < "
                                             "? ORDER BY time DESC LIMIT 1",
                                             {feed, time}),
                            database.integer("SELECT max(iif(ended < ?, last, first)) FROM spans "
                                             "WHERE feed = ? AND began BETWEEN 1 AND ?",
                                             {time, feed, time})));
        database.run("DELETE FROM spans WHERE feed = ? AND ended BETWEEN 1 AND ?",
                     {feed, time - 1});
    }
    releaseFreePages(database);
}

namespace {

/// A sample of the versions of one era that have ended, in the order of their ends.
struct EndedVersions
{
    qint64 era = 0;
    bool isCurrent = false;
    QList<qint64> ends{};
    QList<qint64> bytesUpTo{}; ///< the estimated size of all versions up to each of `ends`
};

} // namespace

static QList<EndedVersions> endedVersions(Database &database)
{
    constexpr qint64 sampleSize = 10'000;
    QList<EndedVersions> eras;
    for (auto era = database.query(
             "SELECT era, era IN (SELECT max(id) FROM eras GROUP BY api), sum((SELECT count(*) "
             "FROM "
             "versions WHERE feed = feeds.id AND until < ?)) FROM feeds GROUP BY era",
             {openEnd});
         era.next();) {
        EndedVersions sample{.era = era.integer(0), .isCurrent = era.integer(1) != 0};
        const qint64 step = era.integer(2) / sampleSize + 1;
        qint64 bytes = 0;
        for (auto row = database.query(
                 "SELECT until, length(key) + length(value) FROM feeds f CROSS JOIN versions v "
                 "INDEXED BY versions_by_end ON v.feed = f.id AND until <= (SELECT max(last) FROM "
                 "spans WHERE feed = f.id) WHERE f.era = ? AND (v.id + v.id / ?) % ? = 0 ORDER BY "
                 "until",
                 {sample.era, step, step});
             row.next();) {
            sample.ends += row.integer(0);
            sample.bytesUpTo += bytes += step * (bytesPerRow + row.integer(1));
        }
        if (bytes > 0)
            eras += sample;
    }
    return eras;
}

/// For each era, the revision at which the oldest 1/`divisor` of its events ends, by their size.
/// Revisions of v2 and v3 can't be compared, so a store that takes little room is left out.
static QHash<qint64, qint64> endsOfOldest(Database &database, qint64 divisor)
{
    constexpr qint64 littleShare = 8;
    const QList<EndedVersions> eras = endedVersions(database);
    qint64 largest = 0;
    for (const EndedVersions &each : eras)
        largest = std::max(largest, each.bytesUpTo.last());
    QHash<qint64, qint64> ends;
    for (const auto &[era, isCurrent, revisions, bytesUpTo] : eras) {
        const auto end = std::ranges::lower_bound(bytesUpTo, bytesUpTo.last() / divisor);
        if (!isCurrent || bytesUpTo.last() >= largest / littleShare)
            ends.insert(era, revisions.at(end - bytesUpTo.begin()));
    }
    return ends;
}

/// Deletes the oldest eighth of the entries and of the events. Returns false if nothing is left to
/// delete.
static bool deleteOldestEvents(Database &database)
{
    constexpr qint64 share = 8;
    const qint64 entries = database.integer("SELECT count(*) FROM entries");
    database.run(
        "DELETE FROM entries WHERE id IN (SELECT id FROM entries ORDER BY time, id LIMIT ?)",
        {entries / share + 1});
    bool hasDeleted = entries > 0;
    const QHash<qint64, qint64> ends = endsOfOldest(database, share);
    for (const qint64 feed : storedFeeds(database)) {
        const qint64 last = database.integer("SELECT max(last) FROM spans WHERE feed = ?", {feed});
        const auto lastEndUpTo = [&](qint64 revision) {
            return database.integer("SELECT max(until) FROM versions WHERE feed = ? AND until <= ?",
                                    {feed, std::min(revision, last)});
        };
        const qint64 era = database.integer("SELECT era FROM feeds WHERE id = ?", {feed});
        if (const qint64 until = lastEndUpTo(ends.value(era)); until > 0) {
            forgetUpTo(database, feed, until);
            database.run("DELETE FROM versions WHERE feed = ? AND until <= ?",
                         {feed, until}); // written late, below the floor
            hasDeleted = true;
        } else if (lastEndUpTo(last) == 0
                   && database.integer("SELECT max(ended) FROM spans WHERE feed = ?", {feed})
                              + abandonedMs
                          < QDateTime::currentMSecsSinceEpoch()) {
            dropFeed(database, feed);
            hasDeleted = true;
        }
    }
    return hasDeleted && !database.hasFailed();
}

void shrinkTo(Database &database, qint64 maxBytes)
{
    if (usedBytes(database) <= maxBytes)
        return;
    while (usedBytes(database) > maxBytes / 10 * 9
           && (deleteOldChanges(database, endsOfOldest(database, 2))
               || deleteOldestEvents(database))) {
    }
    // The current instances alone exceed the limit.
    for (const qint64 feed : storedFeeds(database)) {
        if (usedBytes(database) > maxBytes)
            dropFeed(database, feed);
    }
    releaseFreePages(database);
}

} // namespace EtcdRegistry
