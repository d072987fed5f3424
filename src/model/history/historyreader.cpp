// SPDX-License-Identifier: MIT
#include "model/history/historyreader.h"

#include "etcd/gatewayjson.h"
#include "layout/layouts.h"
#include "layout/processidentity.h"
#include "layout/servicenames.h"
#include "layout/succession.h"
#include "model/history/feedsuccession.h"
#include "model/history/feedwriter.h"
#include "model/history/journaltable.h"
#include "model/history/summaries.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

namespace EtcdRegistry {

namespace {

struct HistoryReaderText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::HistoryReader)
};

// Queries select these columns first, for storedEntry().
#define ENTRY_COLUMNS "SELECT key, value, created, revision, lease"
#define BEGINNINGS                                                                                 \
    ENTRY_COLUMNS ", beginning, began, CASE WHEN beginning IN (2, 5) THEN (SELECT p.value FROM "   \
                  "versions p INDEXED BY versions_by_key"                                          \
                  " WHERE p.hash = v.hash AND p.revision < v.revision AND p.key = v.key ORDER BY " \
                  "p.revision DESC LIMIT 1) END, service FROM versions v"
#define ENDINGS ENTRY_COLUMNS ", ending, ended, until, service FROM versions"
#define BEGAN_BETWEEN                                                                              \
    " AND revision > ? AND revision <= ? AND beginning IN (1, 2, 4, 5) ORDER BY revision DESC, "   \
    "id DESC"
#define ENDED_BETWEEN " AND until > ? AND until <= ? AND ending >= 3 ORDER BY until DESC"

Entry storedEntry(const Database::Cursor &row)
{
    const qint64 lease = row.integer(4);
    return {.key = GatewayJson::keyFrom(row.bytes(0)),
            .value = row.bytes(1),
            .createRevision = row.integer(2),
            .modRevision = row.integer(3),
            .lease = lease,
            .hasTtl = lease != 0};
}

InstancePtr storedInstance(const Feed &feed, const Entry &entry)
{
    const RegistryId registry = feed.source.registry;
    return std::make_shared<const Instance>(layoutOf(registry).decode(entry, registry.api(), {}));
}

HistoryEvent beginningEvent(const Feed &feed, const Database::Cursor &row)
{
    Entry entry = storedEntry(row);
    const auto beginning = Beginning(row.integer(5));
    const bool isChange = beginning == Beginning::Changed || beginning == Beginning::ChangedUnseen;
    HistoryEvent event{.kind = isChange ? Change::Kind::Changed : Change::Kind::Joined,
                       .instance = storedInstance(feed, entry),
                       .era = feed.era,
                       .revision = entry.modRevision,
                       .when = feed.timeOf(entry.modRevision, row.integer(6))};
    if (entry.value = row.bytes(7); !entry.value.isNull())
        event.before = storedInstance(feed, entry);
    return event;
}

QList<Instance> storedState(Database &database, const Feed &feed, qint64 revision)
{
    QList<Entry> entries;
    auto row = database.query(
        ENTRY_COLUMNS
        " FROM versions INDEXED BY versions_by_end WHERE feed = ? AND until > ? AND revision <= ?",
        {feed.id, revision, revision});
    while (row.next()) {
        if (Entry entry = storedEntry(row); entry.key.startsWith(feed.source.prefix))
            entries.append(std::move(entry));
    }
    // The TTLs of v2 are not stored, but such a layout has only keys that expire.
    if (const LayoutDescription *about = descriptionOf(feed.source.registry);
        about && about->sharesRoot && !about->mayBePermanent) {
        for (Entry &entry : entries)
            entry.hasTtl = true;
    }
    return layoutOf(feed.source.registry).decodeAll(entries, feed.source.registry.api(), {});
}

/// By revision within an era, and by time between eras, as those of v2 and v3 run side by side.
QList<HistoryEvent> inHistoryOrder(QList<HistoryEvent> events)
{
    std::ranges::stable_sort(events, {}, [](const HistoryEvent &each) {
        return std::tuple(each.era, each.revision, each.isRevisionExact,
                          QStringView(each.instance->key), !isGone(each.kind));
    });
    if (events.isEmpty() || events.first().era == events.last().era)
        return events;
    QList<std::pair<qint64, qsizetype>> order(events.size());
    qint64 time = openEnd;
    for (qsizetype i = events.size() - 1; i >= 0; --i) {
        if (i + 1 < events.size() && events[i].era != events[i + 1].era)
            time = openEnd;
        if (events[i].when.latest.isValid())
            time = std::min(time, events[i].when.latest.toMSecsSinceEpoch());
        order[i] = {time, i};
    }
    std::ranges::sort(order);
    QList<HistoryEvent> sorted;
    sorted.reserve(events.size());
    for (const auto &each : std::as_const(order))
        sorted.append(std::move(events[each.second]));
    return sorted;
}

/// The gaps between samples are reported as one.
QList<RevisionGap> joinedGaps(const Feed &feed)
{
    QList<RevisionGap> gaps;
    for (const RevisionGap &gap : feed.gaps()) {
        const bool isObserved = std::ranges::any_of(feed.spans, [&](const CoveredSpan &span) {
            return span.last == gap.from && span.began != 0;
        });
        if (!gaps.isEmpty() && gaps.last().to == gap.from && gaps.last().reason == gap.reason
            && !isObserved)
            gaps.last().to = gap.to;
        else
            gaps += gap;
    }
    return gaps;
}

/// Registries that lack the same revisions share one gap.
void addGap(QList<HistoryGap> &gaps, const HistoryGap &gap)
{
    const RevisionGap &added = gap.revisions;
    const auto same = std::ranges::find_if(gaps, [&](const HistoryGap &each) {
        const RevisionGap &known = each.revisions;
        return each.era == gap.era && known.reason == added.reason && known.from == added.from
               && (known.to == added.to || added.reason == GapReason::Restored)
               && !each.registries.contains(gap.registries.first());
    });
    if (same == gaps.end())
        return gaps.append(gap);
    same->registries += gap.registries;
    same->when.earliest = std::min(same->when.earliest, gap.when.earliest); // or unknown
    same->when.latest = std::max(same->when.latest, gap.when.latest);

    same->revisions.to = std::max(same->revisions.to, added.to);
}

/// The covered revisions next to a moment with these bounds, as a list for users.
QString nearestRevisions(const Feed &feed, qint64 low, qint64 high)
{
    if (low == 0 && high != 0 && high != openEnd) // before the first known time
        return QString::number(high);
    qint64 below = 0;
    qint64 above = openEnd;
    for (const CoveredSpan &span : feed.spans) {
        if (span.first > low)
            above = std::min(above, span.first);
        else
            below = std::max(below, span.last);
    }
    QStringList revisions;
    if (below != 0)
        revisions += QString::number(below);
    if (above != openEnd)
        revisions += QString::number(above);
    return revisions.join(HistoryReaderText::tr(", "));
}

} // namespace

HistoryEvent storedEnding(const Feed &feed, const Database::Cursor &row)
{
    const auto ending = Ending(row.integer(5));
    return {.kind = ending == Ending::Left      ? Change::Kind::Left
                    : ending == Ending::Expired ? Change::Kind::Expired
                                                : Change::Kind::Gone,
            .instance = storedInstance(feed, storedEntry(row)),
            .era = feed.era,
            .revision = row.integer(7),
            .isRevisionExact = ending != Ending::Vanished,
            .when = feed.timeOf(row.integer(7), row.integer(6))};
}

HistoryReader::HistoryReader(Database &database, const QList<HistorySource> &sources)
    : m_database(database)
    , m_sources(sources)
{
    QList<RegistryId> shown;
    for (const HistorySource &source : sources)
        shown += source.registry;
    QMap<RegistryId, QMap<RegistryId, QString>> formers; // with one of the keys that have moved
    if (std::ranges::any_of(shown, [](RegistryId each) { return descriptionOf(each); })) {
        for (const auto services = storedServices(database); const StoredService &each : services) {
            const RegistryId current = currentRegistry(each.name.registry, each.sample, shown);
            if (current == each.name.registry)
                continue;
            m_moved.insert(each.id,
                           ServiceId::of(layoutOf(current).decode(each.sample, current.api(), {})));
            formers[current].insert(each.name.registry, each.sample.key);
        }
    }
    for (const HistorySource &source : sources) {
        for (const auto &[registry, key] : formers[source.registry].asKeyValueRange()) {
            for (auto feeds = Feed::all(database, {registry, key, source.viewer});
                 Feed & feed : feeds) {
                feed.former = std::exchange(feed.source, source);
                feed.wasCurrent = std::exchange(feed.isCurrent, false);
                m_feeds += feed;
            }
        }
        m_feeds += Feed::all(database, source);
    }
}

QHash<qint64, ServiceId> HistoryReader::services(const Feed &feed,
                                                 const ServiceTest &isWanted) const
{
    QHash<qint64, ServiceId> services;
    const QByteArray prefix = GatewayJson::bytesOf(feed.source.prefix);
    for (auto row = m_database.query("SELECT id, namespace, name, key FROM services WHERE feed = ?",
                                     {feed.id});
         row.next();) {
        const ServiceId id = m_moved.value(
            row.integer(0), {feed.former.value_or(feed.source).registry, row.text(1), row.text(2)});
        if (id.registry == feed.source.registry && row.bytes(3).startsWith(prefix)
            && (!isWanted || isWanted(id)))
            services.insert(row.integer(0), id);
    }
    return services;
}

QList<HistoryEvent> HistoryReader::events(const Feed &feed, qint64 from, qint64 to,
                                          const HistoryQuery &query) const
{
    constexpr qsizetype fewServices = 50;
    const QHash<qint64, ServiceId> wanted = services(feed, query.isWanted);
    QList<HistoryEvent> events;
    const auto read = [&](const char *sql, qint64 owner, auto eventOf) {
        qsizetype count = 0;
        for (auto row = m_database.query(sql, {owner, from, to});
             count <= query.maxEvents && row.next();) {
            if (wanted.contains(row.integer(8))) {
                events.prepend(eventOf(feed, row));
                ++count;
            }
        }
    };
    if (!query.isWanted || wanted.size() > fewServices) {
        read(BEGINNINGS " WHERE feed = ?" BEGAN_BETWEEN, feed.id, beginningEvent);
        read(ENDINGS " WHERE feed = ?" ENDED_BETWEEN, feed.id, storedEnding);
        return events;
    }
    for (auto service = wanted.keyBegin(); service != wanted.keyEnd(); ++service) {
        read(BEGINNINGS " WHERE service = ?" BEGAN_BETWEEN, *service, beginningEvent);
        read(ENDINGS " WHERE service = ?" ENDED_BETWEEN, *service, storedEnding);
    }
    return events;
}

/// An event may be in both, with a time in one. A key that only changed its registry has not gone.
void HistoryReader::addInherited(QList<HistoryEvent> &events,
                                 const QList<HistoryEvent> &inherited) const
{
    const auto identityOf = [](const HistoryEvent &event) {
        return std::tuple(event.era, event.revision, event.instance->key, isGone(event.kind));
    };
    std::map<std::tuple<qint64, qint64, QString, bool>, qsizetype> places;
    for (qsizetype i = 0; i < events.size() && !inherited.isEmpty(); ++i)
        places.emplace(identityOf(events.at(i)), i);
    for (const HistoryEvent &event : inherited) {
        const Instance &instance = *event.instance;
        const auto source =
            std::ranges::find(m_sources, instance.registry, &HistorySource::registry);
        if (const auto own = event.isRevisionExact
                                 ? std::nullopt
                                 : FeedWriter(m_database, *source).lastVersion(instance.key);
            own && (instance.api == Api::V2 || own->createRevision == instance.createRevision))
            continue;
        if (const auto [place, isNew] = places.emplace(identityOf(event), events.size()); isNew)
            events += event;
        else if (!events.at(place->second).when.isExact())
            events[place->second] = event;
    }
}

HistorySpan HistoryReader::span(const HistoryQuery &query) const
{
    HistorySpan span;
    QList<HistoryEvent> inherited;
    for (const Feed &feed : m_feeds) {
        const qint64 from = query.from.isNull() ? 0 : feed.boundsAt(m_database, query.from).low;
        const qint64 last = feed.lastRevision();
        const qint64 to =
            query.to.isNull() ? last : std::min(last, feed.boundsAt(m_database, query.to).high);
        // Below the first span there is only what a listing showed.
        (feed.former ? inherited : span.events) +=
            events(feed, std::max({from, feed.floor, feed.spans.first().first}), to, query);
        for (const RevisionGap &gap : joinedGaps(feed)) {
            TimeBounds when = feed.timeOf(gap.to);
            if (gap.reason == GapReason::Restored)
                when.earliest = storedTime(feed.restoredAfter);
            if (gap.to > from && gap.from < to)
                addGap(span.gaps, {{feed.source.registry}, feed.era, gap, when});
        }
    }
    addInherited(span.events, inherited);
    span.events = inHistoryOrder(std::move(span.events));
    OwnChanges own(query.editLog);
    own.reload();
    for (HistoryEvent &event : span.events)
        event.ownChange = own.match(event.kind, *event.instance, event.before.get(), event.revision,
                                    event.when.earliest);
    span.hasMore = span.events.size() > query.maxEvents;
    if (span.hasMore)
        span.events.remove(0, span.events.size() - query.maxEvents);
    // Notes have only times, so a revision stands for the widest bounds that are known.
    const auto msOf = [this](const Moment &moment, qint64 otherwise) {
        QDateTime time = moment.time;
        for (const Feed &feed : m_feeds) {
            if (!time.isValid() && moment.revision > 0 && feed.isCurrent)
                time = otherwise == 0 ? feed.timeOf(moment.revision + 1).earliest
                                      : feed.timeOf(moment.revision).latest;
        }
        return time.isValid() ? time.toMSecsSinceEpoch() : otherwise;
    };
    span.notes = JournalTable::notes(m_database, msOf(query.from, 0), msOf(query.to, openEnd),
                                     query.maxEvents);
    span.notes.removeIf([&](const JournalEntry &note) {
        return query.isWanted && note.serviceId() && !query.isWanted(*note.serviceId());
    });
    if (!query.withSummaries)
        return span;
    HistoryVerdict verdict = query.verdict;
    verdict.cluster.testJoins = JournalTable::testJoins(m_database);
    span.summaries = summarize(
        span.events,
        {[this](const HistoryEvent &event) { return serviceAfter(event); },
         [&] { return query.isWanted ? std::nullopt : std::optional(clusterAfter(span.events)); },
         verdict, query.titles});
    for (HistorySummary &each : span.summaries) {
        each.isTrouble &= !verdict.isDevelopment;
        each.isOutage &= !verdict.isDevelopment;
    }
    return span;
}

std::optional<std::pair<const Feed *, qint64>>
HistoryReader::locate(const HistorySource &source, const Moment &moment, QString &why) const
{
    const QString title = RegistryTitles().registry(source.registry);
    why.clear();
    QString nearest;
    for (const Feed &feed : m_feeds) {
        if (feed.source.registry != source.registry)
            continue;
        const auto [low, high] = feed.boundsAt(m_database, moment);
        if (feed.isCurrent) // a bare revision means one of the current era
            nearest = nearestRevisions(feed, low, high);
        if (moment.time.isValid() && feed.jumpAt(moment.time.toMSecsSinceEpoch()))
            why =
                HistoryReaderText::tr(
                    "%1: the state at %2 is not known, because this machine's clock was set back.")
                    .arg(title, moment.toString());
        if (low == 0 || high == openEnd)
            continue;
        const bool hasChanged =
            m_database.integer("SELECT EXISTS (SELECT 1 FROM versions WHERE feed = ? AND revision "
                               "> ? AND revision <= ? AND beginning != 3)"
                               " OR EXISTS (SELECT 1 FROM versions WHERE feed = ? AND until > ? "
                               "AND until <= ? AND ending != 2)",
                               {feed.id, low, high, feed.id, low, high})
            != 0;
        if (!hasChanged && feed.covers(low, high))
            return std::pair(&feed, low);
        if (low < high && why.isEmpty()) {
            why = HistoryReaderText::tr("%1: nothing was recording at %2, and etcd stores no "
                                        "times. The registry went from revision %3 to %4 %5.")
                      .arg(title, moment.toString(), QString::number(low), QString::number(high),
                           feed.timeOf(high).text());
        }
    }
    if (why.isEmpty() && nearest.isEmpty()) {
        why = HistoryReaderText::tr("%1: the history does not cover %2.")
                  .arg(title, moment.toString());
    } else if (why.isEmpty()) {
        why = HistoryReaderText::tr(
                  "%1: the history does not cover %2. Nearest recorded revisions: %3.")
                  .arg(title, moment.toString(), nearest);
    }
    return std::nullopt;
}

PastState HistoryReader::stateAt(const Moment &moment) const
{
    PastState state;
    for (const HistorySource &source : m_sources) {
        QString why;
        const auto place = locate(source, moment, why);
        if (!place) {
            state.unknown.append(why);
            continue;
        }
        const auto [feed, revision] = *place;
        state.known += source.registry;
        state.instances += storedState(m_database, *feed, revision);
    }
    if (m_sources.size() > 1)
        std::ranges::stable_sort(state.instances, clusterLess<Instance, Instance>);
    return state;
}

const QList<HistoryReader::VersionRange> &HistoryReader::versionsOf(qint64 service) const
{
    QList<VersionRange> &versions = m_versions[service];
    if (!versions.isEmpty())
        return versions;
    for (auto row = m_database.query(
             "SELECT id, revision, until FROM versions WHERE service = ? ORDER BY revision",
             {service});
         row.next();) {
        VersionRange version{row.integer(0), row.integer(1), row.integer(2), versions.size() - 1};
        while (version.outlivedBy >= 0 && versions[version.outlivedBy].until <= version.until)
            version.outlivedBy = versions[version.outlivedBy].outlivedBy;
        versions += version;
    }
    return versions;
}

QList<Instance> HistoryReader::serviceAfter(const HistoryEvent &event) const
{
    const Instance &instance = *event.instance;
    const Feed *feed = nullptr;
    for (const Feed &each : m_feeds) { // inherited ones come first
        if (each.era == event.era && each.source.registry == instance.registry
            && (!feed || each.spans.first().first < event.revision))
            feed = &each;
    }
    QList<Instance> instances;
    if (!feed)
        return instances;
    const QList<VersionRange> &versions = versionsOf(
        feed->former ? services(*feed).key(ServiceId::of(instance))
                     : m_database.integer(
                         "SELECT id FROM services WHERE feed = ? AND namespace = ? AND name = ?",
                         {feed->id, notNull(instance.nameSpace), notNull(instance.service)}));
    qsizetype i = std::ranges::upper_bound(versions, event.revision, {}, &VersionRange::revision)
                  - versions.begin() - 1;
    while (i >= 0) {
        if (versions[i].until <= event.revision)
            i = versions[i].outlivedBy;
        else if (auto row = m_database.query(ENTRY_COLUMNS " FROM versions WHERE id = ?",
                                             {versions[i--].id});
                 row.next())
            instances.prepend(*storedInstance(*feed, storedEntry(row)));
    }
    if (!instances.isEmpty() || !hasSharedKeys(instance.registry))
        return instances;
    // Keys with other combinations of services may still offer all that this one did.
    QStringList missing = instance.service.split(serviceSeparator);
    auto other = m_database.query(
        ENTRY_COLUMNS
        " FROM versions INDEXED BY versions_by_end WHERE feed = ? AND until > ? AND revision <= ?",
        {feed->id, event.revision, event.revision});
    while (!missing.isEmpty() && other.next()) {
        const Instance node = *storedInstance(*feed, storedEntry(other));
        if (missing.removeIf([&node](const QString &name) { return hasName(node, name); }) > 0)
            instances.append(node);
    }
    return missing.isEmpty() ? instances : QList<Instance>();
}

QList<Instance> HistoryReader::clusterAfter(const QList<HistoryEvent> &events) const
{
    QHash<qint64, qint64> lastRevisions; // by era
    for (const HistoryEvent &event : events)
        lastRevisions.insert(event.era, event.revision);
    QList<Instance> instances;
    for (const Feed &feed : m_feeds) {
        const qint64 revision = lastRevisions.value(feed.era, feed.lastRevision());
        if (feed.isCurrent)
            instances += storedState(m_database, feed, revision);
    }
    return instances;
}

#undef ENTRY_COLUMNS
#undef BEGINNINGS
#undef ENDINGS
#undef BEGAN_BETWEEN
#undef ENDED_BETWEEN

} // namespace EtcdRegistry
