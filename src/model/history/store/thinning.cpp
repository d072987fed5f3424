// SPDX-License-Identifier: MIT
#include "model/history/store/thinning.h"

#include "base/keyvalues.h"
#include "model/history/store/changerater.h"

#include <QSet>

namespace EtcdRegistry {

namespace {

constexpr qint64 thinnedShare = 8;

/// A version that now lasts until the end of those that were deleted after it.
struct ExtendedVersion
{
    qint64 id = 0;
    qint64 feed = 0;
    qint64 from = 0; ///< its former end
    qint64 until = 0;
};

struct Thinning
{
    QList<qint64> deleted{};
    QList<ExtendedVersion> extended{};
    QHash<qint64, qint64> lastRevisions{}; ///< by feed
};

Thinning planThinning(Database &database, qint64 era, qint64 end, qint64 count)
{
    QHash<qint64, RegistryId> registries;
    for (auto row = database.query("SELECT id, registry FROM feeds"); row.next();)
        registries.insert(row.integer(0), RegistryId::fromString(row.text(1)));
    Thinning plan;
    QHash<qint64, qsizetype> heirs; // of the deleted versions, in `extended`
    QSet<qint64> kept;
    ChangeRater rater;
    auto row = database.query(
        "SELECT v.id, v.feed, v.key, p.value, v.value, p.id, v.until, v.revision FROM versions v "
        "NOT INDEXED "
        "CROSS JOIN versions p ON p.id = (SELECT id FROM versions INDEXED BY versions_by_key WHERE "
        "hash = v.hash AND revision < v.revision AND key = v.key ORDER BY revision DESC LIMIT 1) "
        "WHERE v.beginning IN (Beginning::Changed, Beginning::Renewed, Beginning::ChangedUnseen) "
        "AND v.ending = Ending::Replaced AND p.ending = Ending::Replaced AND p.until = v.revision "
        "AND v.until <= ? AND v.feed IN (SELECT id FROM feeds WHERE era = ?) ORDER BY v.id",
        {end, era});
    while (plan.deleted.size() < count && row.next()) {
        const qint64 id = row.integer(0);
        const qint64 previous = row.integer(5);
        const RegistryId registry = registries.value(row.integer(1));
        // A replay writes a version after its successor, which may rely on it already.
        if (registry.isNull() || kept.contains(id)
            || rater.rate(registry, row.bytes(2), row.bytes(3), row.bytes(4)).weight
                   == ChangeWeight::Major)
            continue;
        if (!heirs.contains(previous)) {
            kept.insert(previous);
            heirs.insert(previous, plan.extended.size());
            plan.extended.append({.id = previous, .feed = row.integer(1), .from = row.integer(7)});
        }
        const qsizetype heir = heirs.take(previous);
        heirs.insert(id, heir);
        plan.extended[heir].until = row.integer(6);
        plan.deleted += id;
        qint64 &last = plan.lastRevisions[row.integer(1)];
        last = std::max(last, row.integer(6) - 1);
    }
    return plan;
}

/// Merges it with those that it overlaps or adjoins.
void addThinnedRange(Database &database, qint64 feed, qint64 first, qint64 last)
{
    for (auto row = database.query(
             "SELECT first, last FROM thinned WHERE feed = ? AND last >= ? ORDER BY last",
             {feed, first - 1});
         row.next() && row.integer(0) <= last + 1;) {
        first = std::min(first, row.integer(0));
        last = std::max(last, row.integer(1));
    }
    database.run("DELETE FROM thinned WHERE feed = ? AND last BETWEEN ? AND ?",
                 {feed, first, last});
    database.run("INSERT INTO thinned VALUES (?, ?, ?)", {feed, last, first});
}

bool deleteOldVersions(Database &database, qint64 era, qint64 end)
{
    const Thinning plan = planThinning(
        database, era, end, database.integer("SELECT count(*) FROM versions") / thinnedShare + 1);
    for (const qint64 id : plan.deleted)
        database.run("DELETE FROM versions WHERE id = ?", {id});
    for (const auto &[id, feed, from, until] : plan.extended) {
        database.run("UPDATE versions SET until = ? WHERE id = ?", {until, id});
        addThinnedRange(database, feed, from, until - 1);
    }
    for (const auto &[feed, revision] : keyValues(plan.lastRevisions)) {
        database.run("DELETE FROM marks WHERE feed = ? AND revision <= ? AND time NOT IN (SELECT "
                     "began FROM versions WHERE feed = ? AND revision <= ? UNION SELECT ended FROM "
                     "versions WHERE feed = ? AND until <= ?)",
                     {feed, revision, feed, revision, feed, revision});
    }
    return !plan.deleted.isEmpty();
}

/// Those about our own registrations and edits are evidence, and stay.
bool deleteOldEntries(Database &database)
{
    const qint64 count = database.integer("SELECT count(*) FROM entries");
    return database.update(
               "DELETE FROM entries WHERE id IN (SELECT id FROM entries WHERE id < (SELECT id FROM "
               "entries ORDER BY id LIMIT 1 OFFSET ?) AND instr(json, ?) AND NOT instr(json, ?) "
               "AND "
               "NOT instr(json, ?) ORDER BY id LIMIT ?)",
               {count / 2, QByteArray(R"(,"kind":"changed",)"), QByteArray(R"(,"ours":)"),
                QByteArray(R"(,"action":)"), count / thinnedShare + 1})
           > 0;
}

} // namespace

bool deleteOldChanges(Database &database, const QHash<qint64, qint64> &ends)
{
    bool hasDeleted = deleteOldEntries(database);
    for (const auto &[era, end] : keyValues(ends))
        hasDeleted |= deleteOldVersions(database, era, end);
    return hasDeleted && !database.hasFailed();
}

} // namespace EtcdRegistry
