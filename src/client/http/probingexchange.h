// SPDX-License-Identifier: MIT
#pragma once

#include "http/attempt.h"

namespace EtcdRegistry {

/// An exchange that sends a probe first, and its own request only if the result allows it. The
/// caller's timeout covers both.
class ProbingExchange : public Exchange
{
    Q_OBJECT
public:
    /// Gets the result of the probe. Returns why the request must not be sent; no value: send it.
    using Judge = std::function<std::optional<Error>(const Result<HttpReply> &)>;

    ProbingExchange(const QUrl &endpoint, const Attempt::Send &probe, const Judge &judge,
                    const Attempt::Send &send);

    int status() const override { return m_sent ? m_sent->status() : 0; }
    QByteArray header(const QByteArray &name) const override
    {
        return m_sent ? m_sent->header(name) : QByteArray();
    }
    qint64 length() const override { return m_sent ? m_sent->length() : 0; }
    qint64 bytesAvailable() const override { return m_sent ? m_sent->bytesAvailable() : 0; }
    qint64 read(char *to, qint64 most) override { return m_sent ? m_sent->read(to, most) : 0; }
    void abort() override;
    bool isFinished() const override { return m_sent ? m_sent->isFinished() : !m_probe; }
    std::optional<Error> failure() const override { return m_sent ? m_sent->failure() : m_refusal; }
    bool isUntouched() const override { return m_sent && m_sent->isUntouched(); }
    bool isUncertain() const override { return m_sent && m_sent->isUncertain(); }
    bool isGrpc() const override { return m_sent && m_sent->isGrpc(); }
    std::optional<int> grpcStatus() const override
    {
        return m_sent ? m_sent->grpcStatus() : std::nullopt;
    }

private:
    Attempt *m_probe = nullptr; ///< a child; null once it has ended
    std::unique_ptr<Exchange> m_sent;
    std::optional<Error> m_refusal;
};

} // namespace EtcdRegistry
