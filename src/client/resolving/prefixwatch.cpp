// SPDX-License-Identifier: MIT
#include "resolving/prefixwatch.h"

#include "cluster/deniedkeys.h"
#include "etcd/etcderror.h"
#include "live/changekinds.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

PrefixWatch::PrefixWatch(const ConnectionString &registry, const QString &service,
                         Connection &first, PulseSource &pulses)
    : m_api(registry.api.value_or(Api::V3))
    , m_isWhole(service.isEmpty())
    , m_sync(registry, first, pulses, 0ms)
{
    connect(&m_sync, &LiveSync::began, this, &PrefixWatch::begin);
    connect(&m_sync, &LiveSync::changed, this, &PrefixWatch::apply);
    connect(&m_sync.report(), &LiveReport::statusChanged, this, &PrefixWatch::takeStatus);
    m_sync.followQuietly(service);
    m_ranges = m_sync.scope().ranges();
}

bool PrefixWatch::isDenied() const
{
    const std::optional<Error> &error = status().error;
    return error && isDenial(*error) && status().freshness != LiveStatus::Freshness::CatchingUp;
}

bool PrefixWatch::covers(const QString &prefix) const
{
    if (!m_isWhole)
        return true;
    const KeyScope &scope = m_sync.scope();
    if (m_isRefused || !prefix.startsWith(scope.prefix()))
        return false;
    if (m_api == Api::V2) // its listings and watches omit what begins with an underscore
        return !prefix.contains(u"/_");
    return scope.mayReadAllBelow(prefix);
}

QList<Instance> PrefixWatch::instancesBelow(const QString &prefix)
{
    QList<Instance> instances;
    for (auto key = m_keys.lower_bound(prefix); key != m_keys.end() && key->startsWith(prefix);
         ++key) {
        if (const PackedLiveInstance *live = m_sync.table().find(*key))
            instances += *live->instance;
    }
    return instances;
}

void PrefixWatch::subscribe(Subscriber &subscriber)
{
    m_subscribers.insert(subscriber.prefix(), &subscriber);
    m_prefixLengths += subscriber.prefix().size();
}

void PrefixWatch::unsubscribe(Subscriber &subscriber)
{
    m_subscribers.remove(subscriber.prefix(), &subscriber);
}

void PrefixWatch::begin(const QList<PackedLiveInstance> &instances)
{
    for (const PackedLiveInstance &live : instances)
        m_keys.insert(live.instance->key());
    for (Subscriber *subscriber : std::as_const(m_subscribers))
        subscriber->instancesChanged();
}

void PrefixWatch::apply(const QList<Change> &changes)
{
    for (const Change &change : changes) {
        if (!isNews(change.kind) && !isGone(change.kind))
            continue;
        const QString &key = change.live.instance->key;
        if (isGone(change.kind))
            m_keys.erase(key);
        else
            m_keys.insert(key);
        for (const qsizetype length : std::as_const(m_prefixLengths)) {
            for (auto [each, end] = std::as_const(m_subscribers).equal_range(key.left(length));
                 each != end; ++each) {
                if (change.kind == Change::Kind::Expired || change.kind == Change::Kind::Gone)
                    (*each)->instanceExpired(key);
                (*each)->instancesChanged();
            }
        }
    }
    updateCoverage();
}

void PrefixWatch::takeStatus(const LiveStatus &status)
{
    updateCoverage();
    const std::pair now(status.freshness, status.error);
    if (std::exchange(m_reported, now) == now)
        return;
    for (Subscriber *subscriber : std::as_const(m_subscribers))
        subscriber->statusChanged();
    Q_EMIT statusChanged();
}

void PrefixWatch::updateCoverage()
{
    const bool isTooLarge = status().error && isOversized(*status().error);
    const bool isRefused = isDenied() || isTooLarge || (m_isRefused && !isLive());
    if (!m_isWhole || (isRefused == m_isRefused && m_sync.scope().ranges() == m_ranges))
        return;
    m_isRefused = isRefused;
    m_ranges = m_sync.scope().ranges();
    for (Subscriber *subscriber : std::as_const(m_subscribers))
        subscriber->statusChanged();
    Q_EMIT coverageChanged();
}

} // namespace EtcdRegistry
