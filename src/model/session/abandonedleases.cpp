// SPDX-License-Identifier: MIT
#include "model/session/abandonedleases.h"

#include "base/continuation.h"
#include "base/pacing.h"
#include "cluster/connection.h"
#include "etcd/leaserenewal.h"
#include "model/health/review.h"
#include "registryaccess.h"

#include <QDateTime>

namespace EtcdRegistry {
namespace {

using LeaseTimes = QHash<qint64, LeaseTime>; ///< of the leases that have not expired
using Takeovers = QList<Lifetime *>;         ///< the unobserved ones of one key, the latest first

QList<Takeovers> frequentTakeovers(ServicePast &past, std::span<const Row> rows)
{
    constexpr qsizetype maxPerKey = 32;
    QHash<std::pair<QString, qint64>, Takeovers> byKey;
    for (Lifetime &each : past.departures) {
        if (each.exit == Exit::Unknown && !each.ended.isExact() && each.instance->lease != 0)
            byKey[{each.instance->key(), each.instance->createRevision}] += &each;
    }
    QList<Takeovers> found;
    for (const Row &row : byKey.isEmpty() ? rows.first(0) : rows) {
        Takeovers all = byKey.value({row.instance->key(), row.instance->createRevision});
        std::ranges::sort(all, std::greater(), [](auto *each) { return each->ended.revision; });
        if (all.size() >= HealthRules::minRestarts)
            found += all.mid(0, maxPerKey);
    }
    return found;
}

void addLastHeartbeats(const Takeovers &takeovers, const LeaseTimes &times)
{
    // Workers that share one key each keep their lease alive, and none has missed a heartbeat.
    const auto isOverdue = [&times](const Lifetime *each) {
        const LeaseTime time = times.value(each->instance->lease);
        return time.granted - time.left > time.granted / 2 + minRenewalStep;
    };
    if (std::ranges::none_of(takeovers, isOverdue))
        return;
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    for (Lifetime *each : takeovers) {
        const auto time = times.constFind(each->instance->lease);
        if (time == times.cend())
            continue;
        const EpochMs heartbeat = now - inMs(time->granted - time->left);
        if (Stamp &ended = each->ended; ended.earliest < heartbeat && heartbeat < ended.latest)
            ended.earliest = heartbeat;
    }
}

} // namespace

QFuture<RecentPast> withAbandonedLeases(RecentPast past, const Rows &rows, Registry &client,
                                        QObject *context)
{
    constexpr qsizetype maxQueries = 256;
    struct Search
    {
        RecentPast past;
        QList<Takeovers> keys{};
        LeaseTimes times{};
        bool hasFailed = false;
    };
    const auto search = std::make_shared<Search>(Search{std::move(past)});
    for (RegistryPast &registry : search->past.registries) {
        for (auto &[id, service] : registry.services)
            search->keys += frequentTakeovers(service, rowsOfService(rows, id));
    }
    const auto take = [search](qint64 lease, const Result<LeaseTime> &time) {
        if (time)
            search->times.insert(lease, *time);
        search->hasFailed |= !time && time.error().code != Error::Code::NotFound;
    };
    RequestSenders requests;
    for (const Takeovers &takeovers : std::as_const(search->keys)) {
        for (const Lifetime *each : takeovers) {
            requests += [=, &client, lease = each->instance->lease] {
                if (search->hasFailed)
                    return sendInWaves({}, context);
                Connection &source = RegistryAccess::connectionTo(client, each->instance->registry);
                return source.withStore<LeaseTime>([&source, lease] {
                    return source.store().timeToLive(lease);
                }) | then(context, std::bind_front(take, lease));
            };
        }
    }
    return sendInWaves(requests.mid(0, maxQueries), context) | then(context, [search] {
               for (const Takeovers &takeovers : std::as_const(search->keys))
                   addLastHeartbeats(takeovers, search->times);
               return search->past;
           });
}

} // namespace EtcdRegistry
