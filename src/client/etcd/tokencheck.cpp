// SPDX-License-Identifier: MIT
#include "etcd/tokencheck.h"

#include "base/continuation.h"
#include "base/log.h"
#include "base/ready.h"
#include "etcd/callsv3.h"
#include "http/transport.h"

#include <QRandomGenerator>
#include <QTimer>

using namespace std::chrono_literals;

namespace EtcdRegistry {

/// The node checks the token, and then responds by itself.
static HttpRequest cheapestRead(const QByteArray &gatewayPath)
{
    const Message range{{ApiV3::Range::key, QByteArray("_")},
                        {ApiV3::Range::countOnly, true},
                        {ApiV3::Range::serializable, true}};
    return CallsV3::requiringLeader(ApiV3::requestOf(ApiV3::range, range, gatewayPath));
}

TokenCheck::TokenCheck(Transport &transport, const QByteArray &gatewayPath)
    : m_transport(transport)
    , m_read(cheapestRead(gatewayPath))
{
    connect(&transport, &Transport::responseOverdue, this, &TokenCheck::check);
}

void TokenCheck::check(const QUrl &endpoint)
{
    const QByteArray token = m_transport.authorization(Api::V3);
    // Other addresses, such as unverified spares, must not get the token.
    if (token.isEmpty() || !m_pause.hasExpired() || !m_transport.pool().order().contains(endpoint))
        return;
    m_pause = QDeadlineTimer(QDeadlineTimer::Forever);
    respondsWithoutToken(endpoint) | then(this, [=, this](bool responds) {
        if (!responds)
            return m_pause.setRemainingTime(1s);
        hangsWithToken(endpoint) | then(this, [=, this](bool hangs) {
            // A member that lags behind would do the same with each new token.
            m_pause.setRemainingTime(hangs ? 20s : 5s);
            if (hangs)
                withdrawSoon(token);
        });
    });
}

QFuture<bool> TokenCheck::hangsWithToken(const QUrl &endpoint)
{
    return m_transport.ask(endpoint, m_read) | then(this, [](const Result<HttpReply> &reply) {
               return !reply && reply.error().code == Error::Code::Timeout;
           });
}

QFuture<bool> TokenCheck::respondsWithoutToken(const QUrl &endpoint)
{
    HttpRequest anonymous = m_read;
    anonymous.withLogin = false;
    return m_transport.ask(endpoint, anonymous) | then(this, [](const Result<HttpReply> &reply) {
               return reply && reply->status < 500;
           });
}

/// All clients of a restored cluster get here together, so they spread their logins.
void TokenCheck::withdrawSoon(const QByteArray &token)
{
    constexpr int maxDelayMs = 4000;
    QTimer::singleShot(QRandomGenerator::global()->bounded(maxDelayMs), this, [this, token] {
        if (m_transport.authorization(Api::V3) != token)
            return;
        qCInfo(logTransport) << "etcd does not respond to the token: logging in again";
        m_transport.withdrawToken();
    });
}

} // namespace EtcdRegistry
