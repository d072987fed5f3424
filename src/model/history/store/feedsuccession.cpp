// SPDX-License-Identifier: MIT
#include "model/history/store/feedsuccession.h"

#include "base/keyvalues.h"
#include "etcd/gatewayjson.h"
#include "layout/inference.h"
#include "layout/layouts.h"
#include "layout/succession.h"

namespace EtcdRegistry {

QList<StoredService> storedServices(Database &database)
{
    QList<StoredService> services;
    for (auto row = database.query(
             "SELECT services.id, feeds.id, viewer, registry, namespace, name, versions.key, "
             "value, "
             "lease FROM feeds CROSS JOIN services CROSS JOIN versions WHERE registry NOT LIKE "
             "'v_:native' AND services.feed = feeds.id AND versions.id = (SELECT id FROM versions "
             "INDEXED BY versions_by_service WHERE service = services.id ORDER BY revision DESC "
             "LIMIT 1)");
         row.next();) {
        const RegistryId registry = RegistryId::fromString(row.text(3));
        services.append({row.integer(0),
                         row.integer(1),
                         row.text(2),
                         {registry, row.text(4), row.text(5)},
                         {.key = GatewayJson::keyFrom(row.bytes(6)),
                          .value = row.bytes(7),
                          .lease = row.integer(8),
                          .hasTtl = row.integer(8) != 0 || registry.api() == Api::V2}});
    }
    return services;
}

RegistryMoves recordedRegistries(Database &database)
{
    QHash<qint64, RegistryId> feeds;
    for (auto row = database.query(
             "SELECT id, registry FROM feeds WHERE era IN (SELECT max(id) FROM eras GROUP BY api)"
             " AND EXISTS (SELECT 1 FROM versions WHERE feed = feeds.id)");
         row.next();) {
        if (const RegistryId registry = RegistryId::fromString(row.text(1)); !registry.isNull())
            feeds.insert(row.integer(0), registry);
    }
    RegistryMoves moves;
    QSet<qint64> examined;
    for (const auto services = storedServices(database); const StoredService &each : services) {
        if (!feeds.contains(each.feed))
            continue;
        examined += each.feed;
        const RegistryId stored = each.name.registry;
        const RegistryId current = detectedRegistry(stored, each.sample);
        moves.insert({stored, current.isNull() ? successorOf(stored) : current});
    }
    for (const auto &[feed, registry] : keyValues(feeds)) {
        if (!examined.contains(feed))
            moves.insert({registry, registry});
    }
    return moves;
}

QList<RegistryId> recordedInferences(Database &database)
{
    QMap<Api, QList<Entry>> samples;
    for (const auto services = storedServices(database); const StoredService &each : services) {
        const LayoutDescription *about = descriptionOf(each.name.registry);
        if (about && about->isInferred && about->servicesField >= 0)
            samples[each.name.registry.api()] += each.sample;
    }
    QList<RegistryId> registries;
    for (const auto &[api, entries] : keyValues(samples)) {
        for (const auto all = inferRegistries(entries, api); const InferredRegistry &each : all)
            registries += registryOf(each.claim, api);
    }
    return registries;
}

static void refile(Database &database, const Feed &feed, qint64 service)
{
    const RegistryId registry = feed.source.registry;
    QList<std::pair<qint64, Instance>> versions;
    for (auto row =
             database.query("SELECT id, key, value FROM versions WHERE service = ?", {service});
         row.next();)
        versions.append({row.integer(0), layoutOf(registry).decode(
                                             {GatewayJson::keyFrom(row.bytes(1)), row.bytes(2)},
                                             registry.api(), {})});
    for (const auto &[version, instance] : std::as_const(versions)) {
        const QString nameSpace = notNull(instance.nameSpace);
        const QString name = notNull(instance.service);
        database.run(
            "INSERT OR IGNORE INTO services (feed, namespace, name, key) VALUES (?, ?, ?, ?)",
            {feed.id, nameSpace, name, GatewayJson::bytesOf(instance.key)});
        database.run("UPDATE versions SET service = (SELECT id FROM services WHERE feed = ? AND "
                     "namespace = ? AND name = ?) WHERE id = ?",
                     {feed.id, nameSpace, name, version});
    }
}

/// A feed all of whose services belong to the source now; null: there is none.
static Feed formerFeed(Database &database, const HistorySource &source,
                       const QList<StoredService> &services)
{
    QMap<RegistryId, bool> hasMoved;
    for (const StoredService &each : services) {
        const RegistryId stored = each.name.registry;
        // Another program may have saved a layout that this one has not read yet.
        if (each.viewer != notNull(source.viewer) || !hasMoved.value(stored, true)
            || (!descriptionOf(stored) && isInferred(source.registry)))
            continue;
        hasMoved.insert(stored,
                        stored != source.registry
                            && currentRegistry(stored, each.sample, {stored, source.registry})
                                   == source.registry);
    }
    const QList<RegistryId> moved = hasMoved.keys(true);
    return moved.isEmpty() ? Feed() : Feed::current(database, {moved.first(), {}, source.viewer});
}

void adoptFeed(Database &database, const HistorySource &source)
{
    const RegistryId registry = source.registry;
    const Layout &layout = layoutOf(registry);
    const QList<StoredService> services = storedServices(database);
    if (const Feed former = Feed::current(database, source, openEnd).id == 0
                                ? formerFeed(database, source, services)
                                : Feed();
        former.id != 0) {
        database.run("UPDATE feeds SET registry = ? WHERE id = ?",
                     {registry.toString(), former.id});
        database.run("UPDATE spans SET prefix = ? WHERE feed = ? AND prefix = ?",
                     {notNull(layout.prefix({})), former.id,
                      notNull(layoutOf(former.source.registry).prefix({}))});
    }
    const Feed feed = Feed::current(database, source, openEnd);
    for (const StoredService &each : services) {
        if (each.feed != feed.id || !layout.has(each.sample.key))
            continue;
        const Instance read = layout.decode(each.sample, registry.api(), {});
        if (read.service != each.name.name || read.nameSpace != each.name.nameSpace)
            refile(database, feed, each.id);
    }
}

} // namespace EtcdRegistry
