// SPDX-License-Identifier: MIT
#include "http/endpointpool.h"

#include "base/log.h"

#include <QRandomGenerator>

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;

/// How long a node's word on its cluster holds: less than it takes to wipe it and start it alone.
constexpr auto proofHolds = 1s;
/// How long no node may have named a cluster before another one counts as its replacement.
constexpr auto replacedAfter = 2s;

EndpointPool::EndpointPool(QList<QUrl> seeds, Now now, Jitter jitter)
    : m_seeds(std::move(seeds))
    , m_now(std::move(now))
    , m_jitter(std::move(jitter))
{
    for (const auto &seed : std::as_const(m_seeds))
        m_nodes.insert(seed, {});
}

double EndpointPool::aQuarter()
{
    return 0.75 + QRandomGenerator::global()->generateDouble() / 2;
}

/// The key by which nodes are sorted: smaller is better.
std::tuple<int, bool, EndpointPool::Clock::duration> EndpointPool::rank(const QUrl &endpoint,
                                                                        Clock::time_point now) const
{
    enum Health { Healthy, Untried, Doubted, Recovering, Failed, Unfit };
    const auto &node = *m_nodes.constFind(endpoint);
    const auto health = node.unfit          ? Unfit
                        : !node.tried       ? Untried
                        : node.failures > 0 ? (node.retryAt <= now ? Recovering : Failed)
                        : node.doubted      ? Doubted
                                            : Healthy;
    const bool guest = !m_members.isEmpty() && !m_members.contains(endpoint);
    const auto time =
        health == Healthy ? -node.lastSuccess.time_since_epoch() : node.retryAt.time_since_epoch();
    return {health, guest, time};
}

/// The members, and then the seeds that are no members.
QList<QUrl> EndpointPool::namedHosts() const
{
    auto result = m_members;
    for (const auto &seed : m_seeds) {
        if (!result.contains(seed))
            result.append(seed);
    }
    return result;
}

QList<QUrl> EndpointPool::all() const
{
    return m_spare.isEmpty() ? namedHosts() : namedHosts() << m_spare;
}

QList<QUrl> EndpointPool::order() const
{
    const auto now = m_now();
    auto result = all();
    std::stable_sort(result.begin(), result.end(),
                     [&](const QUrl &a, const QUrl &b) { return rank(a, now) < rank(b, now); });
    return result;
}

QUrl EndpointPool::first() const
{
    const auto now = m_now();
    const auto nodes = all();
    const auto best =
        std::ranges::min_element(nodes, {}, [&](const QUrl &node) { return rank(node, now); });
    return best == nodes.end() ? QUrl() : *best;
}

void EndpointPool::took(Node &node, std::chrono::milliseconds time)
{
    constexpr auto slept = 10s; // the machine did: no read may take so long
    constexpr double weight = 1.0 / 8;
    if (time > slept)
        return;
    node.usual += (node.usual == Milliseconds::zero() ? 1 : weight) * (time - node.usual);
}

void EndpointPool::succeeded(const QUrl &endpoint, std::optional<std::chrono::milliseconds> took)
{
    const auto node = m_nodes.find(endpoint);
    if (node == m_nodes.end()) // the node left the cluster while it answered
        return;
    revived(endpoint);
    node->unfit = false;
    node->lastSuccess = m_now();
    if (took)
        EndpointPool::took(*node, *took);
}

void EndpointPool::revived(const QUrl &endpoint)
{
    const auto node = m_nodes.find(endpoint);
    if (node == m_nodes.end())
        return;
    if (node->failures > 0)
        qCDebug(logTransport) << endpoint << "is reachable again";
    node->tried = true;
    node->doubted = false;
    node->silent = false;
    node->failures = 0;
    node->retryAt = {};
}

void EndpointPool::failed(const QUrl &endpoint, const Error &error)
{
    const auto node = m_nodes.find(endpoint);
    if (node == m_nodes.end())
        return;
    const auto backOff = std::chrono::duration_cast<Clock::duration>(
        m_jitter() * std::min(250ms * (1 << std::min(node->failures, 4)), 4000ms));
    qCDebug(logTransport) << error.message() << "Backing off for"
                          << std::chrono::duration_cast<std::chrono::milliseconds>(backOff).count()
                          << "ms";
    node->tried = true;
    node->silent = error.httpStatus == 0;
    node->unfit = error.httpStatus != 0
                  && (error.code == Error::Code::NotServed || error.code == Error::Code::Protocol
                      || error.code == Error::Code::OtherCluster);
    node->proven = {};
    node->doubted = false; // failed is worse than doubted
    ++node->failures;
    node->retryAt = m_now() + backOff;
    const bool isGone = error.code == Error::Code::Unreachable || error.code == Error::Code::Tls;
    if (endpoint == m_spare && (isGone || node->unfit))
        setSpare({});
}

void EndpointPool::overtaken(const QUrl &endpoint, std::optional<std::chrono::milliseconds> waited)
{
    const auto node = m_nodes.find(endpoint);
    if (node == m_nodes.end())
        return;
    node->doubted = true;
    if (waited)
        took(*node, *waited); // or longer: patience has to grow where all nodes are slow
}

QList<QUrl> EndpointPool::toPing() const
{
    QList<QUrl> due;
    for (auto node = m_nodes.cbegin(); node != m_nodes.cend(); ++node) {
        if (isToPing(*node) && node->retryAt <= m_now())
            due.append(node.key());
    }
    return due;
}

std::optional<EndpointPool::Clock::time_point>
EndpointPool::nextPing(const QSet<QUrl> &underWay) const
{
    std::optional<Clock::time_point> next;
    for (auto node = m_nodes.cbegin(); node != m_nodes.cend(); ++node) {
        if (isToPing(*node) && !underWay.contains(node.key()))
            next = std::min(next.value_or(Clock::time_point::max()), node->retryAt);
    }
    return next;
}

std::chrono::milliseconds EndpointPool::patience(const QUrl &endpoint) const
{
    return patience(m_nodes.value(endpoint).usual);
}

std::chrono::milliseconds EndpointPool::patience(Milliseconds usual)
{
    return std::max(100ms, std::chrono::duration_cast<std::chrono::milliseconds>(4 * usual));
}

void EndpointPool::setMembers(const QList<QUrl> &members)
{
    if (members.isEmpty())
        return;
    m_members.clear();
    for (const auto &member : members) {
        // The cluster advertises whatever its operator typed: "http://a:2379/" is "http://a:2379".
        const auto endpoint = member.adjusted(QUrl::RemovePath | QUrl::RemoveQuery
                                              | QUrl::RemoveFragment | QUrl::RemoveUserInfo);
        if (!m_members.contains(endpoint))
            m_members.append(endpoint);
        m_nodes.insert(endpoint, m_nodes.value(endpoint));
    }
    if (m_members.contains(m_spare))
        m_spare.clear();
    m_nodes.removeIf(
        [known = all()](QHash<QUrl, Node>::iterator node) { return !known.contains(node.key()); });
}

void EndpointPool::setSpare(const QUrl &spare)
{
    if (spare == m_spare || namedHosts().contains(spare))
        return;
    m_nodes.remove(std::exchange(m_spare, spare));
    if (spare.isEmpty())
        return;
    m_nodes.insert(spare, {});
    belongs(spare, m_clusterId);
}

bool EndpointPool::hasWorkingNode() const
{
    return std::ranges::any_of(m_nodes, [](const Node &node) { return node.failures == 0; });
}

void EndpointPool::noteProgress(qint64 raftIndex, qint64 revision)
{
    // Not the highest, because a cluster that was restored from a backup starts lower.
    m_lastRaftIndex = raftIndex > 0 ? raftIndex : m_lastRaftIndex;
    m_lastRevision = revision > 0 ? revision : m_lastRevision;
}

void EndpointPool::replaceSeed(const QUrl &former, const QUrl &seed)
{
    const qsizetype index = m_seeds.indexOf(former);
    if (index < 0 || former == seed)
        return;
    m_seeds.removeAt(index);
    if (!m_members.contains(former))
        m_nodes.remove(former);
    if (seed == m_spare)
        m_spare.clear();
    if (!m_seeds.contains(seed))
        m_seeds.insert(index, seed);
    m_nodes.insert(seed, m_nodes.value(seed));
}

bool EndpointPool::belongs(const QUrl &endpoint, quint64 clusterId)
{
    if (m_clusterId == 0)
        m_clusterId = clusterId;
    const bool isOurs = clusterId == m_clusterId;
    if (isOurs)
        m_lastProof = m_now();
    if (const auto node = m_nodes.find(endpoint); node != m_nodes.end()) {
        node->clusterId = clusterId;
        node->named = m_now();
        node->hasBelonged |= isOurs;
        node->proven = isOurs ? m_now() : Clock::time_point();
    }
    return isOurs;
}

bool EndpointPool::isProven(const QUrl &endpoint) const
{
    return m_nodes.value(endpoint).proven + proofHolds > m_now();
}

bool EndpointPool::isOfReplacement(const Node &node) const
{
    return node.hasBelonged && node.clusterId != m_clusterId && node.named >= m_lastProof;
}

bool EndpointPool::isReplaced() const
{
    return std::ranges::any_of(m_nodes, [this](const Node &node) { return isOfReplacement(node); });
}

void EndpointPool::stillBelongs(const QUrl &endpoint)
{
    const auto node = m_nodes.constFind(endpoint);
    if (node != m_nodes.cend() && node->hasBelonged && node->clusterId == m_clusterId)
        m_lastProof = m_now();
}

bool EndpointPool::isForeign(const QUrl &endpoint) const
{
    const quint64 clusterId = m_nodes.value(endpoint).clusterId;
    return clusterId != 0 && clusterId != m_clusterId;
}

/// How many nodes have named this cluster lately.
qsizetype EndpointPool::votesFor(quint64 clusterId) const
{
    return std::ranges::count_if(m_nodes, [&](const Node &node) {
        return node.hasBelonged && node.clusterId == clusterId
               && node.named + replacedAfter > m_now();
    });
}

bool EndpointPool::followReplacement()
{
    quint64 next = 0;
    if (m_formerId != 0 && votesFor(m_formerId) > votesFor(m_clusterId)) {
        next = m_formerId;
    } else if (isReplaced() && m_lastProof + replacedAfter <= m_now()) {
        next = std::ranges::find_if(m_nodes, [this](const Node &node) {
                   return isOfReplacement(node);
               })->clusterId;
    }
    if (next == 0)
        return false;
    m_formerId = std::exchange(m_clusterId, next);
    m_lastRaftIndex = m_lastRevision = 0;
    m_lastProof = m_now();
    for (Node &node : m_nodes) {
        if (node.clusterId != m_clusterId)
            continue;
        node.hasBelonged = true;
        node.unfit = false;
        node.failures = 0;
    }
    return true;
}

bool EndpointPool::isHealthy(const QUrl &endpoint) const
{
    const auto node = m_nodes.value(endpoint);
    return node.tried && node.failures == 0 && !node.doubted && !node.unfit;
}

} // namespace EtcdRegistry
