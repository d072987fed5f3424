// SPDX-License-Identifier: MIT
#include "model/health/ownership.h"

#include "etcd/leaseid.h"
#include "model/health/rules.h"

#include <numeric>

namespace EtcdRegistry {

constexpr EpochMs notingDelay = 1000;                           ///< of a record, usually
constexpr EpochMs maxDelay = inMs(HealthRules::shutdownWindow); ///< of a busy recorder

/// The latest record of this lifetime's key; null: there is none.
static const KeyClaim *latestClaim(const Lifetime &life, const QString &key, const KeyClaims &keys)
{
    const KeyClaim *latest = nullptr;
    for (auto [each, end] = keys.equal_range(key); each != end; ++each) {
        // An index of v2 can recur in another cluster, unlike a lease.
        const EpochMs delay = each->kind == KeyClaim::Kind::Released ? 0 : maxDelay;
        const bool isInTime =
            each->lease != 0
            || (each->time >= life.began.earliest - maxDelay
                && (life.exit == Exit::Running || each->time <= life.ended.latest + delay));
        // v2 does not say whether a key that has gone had a TTL.
        const bool covers = life.exit == Exit::Running
                                ? each->covers(*life.instance)
                                : each->covers(life.instance->lease, life.createRevision());
        if (isInTime && covers && (!latest || each->time > latest->time))
            latest = &*each;
    }
    return latest;
}

/// For the keys of which there is no KeyClaim, or none as early.
static bool isJournalledTest(const Lifetime &life, const QString &key, const ClusterPast &cluster)
{
    const Stamp &began = life.began;
    if (life.instance->api == Api::V2 && began.revision > 0
        && life.instance->createRevision > began.revision)
        return false;
    const EpochMs after = began.latest == 0
                              ? life.ended.earliest - inMs(HealthRules::maxJobDuration)
                          : began.earliest == 0 ? began.latest - maxDelay
                          : began.isExact()     ? began.earliest - notingDelay
                                                : began.earliest;
    EpochMs until = std::max(began.latest + notingDelay, life.ended.earliest - notingDelay);
    for (auto [each, end] = cluster.claims.equal_range(key); each != end; ++each)
        until = std::min(until, each->time - maxDelay);
    const auto [first, last] = cluster.testJoins.equal_range({life.instance->registry, key});
    return std::any_of(first, last, [&](EpochMs time) { return time > after && time <= until; });
}

/// By the mark that every machine can read. v2 shows no restart, so a lifetime that began before
/// the marked key was created may include a real owner's.
static bool isMarkedTest(const Lifetime &life, const QString &key, const ClusterPast &cluster)
{
    const PackedInstance &instance = *life.instance;
    if (instance.api == Api::V3)
        return markOf(instance.lease).isTest;
    const qint64 began = life.began.revision <= 0 ? instance.modRevision
                         : life.began.isExact()
                             ? life.began.revision
                             : std::min(life.began.revision, instance.modRevision);
    return latestClaim(life, key, cluster.sharedTests)
           && (life.exit == Exit::Running || began >= life.createRevision());
}

/// Whether the exit may have ended this lifetime. `isJoin`: the command had registered it.
static bool fits(const OwnExit &exit, const Lifetime &life, bool isJoin)
{
    const PackedInstance &instance = *life.instance;
    if (exit.lease != instance.lease || (exit.deletion && exit.deletion->api != instance.api))
        return false;
    const qint64 created = exit.deletion ? exit.deletion->createRevision : 0;
    if (created != 0) {
        // In v2 a heartbeat may have created the key again since we last stored it.
        if (instance.api == Api::V2 ? instance.createRevision > created
                                    : instance.createRevision != created)
            return false;
        if (exit.lease != 0)
            return true;
    }
    // A busy recorder can see the start after the exit, so a key of ours needs no clock.
    const bool hadBegun = created != 0 || (exit.wasHeld && (isJoin || exit.lease != 0))
                          || exit.time >= life.began.earliest;
    // A key that was still listed after our exit has come back.
    const EpochMs after = life.ended.earliest - (life.ended.isExact() ? maxDelay : notingDelay);
    return hadBegun && exit.time <= life.ended.latest && exit.time >= after;
}

/// The exit that ended this lifetime; null: none did.
static const OwnExit *exitThatEnded(const Lifetime &life, const QString &key, bool isJoin,
                                    const OwnExits &exits, SpentExits &spent)
{
    const auto rank = [](const OwnExit *exit) { // the last word on a confirmed deletion comes first
        return exit->deletion ? std::tuple(true, exit->time, exit->deletion->hasOwnerReturned)
                              : std::tuple(false, -exit->time, false);
    };
    const OwnExit *best = nullptr;
    for (auto [each, end] = exits.equal_range(key); each != end; ++each) {
        if (!spent.contains(&*each) && fits(*each, life, isJoin)
            && (!best || rank(&*each) > rank(best)))
            best = &*each;
    }
    if (best && !best->deletion && !best->wasHeld)
        spent.insert(best);
    // Unless we saw it, the end that we know of may be that of the key which came back.
    const bool mayBeLater =
        best && best->deletion && best->deletion->hasOwnerReturned && !life.ended.isExact();
    return mayBeLater ? nullptr : best;
}

Ownership ownershipOf(const Lifetime &life, const ClusterPast &cluster, SpentExits &spent)
{
    using enum KeyClaim::Kind;
    const bool isRunning = life.exit == Exit::Running;
    const bool isScenario = markOf(life.instance->lease).isSimulated;
    const bool hasRecords =
        cluster.claims.size() + cluster.sharedTests.size() > 0
        || (!isRunning && cluster.ownExits.size() + cluster.testJoins.size() > 0);
    const QString key = hasRecords ? life.instance->key() : QString();
    const KeyClaim *own = latestClaim(life, key, cluster.claims);
    if (own ? own->kind == Test || own->kind == TakeOver
            : !isRunning && isJournalledTest(life, key, cluster)) // a takeover leaves a note
        return {isRunning || !own || own->kind == Test, true, !isRunning};
    if (!own && isMarkedTest(life, key, cluster))
        return {
            .isTest = true, .wasRegistered = true, .wasEnded = !isRunning, .isOthersTest = true};
    const bool isJoin = own && own->kind == Join;
    if (isRunning || provesFailure(life.exit))
        return {.wasRegistered = isJoin || (isScenario && isRunning)};
    if (isScenario && (life.exit == Exit::Clean || !life.ended.isExact()))
        return {.wasRegistered = true, .wasEnded = true};
    if (const OwnExit *exit = exitThatEnded(life, key, isJoin, cluster.ownExits, spent))
        return {false, isJoin || exit->wasHeld, true, exit->movedTo, !exit->wasHeld};
    return {.wasRegistered = isJoin};
}

Ownership ownershipOf(const Lifetime &life, const ClusterPast &cluster)
{
    SpentExits spent;
    return ownershipOf(life, cluster, spent);
}

QList<Ownership> ownershipsOf(const QList<Lifetime> &departures, const ClusterPast &cluster)
{
    std::vector<qsizetype> order(departures.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, {}, [&](qsizetype i) { return departures[i].ended.revision; });
    QList<Ownership> ownerships(departures.size());
    SpentExits spent;
    for (const qsizetype i : order)
        ownerships[i] = ownershipOf(departures[i], cluster, spent);
    return ownerships;
}

} // namespace EtcdRegistry
