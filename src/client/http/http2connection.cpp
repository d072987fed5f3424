// SPDX-License-Identifier: MIT
#include "http/http2connection.h"

#include "base/address.h"
#include "base/version.h"
#include "http/grpc.h"
#include "http/http.h"
#include "http/http2exchange.h"
#include "http/route.h"

#include <QCoreApplication>
#include <QScopedValueRollback>
#include <QSslSocket>

#include <algorithm>
#include <cstring>
#include <vector>

#include <nghttp2/nghttp2.h>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

// An answer of 40 MB over a line of 50 ms and 100 Mbit needs 0.6 MB on their way.
constexpr int streamWindow = 4 * 1024 * 1024;
constexpr int connectionWindow = 16 * 1024 * 1024;
constexpr qsizetype readAtOnce = 256 * 1024;
/// Bytes that Qt reads ahead while the event loop is busy; the node has to wait with the rest.
constexpr qint64 readAhead = 1024 * 1024;
constexpr std::chrono::seconds timeToFinish{2};
// In ticks of a second, so that a stalled event loop is not taken for a silent node:
constexpr int ticksUntilProbe = 2;
constexpr int ticksUntilDead = 6;

namespace {

struct Http2ConnectionText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Http2Connection)
};

} // namespace

static QByteArray bytesOf(const uint8_t *data, size_t size)
{
    return {reinterpret_cast<const char *>(data), qsizetype(size)};
}

/// What nghttp2 calls while it reads or writes. None of these may reach our callers, who might
/// delete the connection: what has happened is told by deliver().
struct Http2Connection::Callbacks
{
    static Http2Exchange *exchange(nghttp2_session *session, int stream)
    {
        return static_cast<Http2Exchange *>(nghttp2_session_get_stream_user_data(session, stream));
    }

    static ssize_t send(nghttp2_session *session, int stream, uint8_t *to, size_t most,
                        uint32_t *flags, nghttp2_data_source *, void *connection)
    {
        Http2Exchange *call = exchange(session, stream);
        if (!call) // given up meanwhile
            return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE;
        const qsizetype size = std::min(qsizetype(most), call->m_message.size() - call->m_sent);
        memcpy(to, call->m_message.constData() + call->m_sent, size_t(size));
        call->m_sent += size;
        if (call->m_sent == call->m_message.size()) {
            *flags |= NGHTTP2_DATA_FLAG_EOF;
            // Proxies of etcd cancel what ends here. Others, which pass it on by HTTP/1.1, wait for
            // the end, and would never say that there is no gRPC.
            call->m_isRequestOpen = call->m_answer != Answer::Message
                                    && static_cast<Http2Connection *>(connection)->m_speaksGrpc;
            if (call->m_isRequestOpen)
                *flags |= NGHTTP2_DATA_FLAG_NO_END_STREAM;
        }
        return size;
    }

    static ssize_t sendEnd(nghttp2_session *, int, uint8_t *, size_t, uint32_t *flags,
                           nghttp2_data_source *, void *)
    {
        *flags |= NGHTTP2_DATA_FLAG_EOF;
        return 0;
    }

    static int header(nghttp2_session *session, const nghttp2_frame *frame, const uint8_t *name,
                      size_t nameSize, const uint8_t *value, size_t valueSize, uint8_t, void *)
    {
        if (Http2Exchange *call = exchange(session, frame->hd.stream_id))
            call->m_headers.insert(bytesOf(name, nameSize), bytesOf(value, valueSize));
        return 0;
    }

    static int data(nghttp2_session *session, uint8_t, int stream, const uint8_t *bytes,
                    size_t size, void *)
    {
        if (Http2Exchange *call = exchange(session, stream))
            call->append(reinterpret_cast<const char *>(bytes), qsizetype(size));
        return 0;
    }

    static int frame(nghttp2_session *session, const nghttp2_frame *frame, void *connection)
    {
        auto *self = static_cast<Http2Connection *>(connection);
        if (frame->hd.type == NGHTTP2_SETTINGS)
            self->m_hasSettings = true;
        else if (frame->hd.type == NGHTTP2_GOAWAY)
            self->m_isRetired = true;
        else if (Http2Exchange *call = exchange(session, frame->hd.stream_id))
            self->m_progressed.emplace_back(call);
        return 0;
    }

    static int close(nghttp2_session *session, int stream, uint32_t error, void *connection)
    {
        Http2Exchange *call = exchange(session, stream);
        if (!call)
            return 0;
        auto *self = static_cast<Http2Connection *>(connection);
        call->finish(error == NGHTTP2_NO_ERROR
                         ? QString()
                         : Http2ConnectionText::tr("the node ended the call (%1)")
                               .arg(QLatin1StringView(nghttp2_http2_strerror(error))),
                     error == NGHTTP2_REFUSED_STREAM);
        self->m_progressed.emplace_back(call);
        return 0;
    }
};

Http2Connection::Http2Connection(const QUrl &endpoint, Route &route,
                                 std::chrono::milliseconds greeting, bool speaksGrpc,
                                 QObject *parent)
    : QObject(parent)
    , m_endpoint(endpoint)
    , m_buffer(readAtOnce, Qt::Uninitialized)
    , m_speaksGrpc(speaksGrpc)
{
    nghttp2_session_callbacks *callbacks = nullptr;
    nghttp2_session_callbacks_new(&callbacks);
    nghttp2_session_callbacks_set_on_header_callback(callbacks, &Callbacks::header);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, &Callbacks::data);
    nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, &Callbacks::frame);
    nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, &Callbacks::close);
    nghttp2_session_client_new(&m_session, callbacks, this);
    nghttp2_session_callbacks_del(callbacks);
    const nghttp2_settings_entry settings[]{{NGHTTP2_SETTINGS_ENABLE_PUSH, 0},
                                            {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, streamWindow}};
    nghttp2_submit_settings(m_session, NGHTTP2_FLAG_NONE, settings, std::size(settings));
    nghttp2_session_set_local_window_size(m_session, NGHTTP2_FLAG_NONE, 0, connectionWindow);

    m_greeting.setSingleShot(true);
    m_greeting.setTimerType(Qt::PreciseTimer);
    connect(&m_greeting, &QTimer::timeout, this,
            [this] { end(Http2ConnectionText::tr("the HTTP/2 handshake timed out")); });
    m_greeting.start(greeting);
    connect(&m_finishingTimer, &QTimer::timeout, this, &Http2Connection::resetOverdue);
    connect(&m_silenceTimer, &QTimer::timeout, this, &Http2Connection::checkSignOfLife);
    connectSocket(route);
}

Http2Connection::~Http2Connection()
{
    nghttp2_session_del(m_session);
}

void Http2Connection::connectSocket(Route &route)
{
    m_socket = route.newSocket(m_endpoint, this, {"h2"});
    m_socket->setReadBufferSize(readAhead);
    connect(m_socket, &QTcpSocket::readyRead, this, &Http2Connection::read);
    connect(
        m_socket, &QTcpSocket::errorOccurred, this,
        [this] {
            read(); // what came before
            m_hasAnswered |= m_socket->error() == QAbstractSocket::RemoteHostClosedError;
            end(m_tlsDetail.isEmpty() ? m_socket->errorString() : m_tlsDetail);
        },
        Qt::QueuedConnection);
    if (auto *secure = qobject_cast<QSslSocket *>(m_socket)) {
        connect(secure, &QSslSocket::sslErrors, this, [this](const QList<QSslError> &errors) {
            m_tlsDetail = errors.first().errorString();
        });
        connect(secure, &QSslSocket::encrypted, this, [this, secure] {
            m_hasAnswered = true;
            m_tlsDetail.clear();
            if (secure->sslConfiguration().nextNegotiatedProtocol() == "h2")
                flush();
            else // the end comes from the event loop, as all others do
                QMetaObject::invokeMethod(
                    this,
                    [this] { end(Http2ConnectionText::tr("the server supports only HTTP/1.1")); },
                    Qt::QueuedConnection);
        });
    } else {
        connect(m_socket, &QTcpSocket::connected, this, &Http2Connection::flush);
    }
    route.connect(*m_socket, m_endpoint);
}

bool Http2Connection::takesCalls() const
{
    return !m_isOver && !m_isRetired && nghttp2_session_check_request_allowed(m_session) != 0;
}

bool Http2Connection::isFull() const
{
    return m_exchanges.size() >= nghttp2_session_get_remote_settings(
               m_session, NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS);
}

void Http2Connection::retire()
{
    m_isRetired = true;
    if (m_exchanges.empty() && m_finishing.empty() && !m_isOver)
        QMetaObject::invokeMethod(
            this, [this] { end({}); }, Qt::QueuedConnection);
}

/// Headers of the request that gRPC knows as metadata: the gateway takes them by a longer name.
static std::pair<QByteArray, QByteArray> metadataOf(const QByteArray &header)
{
    static const QByteArray prefix("Grpc-Metadata-");
    const qsizetype colon = header.indexOf(": ");
    if (colon < 0 || !header.startsWith(prefix))
        return {};
    return {header.first(colon).sliced(prefix.size()).toLower(), header.sliced(colon + 2)};
}

std::unique_ptr<Exchange> Http2Connection::call(const HttpRequest &request,
                                                const QByteArray &authorization, Answer answer)
{
    std::unique_ptr<Http2Exchange> exchange(new Http2Exchange(*this));
    exchange->m_request = {
        {":method", "POST"},
        {":scheme", originOf(m_endpoint).scheme().toLatin1()},
        {":path", request.grpcMethod},
        {":authority", originOf(m_endpoint).authority(QUrl::FullyEncoded).toLatin1()},
        {"content-type", "application/grpc"},
        {"te", "trailers"},
        {"user-agent", userAgent}};
    for (const QByteArray &line : request.header.split('\n')) {
        if (const auto metadata = metadataOf(line.trimmed()); !metadata.first.isEmpty())
            exchange->m_request.append(metadata);
    }
    // etcd accepts its token under either name, but its gRPC proxy forwards only "token".
    if (request.withLogin && !authorization.isEmpty())
        exchange->m_request.append(
            {authorization.startsWith("Basic ") ? "authorization" : "token", authorization});
    exchange->m_message = Grpc::framed(request.grpcMessage);
    exchange->m_answer = answer;
    exchange->m_mayFinish =
        answer == Answer::FirstMessage
        || (answer == Answer::Message && request.effect == Effect::Read && !request.large);
    m_exchanges.push_back(exchange.get());
    if (m_isGreeted)
        submit(*exchange);
    return exchange;
}

void Http2Connection::submit(Http2Exchange &exchange)
{
    std::vector<nghttp2_nv> headers;
    for (const auto &[name, value] : std::as_const(exchange.m_request)) {
        // A login must not be kept in the tables of either side, where others could guess it.
        const bool isSecret = name == "authorization" || name == "token";
        headers.push_back({reinterpret_cast<uint8_t *>(const_cast<char *>(name.data())),
                           reinterpret_cast<uint8_t *>(const_cast<char *>(value.data())),
                           size_t(name.size()), size_t(value.size()),
                           uint8_t(isSecret ? NGHTTP2_NV_FLAG_NO_INDEX : NGHTTP2_NV_FLAG_NONE)});
    }
    const nghttp2_data_provider message{.source = {}, .read_callback = &Callbacks::send};
    if (exchange.m_answer == Answer::Stream && !m_silenceTimer.isActive())
        m_silenceTimer.start(std::chrono::seconds(1));
    exchange.m_receivedBefore = m_received;
    exchange.m_stream = nghttp2_submit_request(m_session, nullptr, headers.data(), headers.size(),
                                               &message, &exchange);
    if (exchange.m_stream < 0) { // the numbers of streams are used up
        exchange.m_stream = 0;
        exchange.finish(Http2ConnectionText::tr("the connection has run out of stream IDs"), true);
        m_progressed.emplace_back(&exchange);
        retire();
        QMetaObject::invokeMethod(this, &Http2Connection::deliver, Qt::QueuedConnection);
    }
    flushSoon();
}

/// The exchange is being deleted.
void Http2Connection::cancel(Http2Exchange &exchange)
{
    m_exchanges.remove(&exchange);
    if (m_isOver)
        return;
    if (exchange.m_stream > 0 && !exchange.m_isFinished) {
        release(exchange);
        if (m_received == exchange.m_receivedBefore) // perhaps the connection is dead
            m_isRetired = true;
    }
    if (m_isRetired || (exchange.m_answer == Answer::Stream && m_exchanges.empty()))
        retire();
}

/// Nobody waits for the call any more. etcd counts a reset stream as a failed call, which can fire
/// its alerts, so a short call gets some time to finish.
void Http2Connection::release(const Http2Exchange &exchange)
{
    nghttp2_session_set_stream_user_data(m_session, exchange.m_stream, nullptr);
    flushSoon();
    if (!exchange.m_mayFinish || exchange.m_sent < exchange.m_message.size()) {
        nghttp2_submit_rst_stream(m_session, NGHTTP2_FLAG_NONE, exchange.m_stream, NGHTTP2_CANCEL);
        return;
    }
    if (exchange.m_isRequestOpen) {
        const nghttp2_data_provider nothing{.source = {}, .read_callback = &Callbacks::sendEnd};
        nghttp2_submit_data(m_session, NGHTTP2_FLAG_END_STREAM, exchange.m_stream, &nothing);
    }
    m_finishing.emplace_back(exchange.m_stream, QDeadlineTimer(timeToFinish));
    if (!m_finishingTimer.isActive())
        m_finishingTimer.start(timeToFinish);
}

void Http2Connection::resetOverdue()
{
    for (; !m_finishing.empty(); m_finishing.pop_front()) {
        const auto &[stream, deadline] = m_finishing.front();
        if (nghttp2_session_get_stream_remote_close(m_session, stream) < 0) // it has finished
            continue;
        if (!deadline.hasExpired())
            return;
        nghttp2_submit_rst_stream(m_session, NGHTTP2_FLAG_NONE, stream, NGHTTP2_CANCEL);
        flushSoon();
    }
    m_finishingTimer.stop();
    if (m_isRetired)
        retire();
}

/// A quiet watch and a dead connection look the same. Any HTTP/2 peer has to acknowledge SETTINGS,
/// whereas etcd hangs up on a client that sends PING this often.
void Http2Connection::checkSignOfLife()
{
    if (++m_silentTicks == ticksUntilProbe) {
        nghttp2_submit_settings(m_session, NGHTTP2_FLAG_NONE, nullptr, 0);
        flush();
    } else if (m_silentTicks == ticksUntilDead) {
        end(Http2ConnectionText::tr("the watch's connection has been silent for %1 s")
                .arg(ticksUntilDead));
    }
}

void Http2Connection::read()
{
    const QScopedValueRollback telling(m_isTelling, true);
    while (!m_isOver && m_socket->isReadable()) {
        const qint64 size = m_socket->read(m_buffer.data(), m_buffer.size());
        if (size <= 0)
            break;
        if (m_received == 0 && QByteArrayView(m_buffer).first(size).startsWith("HTTP/")) {
            m_hasAnswered = true;
            return end(Http2ConnectionText::tr("the server supports only HTTP/1.1"));
        }
        m_received += quint64(size);
        m_silentTicks = 0;
        const ssize_t used = nghttp2_session_mem_recv(
            m_session, reinterpret_cast<const uint8_t *>(m_buffer.constData()), size_t(size));
        if (used < 0)
            return end(QString::fromLatin1(nghttp2_strerror(int(used))));
        deliver();
        flush(); // so that the node may go on sending
    }
}

/// Tells the exchanges what has come for them. Whoever is told may delete them, or close this.
void Http2Connection::deliver()
{
    const QScopedValueRollback telling(m_isTelling, true);
    if (m_hasSettings && !std::exchange(m_isGreeted, true)) {
        m_greeting.stop();
        m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
        for (Http2Exchange *exchange : m_exchanges)
            submit(*exchange);
    }
    while (!m_isOver && !m_progressed.empty()) {
        const QPointer<Http2Exchange> exchange = m_progressed.front();
        m_progressed.pop_front();
        if (!exchange || exchange->m_isTold)
            continue;
        if (!exchange->m_isFinished && exchange->hasFirstMessage()) {
            exchange->finish({}, false);
            release(*exchange);
        }
        if (exchange->m_isFinished && exchange->isNoGrpc()) {
            m_isRetired = true;
            const bool isProxyWithoutServer = exchange->header(":status").toInt() >= 500;
            Q_EMIT refused(exchange->m_failure->detail, !isProxyWithoutServer);
        } else if (!m_speaksGrpc && exchange->isGrpcAnswer()) {
            m_speaksGrpc = true;
            Q_EMIT answered();
        }
        exchange->m_isTold = exchange->m_isFinished;
        if (exchange->m_isFinished)
            Q_EMIT exchange->finished();
        else
            Q_EMIT exchange->progressed();
    }
}

void Http2Connection::flushSoon()
{
    if (!std::exchange(m_isFlushing, true))
        QMetaObject::invokeMethod(this, &Http2Connection::flush, Qt::QueuedConnection);
}

/// One write for all that was asked for in a turn of the event loop.
void Http2Connection::flush()
{
    m_isFlushing = false;
    if (m_isOver || m_socket->state() != QAbstractSocket::ConnectedState)
        return;
    if (auto *secure = qobject_cast<QSslSocket *>(m_socket); secure && !secure->isEncrypted())
        return;
    QByteArray bytes;
    const uint8_t *data = nullptr;
    while (const ssize_t size = nghttp2_session_mem_send(m_session, &data)) {
        if (size < 0)
            return end(QString::fromLatin1(nghttp2_strerror(int(size))));
        bytes.append(reinterpret_cast<const char *>(data), size);
    }
    if (!bytes.isEmpty()) {
        m_socket->write(bytes);
        m_socket->flush();
    }
}

void Http2Connection::close()
{
    m_isOver = true;
    m_greeting.stop();
    m_finishingTimer.stop();
    m_silenceTimer.stop();
    m_socket->disconnect(this);
    m_socket->abort();
    deleteLater();
}

void Http2Connection::end(const QString &why)
{
    if (m_isOver)
        return;
    const QScopedValueRollback telling(m_isTelling, true);
    close();
    if (!m_isGreeted && !why.isEmpty()) // else nobody waits for it any more
        Q_EMIT refused(why, m_hasAnswered);
    std::list<QPointer<Http2Exchange>> exchanges(m_exchanges.begin(), m_exchanges.end());
    for (const QPointer<Http2Exchange> &exchange : exchanges) {
        if (!exchange || exchange->m_isTold)
            continue;
        if (!exchange->m_isFinished)
            exchange->finish(why, exchange->m_stream == 0);
        exchange->m_isTold = true;
        Q_EMIT exchange->finished();
    }
}

} // namespace EtcdRegistry
