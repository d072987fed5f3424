// SPDX-License-Identifier: MIT
#include "model/history/shared/sharedfeed.h"

#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"
#include "layout/layouts.h"
#include "model/history/shared/batchreader.h"
#include "model/history/shared/sharedversion.h"
#include "model/history/store/storedevents.h"

namespace EtcdRegistry {

constexpr qsizetype maxSharedSpans = 2000; ///< reading an event takes time for each

SharedFeed::SharedFeed(Database &database, RegistryId registry)
    : m_database(&database)
    , m_registry(registry)
    , m_id(database.insert("INSERT INTO feeds (era, registry, viewer) VALUES (0, ?, '')",
                           {registry.toString()}))
{}

Instance SharedFeed::decoded(const SharedEvent &event) const
{
    return decodeMarked(m_registry, {.key = GatewayJson::keyFrom(event.key),
                                     .value = markedValue(event),
                                     .createRevision = event.created,
                                     .modRevision = event.revision,
                                     .lease = event.lease,
                                     .hasTtl = event.lease != 0});
}

/// 0: it has none.
qint64 SharedFeed::serviceOf(const SharedEvent &event, bool mayBeNew)
{
    if (const QString key = GatewayJson::keyFrom(event.key);
        !key.startsWith(layoutOf(m_registry).prefix({})) || !layoutOf(m_registry).has(key))
        return 0;
    const ServiceId id = ServiceId::of(decoded(event));
    if (!m_services.contains(id) && mayBeNew) {
        const qint64 row = m_database->insert(
            "INSERT INTO services (feed, namespace, name, key) VALUES (?, ?, ?, ?)",
            {m_id, notNull(id.nameSpace), notNull(id.name), event.key});
        m_services.insert(id, row);
        m_names.insert(row, id);
    }
    return m_services.value(id);
}

void SharedFeed::begin(const SharedEvent &event, bool mayAddService)
{
    const qint64 service = serviceOf(event, mayAddService);
    if (service == 0)
        return;
    m_hasStrippedKeys |= strippedKey(m_registry, event.key, -1) != event.key;
    if (const OpenVersion former = m_open.value(event.key); former.row != 0)
        m_database->run("UPDATE versions SET until = ?, ending = ? WHERE id = ?",
                        {event.revision, int(Ending::Replaced), former.row});
    const qint64 row = m_database->insert(
        "INSERT INTO versions VALUES (NULL, ?, ?, ?, ?, ?, ?, ?, Ending::Open, 0, ?, ?, ?, ?)",
        {m_id, service, storedKeyHash(m_id, event.key), event.revision, openEnd,
         int(event.beginning), event.time, event.created, event.lease, event.key,
         markedValue(event)});
    m_open.insert(event.key, {row, event.revision, event.created, service});
}

/// Renewals are not shared, so the end has the last lease.
void SharedFeed::end(const SharedEvent &event)
{
    const OpenVersion version = m_open.take(event.key);
    if (version.row == 0)
        return;
    m_database->run(
        "UPDATE versions SET until = ?, ending = ?, ended = ?, created = ?, lease = ? WHERE id = ?",
        {event.revision, int(event.ending), event.time, event.created, event.lease, version.row});
    if (event.ttl > 0)
        storeTtl(*m_database, m_id, m_names.value(version.service),
                 std::chrono::milliseconds(event.ttl),
                 event.time != 0 && event.ending != Ending::Left ? event.revision : 0);
}

bool SharedFeed::isOpen(const SharedEvent &listed) const
{
    const auto open = m_open.constFind(listed.key);
    return open != m_open.cend()
           && (m_registry.api() == Api::V2 || open->created == listed.created);
}

/// Ends the versions with the prefix that the state at a revision does not continue.
void SharedFeed::endUnlisted(const QList<SharedEvent> &state, const QString &prefix,
                             qint64 revision)
{
    QHash<QByteArray, qint64> endsBy;
    const QByteArray start = GatewayJson::bytesOf(prefix);
    for (auto each = m_open.cbegin(); each != m_open.cend(); ++each) {
        // Had it ended after the unreadable events, its end would be known.
        if (each.key().startsWith(start))
            endsBy.insert(each.key(), each->revision < m_holeEnd ? m_holeEnd : revision);
    }
    for (const SharedEvent &each : state) {
        if (isOpen(each))
            endsBy.remove(each.key);
        else if (const auto former = endsBy.find(each.key); former != endsBy.end())
            *former = std::min(*former, each.created - 1);
    }
    for (auto each = endsBy.cbegin(); each != endsBy.cend(); ++each) {
        const OpenVersion version = m_open.take(each.key());
        m_database->run(
            "UPDATE versions SET until = ?, ending = ? WHERE id = ?",
            {std::max(*each, version.revision + 1), int(Ending::Vanished), version.row});
    }
}

void SharedFeed::applyBaseline(const SharedBatch &batch)
{
    endUnlisted(batch.state, {}, batch.from);
    for (SharedEvent each : batch.state) {
        each.beginning = m_isEmpty ? Beginning::Listed : Beginning::JoinedUnseen;
        each.revision = std::min(each.revision, batch.from);
        each.time = 0;
        if (!isOpen(each))
            begin(each);
    }
    m_holeEnd = 0;
    m_missed = batch.missed;
    m_missedAt = batch.from;
    for (const MissedInstance &each : batch.missed)
        m_hasStrippedKeys |= strippedKey(m_registry, each.version.key, -1) != each.version.key;
}

std::optional<JournalEntry> SharedFeed::entryOf(const SharedNote &note) const
{
    JournalEntry entry = journalEntryOf(note);
    if (!note.isAboutInstance())
        return entry;
    const ServiceId id = m_names.value(m_database->integer(
        "SELECT service FROM versions INDEXED BY versions_by_key WHERE hash = ? AND key = ?",
        {storedKeyHash(m_id, note.subject), note.subject}));
    entry.registry = m_registry;
    entry.nameSpace = id.nameSpace;
    entry.service = id.name;
    return id.registry.isNull() ? std::nullopt : std::optional(entry);
}

QList<JournalEntry> SharedFeed::apply(const SharedBatch &batch)
{
    const qint64 reached = m_isEmpty ? -1 : m_last.to;
    if (batch.to < reached)
        return {};
    const bool hasHole = !batch.isBaseline && batch.from > reached;
    if (hasHole)
        m_holeEnd = batch.from;
    else if (batch.isBaseline && batch.from >= reached)
        applyBaseline(batch);
    for (const SharedEvent &each : batch.events) {
        if (each.revision <= reached)
            continue;
        each.isEnd() ? end(each) : begin(each);
        if (each.time != 0)
            m_database->run("INSERT OR REPLACE INTO marks VALUES (?, ?, ?)",
                            {m_id, each.time, each.revision});
    }
    for (CoveredSpan span : batch.spans) {
        if (hasHole && span.first == batch.from)
            span.gap = GapReason::Unshared;
        if (span.last >= reached)
            addContinuing(m_spans, span);
    }
    if (m_spans.size() > maxSharedSpans) // the first says where the events begin
        m_spans.remove(1, m_spans.size() - maxSharedSpans);
    m_isEmpty = false;
    m_last = batch.header();
    QList<JournalEntry> entries;
    for (const SharedNote &note : batch.notes) {
        if (const std::optional<JournalEntry> entry = entryOf(note))
            entries += *entry;
    }
    return entries;
}

bool SharedFeed::isPartial(const HistorySource &source) const
{
    return m_last.isPartial || !source.prefix.startsWith(m_last.prefix);
}

void SharedFeed::restoreKeys(const Feed &own, QList<JournalEntry> &entries)
{
    if (!m_hasStrippedKeys || own.spans.isEmpty())
        return;
    QHash<QByteArray, QByteArray> whole;
    for (auto row = own.database->query("SELECT DISTINCT key, created FROM versions WHERE feed = ?",
                                        {own.id});
         row.next();) {
        const QByteArray key = row.bytes(0);
        const QByteArray stripped = strippedKey(m_registry, key, row.integer(1));
        if (stripped == key)
            continue;
        whole.insert(stripped, key);
        m_database->run("UPDATE versions SET key = ?, hash = ? WHERE hash = ? AND key = ?",
                        {key, storedKeyHash(m_id, key), storedKeyHash(m_id, stripped), stripped});
        if (const OpenVersion open = m_open.take(stripped); open.row != 0)
            m_open.insert(key, open);
    }
    for (MissedInstance &each : m_missed)
        each.version.key = whole.value(each.version.key, each.version.key);
    for (JournalEntry &each : entries) {
        if (const auto key = whole.constFind(GatewayJson::bytesOf(each.key)); key != whole.cend())
            each.key = GatewayJson::keyFrom(*key);
    }
}

void SharedFeed::leadTo(const Feed &own, const Feed &earlier, bool isRecording)
{
    const Feed shared = feed(own.source);
    const auto stateAt = [&](qint64 revision) {
        return storedVersionsAt(revision <= earlier.lastRevision() ? earlier : own, revision);
    };
    const auto observed = std::ranges::find_if(own.spans, [&](const CoveredSpan &each) {
        return each.last >= m_last.to && each.ended >= shared.lastTime();
    });
    // A recorder shares a quiet time only once an hour.
    if (isRecording && !m_spans.isEmpty() && m_spans.constLast().began != 0
        && observed != own.spans.end() && observed->began > m_spans.constLast().ended) {
        const QList<SharedEvent> state = stateAt(observed->first);
        const QByteArray prefix = GatewayJson::bytesOf(own.source.prefix);
        const auto known =
            std::count_if(m_open.keyBegin(), m_open.keyEnd(),
                          [&prefix](const QByteArray &key) { return key.startsWith(prefix); });
        const auto isKnown = [this](const SharedEvent &each) { return isOpen(each); };
        if (known == state.size() && std::ranges::all_of(state, isKnown)) {
            m_spans.last().last = std::max(m_last.to, observed->first);
            m_spans.last().ended = observed->began;
            return;
        }
    }
    const auto next = std::ranges::find_if(
        own.spans, [this](const CoveredSpan &each) { return each.last >= m_last.to; });
    if (next == own.spans.end() || next->first <= m_last.to)
        return;
    const QList<SharedEvent> state = stateAt(next->first);
    endUnlisted(state, own.source.prefix, next->first);
    for (SharedEvent each : state) {
        each.beginning = Beginning::JoinedUnseen;
        if (!isOpen(each) && each.revision > m_last.to)
            begin(each, !isPartial(own.source));
    }
    m_spans.append({.first = next->first, .last = next->first, .gap = next->gap});
}

void SharedFeed::addTests(const KeyClaims &tests, const Feed &own)
{
    std::map<qint64, QByteArray> keys; // by their creation index
    const qint64 listed = own.lastRevision();
    for (auto each = tests.cbegin(); each != tests.cend(); ++each) {
        // A rebuilt store uses its indexes again.
        if (each->createRevision > m_last.to && each->createRevision <= listed
            && each->time >= m_last.time - maxClockSkew)
            keys.emplace(each->createRevision, GatewayJson::bytesOf(each.key()));
    }
    for (const auto &[created, key] : keys) {
        const auto open = m_open.find(key);
        if (open == m_open.end() || std::max(open->revision, open->created) >= created - 1)
            continue;
        m_database->run("UPDATE versions SET until = ?, ending = Ending::Vanished WHERE id = ?",
                        {created - 1, open->row});
        const qint64 row = m_database->insert(
            "INSERT INTO versions SELECT NULL, feed, service, hash, ?, ?, Beginning::JoinedUnseen, "
            "0, Ending::Open, 0, ?, lease, key, value FROM versions WHERE id = ?",
            {created, openEnd, created, open->row});
        *open = {row, created, created, open->service};
    }
}

void SharedFeed::removeUnreadable(const QList<KeyRange> &readable)
{
    const auto isReadable = [&readable](const QByteArray &key) {
        return !intersected(readable, rangeOfKey(GatewayJson::keyFrom(key))).isEmpty();
    };
    QSet<qint64> hidden;
    for (auto row = m_database->query("SELECT id, key FROM services WHERE feed = ?", {m_id});
         row.next();) {
        if (!isReadable(row.bytes(1)))
            hidden += row.integer(0);
    }
    for (const qint64 service : std::as_const(hidden)) {
        m_database->run("DELETE FROM versions WHERE service = ?", {service});
        m_database->run("DELETE FROM services WHERE id = ?", {service});
    }
    m_open.removeIf([&hidden](QHash<QByteArray, OpenVersion>::iterator each) {
        return hidden.contains(each->service);
    });
    m_missed.removeIf([&](const MissedInstance &each) { return !isReadable(each.version.key); });
}

Feed SharedFeed::feed(const HistorySource &source) const
{
    Feed feed{.id = m_id,
              .source = source,
              .thinned = m_last.thinned,
              .hasKeyTtls = true,
              .database = m_database,
              .isShared = true,
              .isPartial = isPartial(source)};
    if (source.prefix.startsWith(m_last.prefix) || m_last.prefix.startsWith(source.prefix))
        feed.spans = m_spans;
    std::ranges::stable_sort(feed.spans, {}, &CoveredSpan::first);
    return feed;
}

QList<Lifetime> SharedFeed::missed(const HistorySource &source) const
{
    QList<Lifetime> lifetimes;
    for (const MissedInstance &each : m_missed) {
        Instance instance = decoded(each.version);
        if (each.version.ttl > 0)
            instance.ttl = std::chrono::milliseconds(each.version.ttl);
        if (instance.key.startsWith(source.prefix) && layoutOf(m_registry).has(instance.key))
            lifetimes.append({.instance = PackedInstancePtr(instance),
                              .began = each.began,
                              .ended = each.ended,
                              .exit = each.exit,
                              .checkpoint = std::max<qint64>(m_missedAt, 1)});
    }
    return lifetimes;
}

} // namespace EtcdRegistry
