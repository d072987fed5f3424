// SPDX-License-Identifier: MIT
#include "cli/commands/restartcheck.h"

#include "etcd/leaseid.h"
#include "layout/semantics.h"
#include "model/health/review.h"

#include <QDateTime>

namespace EtcdRegistry::Cli {

/// `lives`: those at one host and port, the latest first.
static bool mayLoop(const QList<Lifetime> &lives, const InstanceFilter &filter, EpochMs since)
{
    const PackedInstance &current = *lives.constFirst().instance;
    const QString version = versionOf(current);
    int restarts = 0;
    int observed = 0;
    const Lifetime *next = &lives.constFirst();
    for (const Lifetime &each : std::span(lives).subspan(1)) {
        const qint64 lease = each.instance->lease;
        const qint64 nextLease = next->instance->lease;
        const bool isSameProcess =
            lease != 0 && (lease == nextLease || isSuccessor(nextLease, lease));
        if (isSameProcess || !isSameAddress(*each.instance, current))
            continue;
        Row row;
        row.instance = each.instance;
        if (versionOf(*each.instance) != version || !filter.matches(row))
            break;
        const bool isObserved = next->began.earliest >= since
                                && (each.exit == Exit::Running || each.ended.earliest >= since);
        if (!isObserved && each.began.latest != 0
            && each.ended.earliest - each.began.latest > inMs(HealthRules::shortLife))
            break;
        observed += isObserved ? 1 : 0;
        next = &each;
        if (++restarts == HealthRules::minRestarts)
            break;
    }
    // Where no version tells a deploy from a crash, each restart in the past may be a deploy, and
    // so may the first one that is observed.
    return observed >= (version.isEmpty() || filter.isEmpty() ? 2 : 1)
           || (!version.isEmpty() && restarts == HealthRules::minRestarts);
}

QSet<size_t> restartingAddresses(const RowsUpdate &update, const ServiceId &service,
                                 const InstanceFilter &filter, EpochMs since)
{
    const ServicePast past = update.pasts.value(service);
    QHash<QString, QList<Lifetime>> byHost;
    for (const Row &row : rowsOfService(update.registered, service))
        byHost[row.instance->host()] += {row.instance, past.starts.value(row.instance->key())};
    for (const Lifetime &each : past.departures) {
        if (const auto lives = byHost.find(each.instance->host()); lives != byHost.end())
            *lives += each;
    }
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    QSet<size_t> addresses;
    for (QList<Lifetime> &lives : byHost) {
        std::ranges::sort(lives, std::greater(),
                          [](const Lifetime &each) { return each.instance->modRevision; });
        const Lifetime &latest = lives.constFirst();
        const EpochMs began = latest.began.latest != 0 ? latest.began.latest : since;
        if (lives.size() > 1 && now - began <= inMs(HealthRules::shortLife)
            && mayLoop(lives, filter, since))
            addresses += addressHash(*latest.instance);
    }
    return addresses;
}

} // namespace EtcdRegistry::Cli
