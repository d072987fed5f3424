// SPDX-License-Identifier: MIT
#include "http/replyexchange.h"

#include "base/address.h"
#include "base/continuation.h"
#include "base/exithook.h"
#include "http/brokenconnection.h"
#include "http/dialer.h"
#include "http/http1request.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// A reply, and the manager that has to outlive it.
struct ReplyExchange::Call : QObject
{
    std::shared_ptr<Manager> manager;
    std::unique_ptr<QNetworkReply> reply;
    QElapsedTimer started;
    std::optional<BootClock::time_point> connectingSince;
    bool isFresh = false;        ///< its connection was opened for it
    bool isExpectedWarm = false; ///< Qt has kept a connection for it, unless that was closed
    bool isConnected = false;    ///< and the TLS handshake is done
    bool isRunning = true;       ///< it counts in Manager::running
    bool isEmitting = false;     ///< the reply is on the stack, and must not be deleted
};

static QNetworkRequest networkRequest(const Route::Destination &destination, const QByteArray &path,
                                      const QList<HeaderField> &headers)
{
    QNetworkRequest request(QUrl::fromEncoded(destination.origin.toEncoded() + path));
    for (const auto &[name, value] : headers)
        request.setRawHeader(name, value);
    // Qt would send the credentials on to the target of a redirect.
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute,
                         QNetworkRequest::ManualRedirectPolicy);
    for (const auto attribute :
         {QNetworkRequest::AuthenticationReuseAttribute,
          QNetworkRequest::CookieLoadControlAttribute, QNetworkRequest::CookieSaveControlAttribute})
        request.setAttribute(attribute, QNetworkRequest::Manual);
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    if (destination.tls) {
        request.setSslConfiguration(*destination.tls);
        request.setPeerVerifyName(destination.serverName);
    }
    return request;
}

ReplyExchange::ReplyExchange(const QUrl &endpoint, const HttpRequest &request,
                             const QByteArray &authorization, Route &route, ManagerPool &pool)
    : m_endpoint(endpoint)
    , m_request(request)
    , m_authorization(authorization)
    , m_route(route)
    , m_pool(&pool)
    , m_addresses(route.addressesOf(endpoint))
{
    if (const std::optional<Dialer::LocalPort> forward = route.forwardTo(endpoint)) {
        *forward | then(this, [this](const Result<quint16> &port) {
            if (m_isFinished)
                return;
            if (port)
                send(u"127.0.0.1"_s, *port);
            else
                finish(Error{.code = Error::Code::Unreachable, .detail = port.error().detail});
        });
    } else if (m_addresses) {
        resolve();
    } else {
        send(endpoint.host(), portOf(endpoint));
    }
}

ReplyExchange::~ReplyExchange()
{
    discard();
}

bool ReplyExchange::preservesPath(const QByteArray &path)
{
    if (!path.contains("/.") && !path.contains("//"))
        return true;
    const QUrl url = QUrl::fromEncoded("http://host" + path);
    return url.adjusted(QUrl::NormalizePathSegments) == url;
}

// ---- choosing an address

void ReplyExchange::resolve()
{
    connect(&m_stagger, &QTimer::timeout, this, [this] {
        if (m_call)
            findAnotherAddress();
        else // DNS is slow, so the last known addresses have to do
            sendToPreferredAddress();
    });
    m_stagger.start(Dialer::stagger);
    if (m_pool->isWarm() && !m_addresses->order().isEmpty())
        return sendToPreferredAddress();
    m_addresses->lookUp(m_endpoint.host()) | then(this, [this](const Addresses::Found &found) {
        if (found)
            m_addresses->update(*found);
        if (m_call || m_isFinished)
            return;
        if (!found && m_addresses->order().isEmpty())
            return finish(found.error());
        sendToPreferredAddress();
    });
}

void ReplyExchange::sendToPreferredAddress()
{
    if (m_addresses->order().isEmpty())
        return;
    m_stagger.start();
    send(m_addresses->order().constFirst().toString(), portOf(m_endpoint));
}

/// Races plain TCP connections, because racing replies could each deliver the request.
void ReplyExchange::findAnotherAddress()
{
    const QHostAddress current(m_call->manager->destination.origin.host());
    const bool isOnlyAddress = m_addresses->order() == QList{current};
    if (m_hasSearched || (isOnlyAddress && m_call->isRunning))
        return;
    m_hasSearched = m_isSearching = true;
    m_route.tryToConnect(m_endpoint, m_route.timeouts().deadline(m_endpoint), this)
        | then(this, [this, current](const Result<void> &accepted) {
              m_isSearching = false;
              if (m_isFinished || m_call->isConnected)
                  return;
              if (accepted && m_addresses->order().value(0) != current) {
                  m_hasMoved = m_call->isRunning;
                  discard();
                  sendToPreferredAddress();
              } else if (!m_call->isRunning) {
                  finish(replyFailure());
              }
          });
}

// ---- the reply

void ReplyExchange::send(const QString &host, quint16 port)
{
    const Route::Destination destination = m_route.destination(m_endpoint, host, port);
    m_call = std::make_unique<Call>();
    m_call->manager =
        m_pool ? m_pool->managerFor(destination) : std::make_shared<Manager>(destination);
    Manager &manager = *m_call->manager;
    m_call->isExpectedWarm = manager.running++ == 0 && manager.hasFinished;
    m_call->isFresh = !manager.hasResponded;
    m_call->started.start();
    const QNetworkRequest request = networkRequest(
        destination, m_request.path, http1Headers(m_endpoint, m_request, m_authorization));
    // With an empty body instead of none, Qt would not emit requestSent().
    m_call->reply.reset(
        m_request.body.isEmpty()
            ? manager.network.sendCustomRequest(request, m_request.method)
            : manager.network.sendCustomRequest(request, m_request.method, m_request.body));
    m_call->reply->setReadBufferSize(readAhead);
    observe(*m_call->reply);
}

void ReplyExchange::observe(QNetworkReply &reply)
{
    connect(&reply, &QNetworkReply::socketStartedConnecting, this, &ReplyExchange::connecting);
    connect(&reply, &QNetworkReply::sslErrors, this, &ReplyExchange::verify);
    connect(&reply, &QNetworkReply::encrypted, this, [this] {
        m_call->isFresh = true;
        m_call->manager->encrypted.start();
        m_call->manager->certificateError.clear();
        connected();
    });
    connect(&reply, &QNetworkReply::requestSent, this, [this] {
        if (++m_sends > 1) { // Qt has reconnected, without socketStartedConnecting()
            m_call->isFresh = true;
            m_route.noteLostConnection(m_endpoint);
        }
        connected();
    });
    // Our own signals may delete the exchange; discard() then keeps the call for later.
    const auto guarded = [this, call = m_call.get()](auto handler) {
        return [this, call, handler] {
            call->isEmitting = true;
            (this->*handler)();
            call->isEmitting = false;
        };
    };
    connect(&reply, &QNetworkReply::metaDataChanged, this, guarded(&ReplyExchange::receive));
    connect(&reply, &QNetworkReply::readyRead, this, guarded(&ReplyExchange::receive));
    connect(&reply, &QNetworkReply::finished, this, guarded(&ReplyExchange::ended));
}

void ReplyExchange::connecting()
{
    m_call->isFresh = true;
    m_call->connectingSince = BootClock::now();
    if (m_call->isExpectedWarm)
        m_route.noteLostConnection(m_endpoint);
    if (!m_addresses || !m_pool || !m_call->manager->hasResponded)
        return;
    // Qt has reconnected by itself. If the name has moved, the next request follows it.
    m_addresses->lookUp(m_endpoint.host())
        | then(m_pool.data(), [addresses = m_addresses](const Addresses::Found &found) {
              if (found)
                  addresses->update(*found);
          });
}

void ReplyExchange::connected()
{
    m_stagger.stop();
    m_call->isConnected = true;
    const auto began = std::exchange(m_call->connectingSince, {});
    if (!began)
        return;
    const auto now = BootClock::now();
    const int handshakes = usesTls(m_endpoint) ? 2 : 1;
    m_route.timeouts().handshakeTook(
        m_endpoint, std::chrono::duration_cast<Timeouts::Duration>(now - *began) / handshakes, now);
    if (m_addresses)
        m_addresses->prefer(QHostAddress(m_call->manager->destination.origin.host()));
}

void ReplyExchange::verify(const QList<QSslError> &errors)
{
    QNetworkReply &reply = *m_call->reply;
    if (m_route.isTrusted(reply.sslConfiguration().peerCertificate(), errors))
        return reply.ignoreSslErrors(errors);
    m_call->manager->certificateError = errors.first().errorString();
    // Replaces the errors that were ignored for an earlier certificate. An empty list would not.
    reply.ignoreSslErrors({QSslError()});
}

/// Returns false if a receiver has deleted or aborted the exchange.
bool ReplyExchange::receive()
{
    if (m_status == 0) {
        const QNetworkReply &reply = *m_call->reply;
        m_status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
        if (m_status < 200) {
            m_status = 0;
            return true;
        }
        m_length = std::max(reply.header(QNetworkRequest::ContentLengthHeader).toLongLong(), 0LL);
        m_headers = reply.rawHeaderPairs();
        m_call->manager->hasResponded = true;
    }
    const QPointer self(this);
    Q_EMIT progressed();
    return self && !m_isFinished;
}

void ReplyExchange::ended()
{
    if (!receive())
        return;
    const std::optional<Error> failure = replyFailure();
    m_call->manager->hasFinished = true;
    m_call->manager->isRetired |= failure.has_value(); // its other connections are as old
    release();
    if (!failure)
        return finish({});
    const QNetworkReply::NetworkError error = m_call->reply->error();
    const bool isClosed = error == QNetworkReply::RemoteHostClosedError;
    m_wasDropped = isClosed && m_status == 0;
    m_wasInterim = m_call->reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt() > 101
                   && m_status == 0;
    if (m_wasInterim)
        m_route.noteInterimResponse(m_endpoint);
    m_call->isConnected &= error != QNetworkReply::ConnectionRefusedError; // after a resend
    if (m_addresses && !m_call->isConnected && !isClosed && failure->code != Error::Code::Tls) {
        findAnotherAddress();
        if (m_isSearching)
            return;
    }
    const std::optional<Dialer::LocalPort> forward = m_route.forwardTo(m_endpoint);
    if (!forward || m_status > 0)
        return finish(failure);
    // kubectl accepts a connection before it has reached the pod, so only kubectl knows the cause.
    *forward | then(this, [=, this](const Result<quint16> &port) {
        if (m_isFinished)
            return;
        if (port && error != QNetworkReply::ConnectionRefusedError)
            return finish(failure);
        const QString lost =
            QCoreApplication::translate("Transport", "the connection to the pod was lost");
        finish(Error{.code = Error::Code::Unreachable,
                     .detail = port ? QString("kubectl: "_L1 + lost) : port.error().detail});
    });
}

std::optional<Error> ReplyExchange::replyFailure() const
{
    const QNetworkReply::NetworkError error = m_call->reply->error();
    const Manager &manager = *m_call->manager;
    // Qt has an error for each HTTP status too, and none for a body that is cut off at some points.
    const bool isBroken =
        (error != QNetworkReply::NoError && error <= QNetworkReply::UnknownNetworkError)
        || error == QNetworkReply::ProtocolFailure || m_read + bytesAvailable() < m_length;
    if (m_status > 0 && !isBroken)
        return {};
    if (m_status == 0
        && (error == QNetworkReply::NoError || error > QNetworkReply::UnknownProxyError)) {
        return Error{.code = Error::Code::Unreachable,
                     .detail = QCoreApplication::translate("Transport", "invalid HTTP response")};
    }
    const bool isClosed = error == QNetworkReply::RemoteHostClosedError;
    const bool isHandshakeError = error == QNetworkReply::SslHandshakeFailedError;
    const bool wasEncrypted =
        !isHandshakeError && manager.encrypted.isValid() && !(manager.encrypted < m_call->started);
    const bool wasRefused = error == QNetworkReply::ConnectionRefusedError;
    return BrokenConnection{
        .reason = m_call->reply->errorString(),
        .certificateError = manager.certificateError,
        .encrypted = wasEncrypted ? manager.encrypted : QElapsedTimer(),
        .usesTls = usesTls(m_endpoint),
        .usesHttpProxy = manager.destination.proxy.type() == QNetworkProxy::HttpProxy,
        .isFresh = m_call->isFresh || isHandshakeError,
        .wasConnected = isClosed || isHandshakeError || (wasEncrypted && !wasRefused),
        .wasClosed = isClosed,
        .hasResponded = m_status > 0}
        .diagnosis();
}

void ReplyExchange::finish(std::optional<Error> failure)
{
    m_stagger.stop();
    m_failure = std::move(failure);
    m_isFinished = true;
    Q_EMIT finished();
}

/// Frees the reply's place in its manager. Its body stays readable.
void ReplyExchange::release()
{
    if (!std::exchange(m_call->isRunning, false))
        return;
    m_call->reply->disconnect(this);
    Manager &manager = *m_call->manager;
    const auto others = size_t(--manager.running);
    manager.lastUsed.resize(std::max(manager.lastUsed.size(), others + 1), BootClock::now());
    manager.lastUsed[others] = BootClock::now();
    // Qt goes on with a handshake whose reply is gone, and lets later requests wait for it.
    manager.isRetired |= !m_call->isConnected;
}

/// Deleting the reply ends the request. QNetworkReply::abort() would record an error, and Qt warns
/// if its thread then delivers another.
void ReplyExchange::discard()
{
    if (!m_call)
        return;
    release();
    if (!m_call->isEmitting)
        return m_call.reset();
    deleteOrphan(m_call.release());
}

void ReplyExchange::abort()
{
    m_stagger.stop();
    m_isFinished = true;
    discard();
}

QByteArray ReplyExchange::header(const QByteArray &name) const
{
    const auto found = std::ranges::find_if(m_headers, [&](const auto &field) {
        return field.first.compare(name, Qt::CaseInsensitive) == 0;
    });
    return found == m_headers.cend() ? QByteArray() : found->second;
}

qint64 ReplyExchange::bytesAvailable() const
{
    return m_call ? m_call->reply->bytesAvailable() : 0;
}

qint64 ReplyExchange::read(char *to, qint64 most)
{
    const qint64 count = m_call ? std::max<qint64>(m_call->reply->read(to, most), 0) : 0;
    m_read += count;
    return count;
}

} // namespace EtcdRegistry
