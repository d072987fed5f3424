// SPDX-License-Identifier: MIT
#include "http/probingexchange.h"

namespace EtcdRegistry {

ProbingExchange::ProbingExchange(const QUrl &endpoint, const Attempt::Send &probe,
                                 const Judge &judge, const Attempt::Send &send)
{
    const auto proceed = [this, judge, send](const Result<HttpReply> &result) {
        m_probe = nullptr;
        m_refusal = judge(result);
        if (m_refusal) {
            Q_EMIT finished();
            return;
        }
        m_sent = send();
        connect(m_sent.get(), &Exchange::progressed, this, &Exchange::progressed);
        connect(m_sent.get(), &Exchange::finished, this, &Exchange::finished);
    };
    m_probe = new Attempt(probe, endpoint, Attempt::longestTime, proceed, this);
}

void ProbingExchange::abort()
{
    delete std::exchange(m_probe, nullptr);
    if (m_sent)
        m_sent->abort();
}

} // namespace EtcdRegistry
