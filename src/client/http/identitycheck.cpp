// SPDX-License-Identifier: MIT
#include "http/identitycheck.h"

#include "base/continuation.h"
#include "http/transport.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto identityInterval = 3s; ///< while the former cluster may come back

IdentityCheck::IdentityCheck(Transport &transport)
    : m_transport(transport)
{
    m_timer.setSingleShot(true);
    m_timer.setInterval(identityInterval);
    connect(&m_timer, &QTimer::timeout, this, &IdentityCheck::check);
}

void IdentityCheck::check()
{
    const HttpRequest question = m_transport.identification();
    if (m_awaited > 0)
        return;
    if (question.path.isEmpty())
        return settle();
    const QList<QUrl> nodes = m_transport.pool().order();
    m_awaited = nodes.size();
    for (const QUrl &node : nodes) {
        m_transport.ask(node, question)
            | then(this, [this, question](const Result<HttpReply> &reply) {
                  if (reply)
                      m_transport.judge().identify(question, *reply);
                  if (--m_awaited == 0)
                      settle();
              });
    }
}

void IdentityCheck::settle()
{
    const bool isOther = m_transport.pool().followReplacement();
    if (m_transport.pool().hasFollowed())
        m_timer.start();
    if (isOther)
        Q_EMIT followed();
}

void IdentityCheck::stop()
{
    m_timer.stop();
    m_awaited = 0;
}

} // namespace EtcdRegistry
