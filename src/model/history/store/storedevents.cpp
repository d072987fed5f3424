// SPDX-License-Identifier: MIT
#include "model/history/store/storedevents.h"

#include "etcd/gatewayjson.h"
#include "layout/layouts.h"
#include "layout/snapshot.h"
#include "live/changekinds.h"
#include "model/history/store/valuemark.h"

namespace EtcdRegistry {

namespace {

// Queries select these columns first, for storedEntry().
#define ENTRY_COLUMNS "SELECT key, value, created, revision, lease"
#define BEGINNINGS                                                                                 \
    ENTRY_COLUMNS ", beginning, began, CASE WHEN beginning IN (Beginning::Changed, "               \
                  "Beginning::ChangedUnseen) THEN (SELECT p.value FROM "                           \
                  "versions p INDEXED BY versions_by_key"                                          \
                  " WHERE p.hash = v.hash AND p.revision < v.revision AND p.key = v.key ORDER BY " \
                  "p.revision DESC LIMIT 1) END, service, id FROM versions v"
#define ENDINGS(ttl) ENTRY_COLUMNS ", ending, ended, until, service, id, " ttl " FROM versions v"
#define KEY_TTL "(SELECT ttl FROM key_ttls k WHERE k.feed = v.feed AND k.revision = v.until)"
#define BEGAN_BETWEEN                                                                              \
    " AND revision > ? AND revision <= ? AND (beginning IN (Beginning::Joined, "                   \
    "Beginning::JoinedUnseen) OR (? AND beginning IN (Beginning::Changed, "                        \
    "Beginning::ChangedUnseen)"                                                                    \
    ")) ORDER BY revision DESC, id DESC"
#define ENDED_BETWEEN " AND until > ? AND until <= ? AND ending >= Ending::Left ORDER BY until DESC"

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

Instance decodedEntry(const Feed &feed, const Entry &entry)
{
    const RegistryId registry = feed.source.registry;
    return feed.isShared ? decodeMarked(registry, entry)
                         : layoutOf(registry).decode(entry, registry.api(), {});
}

InstancePtr storedInstance(const Feed &feed, const Entry &entry)
{
    return std::make_shared<const Instance>(decodedEntry(feed, entry));
}

bool beginsWithChange(const Database::Cursor &row)
{
    const auto beginning = Beginning(row.integer(5));
    return beginning == Beginning::Changed || beginning == Beginning::ChangedUnseen;
}

HistoryEvent beginningEvent(const Feed &feed, const Database::Cursor &row)
{
    Entry entry = storedEntry(row);
    HistoryEvent event{.kind = beginsWithChange(row) ? Change::Kind::Changed : Change::Kind::Joined,
                       .instance = storedInstance(feed, entry),
                       .era = feed.era,
                       .revision = entry.modRevision,
                       .when = feed.timeOf(entry.modRevision, row.integer(6))};
    if (entry.value = row.bytes(7); !entry.value.isNull())
        event.before = storedInstance(feed, entry);
    return event;
}

HistoryEvent endingEvent(const Feed &feed, const Database::Cursor &row, InstancePtr last,
                         qint64 ttlMs)
{
    const auto ending = Ending(row.integer(5));
    const FailureReason failure = ending == Ending::CheckFailed  ? FailureReason::Check
                                  : ending > Ending::CheckFailed ? FailureReason::Command
                                                                 : last->failure; // of its lease
    const bool hasLeft = ending == Ending::Left || failure != FailureReason::None;
    const bool hasTtl = !hasLeft && ttlMs > 0 && row.integer(6) != 0;
    if (hasTtl || failure != last->failure) {
        const auto changed = std::make_shared<Instance>(*last);
        changed->failure = failure;
        if (hasTtl)
            changed->ttl = std::chrono::milliseconds(ttlMs);
        last = changed;
    }
    return {.kind = hasLeft                     ? Change::Kind::Left
                    : ending == Ending::Expired ? Change::Kind::Expired
                                                : Change::Kind::Gone,
            .instance = std::move(last),
            .era = feed.era,
            .revision = row.integer(7),
            .isRevisionExact = ending != Ending::Vanished,
            .when = feed.timeOf(row.integer(7), row.integer(6))};
}

/// Collects events, the latest first.
class EventCollector
{
public:
    EventCollector(const Feed &feed, const ServicesByRow &services, const EventLimits &limits)
        : m_feed(feed)
        , m_services(services)
        , m_limits(limits)
    {}

    void addEndings(Database::Cursor &&row)
    {
        for (qsizetype count = 0; count <= m_limits.major && row.next();) {
            if (m_services.contains(row.integer(serviceColumn))) {
                const InstancePtr known = m_decoded.value(row.integer(idColumn));
                m_result.events += endingEvent(
                    m_feed, row, known ? known : storedInstance(m_feed, storedEntry(row)),
                    row.integer(ttlColumn));
                ++count;
            }
        }
    }

    void addBeginnings(Database::Cursor &&row)
    {
        QHash<ChangeWeight, qsizetype> counts;
        while (counts.value(ChangeWeight::Major) <= m_limits.major && row.next()) {
            if (!m_services.contains(row.integer(serviceColumn)))
                continue;
            const ChangeRater::Rating rating =
                beginsWithChange(row) ? m_rater.rate(m_feed.source.registry, row.bytes(0),
                                                     row.bytes(7), row.bytes(1), m_feed.isShared)
                                      : ChangeRater::Rating{.weight = ChangeWeight::Major};
            const bool isMajor = rating.weight == ChangeWeight::Major;
            Run *run = nullptr;
            if (m_limits.foldsChanges && !isMajor) {
                if (rating.weight == ChangeWeight::Noise)
                    continue;
                run = &m_runs[{row.bytes(0), rating.fields}];
                if (++run->count > maxUnfolded && !run->events.isEmpty())
                    continue;
            }
            if (!isMajor && counts.value(rating.weight) >= m_limits.other) {
                ++m_result.omittedChanges;
                continue;
            }
            ++counts[rating.weight];
            if (run)
                run->events += m_result.events.size();
            HistoryEvent &event = m_result.events.emplaceBack(beginningEvent(m_feed, row));
            event.weight = rating.weight;
            m_decoded.insert(row.integer(idColumn), event.instance);
        }
    }

    StoredEvents take()
    {
        for (const Run &run : std::as_const(m_runs)) {
            if (run.count <= maxUnfolded || run.events.isEmpty())
                continue;
            m_result.events[run.events.first()].repeats = run.count - 1;
            for (const qsizetype earlier : run.events.sliced(1))
                m_result.events[earlier].instance.reset();
        }
        m_result.events.removeIf([](const HistoryEvent &each) { return !each.instance; });
        std::ranges::reverse(m_result.events);
        return std::move(m_result);
    }

private:
    static constexpr int serviceColumn = 8;
    static constexpr int idColumn = 9;
    static constexpr int ttlColumn = 10;
    static constexpr qsizetype maxUnfolded = 5;

    /// The changes of the same fields of one key.
    struct Run
    {
        qsizetype count = 0;
        QList<qsizetype> events{};
    };

    const Feed &m_feed;
    const ServicesByRow &m_services;
    const EventLimits m_limits;
    ChangeRater m_rater;
    QHash<std::pair<QByteArray, QString>, Run> m_runs;
    QHash<qint64, InstancePtr> m_decoded; ///< by row ID, for the ending of the same version
    StoredEvents m_result;
};

} // namespace

ServicesByRow servicesIn(const Feed &feed, const ServicesByRow &moved)
{
    ServicesByRow services;
    const QByteArray prefix = GatewayJson::bytesOf(feed.source.prefix);
    for (auto row = feed.database->query(
             "SELECT id, namespace, name, key FROM services WHERE feed = ?", {feed.id});
         row.next();) {
        const ServiceId id = moved.value(
            row.integer(0), {feed.former.value_or(feed.source).registry, row.text(1), row.text(2)});
        if (id.registry == feed.source.registry && row.bytes(3).startsWith(prefix))
            services.insert(row.integer(0), id);
    }
    return services;
}

StoredEvents storedEvents(const Feed &feed, const ServicesByRow &services, bool areFew,
                          std::pair<qint64, qint64> revisions, const EventLimits &limits)
{
    const auto [from, to] = revisions;
    const bool withChanges = limits.other > 0;
    EventCollector collector(feed, services, limits);
    if (!areFew) {
        collector.addBeginnings(feed.database->query(BEGINNINGS " WHERE feed = ?" BEGAN_BETWEEN,
                                                     {feed.id, from, to, withChanges}));
        collector.addEndings(
            feed.database->query(feed.hasKeyTtls ? ENDINGS(KEY_TTL) " WHERE feed = ?" ENDED_BETWEEN
                                                 : ENDINGS("0") " WHERE feed = ?" ENDED_BETWEEN,
                                 {feed.id, from, to}));
        return collector.take();
    }
    for (auto service = services.keyBegin(); service != services.keyEnd(); ++service) {
        collector.addBeginnings(feed.database->query(BEGINNINGS " WHERE service = ?" BEGAN_BETWEEN,
                                                     {*service, from, to, withChanges}));
        collector.addEndings(feed.database->query(
            feed.hasKeyTtls ? ENDINGS(KEY_TTL) " WHERE service = ?" ENDED_BETWEEN
                            : ENDINGS("0") " WHERE service = ?" ENDED_BETWEEN,
            {*service, from, to}));
    }
    return collector.take();
}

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

HistoryEvent storedEnding(const Feed &feed, const Database::Cursor &row)
{
    const qint64 ttl =
        feed.hasKeyTtls ? feed.database->integer(
            "SELECT ttl FROM key_ttls WHERE feed = ? AND revision = ?", {feed.id, row.integer(7)})
                        : 0;
    return endingEvent(feed, row, storedInstance(feed, storedEntry(row)), ttl);
}

QList<Instance> storedState(const Feed &feed, qint64 revision)
{
    QList<Entry> entries;
    auto row = feed.database->query(
        ENTRY_COLUMNS
        " FROM versions INDEXED BY versions_by_end WHERE feed = ? AND until > ? AND revision <= ?",
        {feed.id, revision, revision});
    while (row.next()) {
        if (Entry entry = storedEntry(row); entry.key.startsWith(feed.source.prefix))
            entries.append(std::move(entry));
    }
    if (feed.isShared) { // a layout may not recognise what is stripped as its own
        QList<Instance> instances;
        for (const Entry &entry : std::as_const(entries))
            instances += decodedEntry(feed, entry);
        std::ranges::sort(instances, instanceLess);
        return instances;
    }
    // The TTLs of v2 are not stored, but such a layout has only keys that expire.
    if (const LayoutDescription *about = descriptionOf(feed.source.registry);
        about && about->sharesRoot && !about->mayBePermanent) {
        for (Entry &entry : entries)
            entry.hasTtl = true;
    }
    return layoutOf(feed.source.registry).decodeAll(entries, feed.source.registry.api(), {});
}

QList<Instance> storedInstances(const Feed &feed, const ServicesByRow &services, bool areFew,
                                qint64 revision)
{
    QList<Instance> instances;
    const auto add = [&](Database::Cursor &&row) {
        while (row.next()) {
            if (services.contains(row.integer(5)))
                instances += decodedEntry(feed, storedEntry(row));
        }
    };
    if (!areFew)
        add(feed.database->query(ENTRY_COLUMNS
                                 ", service FROM versions INDEXED BY versions_by_end WHERE "
                                 "feed = ? AND until > ? AND revision <= ?",
                                 {feed.id, revision, revision}));
    for (auto service = services.keyBegin(); areFew && service != services.keyEnd(); ++service)
        add(feed.database->query(ENTRY_COLUMNS
                                 ", service FROM versions INDEXED BY versions_by_end WHERE "
                                 "feed = ? AND until > ? AND revision <= ? AND service = ?",
                                 {feed.id, revision, revision, *service}));
    return instances;
}

bool isOnHost(const Instance &instance, const QString &text)
{
    return instance.host.contains(text, Qt::CaseInsensitive);
}

ServicesByRow servicesOnHost(const Feed &feed, const ServicesByRow &services, const QString &text)
{
    ServicesByRow found;
    const QString name = text.section(u':', 0, 0).toLower(); // documents may have the port apart
    for (auto row = feed.database->query(
             ENTRY_COLUMNS ", service FROM versions WHERE feed = ? AND beginning NOT IN "
                           "(Beginning::Changed, Beginning::Renewed, Beginning::ChangedUnseen)"
                           " AND (instr(lower(value), ?) OR instr(lower(key), ?))",
             {feed.id, notNull(name), notNull(name)});
         row.next();) {
        const qint64 service = row.integer(5);
        if (services.contains(service) && !found.contains(service)
            && isOnHost(decodedEntry(feed, storedEntry(row)), text))
            found.insert(service, services.value(service));
    }
    return found;
}

void storeTtl(Database &database, qint64 feed, const ServiceId &service,
              std::chrono::milliseconds ttl, qint64 revision)
{
    database.run("INSERT INTO ttls VALUES (?, ?, ?, ?) ON CONFLICT DO UPDATE SET ttl = "
                 "excluded.ttl WHERE ttl < excluded.ttl",
                 {feed, notNull(service.nameSpace), notNull(service.name), inMs(ttl)});
    if (revision != 0)
        database.run("INSERT OR IGNORE INTO key_ttls VALUES (?, ?, ?)",
                     {feed, revision, inMs(ttl)});
}

ServiceTtls storedTtls(const Feed &feed)
{
    ServiceTtls ttls;
    if (!feed.database->hasTable("ttls"))
        return ttls;
    for (auto row = feed.database->query("SELECT namespace, name, ttl FROM ttls WHERE feed = ?",
                                         {feed.id});
         row.next();)
        ttls.insert({feed.source.registry, row.text(0), row.text(1)},
                    std::chrono::milliseconds(row.integer(2)));
    return ttls;
}

#undef ENTRY_COLUMNS
#undef BEGINNINGS
#undef ENDINGS
#undef KEY_TTL
#undef BEGAN_BETWEEN
#undef ENDED_BETWEEN

} // namespace EtcdRegistry
