// SPDX-License-Identifier: MIT
#include "model/rows/summary.h"

#include "model/base/naturalorder.h"
#include "model/rows/servicestate.h"

#include <QSet>

#include <algorithm>
#include <numeric>

namespace EtcdRegistry {

namespace {

/// Whether the filters accept an instance that is no longer registered.
bool acceptsAbsent(const SummaryRequest &request, const InstancePtr &instance)
{
    return request.scope.contains(*instance)
           && request.state.value_or(InstanceState::Down) == InstanceState::Down
           && request.filter.matches({LiveInstance{.instance = instance}, InstanceState::Down});
}

QList<Summary> serviceSummaries(const SummaryRequest &request,
                                const QHash<ServiceId, ServiceStats> &stats)
{
    std::vector<bool> isShown(size_t(request.rows.size()));
    for (const int index : request.shown)
        isShown[size_t(index)] = true;
    QList<Summary> summaries;
    int index = 0;
    for (const ServiceCounts &service : request.services) {
        bool isWanted = service.counts.rows() == 0
                        && acceptsAbsent(request, std::make_shared<const Instance>(
                                                      Instance{.nameSpace = service.nameSpace,
                                                               .service = service.service,
                                                               .registry = service.registry}));
        int matching = 0;
        for (const int end = index + service.counts.rows(); index < end; ++index) {
            if (isShown[size_t(index)]) {
                isWanted = true;
                matching += request.rows.at(index).state != InstanceState::Down;
            }
        }
        if (isWanted)
            summaries.append({service, stats.value(service.id()), matching});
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
    for (const HostLosses::Loss &loss : request.losses) {
        if (acceptsAbsent(request, loss.instance))
            hosts[loss.instance->hostname];
    }
    QSet<InstanceId> lost;
    const auto count = [&](const PackedInstance &instance, InstanceState state,
                           Instance::Clock::time_point changed) {
        const auto host = hosts.find(instance.hostname());
        if (host == hosts.end())
            return;
        if (changed > host->stats.lastChange.value_or(Instance::Clock::time_point()))
            host->stats.lastChange = changed;
        if (state != InstanceState::Down) {
            host->totals.counts.add(state);
            host->totals.inTraffic += isInTraffic(instance);
            ++host->services[instance.service];
        } else if (!lost.contains(instance.id())) {
            lost.insert(instance.id());
            ++host->totals.lost;
            ++host->lostServices[instance.service];
        }
    };
    for (const Row &row : request.rows)
        count(*row.instance, row.state, row.changed);
    for (const HostLosses::Loss &loss : request.losses)
        count(*PackedInstancePtr(loss.instance), InstanceState::Down, loss.time);
    for (auto host = hosts.begin(); host != hosts.end(); ++host) {
        ServiceCounts &totals = host->totals;
        totals.service = host.key();
        totals.counts.downServices = totals.counts.total() == 0;
        totals.counts.shortServices = totals.counts.total() > 0 && totals.lost > 0;
    }
    return hosts.values();
}

/// By state, then by the share of instances affected, then unfinished rollouts first.
qint64 urgencyOf(const Summary &summary)
{
    using enum InstanceState;
    const ServiceCounts &totals = summary.totals;
    const qint64 missing = std::max(totals.lost, totals.minimum - totals.inTraffic);
    const qint64 affected =
        missing + totals.counts[Late] + totals.counts[Expiring] + totals.counts[Broken];
    const qint64 percent = 100 * affected / std::max<qint64>(missing + totals.counts.total(), 1);
    const int oddity = summary.stats.versions.size() > 1 ? 2 : int(totals.counts.worst() != Alive);
    return (qint64(stateOf(totals)) * 101 + percent) * 3 + oddity;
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
        return -summary.stats.versions.size();
    case Summary::Services:
        return -summary.services.size();
    case Summary::Lost:
        return -summary.totals.lost;
    case Summary::LastChange:
        return -summary.stats.lastChange.value_or(Instance::Clock::time_point())
                    .time_since_epoch()
                    .count();
    default:
        return -urgencyOf(summary);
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

SummaryTable summarize(const SummaryRequest &request, const QHash<ServiceId, ServiceStats> &stats,
                       const QList<Summary> &previous)
{
    QList<Summary> rows = request.kind == Summary::Kind::Service ? serviceSummaries(request, stats)
                                                                 : hostSummaries(request);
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
