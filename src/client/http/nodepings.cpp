// SPDX-License-Identifier: MIT
#include "http/nodepings.h"

#include "base/continuation.h"
#include "http/transport.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

NodePings::NodePings(Transport &transport)
    : m_transport(transport)
{
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &NodePings::ping);
}

void NodePings::ping()
{
    EndpointPool &pool = m_transport.pool();
    for (const QUrl &endpoint : pool.toPing()) {
        if (m_underWay.contains(endpoint))
            continue;
        m_underWay.insert(endpoint);
        const HttpRequest question = m_transport.signOfLife(endpoint);
        m_transport.ask(endpoint, question)
            | then(this, [this, endpoint, question, &pool](const Result<HttpReply> &reply) {
                  m_underWay.remove(endpoint);
                  const auto failure =
                      reply ? m_transport.judge().classifier().verdictOf(question, *reply).failure
                            : std::optional(reply.error());
                  if (failure)
                      pool.failed(endpoint, *failure);
                  else
                      pool.revived(endpoint);
                  ping();
              });
    }
    if (const auto next = pool.nextPing(m_underWay)) {
        m_timer.start(std::max(
            std::chrono::ceil<std::chrono::milliseconds>(*next - EndpointPool::Clock::now()), 1ms));
    }
}

void NodePings::stop()
{
    m_underWay.clear();
    m_timer.stop();
}

} // namespace EtcdRegistry
