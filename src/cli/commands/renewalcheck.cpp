// SPDX-License-Identifier: MIT
#include "cli/commands/renewalcheck.h"

#include "base/continuation.h"
#include "cluster/connection.h"
#include "etcd/leaserenewal.h"
#include "model/health/processes.h"
#include "registryaccess.h"

using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

RenewalCheck::RenewalCheck(Registry &client)
    : m_client(client)
{
    connect(&m_timer, &QTimer::timeout, this, &RenewalCheck::poll);
    m_timer.start(500ms);
}

void RenewalCheck::update(const Rows &candidates, int minimum)
{
    QHash<InstanceId, Watched> kept, all;
    QSet<size_t> processes;
    for (const Row &row : candidates) {
        const PackedInstance &now = *row.instance;
        if (!now.hasTtl)
            continue;
        all.insert(now.id(), {row.instance});
        const auto watched = m_watched.find(now.id());
        if (watched == m_watched.end() || watched->first->lease != now.lease)
            continue;
        const PackedInstance &first = *watched->first;
        watched->hasRenewed |= now.api == Api::V2 && now.modRevision != first.modRevision
                               && now.expires && first.expires
                               && *now.expires > *first.expires + minRenewalStep;
        kept.insert(now.id(), *watched);
        processes += addressHash(now);
    }
    m_watched = processes.size() < minimum ? all : kept;
}

bool RenewalCheck::hasRenewed(const PackedInstance &instance) const
{
    return m_watched.value(instance.id()).hasRenewed;
}

void RenewalCheck::poll()
{
    constexpr int maxInFlight = 50;
    if (m_queue.isEmpty() && m_inFlight == 0)
        m_queue = m_watched.keys();
    while (!m_queue.isEmpty() && m_inFlight < maxInFlight) {
        const auto next = m_watched.constFind(m_queue.takeFirst());
        if (next != m_watched.cend() && !next->hasRenewed && next->first->lease != 0)
            query(next.key(), next->first->lease);
    }
}

void RenewalCheck::query(const InstanceId &id, qint64 lease)
{
    const auto take = [this, id, lease](const Result<LeaseTime> &time) {
        --m_inFlight;
        const auto watched = m_watched.find(id);
        if (!time || watched == m_watched.end() || watched->first->lease != lease)
            return;
        const LeaseRenewal renewal = renewalBetween(watched->reading.value_or(*time), *time);
        if (!watched->reading || renewal == LeaseRenewal::Incomparable) {
            watched->reading = *time;
        } else if (renewal == LeaseRenewal::Seen) {
            watched->hasRenewed = true;
            Q_EMIT renewed();
        }
    };
    ++m_inFlight;
    Connection &source = RegistryAccess::connectionTo(m_client, id.registry);
    source.withStore<LeaseTime>([&source, lease] { return source.store().timeToLive(lease); })
        | then(this, take);
}

} // namespace EtcdRegistry::Cli
