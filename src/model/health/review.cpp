// SPDX-License-Identifier: MIT
#include "model/health/review.h"

#include "base/jsonpath.h"
#include "etcd/leaseid.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/servicenames.h"
#include "layout/siblingkeys.h"
#include "layout/usability.h"
#include "layout/valuerules.h"
#include "live/changekinds.h"
#include "model/health/loopcauses.h"
#include "model/health/ownership.h"

namespace EtcdRegistry {

namespace {

/// A node that has no services, as while it starts or stops, is listed under its own name.
bool isIdleNode(const PackedInstance &instance)
{
    return hasSharedKeys(instance.registry) && instance.key().endsWith(u'/' + instance.service);
}

/// Whether keys with other combinations of services offer all that this one did.
bool isServedElsewhere(const ServiceId &id, const Rows &rows)
{
    return hasSharedKeys(id.registry)
           && std::ranges::all_of(id.name.split(serviceSeparator), [&](const QString &name) {
                  return std::ranges::any_of(rows, [&](const Row &row) {
                      return row.instance->registry == id.registry && isInTraffic(*row.instance)
                             && hasName(*row.instance, name);
                  });
              });
}

bool hasOnlyTextRecords(std::span<const Row> rows)
{
    return std::ranges::all_of(rows, [](const Row &row) { return isTextRecord(*row.instance); });
}

bool hasOwnershipRecord(std::span<const Row> rows)
{
    return std::ranges::any_of(rows,
                               [](const Row &row) { return isOwnershipRecord(*row.instance); });
}

/// An ownership record implies an address, unless it is that of another name. Its own name then has
/// the record type, as in a-web.example.com, or a prefix that the operator chose.
void reviewTextRecords(ServiceReview &review, const ServiceId &id, const Rows &rows)
{
    review.isTextOnly =
        !hasOwnershipRecord(rowsOfService(rows, id)) || namesRecordType(id.registry, id.name);
    review.dependsOnOthers = !review.isTextOnly;
    for (qsizetype prefix = 1; prefix < id.name.size() && !review.isTextOnly; ++prefix) {
        const auto owned = rowsOfService(rows, {id.registry, id.nameSpace, id.name.sliced(prefix)});
        review.isTextOnly = !hasOnlyTextRecords(owned) && !hasOwnershipRecord(owned);
    }
}

/// For a broken DNS record. CoreDNS accepts null, and any text as a host unless a label is empty.
bool failsQueries(const Instance &record, const LayoutDescription &layout)
{
    if (!record.isObject() || layout.host.field < 0)
        return record.document.trimmed() != "null";
    const QString path = layout.fields.at(layout.host.field).dottedPath();
    const QByteArrayView host = Json::valueAt(record.document, path, layout.sensitivity());
    const Result<QByteArray> repaired = withField(record, path, Json::quoted(QString()));
    return !host.startsWith('"') || Json::text(host).prepend(u'.').contains(u"..") || !repaired
           || withValue(record, *repaired).problem != Instance::Problem::None;
}

void addSymptoms(Symptoms &symptoms, const PackedInstancePtr &instance)
{
    if (const SelfReport report = selfReportOf(*instance); report == SelfReport::Failed)
        symptoms.failed += instance;
    else if (report == SelfReport::Busy)
        symptoms.busy += instance;
    else if (report == SelfReport::Stopped)
        symptoms.stopped += instance;
    else if (isFailingLeftover(*instance))
        ++symptoms.leftovers;
    else if (!instance->isDrained && instance->problem == Instance::Problem::None
             && !isTextRecord(*instance))
        ++(hasUnusableEndpoint(*instance) || hasIgnoredKey(*instance) ? symptoms.unusable
                                                                      : symptoms.usable);
}

QMap<QString, qint64> lagBehind(const PackedInstance &leader, std::span<const Row> rows)
{
    QMap<QString, qint64> lag;
    const LayoutDescription &layout = *descriptionOf(leader.registry);
    for (auto limit = layout.maxLag.cbegin(); limit != layout.maxLag.cend(); ++limit) {
        const auto positionOf = [&](const PackedInstance &each) {
            return Json::text(Json::valueAt(fieldsOf(each), limit.key(), layout.sensitivity()))
                .toLongLong();
        };
        const qint64 ahead = positionOf(leader);
        for (const Row &row : rows) {
            if (const qint64 own = positionOf(*row.instance);
                own > 0 && own < ahead && ahead - own > lag.value(limit.key(), *limit))
                lag[limit.key()] = ahead - own;
        }
    }
    return lag;
}

void reviewLayoutRules(ServiceReview &review, RegistryId registry, std::span<const Row> rows)
{
    if (const LayoutDescription *layout = descriptionOf(registry);
        layout && layout->weight.needsPositiveSum) {
        PackedInstances instances;
        for (const Row &row : rows)
            instances += row.instance;
        review.lacksWeight = lacksWeight(instances);
    }
    if (!review.hasKeys || !needsLeader(registry))
        return;
    const auto leader = std::ranges::find_if(
        rows, [](const Row &row) { return isLeader(*row.instance) && !row.instance->isDrained; });
    review.symptoms.lacksLeader = leader == rows.end();
    if (!review.symptoms.lacksLeader)
        review.symptoms.lag = lagBehind(*leader->instance, rows);
}

Process runningProcess(const Row &row, const ServicePast &past, EpochMs now)
{
    Process process{
        {row.instance, past.starts.isEmpty() ? Stamp() : past.starts.value(row.instance->key())}};
    if (row.instance->api == Api::V3) // in v2 each heartbeat creates the key again
        process.began.revision = row.instance->createRevision;
    process.isLate = row.state == InstanceState::Late || row.state == InstanceState::Expiring;
    if (process.isLate)
        process.ended = {0, now - 1, now};
    return process;
}

/// If a service was also deployed between two listings, it is not known which process it has lost.
void markUnknownPlaces(Processes &all)
{
    const auto isListed = [](const Process &each) {
        return each.isOpen() && !each.ended.isExact()
               && (each.lastSeen != 0 || each.instance->api == Api::V2);
    };
    if (std::ranges::none_of(all, isListed))
        return;
    QSet<QString> versions;
    for (const Process &each : all) {
        if (each.exit == Exit::Running)
            versions.insert(versionOf(*each.instance));
    }
    for (Process &each : all)
        each.isPlaceUnknown =
            isListed(each) && !versions.isEmpty() && !versions.contains(versionOf(*each.instance));
}

void markRegisteredAddresses(Processes &all, std::span<const Row> rows)
{
    QSet<size_t> addresses;
    for (const Row &row : rows)
        addresses.insert(addressHash(*row.instance));
    for (Process &each : all)
        each.isAddressRegistered = addresses.contains(addressHash(*each.instance));
}

/// A short registration of ours after the last process has gone is no recovery.
void dropStandIns(Processes &all)
{
    const auto isOwn = [](const Process &each) { return each.wasRegistered && each.isOurs; };
    const Process *last = nullptr;
    for (const Process &each : all) {
        if (each.exit == Exit::Running)
            return;
        if (!isOwn(each) && (!last || each.ended.revision > last->ended.revision))
            last = &each;
    }
    if (!last || last->isOurs || last->isDismissed)
        return;
    std::erase_if(all, [&isOwn, since = last->ended.revision](const Process &each) {
        return isOwn(each) && each.began.revision > since
               && (each.began.latest == 0
                   || each.ended.earliest - each.began.latest < inMs(HealthRules::maxJobDuration));
    });
}

/// A key that still exists is no loss, although a listing with another layout has lacked it.
void dropContinued(Processes &all)
{
    const auto isUnobserved = [](const Process &each) {
        return each.exit != Exit::Running && !each.ended.isExact();
    };
    if (std::ranges::none_of(all, isUnobserved))
        return;
    QMultiHash<QString, const Process *> byKey;
    for (const Process &each : all)
        byKey.insert(each.instance->key(), &each);
    QSet<const PackedInstance *> continued;
    for (const Process &each : all) {
        const auto continues = [&each](const Process *other) {
            return other->began.revision < each.ended.revision
                   && (other->exit == Exit::Running || other->ended.revision > each.ended.revision)
                   && (each.instance->api == Api::V2
                       || other->instance->createRevision == each.instance->createRevision)
                   && (other->instance->lease == each.instance->lease
                       || !isRestart(*other->instance, each.instance->lease));
        };
        const auto [first, last] = std::as_const(byKey).equal_range(each.instance->key());
        if (isUnobserved(each) && std::any_of(first, last, continues))
            continued.insert(each.instance.get());
    }
    std::erase_if(all, [&](const Process &each) {
        return each.exit != Exit::Running && continued.contains(each.instance.get());
    });
}

/// In v3 a key keeps its createRevision when a real owner takes it from a test.
void startAfterTest(Processes &all, const Lifetime &test)
{
    const PackedInstance &taken = *test.instance;
    for (Process &each : all) {
        if (taken.api == Api::V3 && each.instance->createRevision == taken.createRevision
            && each.instance->modRevision >= test.ended.revision
            && each.began.revision < test.ended.revision && isSameRow(*each.instance, taken))
            each.began = test.ended;
    }
}

bool wasRevoked(const Lifetime &life, const ClusterPast &cluster)
{
    return life.instance->lease != 0
           && std::ranges::any_of(cluster.revocations, [&life](const TimeSpan &each) {
                  return each.first <= life.ended.earliest && life.ended.latest <= each.second;
              });
}

/// Whether a process has run for longer than a job since the absence.
bool hasRecovered(const Processes &all, const Shortage &absence, HealthClock &clock)
{
    return std::ranges::any_of(all, [&](const Process &each) {
        if (each.isStored
            || each.began.latest < std::max<EpochMs>(absence.departures.last().ended.latest, 1))
            return false;
        return each.exit == Exit::Running
                   ? !clock.isWithin(each.began.latest, HealthRules::maxJobDuration)
                   : each.ended.earliest - each.began.latest >= inMs(HealthRules::maxJobDuration);
    });
}

} // namespace

bool isTextRecord(const PackedInstance &instance)
{
    if (!instance.view(PackedInstance::Hostname).isEmpty() || !isInTraffic(instance))
        return false;
    const LayoutDescription *layout = descriptionOf(instance.registry);
    return layout && layout->dns && !hasUsableAddress(instance);
}

bool isServing(const PackedInstance &instance)
{
    return isInTraffic(instance) && hasUsableAddress(instance)
           && (instance.siblingsView().isEmpty() || !lacksSignOfLife(instance));
}

std::span<const Row> rowsOfService(const Rows &rows, const ServiceId &id)
{
    const auto serviceOf = [](const Row &row) { return ServiceId::of(*row.instance); };
    const Row *const end = rows.constData() + rows.size();
    const Row *const first =
        std::ranges::lower_bound(rows.constData(), end, id, std::less(), serviceOf);
    return {first, std::ranges::upper_bound(first, end, id, std::less(), serviceOf)};
}

QSet<ServiceId> unresolvableNames(const QList<ServiceCounts> &services, const Rows &rows)
{
    QSet<ServiceId> names;
    for (const ServiceCounts &service : services) {
        const LayoutDescription *layout =
            service.counts[InstanceState::Broken] > 0 ? descriptionOf(service.registry) : nullptr;
        if (!layout || !layout->dns)
            continue;
        const std::span<const Row> own = rowsOfService(rows, service.id());
        for (const Row &row : own) {
            if (row.state != InstanceState::Broken || !failsQueries(*row.instance, *layout))
                continue;
            const auto hidesIt = [directory =
                                      QString(row.instance->key() + u'/')](const Row &each) {
                return each.instance->key().startsWith(directory);
            };
            ServiceId name = service.id();
            if (std::ranges::none_of(own, hidesIt))
                names += name;
            while (!(name.name = name.name.section(u'.', 1)).isEmpty())
                names += name;
        }
    }
    return names;
}

Rows sortedRows(const QList<Instance> &instances)
{
    Rows rows;
    for (const Instance &each : instances)
        rows.emplaceBack(Row{{}, each.isDrained ? InstanceState::Drained : InstanceState::Alive})
            .instance = PackedInstancePtr(each);
    std::ranges::sort(
        rows, [](const Row &a, const Row &b) { return clusterLess(*a.instance, *b.instance); });
    return rows;
}

static PackedInstancePtr packedWithoutDeadline(Instance instance)
{
    instance.expires.reset();
    instance.cutShort = {};
    return PackedInstancePtr(instance);
}

Lifetime *recordEvent(const std::function<ServicePast &(const ServiceId &)> &pastOf,
                      Change::Kind kind, const Instance &instance, const Instance *before,
                      const Stamp &when, const PackedInstancePtr &packed)
{
    const bool hasRestarted = before && isRestart(instance, before->lease);
    if (!isNews(kind) && !isGone(kind) && !hasRestarted)
        return nullptr;
    const bool isNew = hasRestarted || (before && before->service != instance.service);
    const bool isReplaced = isNew
                            || (before && !before->hostname.isEmpty() && instance.hostname.isEmpty()
                                && isTextRecord(*PackedInstancePtr(instance)));
    Lifetime *ended = nullptr;
    if (isGone(kind) || isReplaced) {
        const Instance &last = isReplaced ? *before : instance;
        ServicePast &past = pastOf(ServiceId::of(last));
        ended = &past.departures.emplaceBack(Lifetime::endedBy(
            kind == Change::Kind::Forgotten || hasRestarted ? Change::Kind::Gone : kind,
            packed && !isReplaced ? packed : packedWithoutDeadline(last),
            past.starts.take(last.key), when));
    }
    ServicePast &past = pastOf(ServiceId::of(instance));
    if (kind == Change::Kind::Joined || isNew)
        past.starts.insert(instance.key, when);
    if (!before || hasRestarted || !isNoise(*before, instance))
        past.lastChange = when;
    return ended;
}

ServiceReview reviewService(const ServiceId &id, const Rows &rows, const ServiceRecord &record,
                            const ClusterPast &cluster, std::optional<HealthClock> clock)
{
    const auto &[past, dismissal, stored, hasMinimum, acceptedByTeam] = record;
    ServiceReview review;
    const std::span<const Row> own = rowsOfService(rows, id);
    Processes all;
    all.reserve(own.size() + past.departures.size());
    QSet<qint64> drainedKeys; // by their first revision: a drain may have deleted them
    std::optional<std::chrono::milliseconds> usualTtl = past.ttl;
    for (const Row &row : own) {
        const PackedInstance &instance = *row.instance;
        usualTtl = std::max(usualTtl, instance.ttl);
        if (instance.isDrained)
            drainedKeys.insert(instance.createRevision);
        Process process = runningProcess(row, past, clock ? clock->now : 0);
        const Ownership ownership = ownershipOf(process, cluster);
        if (row.ours || ownership.isTest) {
            review.testProcesses += isInTraffic(instance) ? 1 : 0;
            review.othersTests +=
                isInTraffic(instance) && !row.ours && ownership.isOthersTest ? 1 : 0;
            if (!row.ours)
                review.testKeys += instance.key();
            continue;
        }
        review.hasKeys = true;
        review.hasOthersKeys |= !ownership.wasRegistered;
        addSymptoms(review.symptoms, row.instance);
        process.wasRegistered = ownership.wasRegistered;
        if (!instance.siblingsView().isEmpty() && lacksSignOfLife(instance))
            ++review.symptoms.lifeless;
        else if (isServing(instance) || instance.isDrained)
            all.push_back(std::move(process));
    }
    reviewLayoutRules(review, id.registry, own);
    review.dependsOnOthers = !review.hasKeys && hasSharedKeys(id.registry);
    if (!own.empty() && hasOnlyTextRecords(own))
        reviewTextRecords(review, id, rows);
    const bool hasMoved = own.empty() && isServedElsewhere(id, rows);
    const QList<Ownership> ownerships = ownershipsOf(past.departures, cluster);
    for (qsizetype i = 0; i < past.departures.size(); ++i) {
        const Lifetime &each = past.departures[i];
        const PackedInstance &instance = *each.instance;
        const auto isItsRow = [&](const Row &row) { return isSameRow(*row.instance, instance); };
        const Ownership &ownership = ownerships[i];
        if (ownership.isOthersTest)
            review.othersTestEnded = std::max(review.othersTestEnded, each.ended.latest);
        if (ownership.isTest || hasMoved || markOf(instance.lease).isHandedOver
            || isIdleNode(instance) || isTextRecord(instance)
            || (!instance.isDrained && !isInTraffic(instance))
            || (drainedKeys.contains(instance.createRevision)
                && std::ranges::any_of(own, isItsRow)))
            continue;
        all.push_back({each});
        if (each.exit == Exit::Clean && !ownership.wasEnded && wasRevoked(each, cluster))
            all.back().exit = Exit::Unknown;
        const bool isDismissedHere = dismissal.departures.covers(each);
        all.back().isAcceptedByTeam = !isDismissedHere && acceptedByTeam.covers(each);
        all.back().isDismissed = isDismissedHere || all.back().isAcceptedByTeam;
        all.back().isOurs = ownership.wasEnded;
        all.back().wasRegistered = ownership.wasRegistered;
        all.back().movedTo = ownership.movedTo;
        all.back().isStored =
            std::ranges::count(stored.departures, each.instance, &Lifetime::instance) > 0;
    }
    for (qsizetype i = 0; i < past.departures.size(); ++i) {
        if (ownerships[i].isTest)
            startAfterTest(all, past.departures[i]);
    }
    if (descriptionOf(id.registry))
        dropContinued(all);
    dropStandIns(all);
    for (Process &each : all) {
        each.ttl = each.instance->ttl.value_or(usualTtl.value_or(HealthRules::assumedTtl));
        each.isRequired = hasMinimum || review.isTextOnly; // its name should still resolve
    }

    if (clock)
        clock->nextChange = HealthClock::never;
    review.trace = traceProcesses(all, cluster, clock ? &*clock : nullptr);
    markUnknownPlaces(all);
    if (!past.departures.isEmpty())
        markRegisteredAddresses(all, own);
    review.wasAbsent = stored.isAbsence();
    if (review.wasAbsent && clock && hasRecovered(all, stored, *clock)) {
        for (Process &each : all)
            each.isStored = false;
    }
    review.validUntil = clock ? clock->nextChange : 0;
    if (review.trace.restarts > 0)
        review.restarts = restartCause(all, review.trace.restarts);
    QSet<size_t> live;
    QSet<size_t> serving;
    if (std::ssize(all) > review.trace.running || !drainedKeys.isEmpty()) {
        for (const Process &each : all) {
            if (each.exit == Exit::Running && !each.isLate)
                live.insert(addressHash(*each.instance));
            if (each.exit == Exit::Running && !each.instance->isDrained)
                serving.insert(addressHash(*each.instance));
        }
        review.trace.running = int(serving.size());
    }
    for (Process &each : all) {
        review.lastRevision =
            std::max({review.lastRevision, each.began.revision, each.ended.revision});
        const bool isAlive = !live.isEmpty() && live.contains(addressHash(*each.instance));
        if (each.isLate && each.isSuperseded && isAlive)
            review.replacedKeys.insert(each.instance->key());
        each.isSuperseded |= each.isLate && isAlive; // an older key has outlived it
        each.isLate &= !each.isSuperseded;
        if (each.exit != Exit::Running || each.isLate || !clock)
            review.notable.push_back(each);
    }
    std::ranges::stable_sort(review.notable, {},
                             [](const Process &each) { return each.ended.revision; });
    return review;
}

} // namespace EtcdRegistry
