// SPDX-License-Identifier: MIT
#include "model/rows/row.h"

#include <algorithm>
#include <functional>
#include <numeric>

namespace EtcdRegistry {

namespace {

bool looksAlike(const Row &a, const Row &b)
{
    return a.state == b.state && a.ours == b.ours && a.changed == b.changed && a.reach == b.reach
           && a.concern == b.concern && a.isReplaced == b.isReplaced
           && a.isAcceptedPermanent == b.isAcceptedPermanent && a.isTest == b.isTest
           && a.joined == b.joined
           && (a.instance == b.instance
               || (a.instance->documentView() == b.instance->documentView()
                   && a.instance->view(PackedInstance::Url) == b.instance->view(PackedInstance::Url)
                   && a.instance->siblingsView() == b.instance->siblingsView()));
}

void count(RowsUpdate &update)
{
    for (const Row &row : std::as_const(update.rows)) {
        const PackedInstance &instance = *row.instance;
        if (update.services.isEmpty()
            || compareShared(update.services.last().service, instance.service) != 0
            || compareShared(update.services.last().nameSpace, instance.nameSpace) != 0
            || update.services.last().registry != instance.registry)
            update.services.append({instance.nameSpace, instance.service, {}, instance.registry});
        ServiceCounts &service = update.services.last();
        service.counts.add(row);
        service.inTraffic += row.state != InstanceState::Down && isInTraffic(instance);
        update.counts.add(row);
    }
}

} // namespace

QList<Instance> instancesOf(const Rows &rows)
{
    QList<Instance> instances;
    instances.reserve(rows.size());
    for (const Row &row : rows)
        instances.append(*row.instance);
    return instances;
}

InstanceState shownStateOf(const Row &row)
{
    return row.reach == Reach::Unreachable ? InstanceState::Unreachable : row.state;
}

void StateCounts::add(const Row &row)
{
    add(row.state);
    unreachable += row.concern == Concern::Service ? 1 : 0;
}

StateCounts &StateCounts::operator+=(const StateCounts &other)
{
    std::ranges::transform(of, other.of, of.begin(), std::plus());
    downServices += other.downServices;
    shortServices += other.shortServices;
    questions += other.questions;
    unreachable += other.unreachable;
    return *this;
}

int StateCounts::rows() const
{
    return std::accumulate(of.begin(), of.end(), 0);
}

InstanceState StateCounts::worst() const
{
    if (downServices > 0)
        return InstanceState::Down;
    InstanceState worst = InstanceState::Alive;
    for (const InstanceState state : statesBySeverity) {
        if (state == InstanceState::Down && shortServices > 0)
            continue; // the lost instances of a service that is still up
        if ((*this)[state] > 0 || (state == InstanceState::Late && shortServices + unreachable > 0)
            || (state == InstanceState::Unchecked && questions > 0))
            worst = state;
    }
    return worst;
}

Trouble troubleOf(const StateCounts &counts)
{
    using enum InstanceState;
    const int count = counts[NoTtl] + counts[Late] + counts[Expiring] + counts[Broken]
                      + counts.downServices + counts.shortServices + counts.unreachable;
    return {count > 0 ? severityOf(counts.worst()) : 0, count};
}

RowsUpdate updateOf(const Rows &before, Rows after)
{
    RowsUpdate update;
    update.rows = std::move(after);
    update.newIndexes.assign(before.size(), -1);
    auto old = before.begin();
    for (int i = 0; i < int(update.rows.size()); ++i) {
        const Row &row = std::as_const(update.rows)[i];
        // Mostly both rows share one instance: then no strings are compared.
        while (old != before.end() && !isSameRow(*old->instance, *row.instance)
               && clusterLess(*old->instance, *row.instance))
            ++old;
        if (old == before.end() || !isSameRow(*old->instance, *row.instance)) {
            update.added.push_back(i);
            continue;
        }
        update.newIndexes[old - before.begin()] = i;
        if (!looksAlike(*old, row))
            update.changed.push_back(i);
        ++old;
    }
    count(update);
    update.registered = update.rows;
    return update;
}

} // namespace EtcdRegistry
