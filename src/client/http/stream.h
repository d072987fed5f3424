// SPDX-License-Identifier: MIT
#pragma once

#include "base/error.h"
#include "http/exchange.h"

#include <QByteArray>
#include <QObject>
#include <QTimer>
#include <QUrl>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>

namespace EtcdRegistry {

struct HttpReply;

/// Receives an answer that goes on for as long as both sides like. It shares its connection only
/// with other streams, as open streams would starve all other requests.
/// Transport::stream() makes a stream, which sends its request at once and emits signals from the
/// event loop: opened() on the head of the answer, then received(), and at last one ended(). Delete
/// the stream to end it. Silence is not an error: only the head, or a whole refusal, has to arrive
/// within `timeout`.
class Stream : public QObject
{
    Q_OBJECT
public:
    /// Most bytes of a refusal, an answer with another status than 200.
    static constexpr qsizetype longestRefusal = 64 * 1024;

    /// Returns the error in a refusal: see Classifier.
    using ErrorOf = std::function<Error(const HttpReply &)>;
    /// Returns why a node that names this cluster ID is not to be used, if so. 0: it names none.
    using Objection = std::function<std::optional<Error>(quint64 clusterId)>;

    /// Sends the request. Called again if the node did not look at it: another way may be open.
    using Send = std::function<std::unique_ptr<Exchange>()>;

    Stream(Send send, const QUrl &endpoint, std::chrono::milliseconds timeout, ErrorOf errorOf,
           Objection objection);
    ~Stream() override;

    /// `limit` gives the timeout as of now, which may have grown when the first one is over.
    void setLimit(std::function<std::chrono::milliseconds()> limit) { m_limit = std::move(limit); }

    const QUrl &endpoint() const { return m_endpoint; }
    /// Whether gRPC's frames are received, instead of what HTTP/1.1 has. Once it has opened.
    bool isGrpc() const { return m_exchange->isGrpc(); }
    /// Why a node that names this cluster ID in the answer's body is not to be used, if so.
    std::optional<Error> objectionTo(quint64 clusterId) const { return m_objection(clusterId); }

Q_SIGNALS:
    void opened();
    void received(const QByteArray &bytes);
    /// error: the node's refusal, or how the connection ended.
    void ended(const EtcdRegistry::Error &error);

private:
    void send();
    void abort();
    void read();
    void finish();
    Error outcome() const;

    Send m_send;
    QUrl m_endpoint;
    std::unique_ptr<Exchange> m_exchange;
    int m_sends = 0;
    QTimer m_timer;
    std::chrono::milliseconds m_timeout;
    std::function<std::chrono::milliseconds()> m_limit;
    ErrorOf m_errorOf;
    Objection m_objection;
    std::optional<Error> m_objected;
    QByteArray m_refusal;
    bool m_opened = false;
    bool m_timedOut = false;
};

} // namespace EtcdRegistry
