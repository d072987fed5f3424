// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "http/exchange.h"
#include "http/http.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <functional>
#include <memory>

namespace EtcdRegistry {

/// Waits for the answer to one request to one node, with a timeout. Calls `done` once with the
/// result and deletes itself. An attempt that is deleted earlier aborts its request and calls
/// nothing.
class Attempt : public QObject
{
    Q_OBJECT
public:
    /// Most bytes of an answer that is not HttpRequest::large. The longest of these, with the
    /// 100,000 keys of a lease, has 14 MB.
    static constexpr qsizetype longestAnswer = 16 * 1024 * 1024;
    /// Most bytes of a large answer: 100,000 instances have 40 MB.
    static constexpr qsizetype longestLargeAnswer = 256 * 1024 * 1024;
    /// Bytes of a large answer that have to come within each timeout, or it has stalled: a node
    /// that sends a byte now and then must not hold us for ever.
    static constexpr qsizetype slowest = 16 * 1024;
    /// Longest time for a large answer that never stalls. 40 MB in that time need 1 Mbit/s.
    static constexpr std::chrono::minutes longestTime{5};

    using Done = std::function<void(Result<HttpReply>)>;
    /// Asks the node for a sign of life, and calls the given function with whether there was one.
    using IsAlive = std::function<void(std::function<void(bool alive)>)>;

    /// Sends the request. Called again if the node did not look at it: another way may be open.
    using Send = std::function<std::unique_ptr<Exchange>()>;

    /// The timeout as of now: what a new connection shows about the network may raise it.
    using Limit = std::function<std::chrono::milliseconds()>;

    Attempt(Send send, const QUrl &endpoint, std::chrono::milliseconds timeout, Done done,
            QObject *parent);
    ~Attempt() override;

    void setLimit(Limit limit) { m_limit = std::move(limit); }
    void endAtFirstLine() { m_endsAtFirstLine = true; } ///< see HttpRequest
    /// For a request that is slow by design: the attempt lasts until `deadline` while the node
    /// gives signs of life. It asks for the first after half its timeout.
    void waitWhileAlive(QDeadlineTimer deadline, IsAlive isAlive);
    /// For HttpRequest::large: from now on the attempt times out only if the answer has stalled and
    /// the node gives no sign of life. After `deadline`, or if nothing of the answer has come by
    /// `begun`, the next stall ends the attempt in any case, and after longestTime it ends at once.
    void beLarge(QDeadlineTimer deadline, QDeadlineTimer begun, IsAlive isAlive);

    bool isComing() const { return !m_body.isEmpty(); } ///< part of the answer's body has come

private:
    static constexpr int sendsAtMost = 3;

    void send();
    qsizetype longest() const;
    void append();
    void read();
    void abortTimedOut();
    void abort();
    void timeOut();
    void checkLife();
    void finish();
    Result<HttpReply> outcome();

    Send m_send;
    std::unique_ptr<Exchange> m_exchange;
    int m_sends = 0;
    QUrl m_endpoint;
    std::chrono::milliseconds m_timeout;
    Done m_done;
    QDeadlineTimer m_longest{longestTime};
    QDeadlineTimer m_deadline;
    QDeadlineTimer m_begun;
    IsAlive m_isAlive;
    Limit m_limit;
    bool m_isLarge = false;
    QTimer m_timer;
    QByteArray m_body;
    qsizetype m_counted = 0;    ///< size of m_body when its growth last restarted m_timer
    bool m_isUncertain = false; ///< see HttpReply
    bool m_timedOut = false;
    bool m_tooLong = false;
    bool m_endsAtFirstLine = false;
    bool m_hasFirstLine = false;
};

} // namespace EtcdRegistry
