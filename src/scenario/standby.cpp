// SPDX-License-Identifier: MIT
#include "scenario/standby.h"

#include "base/continuation.h"
#include "cluster/connection.h"
#include "etcd/leaserenewal.h"
#include "registryaccess.h"

#include <QPointer>

using namespace std::chrono_literals;

namespace EtcdRegistry {

using std::chrono::milliseconds;

constexpr milliseconds standbyStep = 250ms;

/// The remaining TTL at which the lease of another import or scenario has clearly missed a renewal.
/// It is renewed at half its TTL at the latest, and etcd rounds the remaining TTL down.
static milliseconds abandonedAt(const LeaseMark &mark, milliseconds ttl)
{
    const milliseconds interval = mark.interval > 0s ? mark.interval : ttl / 2;
    return std::max<milliseconds>(ttl - interval - 4s, std::min<milliseconds>(2s, (ttl - 3s) / 2));
}

Standby::Standby(Registry &registry)
    : m_registry(registry)
{
    connect(&m_timer, &QTimer::timeout, this, &Standby::queryNext);
}

void Standby::add(const Registration &skipped, const Joined &joined)
{
    const Instance &found = *skipped.found;
    if (found.lease != 0) {
        if (!m_owners.contains(found.lease))
            m_due.emplace(Clock::now(), found.lease);
        m_owners[found.lease].waiters.append({skipped, joined});
        if (!m_timer.isActive())
            m_timer.start(standbyStep);
    } else if (found.expires && skipped.service.abandonedRevision == 0) {
        // v2: any heartbeat changes the key's revision, and so defeats this one attempt.
        const auto left = std::chrono::ceil<milliseconds>(*found.expires - Clock::now());
        if (left.count() < std::numeric_limits<int>::max()) {
            QTimer::singleShot(std::max(left - standbyStep, standbyStep), Qt::PreciseTimer, this,
                               [=, this] {
                                   join({skipped, joined});
                               });
        }
    }
}

void Standby::queryNext()
{
    if (m_owners.isEmpty())
        return m_timer.stop();
    if (m_isQuerying || m_due.begin()->first > Clock::now())
        return;
    m_isQuerying = true;
    const qint64 lease = m_due.extract(m_due.begin()).mapped();
    Connection &connection = RegistryAccess::connectionTo(
        m_registry, m_owners[lease].waiters.constFirst().skipped.found->registry);
    connection.withStore<LeaseTime>([&connection, lease] {
        return connection.store().timeToLive(lease);
    }) | then(this, [this, lease](const Result<LeaseTime> &time) {
        m_isQuerying = false;
        assess(lease, time);
        queryNext();
    });
}

void Standby::assess(qint64 lease, const Result<LeaseTime> &time)
{
    Owner owner = m_owners.take(lease);
    const LeaseMark mark = markOf(lease);
    const bool isRestore = mark.mode == WriteMode::Restore;
    const bool hasEnded = !time && time.error().code == Error::Code::NotFound;
    if (!isRestore && owner.reading) {
        if (hasEnded && Clock::now() < owner.reading->observed + owner.reading->left)
            return; // its owner has revoked it
        const LeaseRenewal renewal =
            time ? renewalBetween(*owner.reading, *time) : LeaseRenewal::NotSeen;
        if (renewal == LeaseRenewal::Seen)
            return;
        if (renewal == LeaseRenewal::Incomparable)
            owner.reading.reset();
    }
    if (hasEnded || (time && isRestore && time->left <= abandonedAt(mark, time->granted))) {
        for (const Waiter &waiter : std::as_const(owner.waiters))
            join(waiter);
        return;
    }
    if (time && !owner.reading)
        owner.reading = *time;
    milliseconds pause = 5s;
    if (time)
        pause = isRestore ? standbyStep : std::max(std::min(time->left, time->granted) / 2, 100ms);
    m_due.emplace(Clock::now() + pause, lease);
    m_owners.insert(lease, owner);
}

void Standby::join(const Waiter &waiter)
{
    Service service = waiter.skipped.service;
    service.abandonedRevision = waiter.skipped.found->modRevision;
    const auto report = [waiter, self = QPointer(this),
                         registry = &m_registry](const Result<Registration> &result) {
        if (!self) {
            if (result)
                registry->leave(result->id);
        } else if (result ? !result->isHeld() : result.error().retryable()) {
            self->add(result ? *result : waiter.skipped, waiter.joined);
        } else {
            waiter.joined(result);
        }
    };
    m_registry.join(service) | then(&m_registry, report);
}

} // namespace EtcdRegistry
