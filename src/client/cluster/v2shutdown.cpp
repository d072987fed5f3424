// SPDX-License-Identifier: MIT
#include "cluster/v2shutdown.h"

#include "cluster/spares.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

V2Shutdown::V2Shutdown(Connection &connection)
    : m_connection(connection)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &V2Shutdown::check);
    connect(&connection.transport(), &Transport::v2Refused, this, [this] {
        constexpr auto delay = 500ms; // a one-shot command has ended by then
        if (!m_isChecking && !m_timer.isActive())
            m_timer.start(delay);
    });
}

QString V2Shutdown::announcement()
{
    return tr("All members of the cluster have turned off the v2 API. This program and its "
              "registrations now use v3.");
}

void V2Shutdown::check()
{
    m_isChecking = true;
    refusalsAmong(m_connection.transport().pool().order())
        | then(this,
               [this](const Refusals &refusing) {
                   if (!refusing || refusing->isEmpty())
                       return ready(refusing ? Verdict::Unknown : Verdict::Served);
                   return askMembers(*refusing);
               })
        | then(this, [this](Verdict verdict) { conclude(verdict); });
}

QFuture<V2Shutdown::Refusals> V2Shutdown::refusalsAmong(const QList<QUrl> &addresses)
{
    Transport &transport = m_connection.transport();
    QList<QFuture<Result<HttpReply>>> replies;
    for (const QUrl &address : addresses)
        replies += transport.ask(address, {.path = "/v2/members", .withLogin = false});
    const auto read = [&transport](const QList<Result<HttpReply>> &all) -> Refusals {
        QList<QUrl> refusing;
        for (const Result<HttpReply> &reply : all) {
            const Result<QList<Member>> members = membersIn(reply, Api::V2);
            if (members && reply->clusterId == transport.pool().clusterId())
                return std::nullopt;
            if (!members && reply && members.error().code == Error::Code::NotServed)
                refusing += reply->endpoint;
        }
        return refusing;
    };
    return whenAll(replies, this) | then(this, read);
}

QFuture<V2Shutdown::Verdict> V2Shutdown::askMembers(const QList<QUrl> &refusingHosts)
{
    const auto askOthers = [=, this](const Result<QList<Member>> &members) {
        if (!members) {
            if (!members.error().retryable()) // each check would send a refused password again
                m_timer.start(1min);
            return ready(Verdict::Unknown);
        }
        QList<Member> voters = *members;
        voters.removeIf([](const Member &each) { return each.learner; });
        QList<QUrl> others;
        if (Spares::areAllowed(m_connection.text())) {
            others = Spares::candidatesAmong(voters, m_connection.transport().pool().namedHosts())
                         .keys();
        }
        return refusalsAmong(others) | then(this, [=, this](const Refusals &refusing) {
                   return refusing ? identify(refusingHosts + *refusing, voters)
                                   : ready(Verdict::Served);
               });
    };
    return m_v3.withStore<QList<Member>>([this] { return m_members.list(); })
           | then(this, askOthers);
}

QFuture<V2Shutdown::Verdict> V2Shutdown::identify(const QList<QUrl> &refusing,
                                                  const QList<Member> &voters)
{
    if (voters.isEmpty() || refusing.size() < voters.size())
        return ready(Verdict::Unknown);
    Transport &transport = m_connection.transport();
    QList<QFuture<Result<RaftStatus>>> statuses;
    for (const QUrl &address : refusing)
        statuses += queryRaftStatus(transport, address, Api::V3, this);
    const auto judge = [&transport, voters](const QList<Result<RaftStatus>> &all) {
        QSet<QString> ids;
        for (const Result<RaftStatus> &status : all) {
            if (status && status->clusterId == transport.pool().clusterId())
                ids += status->memberId;
        }
        return std::ranges::all_of(voters,
                                   [&](const Member &each) { return ids.contains(each.id); })
                   ? Verdict::TurnedOff
                   : Verdict::Unknown;
    };
    return whenAll(statuses, this) | then(this, judge);
}

void V2Shutdown::conclude(Verdict verdict)
{
    constexpr int frequentChecks = 60;
    m_isChecking = false;
    m_undecided = verdict == Verdict::Unknown ? m_undecided + 1 : 0;
    if (verdict == Verdict::TurnedOff)
        m_connection.moveToV3();
    else if (verdict == Verdict::Unknown && !m_timer.isActive())
        m_timer.start(m_undecided < frequentChecks ? 1s : 5s);
}

} // namespace EtcdRegistry
