// SPDX-License-Identifier: MIT
#include "model/rows/summary.h"

#include "base/duration.h"
#include "model/base/naturalorder.h"
#include "model/rows/servicestate.h"

#include <QSet>

#include <algorithm>
#include <numeric>

namespace EtcdRegistry {

namespace {

QList<Summary> serviceSummaries(const SummaryRequest &request)
{
    std::vector<bool> isShown(size_t(request.rows.size()));
    for (const int index : request.shown)
        isShown[size_t(index)] = true;
    QList<Summary> summaries;
    int index = 0;
    for (const ServiceCounts &service : request.services) {
        bool isWanted = service.counts.rows() == 0 && request.scope.contains(service.id())
                        && acceptsAbsent(request.filter, request.state, service.id());
        int matching = 0;
        for (const int end = index + service.counts.rows(); index < end; ++index) {
            if (isShown[size_t(index)]) {
                isWanted = true;
                matching += request.rows.at(index).state != InstanceState::Down;
            }
        }
        if (isWanted)
            summaries.append({service, matching});
    }
    return summaries;
}

/// The state of a host covers all its instances: a filter must not make it seem dead or healthy.
QList<Summary> hostSummaries(const SummaryRequest &request)
{
    QHash<QString, Summary> hosts;
    for (const int index : request.shown) {
        const Row &row = request.rows.at(index);
        hosts[row.instance->hostname()].matching += row.state != InstanceState::Down;
    }
    for (const ServiceCounts &service : request.services) {
        for (const Lifetime &each : service.missing) {
            if (each.hasFailed() && request.scope.contains(*each.instance)
                && acceptsAbsent(request.filter, request.state, each.instance))
                hosts[each.instance->hostname()];
        }
    }
    const HealthClock clock;
    const auto hostOf = [&](const PackedInstance &instance, const Stamp &changed) -> Summary * {
        const auto host = hosts.find(instance.hostname());
        if (host == hosts.end())
            return nullptr;
        host->totals.stats.lastChange =
            std::ranges::max(host->totals.stats.lastChange, changed, {}, &Stamp::latest);
        return &*host;
    };
    for (const Row &row : request.rows) {
        const EpochMs changed = row.changed == Instance::Clock::time_point()
                                    ? 0
                                    : clock.now - since(row.changed).count();
        if (Summary *host = hostOf(*row.instance, {0, changed, changed});
            host && row.state != InstanceState::Down) {
            host->totals.counts.add(row);
            host->totals.inTraffic += isInTraffic(*row.instance) ? 1 : 0;
            ++host->services[row.instance->service];
        }
    }
    QSet<const PackedInstance *> missing;
    for (const ServiceCounts &service : request.services) {
        for (const Lifetime &each : service.missing) {
            if (Summary *host = hostOf(*each.instance, each.ended);
                host && each.hasFailed() && !each.isPlaceUnknown) {
                missing.insert(each.instance.get());
                ++host->totals.lost;
                ++host->lostServices[service.service];
                if (service.reasons.testFlag(Reason::Lost))
                    (service.counts.questions > 0 ? host->totals.counts.questions
                                                  : host->totals.counts.shortServices) = 1;
            }
        }
    }
    // A cause also counts the instances that have been replaced on other hosts.
    for (const Cause &cause : request.causes) {
        if (Summary *host = cause.kind == Cause::Kind::Host && cause.isLoop()
                                ? hostOf(*cause.members.first().instance, {})
                                : nullptr) {
            host->totals.counts.shortServices = 1;
            host->totals.reasons = Reason::Restarting;
            host->totals.restarts = cause.count;
            continue;
        }
        for (const Lifetime &each : cause.members) {
            if (Summary *host = hostOf(*each.instance, {});
                host && host->totals.counts.total() == 0 && cause.kind < Cause::Kind::Etcd
                && each.hasFailed() && !missing.contains(each.instance.get())) {
                ++host->totals.lost;
                ++host->lostServices[each.instance->service];
            }
        }
    }
    for (auto host = hosts.begin(); host != hosts.end(); ++host) {
        StateCounts &counts = host->totals.counts;
        host->totals.service = host.key();
        counts.questions &= 1 - counts.shortServices;
        if (counts.total() == 0)
            counts.downServices = std::exchange(counts.shortServices, 0);
    }
    hosts.removeIf([](QHash<QString, Summary>::iterator host) {
        const StateCounts &counts = host->totals.counts;
        return counts.total() + counts.downServices + counts.questions == 0;
    });
    return hosts.values();
}

qint64 summarySortKey(const Summary &summary, Summary::Column column)
{
    switch (column) {
    case Summary::Name:
    case Summary::Registry:
        return 0;
    case Summary::Instances:
    case Summary::LastHour:
        return summary.totals.counts.total();
    case Summary::Versions:
        return -summary.totals.stats.versions.size();
    case Summary::Services:
        return -summary.services.size();
    case Summary::Lost:
        return -summary.totals.lost;
    case Summary::LastChange:
        return -summary.totals.stats.lastChange.latest;
    default:
        return -urgencyOf(summary.totals);
    }
}

void sortSummaries(std::vector<int> &order, const QList<Summary> &rows,
                   const SummaryRequest &request)
{
    std::vector<qint64> keys;
    keys.reserve(order.size());
    for (const Summary &row : rows)
        keys.push_back(summarySortKey(row, request.sortColumn));
    const auto isBefore = [&](int a, int b) {
        if (request.sortOrder == Qt::DescendingOrder)
            std::swap(a, b);
        if (keys[size_t(a)] != keys[size_t(b)])
            return keys[size_t(a)] < keys[size_t(b)];
        const ServiceCounts &left = rows.at(a).totals, &right = rows.at(b).totals;
        const int byName =
            request.sortColumn == Summary::Registry ? 0 : compareNames(left.service, right.service);
        return byName != 0 ? byName < 0 : a < b; // services arrive sorted by registry
    };
    if (!std::ranges::is_sorted(order, isBefore))
        std::ranges::sort(order, isBefore);
}

} // namespace

SummaryTable summarize(const SummaryRequest &request, const QList<Summary> &previous)
{
    QList<Summary> rows =
        request.kind == Summary::Kind::Service ? serviceSummaries(request) : hostSummaries(request);
    const int none = int(previous.size());
    QHash<ServiceId, int> previousIndexes;
    for (int i = 0; i < none; ++i)
        previousIndexes.insert(previous.at(i).totals.id(), i);
    std::vector<int> was;
    was.reserve(size_t(rows.size()));
    for (const Summary &row : std::as_const(rows))
        was.push_back(previousIndexes.value(row.totals.id(), none));

    std::vector<int> order(was.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, {}, [&](int i) { return was[size_t(i)]; });
    if (!request.keepsOrder)
        sortSummaries(order, rows, request);

    SummaryTable table{.rows = {}, .newIndexes = std::vector<int>(size_t(none), -1)};
    table.rows.reserve(rows.size());
    for (const int i : order) {
        if (was[size_t(i)] != none)
            table.newIndexes[size_t(was[size_t(i)])] = int(table.rows.size());
        table.rows.append(std::move(rows[i]));
    }
    return table;
}

} // namespace EtcdRegistry
