// SPDX-License-Identifier: MIT
#include "holding/formerowners.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "etcd/leaserenewal.h"
#include "layout/layouts.h"

#include <QTimer>

using namespace std::chrono_literals;

namespace EtcdRegistry {

bool mustGiveBack(const Service &service, const ConnectionString &connection)
{
    const LayoutDescription *about = descriptionOf(connection);
    return about && !about->reregisters && !service.restores
           && service.whenThere != WhenThere::TakeOver;
}

void FormerOwners::add(const Entry &displaced)
{
    constexpr qsizetype maxEntries = 4;
    m_since = m_sinceIfOverwritten;
    if (markOf(displaced.lease).mode != WriteMode::Join) // an import gives way for good
        return;
    m_entries.removeIf([&](const Entry &each) { return each.lease == displaced.lease; });
    m_entries = m_entries.last(std::min(m_entries.size(), maxEntries - 1)) << displaced;
}

static QFuture<void> delayOf(std::chrono::milliseconds time, QObject *context)
{
    const auto over = std::make_shared<QPromise<void>>();
    over->start();
    QTimer::singleShot(time, context, [over] { over->finish(); });
    return over->future();
}

/// A lease was last renewed one TTL before it ends. An election looks the same, which at worst
/// brings a dead instance back for one TTL.
static QFuture<Result<bool>> isRenewedSince(Store &store, qint64 lease, BootClock::time_point start,
                                            BootClock::time_point askUntil)
{
    return store.timeToLive(lease) | then(&store, [=, &store](const Result<LeaseTime> &time) {
               if (!time) {
                   const bool hasEnded = time.error().code == Error::Code::NotFound;
                   return ready(hasEnded ? Result<bool>(false) : time.error());
               }
               const auto renewal = time->observed + time->left - time->granted;
               const bool isRenewed = renewal - time->roundTrip > start;
               if (isRenewed || renewal + leaseTimeResolution <= start || time->observed > askUntil)
                   return ready(Result<bool>(isRenewed));
               return delayOf(100ms, &store) | then(&store, [=, &store] {
                          return isRenewedSince(store, lease, start, askUntil);
                      });
           });
}

/// v2 has no leases. An owner's renewal shows in the key's index instead.
static bool isRenewedInV2(const Entry &now, const FormerOwners::Ours &ours,
                          BootClock::time_point start, std::chrono::milliseconds ttl)
{
    return (ours.isQuiet && now.modRevision != ours.kept.revision)
           || ours.kept.renewedByOther > std::max(start, BootClock::now() - ttl);
}

static QFuture<Result<bool>> putBack(Store &store, const Entry &former,
                                     const FormerOwners::Ours &ours, BootClock::time_point start)
{
    const auto put = [=, &store](const Result<std::optional<Entry>> &found) {
        if (!found)
            return ready(Result<bool>(found.error()));
        const std::optional<Entry> &now = *found;
        const bool isV2 = former.lease == 0;
        const Lease lease{former.lease,
                          std::max(former.timeLeft.value_or(0ms), ours.leases.constFirst().ttl)};
        const bool isDue = isV2 ? now && ours.kept.isOurs(now->value)
                                      && isRenewedInV2(*now, ours, start, lease.ttl)
                           : now ? std::ranges::count(ours.leases, now->lease, &Lease::id) > 0
                                 : ours.hasExpired;
        if (!isDue)
            return ready(Result<bool>(false));
        const Kept entry{.value = former.value,
                         .sent = ours.kept.value,
                         .revision = now ? now->modRevision : 0,
                         .yields = !isV2};
        return store.put(former.key, entry, lease, WhenThere::Refuse)
               | then(&store, [](const Result<Written> &written) -> Result<bool> {
                     if (!written && written.error().code != Error::Code::NotFound) // the lease
                         return written.error();
                     return written && !written->refused;
                 });
    };
    return store.find(former.key) | then(&store, put);
}

QFuture<Result<bool>> FormerOwners::giveBack(Store &store, const Ours &ours) const
{
    if (isEmpty())
        return ready(Result<bool>(false));
    FormerOwners earlier = *this;
    const Entry latest = earlier.m_entries.takeLast();
    if (latest.lease == 0)
        return putBack(store, latest, ours, m_since);
    return isRenewedSince(store, latest.lease, m_since, BootClock::now() + leaseTimeResolution)
           | then(&store, [=, &store](const Result<bool> &isRenewed) {
                 if (!isRenewed)
                     return ready(isRenewed);
                 return *isRenewed ? putBack(store, latest, ours, earlier.m_since)
                                   : earlier.giveBack(store, ours);
             });
}

} // namespace EtcdRegistry
