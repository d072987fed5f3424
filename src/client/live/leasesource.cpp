// SPDX-License-Identifier: MIT
#include "live/leasesource.h"

#include "base/duration.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

LeaseSource::LeaseSource(Connection &first)
    : m_connection(Api::V3, first)
    , m_members(m_connection)
{
    connect(&first.transport(), &Transport::clusterReplaced, this, &LeaseSource::forgetLeader);
}

bool LeaseSource::isReady()
{
    return m_connection.storeV3() && BootClock::now() >= m_noQueryUntil
           && m_inFlight < m_connection.transport().readsAtOnce();
}

void LeaseSource::timeToLive(qint64 lease, std::function<void(const Result<LeaseTime> &)> done)
{
    const EndpointPool &pool = m_connection.transport().pool();
    QList<QUrl> nodes = m_leader.isEmpty() ? pool.order() : QList{m_leader};
    nodes.removeIf(
        [&](const QUrl &node) { return m_failed.contains(node) || pool.isForeign(node); });
    if (nodes.isEmpty())
        m_failed.clear();
    const QUrl node = nodes.value(0, pool.first());
    ++m_inFlight;
    const auto take = [this, node, done = std::move(done)](Result<LeaseTime> time) {
        --m_inFlight;
        // A leader that is stepping down, or not yet in office, reports that no lease ever expires.
        if (time && (time->left > time->granted + 24h || time->granted <= 0s))
            time = Error{.code = Error::Code::NoLeader, .endpoint = node.toString()};
        if (time) {
            noteTerm(time->term);
        } else if (time.error().code != Error::Code::NotFound) {
            m_failed.insert(node);
            m_noQueryUntil = BootClock::now() + (time.error().retryable() ? 200ms : 5s);
            if (node == m_leader)
                forgetLeader();
        }
        done(time);
    };
    m_connection.storeV3()->timeToLive(node, lease) | then(this, take);
}

void LeaseSource::noteTerm(qint64 term)
{
    if (std::exchange(m_term, term) == term)
        return;
    forgetLeader();
    m_searchPause = 0ms;
}

void LeaseSource::forgetLeader()
{
    m_leader.clear();
    m_leaderId = 0;
}

bool LeaseSource::prepareList()
{
    if (BootClock::now() < m_noListUntil)
        return false;
    if (!m_leader.isEmpty())
        return true;
    const QList<QUrl> nodes = m_connection.transport().pool().order();
    if (since(m_searched) < m_searchPause && nodes.size() == m_nodesSearched)
        return false;
    m_searched = BootClock::now();
    m_searchPause = std::clamp<std::chrono::milliseconds>(2 * m_searchPause, 1s, 1min);
    m_nodesSearched = nodes.size();
    for (const QUrl &endpoint : nodes) {
        m_members.ask(endpoint) | then(this, [this, term = m_term](const Node &node) {
            if (!node.leader || term != m_term || m_members.isForeign(node))
                return;
            m_leader = node.endpoint;
            m_leaderId = node.id.toULongLong(nullptr, 16);
            m_failed.remove(m_leader);
            Q_EMIT leaderFound();
        });
    }
    return false;
}

QFuture<std::optional<LeaseList>> LeaseSource::list()
{
    const auto take = [this](const Result<LeaseList> &list) -> std::optional<LeaseList> {
        if (list)
            noteTerm(list->term);
        if (list && list->member == m_leaderId) { // a load balancer may have picked a follower
            m_searchPause = 0ms;
            return *list;
        }
        if (!list && !list.error().retryable())
            m_noListUntil = BootClock::now() + 1min;
        else
            forgetLeader();
        return std::nullopt;
    };
    return m_connection.storeV3()->leases(m_leader) | then(this, take);
}

void LeaseSource::noteOrder(bool wasOrdered)
{
    m_disorders = wasOrdered ? 0 : m_disorders + 1;
    if (m_disorders >= 3) {
        m_noListUntil = BootClock::now() + 1min;
        forgetLeader();
    }
}

} // namespace EtcdRegistry
