// SPDX-License-Identifier: MIT
#include "http/stream.h"

#include "base/exithook.h"
#include "http/http.h"

#include <QCoreApplication>
#include <QPointer>

namespace EtcdRegistry {

constexpr int sendsAtMost = 3;

Stream::Stream(Send send, const QUrl &endpoint, std::chrono::milliseconds timeout, ErrorOf errorOf,
               Objection objection)
    : m_send(std::move(send))
    , m_endpoint(endpoint)
    , m_timeout(timeout)
    , m_errorOf(std::move(errorOf))
    , m_objection(std::move(objection))
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (const auto limit = m_limit ? m_limit() : m_timeout; limit > m_timeout)
            return m_timer.start(limit - std::exchange(m_timeout, limit));
        m_timedOut = true;
        abort();
    });
    m_timer.start(timeout);
    Stream::send();
}

Stream::~Stream() = default;

void Stream::send()
{
    ++m_sends;
    m_refusal.clear();
    m_exchange = m_send();
    connect(m_exchange.get(), &Exchange::progressed, this, &Stream::read);
    connect(m_exchange.get(), &Exchange::finished, this, &Stream::finish);
}

void Stream::abort()
{
    m_exchange->abort();
    finish();
}

void Stream::read()
{
    // With another status the timer goes on, as a refusal has to come in time, too.
    if (!m_opened && m_exchange->status() == 200) {
        m_timer.stop();
        m_objected = m_objection(m_exchange->header("x-etcd-cluster-id").toULongLong(nullptr, 16));
        if (m_objected)
            return abort();
        m_opened = true;
        const QPointer<Stream> self(this);
        Q_EMIT opened();
        if (!self)
            return;
    }
    QByteArray bytes(m_exchange->bytesAvailable(), Qt::Uninitialized);
    bytes.resize(m_exchange->read(bytes.data(), bytes.size()));
    if (bytes.isEmpty())
        return;
    if (m_opened) {
        Q_EMIT received(bytes);
        return;
    }
    m_refusal += bytes;
    if (m_refusal.size() > longestRefusal)
        abort();
}

void Stream::finish()
{
    m_timer.stop();
    if (!m_timedOut && !m_objected && !m_opened && m_exchange->isUntouched()
        && m_sends < sendsAtMost) {
        m_exchange->disconnect(this);
        deleteOrphan(m_exchange.release()); // as it is what called us
        m_timer.start(m_timeout);
        return send();
    }
    const QPointer<Stream> self(this);
    if (m_exchange->bytesAvailable() > 0 && m_refusal.size() <= longestRefusal)
        read();
    if (self)
        Q_EMIT ended(outcome());
}

Error Stream::outcome() const
{
    if (m_objected)
        return *m_objected;
    const int status = m_exchange->status();
    const bool isRefused = !m_opened || status != 200; // gRPC may refuse what it has opened
    if (status > 0 && isRefused && !m_timedOut) {
        const QByteArray text =
            m_exchange->grpcStatus()
                ? QByteArray::fromPercentEncoding(m_exchange->header("grpc-message"))
                : m_refusal;
        return m_errorOf({.status = status,
                          .body = text,
                          .endpoint = m_endpoint,
                          .grpcStatus = m_exchange->grpcStatus()});
    }
    Error error{.code = Error::Code::Unreachable,
                .endpoint = m_endpoint.toString(),
                .detail = QCoreApplication::translate("Stream", "the node closed the stream")};
    if (m_timedOut) {
        error.code = Error::Code::Timeout;
        error.detail = QCoreApplication::translate("Stream", "no response in time");
    } else if (const std::optional<Error> failure = m_exchange->failure()) {
        error.code = failure->code;
        error.detail = failure->detail;
    }
    return error;
}

} // namespace EtcdRegistry
