// SPDX-License-Identifier: MIT
#pragma once

#include "http/exchange.h"

#include <QDeadlineTimer>
#include <QPointer>
#include <QTimer>
#include <QUrl>

#include <chrono>
#include <deque>
#include <list>
#include <memory>

class QTcpSocket;
struct nghttp2_session;

namespace EtcdRegistry {

class Route;
struct HttpRequest;
class Http2Exchange; ///< see http2exchange.h

/// One HTTP/2 connection to a node, for gRPC calls. It speaks through libnghttp2, as Qt's own
/// HTTP/2 waits 44 ms for each call and hangs after a GOAWAY (measured on 6.4 and 6.8).
///
/// The node has to greet within a time, by its SETTINGS; else it does not speak HTTP/2, and no call
/// has been sent. A connection that takes no more calls ends with its last one, and deletes itself.
/// One that carries streams also ends if the node gives no sign of life on it for six seconds.
/// Lives in the thread that made it.
class Http2Connection : public QObject
{
    Q_OBJECT
public:
    /// speaksGrpc: whether the node has shown that it does.
    Http2Connection(const QUrl &endpoint, Route &route, std::chrono::milliseconds greeting,
                    bool speaksGrpc, QObject *parent);
    ~Http2Connection() override;

    /// What counts as the answer to a call.
    enum class Answer {
        Message,      ///< the only message
        FirstMessage, ///< of a call that goes on: it is ended then
        Stream,       ///< whatever comes until either side ends the call
    };
    /// Begins a call; it is sent once the node has greeted.
    std::unique_ptr<Exchange> call(const HttpRequest &request, const QByteArray &authorization,
                                   Answer answer);

    /// Whether a further call may be made; not after a GOAWAY, a failure, or retire().
    bool takesCalls() const;
    bool isFull() const; ///< a further call would wait for another one to end
    /// No further call is made: calls that are under way go on.
    void retire();
    /// Ends at once, tells nobody, and deletes this later.
    void close();
    /// Whether somebody is being told something, who may close this but not delete it.
    bool isTelling() const { return m_isTelling; }

Q_SIGNALS:
    void answered(); ///< by gRPC, for the first time; a greeting may be that of a proxy
    /// The node does not speak HTTP/2, or not gRPC. `hasAnswered`: it showed that; else it may be
    /// down.
    void refused(const QString &why, bool hasAnswered);

private:
    friend Http2Exchange;
    struct Callbacks;

    void connectSocket(Route &route);
    void greet();
    void read();
    void flushSoon();
    void flush();
    void submit(Http2Exchange &exchange);
    void cancel(Http2Exchange &exchange);
    void release(const Http2Exchange &exchange);
    void resetOverdue();
    void checkSignOfLife();
    void deliver();
    void end(const QString &why);

    QUrl m_endpoint;
    nghttp2_session *m_session = nullptr;
    QTcpSocket *m_socket = nullptr;
    QTimer m_greeting;
    std::list<Http2Exchange *> m_exchanges;          ///< those under way
    std::list<QPointer<Http2Exchange>> m_progressed; ///< to be told so once nghttp2 has returned
    std::deque<std::pair<int, QDeadlineTimer>> m_finishing; ///< streams: see release()
    QTimer m_finishingTimer;
    QTimer m_silenceTimer;
    int m_silentTicks = 0; ///< of m_silenceTimer, since the last byte from the node
    QString m_tlsDetail;
    quint64 m_received = 0; ///< bytes
    QByteArray m_buffer;
    bool m_hasSettings = false; ///< the node's have come
    bool m_isGreeted = false;
    bool m_speaksGrpc;
    bool m_hasAnswered = false; ///< in some way, if not by HTTP/2
    bool m_isRetired = false;
    bool m_isTelling = false;
    bool m_isOver = false;
    bool m_isFlushing = false; ///< a flush() is due in this turn of the event loop
};

} // namespace EtcdRegistry
