// SPDX-License-Identifier: MIT
#include "holding/formerowners.h"

#include "base/continuation.h"
#include "base/pacing.h"
#include "base/ready.h"
#include "etcd/etcderror.h"
#include "etcd/leaserenewal.h"
#include "layout/layouts.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

bool mustGiveBack(const Service &service, const ConnectionString &connection)
{
    // Only native clients are known to write their key again at every heartbeat.
    return descriptionOf(connection) && !service.restores
           && service.whenThere != WhenThere::TakeOver;
}

constexpr qsizetype maxEntries = 4;

static bool isOwner(const Entry &entry)
{
    return markOf(entry.lease).mode == WriteMode::Join; // an import gives way for good
}

void FormerOwners::add(const Entry &displaced)
{
    m_since = m_sinceIfOverwritten;
    if (!isOwner(displaced))
        return;
    if (isEmpty())
        m_oldest = displaced;
    m_entries.removeIf([&](const Entry &each) { return each.lease == displaced.lease; });
    if (m_entries.size() == maxEntries)
        m_entries.removeAt(1); // the first may be the only one that is no join
    m_entries += displaced;
}

enum class OwnersBeat { Seen, Missed, DueSoon };

/// A lease was last renewed one TTL before it ends. An election looks the same, which at worst
/// brings a dead instance back for one TTL.
static QFuture<Result<OwnersBeat>>
beatSince(Store &store, qint64 lease, BootClock::time_point start, BootClock::time_point askUntil)
{
    const auto judge = [=, &store](const Result<LeaseTime> &time) {
        using Beat = Result<OwnersBeat>;
        if (!time) {
            const bool hasEnded = time.error().code == Error::Code::NotFound;
            return ready(hasEnded ? Beat(OwnersBeat::Missed) : time.error());
        }
        const auto renewal = time->observed + time->left - time->granted;
        if (renewal - time->roundTrip > start)
            return ready(Beat(OwnersBeat::Seen));
        if (renewal + leaseTimeResolution > start && time->observed <= askUntil) {
            return finishAfter(100ms, &store)
                   | then(&store, [=, &store] { return beatSince(store, lease, start, askUntil); });
        }
        // etcd's clients renew after a third of the TTL.
        const auto untilOverdue = renewal + time->granted / 3 + 3s - time->observed;
        const bool isDueSoon = untilOverdue > 0s && untilOverdue <= FormerOwners::maxWait;
        return ready(Beat(isDueSoon ? OwnersBeat::DueSoon : OwnersBeat::Missed));
    };
    return store.timeToLive(lease) | then(&store, judge);
}

/// v2 has no leases. An owner's renewal shows in the key's index instead.
static bool isRenewedInV2(const Entry &now, const FormerOwners::Ours &ours,
                          BootClock::time_point start, std::chrono::milliseconds ttl)
{
    return (ours.isQuiet && now.modRevision != ours.kept.revision)
           || ours.kept.renewedByOther > std::max(start, BootClock::now() - ttl);
}

static QFuture<Result<FormerOwners::Outcome>> putBack(Store &store, const Entry &former,
                                                      const FormerOwners::Ours &ours,
                                                      BootClock::time_point start, OwnersBeat beat)
{
    using Outcome = Result<FormerOwners::Outcome>;
    const auto put = [=, &store](const Result<std::optional<Entry>> &found) {
        if (!found)
            return ready(Outcome(found.error()));
        const std::optional<Entry> &now = *found;
        const bool isV2 = former.lease == 0;
        const Lease lease{former.lease,
                          std::max(former.timeLeft.value_or(0ms), ours.leases.constFirst().ttl)};
        // The other join may have crashed. If not, it reacts as to any overwritten key.
        const bool ousts = now && isJoinLease(now->lease) && !isJoinLease(former.lease)
                           && beat == OwnersBeat::Seen;
        const bool isDue =
            isV2
                ? now && ours.kept.isOurs(now->value) && isRenewedInV2(*now, ours, start, lease.ttl)
            : now ? ousts || std::ranges::count(ours.leases, now->lease, &Lease::id) > 0
                  : ours.hasExpired;
        if (!isDue)
            return ready(Outcome(FormerOwners::Outcome()));
        const Kept entry{.value = former.value,
                         .sent = ours.kept.value,
                         .revision = now ? now->modRevision : 0,
                         .yields = !isV2};
        return store.put(former.key, entry, lease, WhenThere::Refuse)
               | then(&store, [=](const Result<Written> &written) -> Outcome {
                     if (!written && written.error().code != Error::Code::NotFound) // the lease
                         return written.error();
                     FormerOwners::Outcome outcome{.isGivenBack = written && !written->refused};
                     if (outcome.isGivenBack && beat == OwnersBeat::DueSoon)
                         outcome.unconfirmed = former;
                     return outcome;
                 });
    };
    return store.find(former.key) | then(&store, put);
}

QFuture<Result<FormerOwners::Outcome>> FormerOwners::giveBack(Store &store, const Ours &ours) const
{
    if (isEmpty())
        return giveBackToPredecessor(store, ours);
    FormerOwners earlier = *this;
    const Entry latest = earlier.m_entries.takeLast();
    if (latest.lease == 0)
        return putBack(store, latest, ours, m_since, OwnersBeat::Seen);
    const auto decide = [=, &store](const Result<OwnersBeat> &beat) {
        if (!beat)
            return ready(Result<Outcome>(beat.error()));
        if (*beat == OwnersBeat::Seen && !isJoinLease(latest.lease))
            return putBack(store, latest, ours, earlier.m_since, *beat);
        FormerOwners rest = earlier;
        const Claim claim{.entry = latest, .isRenewed = *beat == OwnersBeat::Seen};
        if (*beat != OwnersBeat::Missed && (!rest.m_best || claim.isBetterThan(*rest.m_best)))
            rest.m_best = claim;
        return rest.giveBack(store, ours);
    };
    // A second for each earlier join in the key's history would outlast the time for a shutdown.
    const bool isEarlierJoin = m_versionsRead > 0 && isJoinLease(latest.lease);
    const auto askUntil =
        isEarlierJoin ? BootClock::time_point() : BootClock::now() + leaseTimeResolution;
    return beatSince(store, latest.lease, m_since, askUntil) | then(&store, decide);
}

/// A join of ours comes last, because it registers again by itself.
bool FormerOwners::Claim::isBetterThan(const Claim &other) const
{
    return std::pair(!isJoinLease(entry.lease), isRenewed)
           > std::pair(!isJoinLease(other.entry.lease), other.isRenewed);
}

QFuture<Result<FormerOwners::Outcome>> FormerOwners::giveBackToBest(Store &store,
                                                                    const Ours &ours) const
{
    if (!m_best)
        return ready(Result<Outcome>(Outcome()));
    return putBack(store, m_best->entry, ours, m_since,
                   m_best->isRenewed ? OwnersBeat::Seen : OwnersBeat::DueSoon);
}

/// Our former owner may have been another join, which has ended without giving the key back. etcd's
/// history then names the owner before it. Joins that took turns leave many versions, so the search
/// ends with the first one.
QFuture<Result<FormerOwners::Outcome>> FormerOwners::giveBackToPredecessor(Store &store,
                                                                           const Ours &ours) const
{
    if (m_oldest.modRevision == m_oldest.createRevision)
        return giveBackToBest(store, ours);
    const auto offer = [owners = *this, ours, &store](const Result<std::optional<Entry>> &found) {
        if (!found && !isCompacted(found.error()) && !isFutureRevision(found.error()))
            return ready(Result<Outcome>(found.error()));
        if (!found || !*found || (*found)->lease == 0 || !isOwner(**found))
            return owners.giveBackToBest(store, ours);
        FormerOwners earlier = owners;
        earlier.m_oldest = **found;
        earlier.m_entries = {**found};
        ++earlier.m_versionsRead;
        return earlier.giveBack(store, ours);
    };
    const qint64 revision =
        m_versionsRead == maxEntries ? m_oldest.createRevision : m_oldest.modRevision - 1;
    return store.find(m_oldest.key, revision) | then(&store, offer);
}

QFuture<bool> FormerOwners::confirm(Store &store, const Entry &unconfirmed,
                                    const std::function<void()> &waiting) const
{
    const auto decide = [=, owners = *this, &store](const Result<OwnersBeat> &beat) {
        if (!beat || *beat == OwnersBeat::Seen)
            return ready(true);
        if (*beat == OwnersBeat::Missed)
            return owners.passOn(store, unconfirmed, waiting);
        waiting();
        return finishAfter(500ms, &store)
               | then(&store, [=, &store] { return owners.confirm(store, unconfirmed, waiting); });
    };
    return beatSince(store, unconfirmed.lease, m_since, {}) | then(&store, decide);
}

/// Gives a crashed owner's entry to the next owner, or else deletes it. Returns whether one stays.
QFuture<bool> FormerOwners::passOn(Store &store, const Entry &crashed,
                                   const std::function<void()> &waiting) const
{
    const Lease lease{.id = crashed.lease};
    const auto decide = [=, owners = *this, &store](const Result<Outcome> &outcome) {
        if (outcome && outcome->unconfirmed)
            return owners.confirm(store, *outcome->unconfirmed, waiting);
        if (!outcome || outcome->isGivenBack)
            return ready(true);
        return store.removeOwn(crashed.key, {}, lease)
               | then(&store, [](const Result<bool> &removed) { return !removed; });
    };
    return giveBack(store, {.kept = {.value = crashed.value}, .leases = {lease}})
           | then(&store, decide);
}

} // namespace EtcdRegistry
