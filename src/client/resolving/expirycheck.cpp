// SPDX-License-Identifier: MIT
#include "resolving/expirycheck.h"

#include "base/errordetails.h"
#include "cluster/spares.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

static ExpiryCheck::Obstacle refusalAmong(const QList<Result<QList<Member>>> &replies)
{
    for (const Result<QList<Member>> &reply : replies) {
        if (!reply && reply.error().code == Error::Code::NotServed) {
            Error refusal = reply.error();
            refusal.detail = ErrorDetail::v2IsOffOnNode;
            return refusal;
        }
    }
    return {};
}

ExpiryCheck::ExpiryCheck(Connection &connection)
    : m_connection(connection)
{}

QFuture<ExpiryCheck::Obstacle> ExpiryCheck::findObstacle()
{
    Transport &transport = m_connection.transport();
    if (transport.v2State() == Transport::V2State::TurnedOff) {
        return transport.later(Obstacle(
            Error{.code = Error::Code::NotServed, .detail = ErrorDetail::v2IsOffInCluster}));
    }
    if (m_found && !m_cached.hasExpired())
        return transport.later(m_found);
    return m_waiters.wait([this, &transport] {
        listMembersAt(transport.pool().order())
            | then(this, [this](const Replies &hosts) { return judge(hosts); })
            | then(this, [this](const Obstacle &found) {
                  m_found = found;
                  m_cached.setRemainingTime(2s);
                  m_waiters.tell(found);
              });
    });
}

QFuture<ExpiryCheck::Replies> ExpiryCheck::listMembersAt(const QList<QUrl> &addresses)
{
    QList<QFuture<Result<QList<Member>>>> replies;
    for (const QUrl &address : addresses) {
        replies +=
            m_connection.transport().ask(address, {.path = "/v2/members", .withLogin = false})
            | then(this, [](const Result<HttpReply> &reply) { return membersIn(reply, Api::V2); });
    }
    return whenAll(replies, this);
}

QFuture<ExpiryCheck::Obstacle> ExpiryCheck::judge(const Replies &hosts)
{
    if (const Obstacle refusal = refusalAmong(hosts); refusal || hosts.isEmpty())
        return ready(refusal);
    const auto serving = std::ranges::find_if(hosts, &Result<QList<Member>>::has_value);
    if (serving == hosts.end()) {
        const Error &error = hosts.constFirst().error();
        return ready(error.retryable() ? Obstacle(error) : Obstacle());
    }
    QList<QUrl> others;
    if (Spares::areAllowed(m_connection.text()))
        others =
            Spares::candidatesAmong(**serving, m_connection.transport().pool().namedHosts()).keys();
    return listMembersAt(others) | then(this, &refusalAmong);
}

} // namespace EtcdRegistry
