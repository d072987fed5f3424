// SPDX-License-Identifier: MIT
#include "model/history/store/feedpast.h"

#include "base/keyvalues.h"
#include "etcd/gatewayjson.h"
#include "layout/layouts.h"
#include "model/health/review.h"
#include "model/history/store/storedevents.h"

namespace EtcdRegistry {

constexpr int maxPastKeys = 50'000;
constexpr int maxPastKeysPerService = 1000; ///< so that a crash loop displaces no other loss

static Stamp storedStart(const Feed &feed, qint64 version)
{
    auto row = feed.database->query(
        "SELECT min(first.created, first.revision), first.began, first.beginning "
        "FROM versions last, "
        "versions first INDEXED BY versions_by_key WHERE last.id = ? AND first.hash "
        "= last.hash AND first.revision <= last.revision AND first.key = last.key "
        "AND first.beginning IN (Beginning::Listed, Beginning::Joined, Beginning::JoinedUnseen) "
        "ORDER BY first.revision DESC LIMIT 1",
        {version});
    if (!row.next()
        || (Beginning(row.integer(2)) == Beginning::Listed
            && feed.source.registry.api() == Api::V2))
        return {};
    return Stamp::of(row.integer(0), feed.timeOf(row.integer(0), row.integer(1)));
}

static Lifetime storedDeparture(const Feed &feed, const QList<RevisionGap> &gaps, qint64 version)
{
    auto row =
        feed.database->query("SELECT key, value, created, revision, lease, ending, ended, until "
                             "FROM versions WHERE id = ?",
                             {version});
    if (!row.next())
        return {};
    const HistoryEvent event = storedEnding(feed, row);
    Lifetime gone = Lifetime::endedBy(event.kind, event.instance, storedStart(feed, version),
                                      Stamp::of(event.revision, event.when));
    if (const auto gap = std::ranges::lower_bound(gaps, event.revision, {}, &RevisionGap::to);
        !event.isRevisionExact && gap != gaps.end() && gap->from < event.revision)
        gone.lastSeen = gap->from;
    return gone;
}

/// An address has also left if its DNS record was overwritten with a TXT record.
static void addOverwrittenAddresses(RegistryPast &past, const Feed &feed,
                                    const QHash<qint64, ServiceId> &services)
{
    QSet<QByteArray> found;
    for (auto row = feed.database->query(
             "SELECT new.key, new.value, new.created, new.revision, new.lease, old.ending, "
             "old.ended, old.until, old.id, old.service FROM versions old INDEXED BY "
             "versions_by_end CROSS JOIN versions new INDEXED BY versions_by_key WHERE old.feed = "
             "? AND old.until > ? AND old.until < ? AND old.ending < Ending::Left AND new.hash = "
             "old.hash AND "
             "new.revision = (SELECT max(revision) FROM versions WHERE hash = old.hash) AND "
             "new.key = old.key ORDER BY old.until DESC LIMIT ?",
             {feed.id, past.firstRevision, openEnd, maxPastKeys});
         row.next();) {
        if (found.contains(row.bytes(0)) || !services.contains(row.integer(9))
            || !isTextRecord(*PackedInstancePtr(*storedEnding(feed, row).instance)))
            continue;
        Lifetime gone = storedDeparture(feed, {}, row.integer(8));
        if (!gone.instance || isTextRecord(*gone.instance))
            continue;
        gone.exit = Exit::Clean;
        past.services[services[row.integer(9)]].departures += gone;
        found.insert(row.bytes(0));
    }
}

RegistryPast readRegistryPast(const Feed &feed, const QHash<qint64, ServiceId> &services,
                              EpochMs since)
{
    const qint64 first =
        std::max({feed.boundsAt({storedTime(since)}).low, feed.floor, feed.spans.first().first});
    RegistryPast past{feed.source.registry, feed.era, first, feed.lastRevision()};
    for (const CoveredSpan &span : feed.spans) {
        if (span.began != 0 && span.ended > since)
            past.observed.append({span.began, span.ended});
    }
    const QList<RevisionGap> gaps = feed.gaps();
    for (auto row = feed.database->query(
             "SELECT id, service FROM (SELECT id, service, until, row_number() OVER "
             "(PARTITION BY service ORDER BY until DESC) AS place FROM versions "
             "INDEXED BY versions_by_end WHERE feed = ? AND until > ? AND until < ? "
             "AND ending >= Ending::Left) WHERE place <= ? ORDER BY until DESC LIMIT ?",
             {feed.id, first, openEnd, maxPastKeysPerService, maxPastKeys});
         row.next();) {
        if (const Lifetime gone = storedDeparture(feed, gaps, row.integer(0));
            gone.instance && services.contains(row.integer(1)))
            past.services[services[row.integer(1)]].departures.prepend(gone);
    }
    // Before the first observation a start has no lower bound, and so adds nothing.
    const auto observed =
        std::ranges::find_if(feed.spans, [](const CoveredSpan &each) { return each.began != 0; });
    for (auto row = feed.database->query(
             "SELECT id, service, key FROM versions INDEXED BY versions_by_end WHERE feed = ? AND "
             "until = ? AND revision > ? ORDER BY revision DESC LIMIT ?",
             {feed.id, openEnd,
              observed == feed.spans.end() ? openEnd : std::max(first, observed->first),
              maxPastKeys});
         row.next();) {
        if (services.contains(row.integer(1)))
            past.services[services[row.integer(1)]].starts.insert(
                GatewayJson::keyFrom(row.bytes(2)), storedStart(feed, row.integer(0)));
    }
    const ServiceTtls ttls = storedTtls(feed);
    for (const auto &[service, id] : keyValues(services)) {
        ServicePast &known = past.services[id];
        known.ttl = ttls.value(id);
        if (auto row = feed.database->query(
                "SELECT revision, began FROM versions INDEXED BY versions_by_service WHERE service "
                "= ? AND beginning != Beginning::Renewed ORDER BY revision DESC LIMIT 1",
                {service});
            row.next())
            known.lastChange =
                Stamp::of(row.integer(0), feed.timeOf(row.integer(0), row.integer(1)));
        if (!known.departures.isEmpty())
            known.lastChange = std::ranges::max(
                known.lastChange, known.departures.constLast().ended, {}, &Stamp::revision);
    }
    if (const LayoutDescription *layout = descriptionOf(past.registry); layout && layout->dns)
        addOverwrittenAddresses(past, feed, services);
    return past;
}

void addLastKeys(RegistryPast &past, const Feed &feed, const QHash<qint64, ServiceId> &services,
                 EpochMs now)
{
    for (auto row =
             feed.database->query("SELECT id, service FROM versions INDEXED BY versions_by_end "
                                  "WHERE feed = ? AND until = ? LIMIT ?",
                                  {feed.id, openEnd, maxPastKeys});
         row.next();) {
        if (!services.contains(row.integer(1)))
            continue;
        Lifetime last = storedDeparture(feed, {}, row.integer(0));
        last.lastSeen = feed.lastRevision();
        last.ended = {last.lastSeen + 1, feed.lastTime(), now};
        if (last.instance)
            past.services[services[row.integer(1)]].departures += last;
    }
}

} // namespace EtcdRegistry
