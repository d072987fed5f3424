// SPDX-License-Identifier: MIT
#include "model/history/shared/batchreader.h"

#include "base/secrets.h"
#include "etcd/gatewayjson.h"
#include "live/observation.h"
#include "model/history/shared/sharedversion.h"
#include "model/history/store/journaltable.h"

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

constexpr int maxBatchVersions = 20'000;
constexpr int maxBacklogJoins = 50'000;   ///< earlier events would not fit
constexpr qint64 maxMinorBytes = 1 << 20; ///< between two baselines, before compression
/// On top of that, as late instances decide which losses form an incident.
constexpr qint64 reservedLateBytes = 1 << 20;
constexpr qsizetype maxBatchNotes = 2000;

/// In the order of SharedNote::Kind.
constexpr auto notedFacts = [] {
    using enum JournalEntry::Kind;
    using enum JournalEntry::What;
    return std::to_array<std::pair<JournalEntry::Kind, JournalEntry::What>>(
        {{Late, None},
         {Node, Leads},
         {Node, NoAnswer},
         {Watch, CutOff},
         {Watch, Recovered},
         {Watch, NoLeader},
         {Watch, Led},
         {Watch, Connected},
         {Watch, Replaced},
         {Node, Answers},
         {Node, NoAnswer},
         {Changed, LeaderLost},
         {Changed, LeaderFound},
         {Changed, SignOfLifeLost},
         {Changed, SignOfLifeFound}});
}();

class BatchReader
{
public:
    BatchReader(const Feed &feed, const BatchRequest &request, ChangeRater &rater)
        : m_feed(feed)
        , m_database(*feed.database)
        , m_request(request)
        , m_rater(rater)
    {}

    std::optional<SharedBatch> run()
    {
        if (m_feed.spans.isEmpty() || !chooseStart() || !chooseEnd())
            return std::nullopt;
        for (QList<SharedEvent> state = m_batch.isBaseline ? storedVersionsAt(m_feed, m_batch.from)
                                                           : QList<SharedEvent>();
             SharedEvent & each : state) {
            if (strip(each))
                m_batch.state += each;
        }
        readEnds();
        readBeginnings();
        std::ranges::stable_sort(m_batch.events, {}, &SharedEvent::revision);
        refineListed();
        for (SharedEvent &each : m_batch.events)
            keepInOrder(each.time);
        readSpans();
        readNotes();
        return std::move(m_batch);
    }

private:
    bool strip(SharedEvent &version)
    {
        const bool isShared = stripVersion(m_feed.source.registry, m_allowed, version);
        m_batch.lacksSecretKey |= !isShared;
        return isShared;
    }

    /// A time from before a step of the clock is moved between the last batch and now.
    void keepInOrder(EpochMs &time) const
    {
        if (m_continues && time != 0
            && (time < m_began - maxClockSkew || time > m_request.now + maxClockSkew))
            time = std::clamp(time, std::min(m_began, m_request.now), m_request.now);
    }

    /// That of the key's version at the time of the entry.
    QByteArray sharedKeyOf(const JournalEntry &entry) const
    {
        const QByteArray key = GatewayJson::bytesOf(entry.key);
        if (strippedKey(m_feed.source.registry, key, -1) == key)
            return key;
        return strippedKey(
            m_feed.source.registry, key,
            m_database.integer(
                "SELECT max(created) FROM versions INDEXED BY versions_by_key WHERE "
                "hash = ? AND key = ? AND began <= ?",
                {storedKeyHash(m_feed.id, key), key, entry.time.toMSecsSinceEpoch()}));
    }

    qint64 instancesAt(qint64 revision) const
    {
        return m_database.integer("SELECT count(*) FROM versions INDEXED BY versions_by_end WHERE "
                                  "feed = ? AND until > ? AND revision <= ?",
                                  {m_feed.id, revision, revision});
    }

    /// The first covered revision from this one on; 0: there is none.
    qint64 nextCovered(qint64 revision) const
    {
        const auto span = std::ranges::find_if(
            m_feed.spans, [revision](const CoveredSpan &each) { return each.last >= revision; });
        return span == m_feed.spans.end() ? 0 : std::max(span->first, revision);
    }

    /// When the registry first went beyond the revision, or else was last seen.
    EpochMs timeAfter(qint64 revision) const
    {
        const EpochMs marked = m_database.integer(
            "SELECT min(time) FROM marks WHERE feed = ? AND time >= ? AND revision > ?",
            {m_feed.id, m_began, revision});
        return marked != 0 ? marked : m_feed.lastTime();
    }

    bool chooseStart()
    {
        const SharedBatch *last = m_request.last;
        const qint64 reached = last ? last->to : 0;
        const EpochMs oldest = m_request.now - inMs(sharedHistoryAge);
        const qint64 crowded =
            !m_request.mayBeFarBehind
                ? 0
                : m_database.integer(
                    "SELECT revision FROM versions INDEXED BY versions_by_beginning WHERE feed = ? "
                    "AND "
                    "revision > ? AND beginning = Beginning::Joined ORDER BY revision DESC LIMIT 1 "
                    "OFFSET ?",
                    {m_feed.id, reached, maxBacklogJoins});
        const qint64 wanted = std::max(
            {reached, m_feed.floor, crowded, m_feed.boundsAt({storedTime(oldest)}).low, qint64(1)});
        const qint64 from = nextCovered(wanted);
        if (from == 0)
            return false;
        m_continues = last && from == reached;
        m_began = m_continues ? std::max(last->time, oldest)
                              : std::max(oldest, m_database.integer("SELECT max(time) FROM marks "
                                                                    "WHERE feed = ? AND revision "
                                                                    "<= ?",
                                                                    {m_feed.id, from}));
        m_batch = {.prefix = m_feed.source.prefix,
                   .isPartial = !m_feed.source.viewer.isEmpty(),
                   .from = from,
                   .baselineTime = last ? last->baselineTime : 0,
                   .notedUntil = m_continues ? std::max(last->notedUntil, oldest) : m_began,
                   .minorBytes = last ? last->minorBytes : 0,
                   .thinned = last ? last->thinned : 0};
        // The count shows an event that was stored after its revision had been shared.
        m_batch.isBaseline = !m_continues || m_request.wantsBaseline
                             || std::min(timeAfter(from), m_request.now)
                                    > last->baselineTime + inMs(baselineInterval)
                             || instancesAt(from) != last->instances;
        if (m_batch.isBaseline) {
            m_batch.baselineTime = timeAfter(from);
            keepInOrder(m_batch.baselineTime);
            m_batch.minorBytes = 0;
        }
        return true;
    }

    bool chooseEnd()
    {
        const qint64 from = m_batch.from;
        qint64 to = m_feed.lastRevision();
        for (const qint64 limit :
             {m_feed.boundsAt({storedTime(m_batch.baselineTime + inMs(baselineInterval))}).low,
              m_database.integer(
                  "SELECT revision FROM versions INDEXED BY versions_by_beginning "
                  "WHERE feed = ? AND revision > ? ORDER BY revision LIMIT 1 OFFSET ?",
                  {m_feed.id, from, maxBatchVersions})}) {
            if (limit > from && limit < to)
                to = nextCovered(limit);
        }
        // A replay is about to fill such a gap.
        for (const QList<RevisionGap> gaps = m_feed.gaps(); const RevisionGap &gap : gaps) {
            if (gap.reason != GapReason::Pending || (gap.to <= from && m_continues)
                || gap.from >= to
                || m_feed.timeOf(gap.to).latest <= storedTime(m_request.now - inMs(2min)))
                continue;
            if (gap.from <= from)
                return false;
            to = gap.from;
        }
        m_batch.to = to;
        m_batch.time =
            to == m_feed.lastRevision() ? m_feed.lastTime() : std::max(timeAfter(to) - 1, m_began);
        keepInOrder(m_batch.time);
        m_batch.instances = instancesAt(to);
        return true;
    }

    void readEnds()
    {
        for (auto row = m_database.query(
                 "SELECT ending, until, ended, created, lease, coalesce((SELECT ttl FROM key_ttls "
                 "k WHERE k.feed = v.feed AND k.revision = until), (SELECT ttl FROM services JOIN "
                 "ttls "
                 "USING (feed, namespace, name) WHERE id = service)), key FROM versions v INDEXED "
                 "BY "
                 "versions_by_end WHERE feed = ? AND until > ? AND until <= ? AND ending != "
                 "Ending::Replaced",
                 {m_feed.id, m_batch.from, m_batch.to});
             row.next();) {
            SharedEvent end{.ending = Ending(row.integer(0)),
                            .revision = row.integer(1),
                            .time = row.integer(2),
                            .created = row.integer(3),
                            .lease = row.integer(4),
                            .ttl = row.integer(5),
                            .key = row.bytes(6)};
            if (end.key.startsWith(m_prefix) && strip(end))
                m_batch.events += end;
        }
    }

    /// Whether so many more minor bytes stay within the limit. It then counts them.
    bool takeRoom(qint64 bytes, qint64 limit)
    {
        const bool fits = m_batch.minorBytes + bytes <= limit;
        m_batch.minorBytes += fits ? bytes : 0;
        return fits;
    }

    void readBeginnings()
    {
        for (auto row = m_database.query(
                 "SELECT beginning, revision, began, created, lease, key, value, CASE WHEN "
                 "beginning IN (Beginning::Changed, Beginning::ChangedUnseen) THEN (SELECT p.value "
                 "FROM versions p INDEXED BY "
                 "versions_by_key WHERE p.hash = v.hash AND p.revision < v.revision AND p.key = "
                 "v.key ORDER BY p.revision DESC LIMIT 1) END FROM versions v INDEXED BY "
                 "versions_by_beginning WHERE feed = ? AND revision > ? AND revision <= ? AND "
                 "beginning != Beginning::Renewed ORDER BY revision",
                 {m_feed.id, m_batch.from, m_batch.to});
             row.next();) {
            SharedEvent version{.beginning = Beginning(row.integer(0)),
                                .revision = row.integer(1),
                                .time = row.integer(2),
                                .created = row.integer(3),
                                .lease = row.integer(4),
                                .key = row.bytes(5),
                                .value = row.bytes(6)};
            const QByteArray before = row.bytes(7);
            const ChangeWeight weight =
                before.isNull()
                    ? ChangeWeight::Major
                    : m_rater.rate(m_feed.source.registry, version.key, before, version.value)
                          .weight;
            if (weight == ChangeWeight::Noise || !version.key.startsWith(m_prefix)
                || !strip(version))
                continue;
            if (weight == ChangeWeight::Minor
                && !takeRoom(version.key.size() + version.value.size(),
                             m_request.hasRoom ? maxMinorBytes : 0))
                m_batch.thinned = version.revision;
            else
                m_batch.events += version;
        }
    }

    /// The recorder's verdict took a change for observed if it came within seconds of the last
    /// observation, as in a busy v2 registry, which is listed. The journal has how each key ended.
    void refineListed()
    {
        using enum JournalEntry::Kind;
        QMultiHash<QByteArray, SharedEvent *> gone;
        for (SharedEvent &each : m_batch.events) {
            const Stamp when = Stamp::of(0, m_feed.timeOf(each.revision, each.time));
            if (each.time != 0 || when.earliest == 0 || when.latest == 0
                || when.latest - when.earliest >= Observation::maxPauseMs)
                continue;
            each.time = when.latest;
            if (each.beginning == Beginning::JoinedUnseen)
                each.beginning = Beginning::Joined;
            if (each.ending == Ending::Gone || each.ending == Ending::Vanished) {
                each.ending = Ending::Gone;
                gone.insert(each.key, &each);
            }
        }
        if (gone.isEmpty())
            return;
        for (const auto &[kind, ending] :
             {std::pair(Left, Ending::Left), {Expired, Ending::Expired}}) {
            for (const QList<JournalEntry> entries =
                     JournalTable::ofKind(m_database, kind, m_began - Observation::maxPauseMs,
                                          m_batch.time + Observation::maxPauseMs, maxBatchVersions);
                 const JournalEntry &entry : entries) {
                for (auto [each, end] = gone.equal_range(sharedKeyOf(entry)); each != end; ++each) {
                    if (std::abs(entry.time.toMSecsSinceEpoch() - (*each)->time)
                        < Observation::maxPauseMs)
                        (*each)->ending = ending;
                }
            }
        }
    }

    void readSpans()
    {
        CoveredSpan previous;
        for (CoveredSpan span : m_feed.spans) {
            if (const CoveredSpan before = std::exchange(previous, span);
                span.gap == GapReason::NotReplayable && before.began != 0
                && span.began - before.ended < Observation::maxPauseMs)
                span.first = std::min(span.first, before.last); // see refineListed()
            if (span.last < m_batch.from || span.first > m_batch.to
                || (m_continues && span.last == m_batch.from
                    && (span.ended <= m_began || span.ended > m_request.now + maxClockSkew)))
                continue;
            if (span.first < m_batch.from || (span.began != 0 && span.began < m_began))
                span.gap = GapReason::Unshared;
            else if (span.gap == GapReason::Deleted || span.gap == GapReason::Pending)
                span.gap = m_feed.restoredAfter != 0 && !m_continues ? GapReason::Restored
                                                                     : GapReason::Unshared;
            if (span.began != 0 && span.first <= m_batch.from)
                span.began = std::clamp(m_began, span.began, span.ended);
            if (span.began != 0 && span.last > m_batch.to)
                span.ended = std::clamp(m_batch.time, span.began, span.ended);
            keepInOrder(span.began);
            keepInOrder(span.ended);
            span.ended = std::max(span.began, span.ended);
            span.first = std::max(span.first, m_batch.from);
            span.last = std::min(span.last, m_batch.to);
            addContinuing(m_batch.spans, span);
        }
    }

    void addNote(const JournalEntry &entry)
    {
        const auto *const fact = std::ranges::find(notedFacts, std::pair(entry.kind, entry.what));
        if (fact == notedFacts.end())
            return;
        SharedNote note{.kind = SharedNote::Kind(fact - notedFacts.begin()),
                        .time = entry.time.toMSecsSinceEpoch(),
                        .duration = inMs(entry.duration.value_or(0ms)),
                        .count = entry.count};
        if (note.kind == SharedNote::Kind::NoAnswer && entry.error
            && entry.error->code == Error::Code::Timeout)
            note.kind = SharedNote::Kind::TimedOut;
        note.subject = note.isAboutInstance() ? sharedKeyOf(entry)
                                              : GatewayJson::bytesOf(maskSecrets(entry.instance));
        if (!note.isAboutInstance()
            || (entry.registry == m_feed.source.registry && note.subject.startsWith(m_prefix)
                && !holdsSecret(note.subject)
                && takeRoom(note.subject.size(), maxMinorBytes + reservedLateBytes)))
            m_batch.notes += note;
    }

    void readNotes()
    {
        using enum JournalEntry::Kind;
        const EpochMs after = m_batch.notedUntil;
        // An entry is stored a moment after its time.
        m_batch.notedUntil = std::max(after, m_batch.time - inMs(30s));
        for (const QList<JournalEntry> entries =
                 JournalTable::notes(m_database, after, m_batch.time, maxBatchNotes,
                                     m_request.lastSkippedEntry)
                 + JournalTable::ofKind(m_database, Late, after, m_batch.time, maxBatchNotes,
                                        m_request.lastSkippedEntry);
             const JournalEntry &entry : entries) {
            m_batch.notedUntil = std::max(m_batch.notedUntil, entry.time.toMSecsSinceEpoch());
            addNote(entry);
        }
    }

    const Feed &m_feed;
    Database &m_database;
    const BatchRequest &m_request;
    ChangeRater &m_rater;
    const QByteArray m_prefix = GatewayJson::bytesOf(m_feed.source.prefix);
    const AllowList m_allowed{m_feed.source.registry};
    SharedBatch m_batch;
    bool m_continues = false; ///< the last batch
    EpochMs m_began = 0;      ///< the time up to which that has covered
};

} // namespace

std::optional<SharedBatch> readBatch(const Feed &feed, const BatchRequest &request,
                                     ChangeRater &rater)
{
    return BatchReader(feed, request, rater).run();
}

QList<SharedEvent> storedVersionsAt(const Feed &feed, qint64 revision)
{
    QList<SharedEvent> versions;
    const QByteArray prefix = GatewayJson::bytesOf(feed.source.prefix);
    for (auto row =
             feed.database->query("SELECT revision, created, lease, key, value FROM versions "
                                  "INDEXED BY versions_by_end WHERE feed = ? AND until > ? "
                                  "AND revision <= ?",
                                  {feed.id, revision, revision});
         row.next();) {
        if (const QByteArray key = row.bytes(3); key.startsWith(prefix))
            versions.append({.revision = row.integer(0),
                             .created = row.integer(1),
                             .lease = row.integer(2),
                             .key = key,
                             .value = row.bytes(4)});
    }
    std::ranges::sort(versions, {}, &SharedEvent::key); // they compress better
    return versions;
}

JournalEntry journalEntryOf(const SharedNote &note)
{
    const auto [kind, what] = notedFacts.at(size_t(note.kind));
    JournalEntry entry{.time = storedTime(note.time).toUTC(),
                       .kind = kind,
                       .what = what,
                       .count = int(note.count),
                       .isShared = true};
    (note.isAboutInstance() ? entry.key : entry.instance) = GatewayJson::keyFrom(note.subject);
    if (note.kind == SharedNote::Kind::TimedOut)
        entry.error = Error{.code = Error::Code::Timeout};
    if (note.duration > 0)
        entry.duration = std::chrono::milliseconds(note.duration);
    return entry;
}

} // namespace EtcdRegistry
