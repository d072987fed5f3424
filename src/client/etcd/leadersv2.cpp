// SPDX-License-Identifier: MIT
#include "etcd/leadersv2.h"

#include "base/continuation.h"
#include "etcd/etcderror.h"
#include "http/transport.h"

#include <chrono>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

LeadersV2::LeadersV2(Transport &transport)
    : m_transport(transport)
{}

QFuture<Result<void>> LeadersV2::pulse(const QUrl &endpoint,
                                       std::optional<std::chrono::milliseconds> timeout)
{
    return m_transport.ask(endpoint, {.path = "/v2/members/leader"}, timeout)
           | then(this,
                  [this, endpoint,
                   asked = BootClock::now()](const Result<HttpReply> &reply) -> Result<void> {
                      if (!reply)
                          return reply.error();
                      if (const auto objection =
                              m_transport.judge().objection(endpoint, reply->clusterId))
                          return *objection;
                      if (reply->status == 200) {
                          m_seen[endpoint] = reply->received;
                          return {};
                      }
                      Error error = errorFromReply(*reply);
                      if (error.detail.contains(
                              "election"_L1)) // etcd says so for as long as it has none
                          error.code = Error::Code::NoLeader;
                      m_transport.reconnectProbes(endpoint, asked);
                      return error;
                  });
}

bool LeadersV2::hadOneLately(const QUrl &endpoint) const
{
    return BootClock::now() - m_seen.value(endpoint) < std::chrono::seconds(1);
}

QFuture<Result<QUrl>> LeadersV2::nodeWithLeader(std::optional<std::chrono::milliseconds> timeout)
{
    QList<QUrl> nodes = m_transport.pool().order();
    nodes.removeIf([this](const QUrl &node) { return m_transport.pool().isForeign(node); });
    QList<QFuture<Result<void>>> pulses;
    for (const QUrl &node : nodes)
        pulses.append(pulse(node, timeout));
    return whenAll(pulses, this)
           | then(this, [nodes](const QList<Result<void>> &answers) -> Result<QUrl> {
                 Error why{.code = Error::Code::Unreachable};
                 for (qsizetype i = 0; i < answers.size(); ++i) {
                     const Result<void> &led = answers[i];
                     if (led)
                         return nodes[i];
                     if (why.code != Error::Code::NoLeader)
                         why = led.error();
                 }
                 return why;
             });
}

std::optional<Error> LeadersV2::knownTrouble()
{
    if (!std::exchange(m_isLooking, true)) {
        nodeWithLeader() | then(this, [this](const Result<QUrl> &node) {
            m_isLooking = false;
            m_lookedAt = BootClock::now();
            const bool isLeaderless = !node && node.error().code == Error::Code::NoLeader;
            m_trouble = isLeaderless ? std::optional(node.error()) : std::nullopt;
        });
    }
    const bool isKnown = BootClock::now() - m_lookedAt < std::chrono::seconds(10);
    return isKnown ? m_trouble : std::nullopt;
}

} // namespace EtcdRegistry
