// SPDX-License-Identifier: MIT
#include "cli/commands/renewalcheck.h"

#include "base/continuation.h"
#include "cluster/connection.h"
#include "model/health/processes.h"
#include "registryaccess.h"

using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

/// etcd reports whole seconds, and many clients renew once as soon as they have registered.
constexpr auto minRenewalStep = 1500ms;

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
    const auto take = [this, id, lease, sent = BootClock::now()](const Result<LeaseTime> &time) {
        --m_inFlight;
        const auto watched = m_watched.find(id);
        // An overdue lease can stay at zero, and during an election none has a deadline.
        if (!time || time->left < 1s || time->left > time->granted + 1s
            || watched == m_watched.end() || watched->first->lease != lease)
            return;
        if (std::exchange(watched->term, time->term)
            != time->term) { // a new leader extends all leases
            watched->deadline = time->observed + time->left;
        } else if (sent + time->left > watched->deadline + minRenewalStep) {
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
