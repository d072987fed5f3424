// SPDX-License-Identifier: MIT
#include "model/history/shared/sharedjoin.h"

#include "etcd/gatewayjson.h"
#include "live/changekinds.h"
#include "model/health/rules.h"
#include "model/history/store/feedpast.h"
#include "model/history/store/storedevents.h"
#include "model/journal/etcdoutages.h"

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

/// Says how a departure happened, as the recorder has seen it.
void takeEnding(HistoryEvent &own, const HistoryEvent &shared)
{
    own.kind = shared.kind;
    if (shared.instance->failure == FailureReason::None && !shared.instance->ttl)
        return;
    Instance ended = *own.instance;
    ended.failure = shared.instance->failure;
    ended.ttl = shared.instance->ttl;
    own.instance = std::make_shared<const Instance>(std::move(ended));
}

/// Whether the own history would have an event of this revision, or will have it in a moment.
bool isOwnRevision(const Feed &shared, qint64 revision)
{
    const Feed *own = shared.partner.get();
    return own && (own->covers(revision - 1, revision) || revision > own->lastRevision());
}

/// Whether this machine saw what happened at the revision, or will see it in a moment.
bool isObservedRevision(const Feed &shared, qint64 revision)
{
    const Feed *own = shared.partner.get();
    return own
           && (revision > own->lastRevision()
               || std::ranges::any_of(own->spans, [revision](const CoveredSpan &each) {
                      return each.began != 0 && each.first < revision && revision <= each.last;
                  }));
}

/// For an event that is only the net effect of a gap in the own history.
void findTrueEvent(HistoryEvent &event, const Feed &feed)
{
    qint64 after = 0;
    qint64 until = openEnd;
    for (const CoveredSpan &span : feed.partner->spans) {
        if (span.last < event.revision)
            after = std::max(after, span.last);
        else
            until = std::min(until, span.first);
    }
    const QByteArray key = GatewayJson::bytesOf(event.instance->key);
    const qint64 hash = storedKeyHash(feed.id, key);
    if (event.kind == Change::Kind::Joined) {
        auto row = feed.database->query(
            "SELECT revision, began FROM versions INDEXED BY versions_by_key WHERE hash = ? AND "
            "key "
            "= ? AND revision > ? AND revision <= ? AND beginning IN (Beginning::Joined, "
            "Beginning::JoinedUnseen) ORDER BY revision DESC",
            {hash, key, after, until});
        if (row.next()) {
            event.revision = row.integer(0);
            event.when = feed.timeOf(row.integer(0), row.integer(1));
        }
    } else if (auto row = feed.database->query(
                   "SELECT key, value, created, revision, lease, ending, ended, until FROM "
                   "versions "
                   "INDEXED BY versions_by_key WHERE hash = ? AND key = ? AND until > ? AND until "
                   "<= ? AND ending >= Ending::Left ORDER BY until",
                   {hash, key, after, until});
               row.next()) {
        const HistoryEvent found = storedEnding(feed, row);
        takeEnding(event, found);
        event.revision = found.revision;
        event.isRevisionExact = found.isRevisionExact;
        event.when = found.when;
    }
}

bool beginsSilence(const JournalEntry &note)
{
    return note.what == JournalEntry::What::CutOff || note.what == JournalEntry::What::NoLeader;
}

bool endsSilence(const JournalEntry &note)
{
    using enum JournalEntry::What;
    return note.what == Led || note.what == Recovered || note.what == Connected;
}

/// Whether this machine was watching at the time of the entry, or has noted the same.
bool isKnownHere(const JournalEntry &entry, const QList<JournalEntry> &own,
                 const QList<TimeSpan> &observed)
{
    const auto placeOf = [&](std::chrono::seconds later) {
        return std::ranges::lower_bound(own, entry.time.addSecs(later.count()), {},
                                        &JournalEntry::time);
    };
    const auto isSame = [&entry](const JournalEntry &each) {
        return beginsSilence(entry) ? beginsSilence(each)
                                    : each.what == entry.what && each.key == entry.key;
    };
    const auto contains = [time = entry.time.toMSecsSinceEpoch()](const TimeSpan &each) {
        return each.first < time && time <= each.second;
    };
    return std::ranges::any_of(observed, contains)
           || std::any_of(placeOf(-10s), placeOf(10s), isSame);
}

/// The own starts of a service, where the shared history has seen them happen.
void joinStarts(const QList<ServicePast *> &own, const ServicePast &shared, ServicePast &joined)
{
    QHash<QString, Stamp> starts = shared.starts;
    for (const ServicePast *past : own) {
        for (const Lifetime &each : past->departures) {
            if (const QString key = each.instance->key();
                starts.value(key).revision < each.ended.revision)
                starts.remove(key);
        }
        for (auto each = past->starts.cbegin(); each != past->starts.cend(); ++each) {
            if (each->isExact() || !starts.value(each.key()).isExact())
                starts.remove(each.key());
        }
    }
    for (ServicePast *past : own) {
        for (auto key = starts.keyBegin(); key != starts.keyEnd(); ++key)
            past->starts.remove(*key);
    }
    joined.starts = starts;
}

/// The same for the own departures. Without its start, a job's end would be an outage only here.
void joinEndedStarts(const QList<ServicePast *> &own, const ServicePast &shared, const Feed &feed)
{
    QMultiHash<QString, std::pair<Stamp, qint64>> lives; // the start, and the end's revision
    for (const Lifetime &each : shared.departures)
        lives.insert(each.instance->key(), {each.began, each.ended.revision});
    for (auto each = shared.starts.cbegin(); each != shared.starts.cend(); ++each)
        lives.insert(each.key(), {*each, feed.lastRevision() + 1});
    for (ServicePast *past : own) {
        for (Lifetime &each : past->departures) {
            const qint64 written = each.instance->modRevision;
            for (auto [life, end] = std::as_const(lives).equal_range(each.instance->key());
                 life != end && !each.began.isExact(); ++life) {
                if (const auto &[start, until] = *life;
                    start.isExact() && start.revision <= written && written < until
                    && !isObservedRevision(feed, start.revision))
                    each.began = start;
            }
        }
    }
}

ServicePast addedBy(const ServicePast &shared, const QList<ServicePast *> &own, const Feed &feed)
{
    QSet<std::pair<QString, qint64>> untimed;
    for (const ServicePast *past : own) {
        for (const Lifetime &each : past->departures) {
            if (!each.ended.isExact())
                untimed.insert({each.instance->key(), each.ended.revision});
        }
    }
    // A listing has the revision of the last heartbeat.
    for (ServicePast *past : own) {
        if (const Stamp &last = past->lastChange; !last.isExact() && shared.lastChange.isExact()
                                                  && feed.covers(last.revision, last.revision))
            past->lastChange = {};
    }
    ServicePast added{.lastChange = shared.lastChange, .ttl = shared.ttl};
    for (const Lifetime &each : shared.departures) {
        // A forged start would pass for the replacement of a loss that was observed here.
        if (each.began.revision > each.ended.revision)
            continue;
        if (!isOwnRevision(feed, each.ended.revision)
            || untimed.contains({each.instance->key(), each.ended.revision}))
            added.departures.emplaceBack(each).isShared = true;
    }
    joinEndedStarts(own, shared, feed);
    joinStarts(own, shared, added);
    added.starts.removeIf([&feed](QHash<QString, Stamp>::iterator each) {
        return isObservedRevision(feed, each->revision);
    });
    return added;
}

/// What a running recorder has not shared yet happened after its last segment, which `shared` ends.
void boundUnshared(RegistryPast &own, const Stamp &shared)
{
    const auto bound = [&shared](Stamp &stamp) {
        if (stamp.revision > shared.revision && stamp.earliest < shared.latest
            && shared.latest < stamp.latest)
            stamp.earliest = shared.latest;
    };
    for (auto &[id, service] : own.services) {
        for (Lifetime &each : service.departures) {
            bound(each.began);
            if (each.lastSeen == 0) // else it may have gone long before that revision
                bound(each.ended);
        }
        for (Stamp &each : service.starts)
            bound(each);
    }
}

/// The last own past of the registry gets what the shared feed adds.
void joinRegistryPast(RecentPast &past, const Feed &feed, const QList<Lifetime> &missed,
                      EpochMs since)
{
    const RegistryId registry = feed.source.registry;
    RegistryPast shared = readRegistryPast(feed, servicesIn(feed), since);
    for (const Lifetime &each : missed) {
        if (each.ended.revision <= shared.firstRevision)
            shared.services[ServiceId::of(*each.instance)].departures.prepend(each);
    }
    if (std::ranges::count(past.registries, registry, &RegistryPast::registry) == 0)
        past.registries.append({.registry = registry,
                                .era = feed.era,
                                .firstRevision = shared.firstRevision,
                                .lastRevision = openEnd});
    QList<RegistryPast *> own;
    for (RegistryPast &each : past.registries) {
        if (each.registry == registry)
            own += &each;
    }
    for (const auto &[id, service] : shared.services) {
        QList<ServicePast *> known;
        for (RegistryPast *each : std::as_const(own)) {
            if (const auto found = each->services.find(id); found != each->services.end())
                known += &found->second;
        }
        const ServicePast added = addedBy(service, known, feed);
        own.last()->services[id].merge(added);
    }
    RegistryPast &last = *own.last();
    if (feed.isPartial)
        return;
    last.firstRevision = std::min(last.firstRevision, shared.firstRevision);
    last.observed = shared.observed + last.observed;
}

} // namespace

void joinEvents(QList<HistoryEvent> &own, const QList<HistoryEvent> &shared, const Feed &feed,
                std::pair<qint64, qint64> revisions)
{
    const auto isOfFeed = [&feed](const HistoryEvent &each) {
        return feed.partner && each.era == feed.era
               && each.instance->registry == feed.source.registry;
    };
    const auto identityOf = [](const HistoryEvent &event) {
        return std::pair(event.instance->key,
                         isGone(event.kind) ? -event.revision : event.revision);
    };
    for (HistoryEvent &each : own) {
        if (isOfFeed(each) && each.kind != Change::Kind::Changed && !each.when.isExact()
            && !isOwnRevision(feed, each.revision))
            findTrueEvent(each, feed);
    }
    own.removeIf([&](const HistoryEvent &each) {
        return isOfFeed(each)
               && (each.revision <= revisions.first || each.revision > revisions.second);
    });
    QHash<std::pair<QString, qint64>, qsizetype> places;
    for (qsizetype i = 0; i < own.size(); ++i) {
        if (isOfFeed(own.at(i)))
            places.insert(identityOf(own.at(i)), i);
    }
    for (const HistoryEvent &event : shared) {
        const qsizetype place = places.value(identityOf(event), -1);
        if (place < 0 && !isOwnRevision(feed, event.revision))
            own.emplaceBack(event).isShared = true;
        if (place < 0 || own.at(place).when.isExact() || !event.when.isExact())
            continue;
        own[place].when = event.when;
        if (isGone(event.kind))
            takeEnding(own[place], event);
    }
}

QList<JournalEntry> joinedEntries(const QList<JournalEntry> &own, const QList<JournalEntry> &shared,
                                  const QList<TimeSpan> &observed, TimeSpan times)
{
    QList<JournalEntry> all = own;
    bool isSilent = false;
    for (const JournalEntry &entry : shared) {
        const EpochMs time = entry.time.toMSecsSinceEpoch();
        // The end of a silence belongs to its beginning.
        const bool isAdded = endsSilence(entry) ? std::exchange(isSilent, false)
                                                : !isKnownHere(entry, own, observed);
        isSilent |= isAdded && beginsSilence(entry);
        if (isAdded && times.first < time && time <= times.second)
            all += entry;
    }
    if (all.size() > own.size())
        std::ranges::stable_sort(all, {}, &JournalEntry::time);
    return all;
}

void joinRecentPast(RecentPast &past, const SharedView &shared, EpochMs now)
{
    const EpochMs since = now - inMs(HealthRules::memory);
    QList<TimeSpan> observed;
    for (const RegistryPast &each : std::as_const(past.registries))
        observed += each.observed;
    for (const EtcdOutages outages =
             outagesIn(joinedEntries({}, shared.notes, observed, {since, openEnd}));
         const EtcdOutage &each : outages)
        addOutage(past.outages, each);
    for (const Feed &feed : shared.feeds) {
        const RegistryId registry = feed.source.registry;
        if (shared.abandoned.contains(registry))
            continue;
        if (shared.recording.contains(registry) && !feed.isPartial)
            past.recording += registry;
        for (RegistryPast &own : past.registries) {
            if (own.registry == registry && registry.api() == Api::V3
                && shared.recording.contains(registry))
                boundUnshared(own, shared.recording.value(registry));
        }
        joinRegistryPast(past, feed, shared.missed.value(registry), since);
    }
    past.abandoned = shared.abandoned;
}

} // namespace EtcdRegistry
