// SPDX-License-Identifier: MIT
#include "cluster/v2availability.h"

#include "base/duration.h"
#include "base/errordetails.h"
#include "cluster/spares.h"
#include "etcd/etcderror.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto migrationTime = 1h; ///< after it, the move to v3 counts as intended
constexpr std::chrono::seconds firstReturnPause = 2s;
constexpr std::chrono::seconds maxReturnPause = 1min;

/// What some addresses have said about v2.
struct V2Availability::Survey
{
    QUrl serving{};          ///< the first one that serves it; empty: none does
    QList<Member> members{}; ///< as that one lists them
    QList<QUrl> refusing{};
    std::optional<Error> error{}; ///< a refusal, or else the first failure
};

V2Availability::V2Availability(Connection &connection)
    : m_connection(connection)
    , m_transport(connection.transport())
    , m_returnPause(maxReturnPause)
{
    m_shutdownTimer.setSingleShot(true);
    connect(&m_shutdownTimer, &QTimer::timeout, this, &V2Availability::checkShutdown);
    connect(&m_transport, &Transport::v2Refused, this, [this] {
        constexpr auto delay = 500ms; // a one-shot command has ended by then
        if (!m_isCheckingShutdown && !m_shutdownTimer.isActive())
            m_shutdownTimer.start(delay);
    });

    m_returnTimer.setSingleShot(true);
    connect(&m_returnTimer, &QTimer::timeout, this, [this] {
        if (!m_connection.v2OffSince()) // the connection may have yet to open
            return m_returnTimer.start(maxReturnPause);
        const QList<QUrl> hosts = m_transport.pool().order();
        if (m_hasReconnected || m_returnPause < maxReturnPause)
            checkReturnAt(hosts);
        else
            checkReturnAt(hosts.mid(qsizetype(m_nextHost++ % size_t(hosts.size())), 1));
        m_returnPause = std::min(2 * m_returnPause, maxReturnPause);
    });
    // etcd has to restart to turn v2 on.
    connect(&m_transport, &Transport::reconnected, this, [this] {
        constexpr std::chrono::milliseconds minSpacing = 10s;
        if (!m_connection.v2OffSince() || std::exchange(m_hasReconnected, true))
            return;
        const auto wait = std::max(minSpacing - since(m_returnChecked), 0ms);
        if (m_returnTimer.isActive() && wait < m_returnTimer.remainingTimeAsDuration())
            m_returnTimer.start(wait);
    });
}

QString V2Availability::announcement(Api api)
{
    return api == Api::V3 ? tr("All members of the cluster have turned off the v2 API. This "
                               "program and its registrations now use v3.")
                          : tr("The cluster now serves the v2 API. This program and its "
                               "registrations now use v2, as npm's clients and new ones do.");
}

/// By ask() and not by send(), which would count a refusal as a fault of the node.
QFuture<Result<QList<Member>>> V2Availability::query(Transport &transport, const QUrl &address,
                                                     QObject *context)
{
    const HttpRequest request{.path = "/v2/members", .effect = Effect::Read, .withLogin = false};
    const auto read = [&transport,
                       request](const Result<HttpReply> &reply) -> Result<QList<Member>> {
        if (!reply)
            return reply.error();
        const NodeVerdict verdict = verdictOf(request, *reply);
        if (verdict.failure)
            return *verdict.failure;
        if (const quint64 ours = transport.pool().clusterId();
            ours != 0 && verdict.clusterId != 0 && verdict.clusterId != ours)
            return Error{.code = Error::Code::OtherCluster, .endpoint = reply->endpoint.toString()};
        const Result<QList<Member>> members = membersIn(reply, Api::V2);
        return members ? *members : QList<Member>();
    };
    return transport.ask(address, request) | then(context, read);
}

QFuture<V2Availability::Survey>
V2Availability::survey(Transport &transport, const QList<QUrl> &addresses, QObject *context)
{
    QList<QFuture<Result<QList<Member>>>> replies;
    for (const QUrl &address : addresses)
        replies += query(transport, address, context);
    const auto summarize = [addresses](const QList<Result<QList<Member>>> &all) {
        Survey found;
        for (qsizetype i = all.size() - 1; i >= 0; --i) {
            if (all[i]) {
                found.serving = addresses[i];
                found.members = *all[i];
                continue;
            }
            const bool refuses = all[i].error().code == Error::Code::NotServed;
            if (refuses)
                found.refusing += addresses[i];
            if (refuses || found.refusing.isEmpty())
                found.error = all[i].error();
        }
        return found;
    };
    return whenAll(replies, context) | then(context, summarize);
}

/// The members that the connection does not name, as far as it may contact them.
QFuture<V2Availability::Survey> V2Availability::surveyOthers(const QList<Member> &members)
{
    QList<QUrl> others;
    if (Spares::areAllowed(m_connection.text()))
        others = Spares::candidatesAmong(members, m_transport.pool().namedHosts()).keys();
    return survey(m_transport, others, this);
}

QFuture<Result<void>> V2Availability::servedByAny(Transport &transport, const QUrl &first,
                                                  QObject *context)
{
    const auto askOthers = [&transport, first, context](const Result<QList<Member>> &served) {
        if (served)
            return ready(Result<void>());
        QList<QUrl> others = transport.pool().order();
        others.removeIf(
            [&](const QUrl &each) { return each == first || transport.pool().isForeign(each); });
        return survey(transport, others, context)
               | then(context, [served](const Survey &found) -> Result<void> {
                     if (!found.serving.isEmpty())
                         return {};
                     return found.refusing.isEmpty() ? served.error() : *found.error;
                 });
    };
    return query(transport, first, context) | then(context, askOthers);
}

// ---- from v2 to v3

void V2Availability::checkShutdown()
{
    m_isCheckingShutdown = true;
    survey(m_transport, m_transport.pool().order(), this) | then(this, [this](const Survey &hosts) {
        if (!hosts.serving.isEmpty())
            return ready(Verdict::Served);
        return hosts.refusing.isEmpty() ? ready(Verdict::Unknown) : askMembers(hosts.refusing);
    }) | then(this, [this](Verdict verdict) { concludeShutdown(verdict); });
}

QFuture<V2Availability::Verdict> V2Availability::askMembers(const QList<QUrl> &refusingHosts)
{
    const auto askOthers = [=, this](const Result<QList<Member>> &members) {
        if (!members)
            return ready(Verdict::Unknown);
        QList<Member> voters = *members;
        voters.removeIf([](const Member &each) { return each.learner; });
        return surveyOthers(voters) | then(this, [=, this](const Survey &others) {
                   return others.serving.isEmpty()
                              ? identify(refusingHosts + others.refusing, voters)
                              : ready(Verdict::Served);
               });
    };
    return m_v3.withStore<QList<Member>>([this] { return m_members.list(); })
           | then(this, askOthers);
}

QFuture<V2Availability::Verdict> V2Availability::identify(const QList<QUrl> &refusing,
                                                          const QList<Member> &voters)
{
    if (voters.isEmpty() || refusing.size() < voters.size())
        return ready(Verdict::Unknown);
    QList<QFuture<Result<RaftStatus>>> statuses;
    for (const QUrl &address : refusing)
        statuses += queryRaftStatus(m_transport, address, Api::V3, this);
    const auto judge = [=, this](const QList<Result<RaftStatus>> &all) {
        QSet<QString> ids;
        QList<QUrl> identified;
        for (qsizetype i = 0; i < all.size(); ++i) {
            if (all[i] && all[i]->clusterId == m_transport.pool().clusterId()) {
                ids += all[i]->memberId;
                identified += refusing[i];
            }
        }
        if (!std::ranges::all_of(voters, [&](const Member &each) { return ids.contains(each.id); }))
            return ready(Verdict::Unknown);
        return survey(m_transport, identified, this)
               | then(this, [identified](const Survey &again) {
                     return again.refusing.size() == identified.size() ? Verdict::TurnedOff
                                                                       : Verdict::Unknown;
                 });
    };
    return whenAll(statuses, this) | then(this, judge);
}

void V2Availability::concludeShutdown(Verdict verdict)
{
    constexpr int frequentChecks = 60;
    m_isCheckingShutdown = false;
    m_undecided = verdict == Verdict::Unknown ? m_undecided + 1 : 0;
    if (verdict == Verdict::Unknown)
        m_shutdownTimer.start(m_undecided < frequentChecks ? 1s : 5s);
    if (verdict != Verdict::TurnedOff)
        return;
    m_returnPause = firstReturnPause;
    m_connection.moveTo(Api::V3) | then(this, [this] { scheduleReturnCheck(); });
}

// ---- and back

void V2Availability::watchForReturn()
{
    if (std::exchange(m_watchesReturn, true))
        return;
    m_returnChecked = BootClock::now();
    scheduleReturnCheck();
}

void V2Availability::scheduleReturnCheck()
{
    if (m_watchesReturn)
        m_returnTimer.start(m_hasReconnected ? firstReturnPause : m_returnPause);
}

bool V2Availability::mayReturn() const
{
    const auto off = m_connection.v2OffSince();
    return off && since(*off) < migrationTime;
}

QFuture<bool> V2Availability::checkReturn()
{
    QList<QUrl> hosts = m_transport.pool().order();
    hosts.removeIf([this](const QUrl &each) { return m_transport.pool().isDoubted(each); });
    return checkReturnAt(hosts);
}

QFuture<bool> V2Availability::checkReturnAt(const QList<QUrl> &hosts)
{
    return m_returnWaiters.wait([&] {
        m_hasReconnected = false;
        m_returnChecked = BootClock::now();
        survey(m_transport, hosts, this)
            | then(this, [this](const Survey &found) { return returnIfAllowed(found.serving); })
            | then(this, [this] {
                  scheduleReturnCheck();
                  m_returnWaiters.tell(!m_connection.v2OffSince());
              });
    });
}

QFuture<void> V2Availability::returnIfAllowed(const QUrl &serving)
{
    if (serving.isEmpty() || !m_connection.v2OffSince())
        return QFuture<void>(ready(false));
    StoreChoice &choice = m_connection.storeChoice();
    return choice.mayLeaveV3(serving) | then(this, [this, &choice](bool isSafe) {
               if (isSafe && mayReturn())
                   return m_connection.moveTo(Api::V2);
               if (isSafe) {
                   choice.warnOnce(tr(
                       "The cluster now serves the v2 API, which npm's clients and new ones use. "
                       "This program has used v3 for over an hour, and stays there. Restart it to "
                       "use v2, or add api=v3 to the connections that should use v3."));
               }
               return QFuture<void>(ready(false));
           });
}

// ---- during an upgrade

QFuture<V2Availability::Obstacle> V2Availability::findObstacle()
{
    if (m_transport.v2State() == Transport::V2State::TurnedOff) {
        return m_transport.later(Obstacle(
            Error{.code = Error::Code::NotServed, .detail = ErrorDetail::v2IsOffInCluster}));
    }
    if (m_obstacle && !m_obstacleCached.hasExpired())
        return m_transport.later(m_obstacle);
    const auto widen = [this](const Survey &hosts) {
        const bool isInconclusive = !hosts.serving.isEmpty() && hosts.refusing.isEmpty();
        return isInconclusive
                   ? surveyOthers(hosts.members)
                         | then(this,
                                [](Survey others) {
                                    if (others.refusing.isEmpty())
                                        others.error
                                            .reset(); // an advertised address need not be reachable
                                    return others;
                                })
                   : ready(hosts);
    };
    return m_obstacleWaiters.wait([&] {
        survey(m_transport, m_transport.pool().order(), this) | then(this, widen)
            | then(this, [this](const Survey &found) {
                  m_obstacle = found.error;
                  if (!found.refusing.isEmpty())
                      m_obstacle->detail = ErrorDetail::v2IsOffOnNode;
                  else if (m_obstacle && !m_obstacle->retryable())
                      m_obstacle.reset();
                  m_obstacleCached.setRemainingTime(2s);
                  m_obstacleWaiters.tell(m_obstacle);
              });
    });
}

} // namespace EtcdRegistry
