// SPDX-License-Identifier: MIT
#include "model/history/store/feedwriter.h"

#include "cluster/keyscope.h"
#include "etcd/gatewayjson.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "live/changekinds.h"
#include "model/history/store/storedevents.h"

#include <QSet>

#include <algorithm>

namespace EtcdRegistry {

using GatewayJson::bytesOf;

static Ending endingOf(Change::Kind kind, FailureReason failure)
{
    if (failure != FailureReason::None)
        return failure == FailureReason::Check ? Ending::CheckFailed : Ending::CommandFailed;
    return kind == Change::Kind::Left      ? Ending::Left
           : kind == Change::Kind::Expired ? Ending::Expired
                                           : Ending::Gone;
}

FeedWriter::FeedWriter(Database &database, const HistorySource &source)
    : m_database(database)
    , m_feed(Feed::current(database, source, openEnd))
{}

void FeedWriter::loadSpansFrom(qint64 revision)
{
    if (std::ranges::any_of(std::as_const(m_feed.spans), [revision](const CoveredSpan &each) {
            return each.isStandIn() && revision < each.last;
        }))
        m_feed = Feed::current(m_database, m_feed.source);
}

void FeedWriter::create()
{
    const RegistryId registry = m_feed.source.registry;
    if (m_feed.era == 0)
        m_feed.era = m_database.insert("INSERT INTO eras (api) VALUES (?)", {int(registry.api())});
    if (m_feed.id == 0)
        m_feed.id =
            m_database.insert("INSERT INTO feeds (era, registry, viewer) VALUES (?, ?, ?)",
                              {m_feed.era, registry.toString(), notNull(m_feed.source.viewer)});
}

void FeedWriter::beginEra()
{
    m_feed = {.source = m_feed.source, .database = &m_database};
    m_services.clear();
    m_narrowerSpans.reset();
    create();
}

qint64 FeedWriter::lastEvent(qint64 upTo)
{
    return std::max(
        m_database.integer("SELECT max(revision) FROM versions WHERE feed = ? AND revision <= ?",
                           {m_feed.id, upTo}),
        m_database.integer("SELECT max(until) FROM versions WHERE feed = ? AND until <= ?",
                           {m_feed.id, upTo}));
}

/// The key of the last event, which a restore is the most likely to undo.
HistoryProbe FeedWriter::probe()
{
    HistoryProbe probe{
        .revision = m_feed.lastRevision(), .era = m_feed.era, .key = m_feed.source.prefix + u'?'};
    const qint64 last = lastEvent(probe.revision);
    auto row = m_database.query("SELECT key FROM versions WHERE feed = ? AND revision = ? UNION "
                                "ALL SELECT key FROM versions WHERE feed = ? AND until = ?",
                                {m_feed.id, last, m_feed.id, last});
    if (!row.next() || !row.bytes(0).startsWith(bytesOf(m_feed.source.prefix)))
        return probe;
    probe.key = GatewayJson::keyFrom(row.bytes(0));
    if (const Version version = latest(row.bytes(0), probe.revision);
        version.until > probe.revision) {
        probe.modRevision = version.revision;
        probe.value = version.value;
    }
    return probe;
}

bool FeedWriter::contradicts(const Baseline &baseline, qint64 time)
{
    loadSpansFrom(baseline.revision);
    // Another writer may be ahead of us, but not by long.
    constexpr qint64 maxLagMs = 2000;
    const auto wasFurther = [&](const CoveredSpan &span) {
        return span.ended != 0 && span.ended + maxLagMs < time && span.last > baseline.revision;
    };
    if (isV2())
        return std::ranges::any_of(m_feed.spans, wasFurther);
    // What was written before a covered revision, and has not changed since, must be stored.
    qint64 covered = 0;
    for (const CoveredSpan &span : std::as_const(m_feed.spans))
        covered = span.first <= baseline.revision
                      ? std::max(covered, std::min(span.last, baseline.revision))
                      : covered;
    // That does not hold where keys can come into view later, as with another layout.
    const LayoutDescription *about = descriptionOf(m_feed.source.registry);
    const auto mayBeNewlyRead = [&](const PackedInstance &instance) {
        return about && !about->isBuiltIn
               && m_database.integer(
                      "SELECT id FROM services WHERE feed = ? AND namespace = ? AND name = ?",
                      {m_feed.id, notNull(instance.nameSpace), notNull(instance.service)})
                      == 0;
    };
    return m_feed.source.viewer.isEmpty() && !KeyScope::isRootless(m_feed.source.prefix)
           && std::ranges::any_of(baseline.instances, [&](const PackedInstancePtr &instance) {
                  if (instance->modRevision > covered)
                      return false;
                  const Version version = latest(bytesOf(instance->key()), covered);
                  if (version.id == 0)
                      return !mayBeNewlyRead(*instance);
                  if (version.revision < instance->modRevision && version.ending == Ending::Replaced
                      && instance->modRevision <= m_feed.thinned)
                      return false;
                  return version.revision != instance->modRevision || version.until <= covered
                         || version.value != instance->documentView();
              });
}

FeedWriter::Version FeedWriter::latest(const QByteArray &key, qint64 upTo)
{
    auto row = m_database.query(
        "SELECT id, revision, until, created, beginning, began, ending, value, lease FROM versions "
        "INDEXED BY versions_by_key"
        " WHERE hash = ? AND revision <= ? AND feed = ? AND key = ? ORDER BY revision DESC LIMIT 1",
        {storedKeyHash(m_feed.id, key), upTo, m_feed.id, key});
    if (!row.next())
        return {};
    return {row.integer(0),
            row.integer(1),
            row.integer(2),
            row.integer(3),
            Beginning(row.integer(4)),
            row.integer(5),
            Ending(row.integer(6)),
            row.bytes(7),
            row.integer(8)};
}

std::optional<Instance> FeedWriter::lastVersion(const QString &key)
{
    const Version version = latest(bytesOf(key), openEnd);
    if (version.id == 0)
        return std::nullopt;
    const RegistryId registry = m_feed.source.registry;
    return layoutOf(registry).decode({key, version.value, version.created, version.revision},
                                     registry.api(), {});
}

qint64 FeedWriter::serviceOf(const Instance &instance, const QByteArray &key)
{
    qint64 &id = m_services[ServiceId::of(instance)];
    if (id == 0)
        id = m_database.integer(
            "SELECT id FROM services WHERE feed = ? AND namespace = ? AND name = ?",
            {m_feed.id, notNull(instance.nameSpace), notNull(instance.service)});
    if (id == 0)
        id = m_database.insert(
            "INSERT INTO services (feed, namespace, name, key) VALUES (?, ?, ?, ?)",
            {m_feed.id, notNull(instance.nameSpace), notNull(instance.service), key});
    return id;
}

/// An end only moves to an earlier revision, and what is known about it only grows.
void FeedWriter::end(const Version &version, qint64 revision, Ending ending, qint64 time)
{
    const bool isVague = version.ending == Ending::Unknown || version.ending == Ending::Vanished;
    const bool saysMore = isVague || (version.ending == Ending::Gone && time != 0);
    if (revision < version.until || (revision == version.until && saysMore))
        m_database.run("UPDATE versions SET until = ?, ending = ?, ended = ? WHERE id = ?",
                       {revision, int(ending), time, version.id});
}

void FeedWriter::remove(const QByteArray &key, qint64 revision, Ending ending, qint64 time)
{
    if (const Version version = latest(key, revision - 1); version.id != 0)
        end(version, revision, ending, time);
}

/// The revision by which a version that is not stored yet must have ended; openEnd: none is known.
qint64 FeedWriter::latestEnd(const QByteArray &key, qint64 revision, qint64 aliveAt)
{
    // Had it lasted until a later span with its key began, it would be stored already.
    const auto later =
        std::ranges::upper_bound(std::as_const(m_feed.spans), aliveAt, {}, &CoveredSpan::first);
    qint64 until = later == m_feed.spans.cend() ? openEnd : later->first;
    for (const auto &[prefix, firsts] : narrowerSpans()) {
        if (const auto first = firsts.upper_bound(aliveAt);
            first != firsts.end() && key.startsWith(prefix))
            until = std::min(until, *first);
    }
    if (until == openEnd)
        return until;
    const qint64 next = m_database.integer(
        "SELECT revision FROM versions INDEXED BY versions_by_key"
        " WHERE hash = ? AND revision > ? AND feed = ? AND key = ? ORDER BY revision LIMIT 1",
        {storedKeyHash(m_feed.id, key), revision, m_feed.id, key});
    return next == 0 ? until : std::min(until, next);
}

const FeedWriter::SpanStarts &FeedWriter::narrowerSpans()
{
    if (!m_narrowerSpans) {
        m_narrowerSpans = std::make_unique<SpanStarts>();
        for (auto row =
                 m_database.query("SELECT prefix, first FROM spans WHERE feed = ? AND prefix > ?",
                                  {m_feed.id, notNull(m_feed.source.prefix)});
             row.next();)
            (*m_narrowerSpans)[bytesOf(row.text(0))].insert(row.integer(1));
    }
    return *m_narrowerSpans;
}

/// `beginning` is Listed, Joined for any event, or JoinedUnseen for any difference between
/// listings; the previous version decides the rest. The instance is known to exist at `aliveAt`.
void FeedWriter::put(const Instance &instance, Beginning beginning, qint64 time, qint64 aliveAt)
{
    const QByteArray key = bytesOf(instance.key);
    const qint64 revision = instance.modRevision;
    const bool isEvent = beginning == Beginning::Joined;
    // Most of a replay only shows that listed keys were created as they are.
    if (isEvent && time == 0 && !isV2() && instance.createRevision == revision
        && m_database.update("UPDATE versions INDEXED BY versions_by_key SET beginning = "
                             "Beginning::Joined WHERE hash "
                             "= ? AND revision = ? AND feed = ? AND key = ? AND beginning = "
                             "Beginning::Listed AND until > ?",
                             {storedKeyHash(m_feed.id, key), revision, m_feed.id, key, aliveAt})
               > 0)
        return;
    Version before = m_isEmpty ? Version() : latest(key, revision);
    const Version same = before.revision == revision ? before : Version();
    if (same.id != 0) {
        // A renewal without a time may be a listing's view of a change that was reverted.
        const bool wasEvent = same.beginning == Beginning::Joined
                              || same.beginning == Beginning::Changed
                              || (same.beginning == Beginning::Renewed && same.began != 0);
        // With other permissions a key can come into view again.
        if (same.until <= aliveAt)
            m_database.run(
                "UPDATE versions SET until = ?, ending = Ending::Open, ended = 0 WHERE id = ?",
                {openEnd, same.id});
        if (!isEvent || (wasEvent && (same.began != 0 || time == 0)))
            return;
        before = latest(key, revision - 1);
    }
    // In v2 each heartbeat creates the key again.
    const bool isSameKey =
        before.until >= revision && (isV2() || before.created == instance.createRevision);
    const bool hasRestarted = isSameKey && isRestart(instance, before.lease);
    const bool continues = isSameKey && !hasRestarted;
    // Another recorder is ahead of this one, and the size limit has deleted this change.
    if (continues && revision <= m_feed.thinned && before.until > revision
        && before.ending == Ending::Replaced && m_feed.covers(revision - 1, revision))
        return;
    const bool isRenewal = continues && before.value == instance.document;
    if (isRenewal && isV2() && same.id == 0) {
        // That it was created again shows that the key is not a test of ours; see KeyClaim.
        if (before.created <= before.revision && instance.createRevision > before.created)
            m_database.run("UPDATE versions SET created = ? WHERE id = ?",
                           {instance.createRevision, before.id});
        return;
    }
    if (continues)
        end(before, revision, Ending::Replaced, 0);
    else if (hasRestarted)
        end(before, revision, Ending::Gone, isEvent ? time : 0);
    else if (before.until > revision)
        end(before, std::max(before.revision + 1, instance.createRevision - 1), Ending::Vanished,
            0);
    if (beginning != Beginning::Listed && !hasRestarted
        && (continues || (isEvent && !isV2() && instance.createRevision < revision)))
        beginning = isRenewal ? Beginning::Renewed
                    : isEvent ? Beginning::Changed
                              : Beginning::ChangedUnseen;
    if (same.id != 0)
        return m_database.run("UPDATE versions SET beginning = ?, began = ? WHERE id = ?",
                              {int(beginning), time, same.id});

    const qint64 until = latestEnd(key, revision, aliveAt);
    m_database.run("INSERT INTO versions VALUES (NULL, ?, ?, ?, ?, ?, ?, ?, ?, 0, ?, ?, ?, ?)",
                   {m_feed.id, serviceOf(instance, key), storedKeyHash(m_feed.id, key), revision,
                    until, int(beginning), time,
                    int(until == openEnd ? Ending::Open : Ending::Unknown), instance.createRevision,
                    instance.lease, key, instance.document});
}

void FeedWriter::write(const Baseline &baseline, qint64 time, GapReason gap)
{
    create();
    const qint64 revision = baseline.revision;
    loadSpansFrom(revision);
    const bool hasPast = !m_feed.spans.isEmpty() && m_feed.spans.first().first <= revision;
    QHash<QByteArray, qint64> stored; // the revision of each key that would exist
    const QByteArray prefix = bytesOf(m_feed.source.prefix);
    for (auto row =
             m_database.query("SELECT key, revision FROM versions INDEXED BY versions_by_end WHERE "
                              "feed = ? AND until > ? AND revision <= ?",
                              {m_feed.id, revision, revision});
         row.next();) {
        if (const QByteArray key = row.bytes(0); key.startsWith(prefix))
            stored.insert(key, row.integer(1));
    }
    m_isEmpty =
        m_database.integer("SELECT EXISTS (SELECT 1 FROM versions WHERE feed = ?)", {m_feed.id})
        == 0;
    // In this order the indexes are appended to.
    PackedInstances instances = baseline.instances;
    std::ranges::sort(instances, {},
                      [](const PackedInstancePtr &each) { return each->modRevision; });
    for (const PackedInstancePtr &instance : std::as_const(instances)) {
        if (stored.take(bytesOf(instance->key())) != instance->modRevision)
            put(*instance, hasPast ? Beginning::JoinedUnseen : Beginning::Listed, 0, revision);
    }
    m_isEmpty = false;
    for (auto each = stored.cbegin(); each != stored.cend(); ++each)
        end(latest(each.key(), revision), revision, hasPast ? Ending::Vanished : Ending::Unknown,
            0);
    addSpan({.first = revision, .last = revision, .began = time, .ended = time, .gap = gap});
}

bool FeedWriter::write(const HistoryStep &step)
{
    loadSpansFrom(step.from);
    if (!m_feed.covers(step.from, step.from))
        return false;
    // Only the latest mark of other programs' writes is kept.
    if (step.storeRevision > step.from)
        m_database.run("DELETE FROM marks WHERE feed = ? AND time = ? AND revision > ?",
                       {m_feed.id, step.began, step.from});
    writeChanges(step);
    cover(step);
    if (step.storeRevision > step.to && step.began != 0)
        m_database.run("INSERT OR IGNORE INTO marks VALUES (?, ?, ?)",
                       {m_feed.id, step.ended, step.storeRevision});
    return true;
}

void FeedWriter::writeChanges(const HistoryStep &step)
{
    loadSpansFrom(step.from);
    qint64 marked = 0;
    for (qsizetype i = step.changes.size(); i > 0; --i) {
        const RecordedChange *change = &step.changes[i - 1];
        if (change->time != 0 && std::exchange(marked, change->time) != change->time)
            m_database.run("INSERT INTO marks VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET revision "
                           "= max(revision, excluded.revision)",
                           {m_feed.id, marked, change->revision});
    }
    for (const RecordedChange &change : step.changes) {
        if (const PackedInstance &gone = *change.instance; isGone(change.kind) && gone.ttl)
            storeTtl(m_database, m_feed.id, ServiceId::of(gone), *gone.ttl,
                     change.time != 0 && change.kind != Change::Kind::Left ? change.revision : 0);
        if (isGone(change.kind))
            remove(bytesOf(change.instance->key()), change.revision,
                   step.isListing ? Ending::Vanished
                                  : endingOf(change.kind, change.instance->failure),
                   change.time);
        else
            put(*change.instance, step.isListing ? Beginning::JoinedUnseen : Beginning::Joined,
                change.time, step.isListing ? step.to : change.revision);
    }
    if (step.isListing && !isV2())
        endUnlisted(step);
}

/// Ends what another writer saw join during this step, but the listing at its end does not have.
void FeedWriter::endUnlisted(const HistoryStep &step)
{
    QSet<QByteArray> listed;
    for (const RecordedChange &change : step.changes)
        listed.insert(bytesOf(change.instance->key()));
    const QByteArray prefix = bytesOf(m_feed.source.prefix);
    QByteArrayList unlisted;
    for (auto row =
             m_database.query("SELECT key FROM versions INDEXED BY versions_by_beginning"
                              " WHERE feed = ? AND revision > ? AND revision <= ? AND until > ?",
                              {m_feed.id, step.from, step.to, step.to});
         row.next();) {
        if (const QByteArray key = row.bytes(0); key.startsWith(prefix) && !listed.contains(key))
            unlisted.append(key);
    }
    for (const QByteArray &key : std::as_const(unlisted))
        remove(key, step.to, Ending::Vanished, 0);
}

void FeedWriter::cover(const HistoryStep &step)
{
    const auto extend = [&](qint64 began, qint64 ended) {
        const qint64 id =
            m_database.integer("SELECT id FROM spans INDEXED BY spans_by_end WHERE feed = ? AND "
                               "prefix = ? AND first <= ? AND last >= ? AND "
                               "began <= ? AND ended BETWEEN ? AND ? ORDER BY id DESC LIMIT 1",
                               {m_feed.id, notNull(m_feed.source.prefix), step.from, step.from,
                                began, began, began == 0 ? 0 : openEnd});
        if (id == 0)
            return addSpan({.first = step.from, .last = step.to, .began = began, .ended = ended});
        m_database.run("UPDATE spans SET last = max(last, ?), ended = max(ended, ?) WHERE id = ?",
                       {step.to, ended, id});
        if (const auto span = std::ranges::find(m_feed.spans, id, &CoveredSpan::id);
            span != m_feed.spans.end()) {
            span->last = std::max(span->last, step.to);
            span->ended = std::max(span->ended, ended);
        }
    };
    if (step.began != 0)
        return extend(step.began, step.ended);
    if (!step.isListing && step.to > step.from)
        extend(0, 0);
    if (step.ended != 0)
        addSpan({.first = step.to,
                 .last = step.to,
                 .began = step.ended,
                 .ended = step.ended,
                 .gap = isV2() ? GapReason::NotReplayable : GapReason::Pending});
}

void FeedWriter::addSpan(const CoveredSpan &span)
{
    // Readers find a ClockJump by the beginnings of spans, so the last end becomes one.
    const auto previous =
        std::ranges::max_element(std::as_const(m_feed.spans), {}, [](const CoveredSpan &each) {
            return each.began == 0 ? 0 : each.id;
        });
    if (span.began != 0 && previous != m_feed.spans.cend() && previous->began < previous->ended
        && previous->ended > span.began + ClockJump::minMs)
        addSpan({.first = previous->last,
                 .last = previous->last,
                 .began = previous->ended,
                 .ended = previous->ended});

    const auto added = m_feed.spans.insert(
        std::ranges::upper_bound(std::as_const(m_feed.spans), span.first, {}, &CoveredSpan::first),
        span);
    added->id = m_database.insert("INSERT INTO spans VALUES (NULL, ?, ?, ?, ?, ?, ?, ?)",
                                  {m_feed.id, notNull(m_feed.source.prefix), span.first, span.last,
                                   span.began, span.ended, int(span.gap)});
}

void FeedWriter::setGaps(qint64 from, qint64 to, GapReason reason)
{
    m_database.run("UPDATE spans SET gap = ? WHERE feed = ? AND first > ? AND first <= ? AND gap "
                   "IN (GapReason::Pending, GapReason::TooOld, GapReason::Unreadable)",
                   {int(reason), m_feed.id, from, to});
    loadSpansFrom(from);
    if (!m_feed.covers(from, from)) // there is no earlier state to differ from
        return;
    m_database.run("UPDATE versions SET beginning = Beginning::JoinedUnseen WHERE feed = ? AND "
                   "revision > ? AND revision "
                   "<= ? AND beginning = Beginning::Listed AND created = revision",
                   {m_feed.id, from, to});
    m_database.run("UPDATE versions SET ending = Ending::Vanished WHERE feed = ? AND until = ? AND "
                   "ending = Ending::Unknown AND "
                   "NOT EXISTS (SELECT 1 FROM versions later WHERE later.hash = versions.hash AND "
                   "later.revision = versions.until)",
                   {m_feed.id, to});
}

bool FeedWriter::isExplained(qint64 from, qint64 to)
{
    const QByteArray prefix = bytesOf(m_feed.source.prefix);
    auto row = m_database.query("SELECT key FROM versions WHERE feed = ? AND revision > ? AND "
                                "revision <= ? AND beginning IN (Beginning::Listed, "
                                "Beginning::JoinedUnseen, Beginning::ChangedUnseen)"
                                " UNION ALL SELECT key FROM versions WHERE feed = ? AND until > ? "
                                "AND until <= ? AND ending IN (Ending::Unknown, Ending::Vanished)",
                                {m_feed.id, from, to, m_feed.id, from, to});
    while (row.next()) {
        if (row.bytes(0).startsWith(prefix))
            return false;
    }
    return true;
}

} // namespace EtcdRegistry
