// SPDX-License-Identifier: MIT
#include "cluster/sparefailover.h"

#include "base/duration.h"
#include "base/keyvalues.h"
#include "base/log.h"
#include "cluster/v2availability.h"
#include "etcd/apiv3.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

constexpr auto maxSearchTime = 4s; ///< covers two elections
constexpr auto maxCatchUpTime = 1s;
constexpr auto voteInterval = 150ms;
constexpr auto pauseAfterFailure = 1s;
constexpr auto returnInterval = 2s;
/// A named host that fails again this soon after its return has to wait twice as long next time.
constexpr auto flapTime = 10s;
constexpr std::chrono::seconds maxReturnDelay = 1min;

} // namespace

struct SpareFailover::Poll
{
    qsizetype pending = 0;
    bool isLate = false; ///< our members have had time to catch up
    QList<Vote> votes{};
    bool isOver = false;
};

SpareFailover::SpareFailover(Connection &connection, Spares &spares)
    : m_connection(connection)
    , m_transport(connection.transport())
    , m_spares(spares)
{
    connect(&m_transport, &Transport::spareRequested, this, &SpareFailover::search);
    connect(&m_transport, &Transport::clusterReplaced, &spares, &Spares::clear);
    connect(&m_returnTimer, &QTimer::timeout, this, &SpareFailover::checkNamedHosts);
    connect(&spares, &Spares::changed, this, [this] {
        if (!m_spares.accepted().contains(m_transport.pool().spare()))
            m_transport.pool().setSpare({});
    });
}

RaftStatus SpareFailover::lastSeen() const
{
    return {.raftIndex = m_transport.pool().lastRaftIndex(),
            .revision = m_transport.pool().lastRevision()};
}

void SpareFailover::search()
{
    const BootClock::time_point now = BootClock::now();
    if (m_transport.isSearchingSpare() || now < m_nextSearch || m_spares.accepted().isEmpty())
        return;
    m_transport.beginSpareSearch();
    m_searchBegan = now;
    poll();
}

void SpareFailover::poll()
{
    const QMap<QUrl, QString> spares = m_spares.accepted();
    const auto current = std::make_shared<Poll>(
        Poll{.pending = spares.size(), .isLate = since(m_searchBegan) > maxCatchUpTime});
    for (const auto &[address, memberId] : keyValues(spares)) {
        voteOf(address, memberId) | then(this, [this, current](const std::optional<Vote> &vote) {
            --current->pending;
            if (vote)
                current->votes += *vote;
            decide(*current);
        });
    }
    decide(*current);
}

QFuture<std::optional<SpareFailover::Vote>> SpareFailover::voteOf(const QUrl &address,
                                                                  const QString &memberId)
{
    const auto judge = [=, this, seen = lastSeen()](const Result<RaftStatus> &status) {
        if (!status) {
            const bool isLeaderless = status.error().code == Error::Code::NoLeader;
            return ready(isLeaderless ? std::optional(Vote{address, memberId}) : std::nullopt);
        }
        if (status->clusterId != m_transport.pool().clusterId() || status->memberId != memberId) {
            m_spares.reject(address);
            return ready(std::optional<Vote>());
        }
        return membersAt(address)
               | then(this, [=, this](const Result<QList<Member>> &listed) -> std::optional<Vote> {
                     // --force-new-cluster keeps the IDs and the data. A refusal proves nothing,
                     // and the peers may all have been replaced since our last member list.
                     if (listed && listed->size() == 1) {
                         m_spares.reject(address);
                         return {};
                     }
                     return Vote{address, memberId, *status,
                                 status->hasReached(seen) && !lacksV2(listed)};
                 });
    };
    return queryRaftStatus(m_transport, address, m_connection.cluster().api, this)
           | then(this, judge);
}

QFuture<Result<QList<Member>>> SpareFailover::membersAt(const QUrl &address)
{
    if (m_connection.cluster().api == Api::V2)
        return V2Availability::query(m_transport, address, this);
    // Later etcds want the token, which a verified address may have.
    return m_transport.ask(address, ApiV3::requestOf(ApiV3::memberList))
           | then(this, [](const Result<HttpReply> &reply) { return membersIn(reply, Api::V3); });
}

/// During a rolling upgrade, a healthy member may be of no use to a v2 client.
bool SpareFailover::lacksV2(const Result<QList<Member>> &listed) const
{
    return m_connection.cluster().api == Api::V2 && !listed
           && listed.error().code == Error::Code::NotServed;
}

void SpareFailover::decide(Poll &poll)
{
    if (poll.isOver)
        return;
    const auto isUsable = [&poll](const Vote &vote) {
        const auto isOther = [&](const Vote &each) { return each.memberId != vote.memberId; };
        const auto confirms = [&](const Vote &each) {
            return isOther(each) && each.status && each.status->hasLeaderOf(*vote.status);
        };
        // One that stays behind although it has a leader is another cluster's.
        const auto contradicts = [&](const Vote &each) {
            return isOther(each) && (each.isCurrent || !each.status || !poll.isLate);
        };
        return vote.isCurrent
               && (std::ranges::any_of(poll.votes, confirms)
                   || (poll.pending == 0 && std::ranges::none_of(poll.votes, contradicts)));
    };
    const auto usable = std::ranges::find_if(poll.votes, isUsable);
    poll.isOver = usable != poll.votes.end() || poll.pending == 0;
    if (!poll.isOver)
        return;
    if (usable != poll.votes.end()) {
        use(usable->address);
    } else if (!poll.votes.isEmpty() && since(m_searchBegan) < maxSearchTime) {
        QTimer::singleShot(voteInterval, this, &SpareFailover::poll);
    } else {
        m_nextSearch = BootClock::now() + pauseAfterFailure;
        m_transport.endSpareSearch();
    }
}

void SpareFailover::use(const QUrl &spare)
{
    EndpointPool &pool = m_transport.pool();
    if (!m_returnTimer.isActive()) {
        m_returnDelay =
            since(m_returned) < flapTime ? std::min(2 * m_returnDelay, maxReturnDelay) : 1s;
        m_returnTimer.start(m_returnDelay);
        m_spares.retryRejected();
    }
    qCInfo(logTransport) << "using the spare member" << spare;
    pool.setSpare(spare);
    m_transport.endSpareSearch();
    Q_EMIT switched();
}

void SpareFailover::checkNamedHosts()
{
    m_returnTimer.start(returnInterval);
    EndpointPool &pool = m_transport.pool();
    for (const QList<QUrl> hosts = pool.namedHosts(); const QUrl &host : hosts) {
        if (pool.isDoubted(host)) // pings find out when it responds again
            continue;
        const auto isUsable = [this, host, seen = lastSeen()](const Result<RaftStatus> &status) {
            const bool isCurrent = status && status->clusterId == m_transport.pool().clusterId()
                                   && status->hasReached(seen);
            if (!isCurrent || m_connection.cluster().api != Api::V2)
                return ready(isCurrent);
            return membersAt(host) | then(this, [this](const Result<QList<Member>> &listed) {
                       return !lacksV2(listed);
                   });
        };
        queryRaftStatus(m_transport, host, m_connection.cluster().api, this) | then(this, isUsable)
            | then(this, [this, host](bool isBack) {
                  if (isBack && m_returnTimer.isActive())
                      returnTo(host);
              });
    }
}

void SpareFailover::returnTo(const QUrl &host)
{
    qCInfo(logTransport) << "returning to" << host;
    m_returnTimer.stop();
    m_returned = BootClock::now();
    m_transport.returnTo(host);
}

} // namespace EtcdRegistry
