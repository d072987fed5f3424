// SPDX-License-Identifier: MIT
#include "http/transport.h"

#include "base/continuation.h"
#include "base/errordetails.h"
#include "base/log.h"
#include "http/exchange.h"
#include "http/stream.h"

#include <QCoreApplication>

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto largeDeadline = 60s;
constexpr int maxProbeRetries = 3; ///< that lengthen the timeout of ask() and stream()

Transport::Transport(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , m_pool(connection.endpoints)
    , m_nameSpace(connection.nameSpace)
    , m_judge(m_pool)
    , m_password(connection)
    , m_channels(connection, m_judge.classifier())
    , m_hedging(m_pool, m_running)
    , m_pings(*this)
    , m_identityCheck(*this)
{
    connect(&m_hedging, &Hedging::due, this, &Transport::hedge);
    connect(&m_identityCheck, &IdentityCheck::followed, this, [this] {
        qCWarning(logTransport) << "switched to a new cluster:" << m_pool.clusterId();
        Q_EMIT clusterReplaced();
    });
}

Transport::~Transport()
{
    cancelAll();
}

void Transport::cancelAll()
{
    // Attempts go first, as their callbacks hold operations. A promise that is destroyed cancels
    // its future.
    qDeleteAll(findChildren<Attempt *>(Qt::FindDirectChildrenOnly));
    m_channels.closeAll();
    m_waiting.clear();
    m_running.clear();
    m_hedging.stop();
    m_pings.stop();
    m_identityCheck.stop();
    QCoreApplication::removePostedEvents(this, QEvent::MetaCall); // queued by later()
}

HttpRequest Transport::signOfLife(const QUrl &endpoint) const
{
    // A port that speaks gRPC may speak nothing else.
    const bool isGrpc = !m_identification.grpcMethod.isEmpty() && grpc().isSpokenBy(endpoint);
    return isGrpc ? m_identification : HttpRequest{.path = "/version", .withLogin = false};
}

/// Makes a future and the function that gives it its result. If the function is
/// destroyed before it is called, the future is canceled.
static Transport::Done finishing(QFuture<Result<HttpReply>> &future)
{
    auto promise = std::make_shared<QPromise<Result<HttpReply>>>();
    promise->start();
    future = promise->future();
    return [promise](Result<HttpReply> result) {
        promise->addResult(std::move(result));
        promise->finish();
    };
}

void Transport::meet(const QUrl &endpoint, quint64 clusterId)
{
    if (const auto objection = m_judge.objection(endpoint, clusterId)) {
        m_pool.failed(endpoint, *objection);
        Q_EMIT failedOver(endpoint, *objection);
        Q_EMIT strangerFound(endpoint, *objection);
    }
}

void Transport::endSpareSearch()
{
    m_isSearchingSpare = false;
    ++m_spareSearches;
    Q_EMIT spareSearchEnded();
}

void Transport::returnTo(const QUrl &namedHost)
{
    m_pool.succeeded(namedHost);
    m_pool.setSpare({});
    Q_EMIT namedHostReturned();
}

QFuture<Result<HttpReply>> Transport::send(const HttpRequest &request)
{
    QFuture<Result<HttpReply>> future;
    send(request, finishing(future));
    return future;
}

void Transport::setAuthorization(Api api, const QByteArray &value)
{
    m_hasEverHadToken |= api == Api::V3 && !value.isEmpty();
    m_channels.setAuthorization(api, value);
}

void Transport::withdrawToken()
{
    // Without any token, etcd would take the requests for those of the client certificate's user.
    m_channels.setAuthorization(Api::V3, "withdrawn");
    ++m_withdrawnTokens;
}

/// A 401 from etcd's v3 API is about the token instead.
bool Transport::refusesBasicAuthorization(const HttpRequest &request, int httpStatus,
                                          bool isFromEtcd) const
{
    return httpStatus == 401 && !m_channels.basicAuthorization().isEmpty()
           && (!isFromEtcd || (request.withLogin && request.api() == Api::V2));
}

QFuture<void> Transport::renewBasicAuthorization()
{
    return m_password.renewBasicAuthorization()
           | then(this, [this](const Result<QByteArray> &renewed) {
                 if (renewed)
                     m_channels.replaceBasicAuthorization(*renewed);
             });
}

void Transport::send(const HttpRequest &request, Done done)
{
    const QByteArray sent = m_channels.basicAuthorization();
    if (sent.isEmpty())
        return enqueue(request, std::move(done));
    enqueue(request, [=, this, done = std::move(done)](const Result<HttpReply> &result) {
        const int status = result ? result->status : result.error().httpStatus;
        if (!refusesBasicAuthorization(request, status, result.has_value()))
            return done(result);
        renewBasicAuthorization() | then(this, [=, this] {
            // An attempt that was given up before the refusal may have been carried out.
            const bool mayRepeat = !result || !result->uncertain || !request.isWrite();
            if (mayRepeat && m_channels.basicAuthorization() != sent)
                return enqueue(request, done);
            done(result);
        });
    });
}

void Transport::enqueue(const HttpRequest &request, Done done)
{
    auto operation = std::make_shared<Operation>();
    operation->request = request;
    operation->done = std::move(done);
    m_waiting.insert(firstBehind(*operation), operation);
    // From the event loop, so that a future never finishes inside the call that made it.
    QMetaObject::invokeMethod(this, &Transport::dispatch, Qt::QueuedConnection);
}

/// Where the operation is inserted into m_waiting: requests that have to end `within` a time, such
/// as heartbeats, go before all others.
std::deque<std::shared_ptr<Operation>>::iterator Transport::firstBehind(const Operation &operation)
{
    const bool isUrgent = operation.request.within > 0ms;
    return isUrgent ? std::ranges::find(m_waiting, 0ms,
                                        [](const auto &other) { return other->request.within; })
                    : m_waiting.end();
}

QFuture<Result<HttpReply>> Transport::ask(const QUrl &endpoint, const HttpRequest &request,
                                          std::optional<std::chrono::milliseconds> timeout)
{
    if (const auto objection = m_channels.objection(request))
        return later(Result<HttpReply>(*objection));
    QFuture<Result<HttpReply>> future;
    const Time started = BootClock::now();
    const auto limit = [=, this, retries = m_silences] {
        return timeout.value_or(timeouts().attempt(endpoint, started, retries));
    };
    const bool isAnonymous = !request.withLogin || !hasAuthorization(request.api());
    const auto take = [=, this, done = finishing(future)](Result<HttpReply> result) {
        if (result) {
            HttpReply reply = std::move(result).value();
            reply.anonymous = isAnonymous;
            reply.sent = started;
            result = std::move(reply);
        }
        measure(endpoint, request, started, result);
        m_channels.observe(endpoint, request, result);
        if (!timeout)
            probed(endpoint, started, result);
        done(std::move(result));
    };
    const auto send = [=, this](const HttpRequest &sent) { return m_channels.ask(endpoint, sent); };
    auto *attempt = new Attempt([=] { return send(request); }, endpoint, limit(), take, this);
    attempt->setLimit(limit);
    if (request.endsAtFirstLine)
        attempt->endAtFirstLine();
    if (request.large)
        beLarge(*attempt, endpoint, QDeadlineTimer(largeDeadline));
    else if (request.effect == Effect::Login)
        awaitLogin(*attempt, endpoint, QDeadlineTimer(timeouts().loginDeadline(endpoint)), send);
    return future;
}

/// One silent node is no reason to wait longer, but the silence of all may be the network's.
void Transport::probed(const QUrl &endpoint, Time started, const Result<HttpReply> &result)
{
    if (!result && result.error().code == Error::Code::Timeout) {
        if (started > m_lastResponse && started >= m_lastSilence) {
            m_silences = std::min(m_silences + 1, maxProbeRetries);
            m_lastSilence = BootClock::now();
        }
        m_channels.reconnect(endpoint, Channels::Scope::All, started);
        Q_EMIT responseOverdue(endpoint);
    } else if (result && result->status >= 500
               && m_judge.classifier().errorOf(*result).code == Error::Code::NoLeader) {
        reconnectProbes(endpoint, started);
    }
}

void Transport::reconnectProbes(const QUrl &endpoint, BootClock::time_point asked)
{
    m_channels.reconnect(endpoint, Channels::Scope::Probes, asked);
}

/// A refusal takes a round trip too, and is all that a gRPC-only port gives to HTTP/1.1. Once
/// an endpoint has worked, only responses count: a connection can break at any moment of a request.
void Transport::measure(const QUrl &endpoint, const HttpRequest &request, Time started,
                        const Result<HttpReply> &result)
{
    if (!result && result.error().code == Error::Code::Timeout)
        return;
    const Time now = BootClock::now();
    const bool isRoundTrip = result || !m_pool.hasBelonged(endpoint);
    if (isRoundTrip && !request.large && request.effect != Effect::Login)
        m_channels.route().timeouts().requestTook(endpoint, started, now);
    m_lastResponse = now;
    m_silences = 0;
    if (result && result->status < 500 && route().takeLostConnection(endpoint))
        Q_EMIT reconnected();
}

std::chrono::milliseconds Transport::timeout(const QUrl &endpoint) const
{
    return timeouts().attempt(endpoint, Time::min(), m_streamTimeouts.value(endpoint));
}

std::unique_ptr<Stream> Transport::stream(const QUrl &endpoint, const HttpRequest &request)
{
    Q_ASSERT(!request.isWrite());
    const Time started = BootClock::now();
    const auto send = [=, this] { return m_channels.stream(endpoint, request); };
    auto stream = std::make_unique<Stream>(
        send, endpoint, timeout(endpoint),
        [this, request](const HttpReply &reply) {
            return noteRefusal(request, m_judge.classifier().errorOf(reply));
        },
        [this, endpoint](quint64 clusterId) { return m_judge.objection(endpoint, clusterId); });
    stream->setLimit([this, endpoint] { return timeout(endpoint); });
    connect(stream.get(), &Stream::opened, this, [this, endpoint] {
        m_streamTimeouts.remove(endpoint);
        m_pool.succeeded(endpoint);
        if (route().takeLostConnection(endpoint))
            Q_EMIT reconnected();
    });
    connect(stream.get(), &Stream::ended, this, [=, this](const Error &error) {
        if (refusesBasicAuthorization(request, error.httpStatus,
                                      error.code != Error::Code::Protocol))
            renewBasicAuthorization();
        qCInfo(logTransport) << "stream from" << error.endpoint << "ended:" << error.detail;
        m_channels.gate().noteFailure(endpoint);
        route().noteLostConnection(endpoint);
        if (error.detail != ErrorDetail::v2IsOffInCluster)
            m_pool.failed(endpoint, error);
        if (error.code == Error::Code::Timeout)
            m_streamTimeouts[endpoint] = std::min(m_streamTimeouts[endpoint] + 1, maxProbeRetries);
        if (error.code == Error::Code::Timeout || error.code == Error::Code::NoLeader) {
            m_channels.grpc().retireStreams(endpoint, BootClock::now());
            m_channels.reconnect(endpoint, Channels::Scope::All, started);
        }
    });
    return stream;
}

/// The timeout of an attempt that began at `started`. The first one also starts the operation's
/// deadline, and each extends it to what is known about the network by then.
std::chrono::milliseconds Transport::timeoutOf(Operation &operation, const QUrl &endpoint,
                                               Time started) const
{
    const HttpRequest &request = operation.request;
    const bool hasToEnd = request.within > 0ms;
    const Time now = BootClock::now();
    if (!operation.deadline) {
        operation.began = now;
        operation.deadline = operation.lastRound = QDeadlineTimer(0);
    }
    const auto extend = [&](QDeadlineTimer &timer, std::chrono::milliseconds whole) {
        if (const auto rest = operation.began + whole - now; rest > 0ms)
            timer = std::max(timer, QDeadlineTimer(rest, Qt::PreciseTimer));
    };
    const auto usual = hasToEnd && !request.large ? request.within : timeouts().deadline(endpoint);
    extend(operation.lastRound, usual);
    extend(*operation.deadline, request.large ? largeDeadline
                                : request.effect == Effect::Login
                                    ? timeouts().loginDeadline(endpoint)
                                    : usual);

    const std::chrono::nanoseconds left( // negative once it has passed
        operation.deadline->deadlineNSecs()
        - QDeadlineTimer::current(Qt::PreciseTimer).deadlineNSecs());
    const auto untilDeadline =
        std::max(std::chrono::ceil<std::chrono::milliseconds>(now - started + left), 0ms);
    auto limit = timeouts().attempt(endpoint, started, int(operation.timedOut.count(endpoint)));
    if (hasToEnd) { // leaves time for a second attempt, if five round trips allow that
        const auto needed = timeouts().travel(endpoint, Time::max()) * 5 / 3;
        limit = std::min(limit, std::max(request.within / 2, needed));
    }
    return std::min(limit, untilDeadline);
}

} // namespace EtcdRegistry
