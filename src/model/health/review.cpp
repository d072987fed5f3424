// SPDX-License-Identifier: MIT
#include "model/health/review.h"

#include "layout/layouts.h"
#include "layout/servicenames.h"
#include "layout/usability.h"
#include "layout/valuerules.h"

#include <QRegularExpression>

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

/// external-dns writes such a TXT record for each name that it manages.
bool hasOwnershipRecord(std::span<const Row> rows)
{
    return std::ranges::any_of(rows, [](const Row &row) {
        return row.instance->documentView().contains("heritage=external-dns");
    });
}

/// An ownership record implies an address, unless it is that of another name. Its own name then has
/// the record type, as in a-web.example.com, or a prefix that the operator chose.
void reviewTextRecords(ServiceReview &review, const ServiceId &id, const Rows &rows)
{
    static const QRegularExpression recordType(
        QStringLiteral(R"((^|[._-])(a|aaaa|cname|mx|ns|ptr|srv|txt)-)"));
    review.isTextOnly =
        !hasOwnershipRecord(rowsOfService(rows, id)) || id.name.contains(recordType);
    review.dependsOnOthers = !review.isTextOnly;
    for (qsizetype prefix = 1; prefix < id.name.size() && !review.isTextOnly; ++prefix) {
        const auto owned = rowsOfService(rows, {id.registry, id.nameSpace, id.name.sliced(prefix)});
        review.isTextOnly = !hasOnlyTextRecords(owned) && !hasOwnershipRecord(owned);
    }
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
    review.lacksLeader =
        review.hasKeys && needsLeader(registry)
        && std::ranges::none_of(rows, [](const Row &row) { return isLeader(*row.instance); });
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

/// For a service without a process in traffic. Returns whether it may just be restarting.
bool judgeAbsence(ServiceCounts &service, const ServiceReview &review,
                  const Explanation &explanation, HealthClock &clock)
{
    const auto found = std::find_if(review.notable.rbegin(), review.notable.rend(),
                                    [](const Process &each) { return each.exit != Exit::Running; });
    if (found == review.notable.rend() || found->isDismissed)
        return false;
    const Process &last = *found;
    const auto isRecent = [&](const Lifetime &each) {
        return last.ended.latest - each.ended.latest <= inMs(HealthRules::shutdownWindow);
    };
    const bool hasCrashed =
        std::ranges::any_of(service.missing, isRecent) && (last.hasFailed() || !review.trace.isJob);
    if (review.hasKeys && !review.isTextOnly && !hasCrashed)
        return false;
    const bool isOld = explanation.old.contains(last.instance.get());
    if (service.expectation.isOptional || (!review.isTextOnly && (review.trace.isJob || isOld))) {
        service.missing.clear();
        service.isFinished = service.counts.total() == 0 && service.expectation.minimum == 0
                             && clock.isWithin(last.ended.latest, HealthRules::finishedShown);
        return false;
    }
    // Those that left cleanly before a crash were scaled down or replaced.
    const qint64 since = hasCrashed ? service.missing.constFirst().ended.revision
                                    : std::ranges::max(review.notable, {}, [](const Process &each) {
                                          return each.began.revision;
                                      }).began.revision;
    for (const Process &each : review.notable) {
        if (each.exit == Exit::Clean && each.replacedAt == 0 && !each.isDismissed && isRecent(each)
            && each.ended.revision >= since)
            service.missing.append(each);
    }
    if (service.missing.isEmpty())
        service.missing.append(last);
    if (!hasCrashed && last.ended.isExact()
        && clock.isWithin(last.ended.latest, HealthRules::restartGrace))
        return true;
    service.reasons |= hasCrashed || last.hasFailed() ? Reason::Lost : Reason::Stopped;
    service.downSince = storedTime(last.ended.latest);
    if (!last.ended.isExact())
        service.wentDown = last.ended.bounds();
    return false;
}

} // namespace

bool hasSharedKeys(RegistryId registry)
{
    const LayoutDescription *layout = descriptionOf(registry);
    return layout && layout->servicesField >= 0;
}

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

ServiceReview reviewService(const ServiceId &id, const Rows &rows, const ServicePast &past,
                            const Dismissal &dismissal, qint64 firstRevision, HealthClock clock)
{
    ServiceReview review;
    const std::span<const Row> own = rowsOfService(rows, id);
    Processes all;
    all.reserve(own.size() + past.departures.size());
    QSet<qint64> drainedKeys; // by their first revision: a drain may have deleted them
    std::optional<std::chrono::milliseconds> usualTtl;
    for (const Row &row : own) {
        const PackedInstance &instance = *row.instance;
        usualTtl = std::max(usualTtl, instance.ttl);
        review.hasKeys |= !row.ours;
        if (instance.isDrained)
            drainedKeys.insert(instance.createRevision);
        if (row.ours)
            review.testProcesses += isInTraffic(instance) ? 1 : 0;
        else if (!instance.siblingsView().isEmpty() && lacksSignOfLife(instance))
            ++review.lifeless;
        else if (isServing(instance) || instance.isDrained)
            all.push_back(runningProcess(row, past, clock.now));
    }
    reviewLayoutRules(review, id.registry, own);
    review.dependsOnOthers = !review.hasKeys && hasSharedKeys(id.registry);
    if (!own.empty() && hasOnlyTextRecords(own))
        reviewTextRecords(review, id, rows);
    const bool hasMoved = own.empty() && isServedElsewhere(id, rows);
    for (const Lifetime &each : past.departures) {
        const PackedInstance &instance = *each.instance;
        const auto isItsRow = [&](const Row &row) { return isSameRow(*row.instance, instance); };
        if (hasMoved || isIdleNode(instance) || isTextRecord(instance)
            || (!instance.isDrained && !isInTraffic(instance))
            || (drainedKeys.contains(instance.createRevision)
                && std::ranges::any_of(own, isItsRow)))
            continue;
        all.push_back({each});
        all.back().isDismissed = instance.modRevision < dismissal.revision
                                 && dismissal.fingerprints.contains(each.fingerprint());
    }
    for (Process &each : all)
        each.ttl = each.instance->ttl.value_or(usualTtl.value_or(HealthRules::assumedTtl));

    clock.nextChange = HealthClock::never;
    review.trace = traceProcesses(all, firstRevision, &clock);
    review.validUntil = clock.nextChange;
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
        each.isSuperseded |= isAlive && each.replacedAt == 0; // an older key has outlived it
        each.isLate &= !each.isSuperseded;
        if (each.exit != Exit::Running || each.isLate)
            review.notable.push_back(each);
    }
    std::ranges::stable_sort(review.notable, {},
                             [](const Process &each) { return each.ended.revision; });
    return review;
}

bool judgeService(ServiceCounts &service, const ServiceReview &review,
                  const Explanation &explanation, HealthClock &clock)
{
    using enum InstanceState;
    StateCounts &counts = service.counts;
    Reasons &reasons = service.reasons;
    const int minimum = service.expectation.minimum;
    const bool isUp = review.trace.running > 0;
    service.inTraffic = review.trace.running + review.testProcesses;
    service.lacksWeight = review.lacksWeight;
    service.restarts = review.trace.restarts;

    bool isAlarming = review.lifeless > 0;
    int old = 0;
    for (const Process &each : review.notable) {
        const bool hasCause = explanation.explained.contains(each.instance.get());
        if (!each.isOpenLoss() || (each.isSurplus && !hasCause)
            || (isUp && !clock.isWithin(each.ended.latest, HealthRules::lossLifetime)))
            continue;
        if (explanation.old.contains(each.instance.get())) {
            old += isUp ? 1 : 0;
            continue;
        }
        service.missing.append(each);
        isAlarming |= hasCause
                      || (each.exit == Exit::Expired
                          && clock.isWithin(each.ended.latest, HealthRules::smallLossAlarm));
    }
    const bool mayRestart = !isUp && judgeAbsence(service, review, explanation, clock);
    service.lost = mayRestart ? 0 : int(service.missing.size()) + review.lifeless + old;
    service.expected = minimum > 0 ? minimum : service.inTraffic + counts[Drained] + service.lost;

    const bool needsAddress = !review.isTextOnly || minimum > 0 || !service.missing.isEmpty();
    reasons.setFlag(Reason::Unusable,
                    review.lacksWeight
                        || (needsAddress && service.inTraffic == 0 && counts.total() > 0));
    reasons.setFlag(Reason::Absent, minimum > 0 && counts.total() == 0 && !reasons && !mayRestart);
    counts.downServices = !reasons ? 0 : 1;
    if (counts.downServices == 0 && !mayRestart) {
        isAlarming |= 2 * service.missing.size() >= service.expected - old;
        reasons.setFlag(Reason::Lost,
                        service.lost > old
                            && (minimum > 0 ? service.inTraffic < minimum : isAlarming));
        reasons.setFlag(Reason::BelowMinimum, service.inTraffic < minimum);
        reasons.setFlag(Reason::NoLeader, review.lacksLeader);
    }
    reasons.setFlag(Reason::Restarting, service.restarts > 0 && (isUp || counts.downServices > 0));
    counts.shortServices = !reasons ? 0 : 1 - counts.downServices;
    reasons.setFlag(Reason::Late, counts[Late] + counts[Expiring] > 0);
    reasons.setFlag(Reason::Broken, counts[Broken] > 0);
    reasons.setFlag(Reason::Unchecked, !reasons && (counts[Unchecked] > 0 || mayRestart));

    const EpochMs changed = service.stats.lastChange.latest;
    service.isRolloutStalled = service.stats.versions.size() > 1 && changed != 0
                               && !clock.isWithin(changed, HealthRules::stalledRollout);
    return counts.total() > 0 || reasons.toInt() != 0 || service.isFinished;
}

} // namespace EtcdRegistry
