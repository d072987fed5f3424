// SPDX-License-Identifier: MIT
#include "doctor/takenkeys.h"

#include "base/continuation.h"
#include "base/pacing.h"
#include "base/ready.h"
#include "etcd/leaseid.h"
#include "etcd/leaserenewal.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

/// A crashed process leaves its lease behind too, so only a renewal shows that the owner runs.
static QFuture<bool> awaitLeaseRenewal(KeyspaceV3 &keyspace, qint64 lease,
                                       std::optional<LeaseTime> first = {})
{
    const auto judge = [&keyspace, lease, first](const Result<LeaseDetails> &reply) {
        constexpr auto maxWait = 12s;
        if (!reply)
            return ready(false);
        const LeaseTime start = first.value_or(reply->time);
        const LeaseRenewal renewal = renewalBetween(start, reply->time);
        if (renewal != LeaseRenewal::NotSeen || reply->time.observed > start.observed + maxWait)
            return ready(renewal == LeaseRenewal::Seen);
        const auto again = [&keyspace, lease, start] {
            return awaitLeaseRenewal(keyspace, lease, start);
        };
        return finishAfter(1s, &keyspace) | then(&keyspace, again);
    };
    return keyspace.lease(lease) | then(&keyspace, judge);
}

QFuture<QStringList> findTakenKeys(KeyspaceV3 &keyspace, QList<Entry> entries)
{
    constexpr qsizetype maxChecked = 50;
    entries.removeIf([](const Entry &each) {
        return each.lease == 0 || each.modRevision == each.createRevision;
    });
    std::ranges::sort(entries, std::greater(), &Entry::modRevision);
    entries.resize(std::min(entries.size(), maxChecked));
    QList<QFuture<bool>> checks;
    for (const Entry &entry : std::as_const(entries)) {
        const auto check = [&keyspace, entry](const Result<std::optional<Entry>> &read) {
            const Entry former = read ? read->value_or(entry) : entry;
            const bool isTaken = former.lease != 0 && former.lease != entry.lease
                                 && former.value != entry.value
                                 && !isSuccessor(entry.lease, former.lease);
            return isTaken ? awaitLeaseRenewal(keyspace, former.lease) : ready(false);
        };
        checks += keyspace.get(entry.key, entry.modRevision - 1) | then(&keyspace, check);
    }
    const auto collect = [entries](const QList<bool> &areTaken) {
        QStringList keys;
        for (qsizetype i = 0; i < entries.size(); ++i) {
            if (areTaken[i])
                keys += entries[i].key;
        }
        return keys;
    };
    return whenAll(checks, &keyspace) | then(&keyspace, collect);
}

} // namespace EtcdRegistry
