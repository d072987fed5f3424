// SPDX-License-Identifier: MIT
#include "model/history/store/journaltable.h"

#include "base/sentence.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDir>
#include <QRandomGenerator>

#include <algorithm>
#include <limits>

namespace EtcdRegistry {

namespace {

struct JournalTableText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::JournalTable)
};

constexpr qint64 sameEntryMs = 5000;
constexpr auto insertEntry = "INSERT INTO entries (time, writer, note, json) VALUES (?, ?, ?, ?)";

size_t claimOf(const JournalEntry &entry)
{
    // Two sessions may differ in whether they can tell a departure from an expiry.
    using Kind = JournalEntry::Kind;
    const bool hasGone = entry.kind == Kind::Left || entry.kind == Kind::Expired;
    return qHashMulti(0, int(hasGone ? Kind::Gone : entry.kind), hasGone ? 0 : int(entry.what),
                      entry.registry, entry.key, entry.instance);
}

QList<JournalEntry> reversedEntries(Database::Cursor &rows)
{
    QList<JournalEntry> entries;
    while (rows.next()) {
        if (auto entry = JournalEntry::fromJson(rows.bytes(0)))
            entries.prepend(std::move(*entry));
    }
    return entries;
}

} // namespace

JournalTable::JournalTable()
    : m_writer(QRandomGenerator::global()->bounded(qint64(1), std::numeric_limits<qint64>::max()))
{}

void JournalTable::readClaims(Database &database, qint64 since)
{
    if (m_lastRead < 0) {
        m_claims.clear();
        m_lastRead = database.integer("SELECT coalesce(min(id) - 1, (SELECT max(id) FROM entries)) "
                                      "FROM entries INDEXED BY entries_by_time WHERE time >= ?",
                                      {since});
    }
    for (auto row = database.query("SELECT time, json FROM entries NOT INDEXED WHERE id > ? AND "
                                   "writer != ? AND time >= ?",
                                   {m_lastRead, m_writer, since});
         row.next();) {
        if (const auto entry = JournalEntry::fromJson(row.bytes(1)))
            m_claims.insert(claimOf(*entry), row.integer(0));
    }
    m_claims.removeIf([since](QMultiHash<size_t, qint64>::iterator each) { return *each < since; });
}

void JournalTable::append(Database &database, const QList<JournalEntry> &entries)
{
    if (entries.isEmpty())
        return;
    readClaims(database, entries.first().time.toMSecsSinceEpoch() - sameEntryMs);
    for (const JournalEntry &entry : entries) {
        const qint64 time = entry.time.toMSecsSinceEpoch();
        if (!m_claims.isEmpty()) {
            const auto [first, last] = std::as_const(m_claims).equal_range(claimOf(entry));
            const auto claim = std::find_if(
                first, last, [time](qint64 other) { return std::abs(other - time) < sameEntryMs; });
            if (claim != last) {
                m_claims.erase(claim);
                continue;
            }
        }
        database.run(insertEntry,
                     {time, m_writer, entry.isNote(), entry.toJson(JournalEntry::Form::Stored)});
    }
    m_lastRead = database.integer("SELECT max(id) FROM entries");
}

qint64 JournalTable::import(Database &database, const QString &path)
{
    QFile file(path);
    if (!file.exists())
        return 0;
    QCryptographicHash hash(QCryptographicHash::Sha1);
    if (!file.open(QIODevice::ReadOnly) || !hash.addData(&file) || !file.seek(0)) {
        database.abort(
            JournalTableText::tr(
                "The journal %1 can't be imported: %2. Fix its permissions, or move it away.")
                .arg(QDir::toNativeSeparators(path), withoutFullStop(file.errorString())));
        return 0;
    }
    const QString name = QFileInfo(path).fileName();
    if (database.integer("SELECT 1 FROM imports WHERE name = ? AND hash = ?", {name, hash.result()})
        != 0)
        return 0;
    // An earlier release may have appended to the file, or rotated it, since the last import.
    const qint64 lastKnown = database.integer("SELECT max(id) FROM entries");
    const bool wasImported =
        database.integer("SELECT 1 FROM imports WHERE name IN (?, ?)", {name, name.chopped(2)})
        != 0;
    while (!file.atEnd()) {
        const QByteArray line = file.readLine().trimmed();
        const std::optional<JournalEntry> entry = JournalEntry::fromJson(line);
        if (!entry) // cut off by a crash
            continue;
        const qint64 time = entry->time.toMSecsSinceEpoch();
        if (!wasImported
            || database.integer("SELECT 1 FROM entries WHERE time = ? AND id <= ? AND json = ?",
                                {time, lastKnown, line})
                   == 0)
            database.run(insertEntry, {time, 0, true, line});
    }
    database.run("INSERT OR REPLACE INTO imports VALUES (?, ?)", {name, hash.result()});
    return database.integer("SELECT count(*) FROM entries WHERE id > ?", {lastKnown});
}

QList<JournalEntry> JournalTable::last(Database &database, int count) const
{
    auto rows = database.query(
        "SELECT json FROM entries WHERE writer != ? ORDER BY time DESC, id DESC LIMIT ?",
        {m_writer, count});
    return reversedEntries(rows);
}

QList<JournalEntry> JournalTable::notes(Database &database, qint64 from, qint64 to, qint64 limit,
                                        qint64 afterId)
{
    auto rows = database.query("SELECT json FROM entries WHERE time > ? AND time <= ? AND note "
                               "AND +id > ? ORDER BY time DESC, id DESC LIMIT ?",
                               {from, to, afterId, limit});
    return reversedEntries(rows);
}

QList<JournalEntry> JournalTable::ofKind(Database &database, JournalEntry::Kind kind, qint64 from,
                                         qint64 to, qint64 limit, qint64 afterId)
{
    const QByteArray field = R"(,"kind":")" + kindWord(kind).toLatin1() + '"';
    auto rows = database.query("SELECT json FROM entries WHERE time > ? AND time <= ? AND NOT note "
                               "AND +id > ? AND instr(json, ?) ORDER BY time DESC, id DESC LIMIT ?",
                               {from, to, afterId, field, limit});
    return reversedEntries(rows);
}

qint64 JournalTable::lastIdAfter(Database &database, qint64 time)
{
    return database.integer("SELECT max(+id) FROM entries WHERE time > ?", {time});
}

/// Pausing or resuming moves a key to another lease, which begins a lifetime.
static bool showsRunning(const JournalEntry &entry)
{
    return entry.kind <= JournalEntry::Kind::Changed || entry.kind == JournalEntry::Kind::Late
           || entry.what == JournalEntry::What::BeatPaused
           || entry.what == JournalEntry::What::BeatResumed;
}

TestJoins JournalTable::testJoins(Database &database)
{
    constexpr int maxSearched = 100'000;
    TestJoins joins;
    for (auto row = database.query("SELECT json FROM entries WHERE id > (SELECT max(id) FROM "
                                   "entries) - ? AND instr(json, '\"ours\"')", // as in the index
                                   {maxSearched});
         row.next();) {
        const auto entry = JournalEntry::fromJson(row.bytes(0));
        if (entry && entry->what == JournalEntry::What::LetGo)
            joins.remove({entry->registry, entry->key});
        else if (entry && entry->ours && showsRunning(*entry))
            joins.insert({entry->registry, entry->key}, entry->time.toMSecsSinceEpoch());
    }
    return joins;
}

} // namespace EtcdRegistry
