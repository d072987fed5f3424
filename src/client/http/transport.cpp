// SPDX-License-Identifier: MIT
#include "http/transport.h"

#include "base/continuation.h"
#include "base/log.h"
#include "http/exchange.h"
#include "http/stream.h"

#include <QCoreApplication>
#include <QRandomGenerator>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto largeDeadline = 60s;
constexpr int maxProbeRetries = 3; ///< that lengthen the timeout of ask() and stream()

/// A random pause between two rounds, so that requests that failed together come again apart.
static std::chrono::milliseconds restBetweenRounds()
{
    return std::chrono::milliseconds(QRandomGenerator::global()->bounded(100, 200));
}

/// Whether a further round over the nodes may end better: not after an error that means that no
/// node is there, or that the node would answer the same again.
static bool mayChange(const Error &error, const EndpointPool &pool)
{
    switch (error.code) {
    case Error::Code::Unreachable:
    case Error::Code::Tls:
    case Error::Code::Protocol: // such as an answer that is too long
    case Error::Code::NotServed:
        return false;
    case Error::Code::OtherCluster:
    case Error::Code::Unidentified:
        return pool.isReplaced();
    default:
        return true;
    }
}

Transport::Transport(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , m_pool(connection.endpoints)
    , m_nameSpace(connection.nameSpace)
    , m_judge(m_pool)
    , m_channels(connection)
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
    return isGrpc ? m_identification : HttpRequest{.path = "/version"};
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

QFuture<Result<HttpReply>> Transport::send(const HttpRequest &request)
{
    QFuture<Result<HttpReply>> future;
    send(request, finishing(future));
    return future;
}

void Transport::send(const HttpRequest &request, Done done)
{
    auto operation = std::make_shared<Operation>();
    operation->request = request;
    operation->done = std::move(done);
    if (request.frequent && startInPipeline(operation))
        return;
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
            result = std::move(reply);
        }
        measure(endpoint, request, started, result);
        if (!timeout)
            probed(endpoint, started, result);
        done(std::move(result));
    };
    const auto send = [=, this](const HttpRequest &sent) { return m_channels.ask(endpoint, sent); };
    auto *attempt = new Attempt([=] { return send(request); }, endpoint, limit(), take, this);
    attempt->setLimit(limit);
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
    } else if (result && result->status >= 500
               && m_judge.classifier().errorOf(*result).code == Error::Code::NoLeader) {
        reconnectProbes(endpoint, started);
    }
}

void Transport::reconnectProbes(const QUrl &endpoint, BootClock::time_point asked)
{
    m_channels.reconnect(endpoint, Channels::Scope::Probes, asked);
}

/// A refusal takes a round trip too, and is all that a gRPC-only port gives to HTTP/1.1.
void Transport::measure(const QUrl &endpoint, const HttpRequest &request, Time started,
                        const Result<HttpReply> &result)
{
    if (!result && result.error().code == Error::Code::Timeout)
        return;
    const Time now = BootClock::now();
    if (!request.large && request.effect != Effect::Login)
        m_channels.route().timeouts().requestTook(endpoint, started, now);
    m_lastResponse = now;
    m_silences = 0;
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
        send, endpoint, timeout(endpoint), m_judge.classifier().errorOf,
        [this, endpoint](quint64 clusterId) { return m_judge.objection(endpoint, clusterId); });
    stream->setLimit([this, endpoint] { return timeout(endpoint); });
    connect(stream.get(), &Stream::opened, this, [this, endpoint] {
        m_streamTimeouts.remove(endpoint);
        m_pool.succeeded(endpoint);
    });
    connect(stream.get(), &Stream::ended, this, [this, endpoint, started](const Error &error) {
        qCInfo(logTransport) << "stream from" << error.endpoint << "ended:" << error.detail;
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

void Transport::dispatch()
{
    // All operations prefer the same nodes: where a few find no free one, neither would the rest.
    constexpr int skipsAtMost = 16;
    int skipped = 0;
    QList<std::shared_ptr<Operation>> hopeless;
    for (auto next = m_waiting.begin(); next != m_waiting.end() && skipped < skipsAtMost;) {
        const std::shared_ptr<Operation> operation = *next;
        if (!operation->rest.hasExpired()) {
            ++next;
            continue;
        }
        const QList<QUrl> order = m_pool.order();
        const bool anyLeft = std::ranges::any_of(
            order, [&](const QUrl &candidate) { return !operation->tried.contains(candidate); });
        if (!anyLeft || m_channels.objection(operation->request)) {
            next = m_waiting.erase(next);
            hopeless.append(operation);
        } else if (const auto node = freeNode(*operation)) {
            next = m_waiting.erase(next);
            m_running.push_back(operation);
            start(node->first, node->second, operation);
        } else {
            ++next;
            ++skipped;
        }
    }
    // Last, as the callbacks of these operations may call send().
    for (const auto &operation : hopeless)
        giveUp(*operation);
}

/// The best node that the operation has not asked in this round and that has a free connection, and
/// the tier that has it. The first tier of all healthy nodes is used before the second, and all
/// their tiers before any node that is not healthy.
std::optional<std::pair<QUrl, int>> Transport::freeNode(const Operation &operation) const
{
    const QList<QUrl> order = m_pool.order();
    const auto firstOthers = std::ranges::find_if_not(
        order, [this](const QUrl &endpoint) { return m_pool.isHealthy(endpoint); });
    for (const auto &[first, last] :
         {std::pair(order.begin(), firstOthers), std::pair(firstOthers, order.end())}) {
        for (int tier = 0; tier < Channels::tiers; ++tier) {
            for (auto endpoint = first; endpoint != last; ++endpoint) {
                if (!operation.tried.contains(*endpoint)
                    && m_channels.isFree(*endpoint, operation.request, tier))
                    return std::pair(*endpoint, tier);
            }
        }
    }
    return {};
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

/// Sends the request through the pipeline to the best node; false if there is no room in it.
bool Transport::startInPipeline(const std::shared_ptr<Operation> &operation)
{
    const QUrl endpoint = m_pool.first();
    if (endpoint.isEmpty() || m_channels.objection(operation->request))
        return false;
    if (!m_channels.makeRoomInPipeline(endpoint))
        return false;
    const auto timeout = timeoutOf(*operation, endpoint, BootClock::now());
    const auto take = [this, endpoint, operation, timeout](std::optional<HttpReply> reply) {
        if (operation->running.empty()) // another node was quicker
            return;
        if (reply)
            return finished(endpoint, operation, *std::move(reply));
        if (const Run &run = *operation->runOn(endpoint); run.age() >= timeout)
            m_channels.reconnect(endpoint, Channels::Scope::All, run.started);
        handedBack(endpoint, operation);
    };
    m_channels.sendInPipeline(endpoint, operation->request, timeout, take);
    m_running.push_back(operation);
    started(operation, {.endpoint = endpoint}, timeout);
    return true;
}

void Transport::start(const QUrl &endpoint, int tier, const std::shared_ptr<Operation> &operation)
{
    const HttpRequest &request = operation->request;
    const Time now = BootClock::now();
    const auto timeout = timeoutOf(*operation, endpoint, now);
    m_channels.take(endpoint, tier);
    const bool isAsked = request.onlyHere && !m_identification.path.isEmpty()
                         && m_pool.clusterId() != 0 && !m_pool.isProven(endpoint);
    Attempt *attempt =
        isAsked ? newAttempt(endpoint, m_identification, operation,
                             [=, this](Result<HttpReply> result) {
                                 identified(endpoint, operation, std::move(result));
                             })
                : newAttempt(endpoint, request, operation, [=, this](Result<HttpReply> result) {
                      finished(endpoint, operation, std::move(result));
                  });
    if (request.large)
        beLarge(*attempt, endpoint, *operation->deadline, request.page);
    started(operation, {endpoint, attempt, tier, now}, timeout);
}

void Transport::beLarge(Attempt &attempt, const QUrl &endpoint, QDeadlineTimer deadline, bool page)
{
    const QDeadlineTimer begun =
        page ? QDeadlineTimer(3 * timeout(endpoint)) : QDeadlineTimer(QDeadlineTimer::Forever);
    attempt.beLarge(deadline, begun, [this, endpoint](auto tell) {
        ask(endpoint, signOfLife(endpoint))
            | then(this, [tell](const Result<HttpReply> &alive) { tell(bool(alive)); });
    });
}

/// etcd hashes the password for each login, so repeating a slow one only adds to its load. The
/// check shares the login's connection if it can: behind a balancer, another proves nothing.
void Transport::awaitLogin(
    Attempt &attempt, const QUrl &endpoint, QDeadlineTimer deadline,
    const std::function<std::unique_ptr<Exchange>(const HttpRequest &)> &send)
{
    if (timeouts().isTimeoutFixed())
        return;
    const Time started = BootClock::now();
    const auto limit = [=, this] {
        // With other nodes to try, a hung one costs no more than the usual timeout.
        const auto usual = timeouts().attempt(endpoint, started);
        return m_pool.order().size() > 1 ? std::max(usual / 2, timeouts().travel(endpoint, started))
                                         : usual * 3 / 2;
    };
    attempt.waitWhileAlive(deadline, [=, this](const std::function<void(bool)> &tell) {
        const auto take = [tell](const Result<HttpReply> &reply) {
            tell(reply && reply->status < 500);
        };
        auto *check =
            new Attempt([=, this] { return send(m_leaderCheck); }, endpoint, limit(), take, this);
        check->setLimit(limit);
    });
}

Attempt *Transport::newAttempt(const QUrl &endpoint, const HttpRequest &request,
                               const std::shared_ptr<Operation> &operation, Done done)
{
    const auto limit = [=, this, started = BootClock::now()] {
        return timeoutOf(*operation, endpoint, started);
    };
    const auto send = [=, this](const HttpRequest &sent) {
        return m_channels.send(endpoint, sent);
    };
    auto *attempt =
        new Attempt([=] { return send(request); }, endpoint, limit(), std::move(done), this);
    attempt->setLimit(limit);
    if (request.effect == Effect::Login)
        awaitLogin(*attempt, endpoint, *operation->deadline, send);
    return attempt;
}

/// Sends the request itself if the node has shown that it belongs to this cluster.
void Transport::identified(const QUrl &endpoint, const std::shared_ptr<Operation> &operation,
                           Result<HttpReply> result)
{
    if (result) {
        if (const auto objection = m_judge.identify(m_identification, *result)) {
            // If no other node responds, the caller gets this refusal and can renew its token.
            const Error::Code code = m_judge.classifier().errorOf(*result).code;
            if (code == Error::Code::LoginRequired || code == Error::Code::LoginRefused)
                operation->doubtful = *result;
            result = *objection;
        }
    }
    if (!result)
        return finished(endpoint, operation, std::move(result));
    Run &run = *operation->runOn(endpoint);
    run.attempt =
        newAttempt(endpoint, operation->request, operation, [=, this](Result<HttpReply> answer) {
            finished(endpoint, operation, std::move(answer));
        });
}

void Transport::started(const std::shared_ptr<Operation> &operation, const Run &run,
                        std::chrono::milliseconds timeout)
{
    operation->tried.append(run.endpoint);
    operation->running.push_back(run);
    m_hedging.started(*operation, timeout);
}

void Transport::hedge(const std::shared_ptr<Operation> &operation)
{
    const Run &last = operation->running.back();
    if (!operation->request.large) {
        // A write may have been lost with a leader: a node that failed then may answer it now.
        if (operation->request.effect != Effect::Read) {
            operation->tried.removeIf([&](const QUrl &endpoint) {
                return operation->runOn(endpoint) == operation->running.end();
            });
        }
        startAnother(operation);
    } else if (!last.attempt->isComing()) { // is the node at work, or dead?
        ask(last.endpoint, signOfLife(last.endpoint), m_pool.patience(last.endpoint))
            | then(this, [this, operation](const Result<HttpReply> &alive) {
                  if (!alive && !operation->running.empty()
                      && !operation->running.back().attempt->isComing())
                      startAnother(operation);
              });
    }
}

void Transport::startAnother(const std::shared_ptr<Operation> &operation)
{
    if (operation->running.size() >= attemptsAtOnce || operation->deadline->hasExpired())
        return;
    if (const auto node = freeNode(*operation))
        start(node->first, node->second, operation);
}

/// The pipeline has handed the request back: it is sent again, if there is time.
void Transport::handedBack(const QUrl &endpoint, const std::shared_ptr<Operation> &operation)
{
    operation->running.erase(operation->runOn(endpoint));
    operation->tried.removeOne(endpoint);
    operation->uncertain = true;
    if (!operation->running.empty())
        return;
    m_running.remove(operation);
    if (operation->deadline->hasExpired()) {
        operation->failures.add(
            {.code = Error::Code::Timeout,
             .endpoint = endpoint.toString(),
             .detail = QCoreApplication::translate("Transport", "no response in time")});
        dispatch();
        return giveUp(*operation);
    }
    m_waiting.push_front(operation);
    dispatch();
}

void Transport::finished(const QUrl &endpoint, const std::shared_ptr<Operation> &operation,
                         Result<HttpReply> result)
{
    const auto found = operation->runOn(endpoint);
    const Run run = *found;
    release(run);
    operation->running.erase(found);
    measure(endpoint, operation->request, run.started, result);
    if (!result)
        return failed(run, operation, result.error());
    if (needsGrpc(endpoint, *operation, *result)) {
        operation->running.push_back(run);
        return handedBack(endpoint, operation);
    }
    if (const auto objection = m_judge.objection(operation->request, *result)) {
        if (objection->isDoubt)
            operation->doubtful = *result;
        return failed(run, operation, objection->error);
    }
    answered(run, operation, std::move(result).value());
}

/// Whether to send the request again, once, because the gateway has refused the client's
/// certificate, and gRPC may have failed only by accident.
bool Transport::needsGrpc(const QUrl &endpoint, Operation &operation, const HttpReply &reply)
{
    return reply.status == 400 && !reply.grpcStatus && !operation.request.grpcMethod.isEmpty()
           && m_judge.classifier().errorOf(reply).code == Error::Code::Tls
           && !std::exchange(operation.hasRetriedGrpc, true) && grpc().tryAgain(endpoint);
}

/// The answer counts: other nodes that were asked as well are let go.
void Transport::answered(const Run &run, const std::shared_ptr<Operation> &operation,
                         HttpReply reply)
{
    const auto age = run.age();
    const bool isShort = !operation->request.large;
    const bool isShortRead = isShort && operation->request.effect == Effect::Read;
    m_pool.succeeded(run.endpoint, isShortRead ? std::optional(age) : std::nullopt);
    while (!operation->running.empty()) {
        const Run other = operation->running.back();
        operation->running.pop_back();
        operation->uncertain = true;
        if (other.started < run.started)
            m_pool.overtaken(other.endpoint,
                             isShortRead ? std::optional(other.age()) : std::nullopt);
        release(other);
        delete other.attempt;
    }
    m_running.remove(operation);
    if (isShort && operation->request.effect != Effect::Read)
        m_hedging.overtake(run.started, age);
    m_pings.ping();
    m_lastAnswered = run.endpoint;
    const QHash<QUrl, Error> defectors = std::exchange(m_defectors, {});
    for (const auto &[defector, error] : defectors.asKeyValueRange()) {
        if (m_pool.isForeign(defector))
            Q_EMIT strangerFound(defector, error);
    }
    reply.sent = reply.received - age;
    reply.uncertain |= operation->uncertain;
    reply.anonymous = !operation->request.withLogin || !hasAuthorization(operation->request.api());
    reply.requestSize = operation->request.body.size();
    reply.nameSpace = m_nameSpace;
    dispatch();
    operation->done(std::move(reply));
}

/// Another node is asked, or all of them again after a rest, until the operation's time is over.
void Transport::failed(const Run &run, const std::shared_ptr<Operation> &operation,
                       const Error &error)
{
    const QUrl &endpoint = run.endpoint;
    qCInfo(logTransport) << operation->request.method << operation->request.path << "on"
                         << error.endpoint << "failed:" << error.detail;
    m_pool.failed(endpoint, error);
    constexpr int tooManyRequests = 429;
    // A connection that the deadline has cut short may be just about ready for the next request.
    const bool wasCutShort = error.code == Error::Code::Timeout
                             && operation->deadline->remainingTimeAsDuration() < 10ms
                             && run.age() < timeouts().attempt(endpoint, run.started);
    if (error.httpStatus != tooManyRequests && !wasCutShort)
        m_channels.reconnect(endpoint, Channels::Scope::All, run.started);
    if (error.code == Error::Code::Timeout)
        operation->timedOut.append(endpoint);
    m_pings.ping();
    operation->failures.add(error);
    operation->uncertain = true;
    // An endpoint that has worked gets a second chance: a balancer may have dropped one connection.
    const bool mayRecover = operation->rounds == 0 && error.code == Error::Code::Unreachable
                            && m_pool.hasBelonged(endpoint);
    operation->reached |= mayRecover || mayChange(error, m_pool);
    Q_EMIT failedOver(endpoint, error);
    if (error.code == Error::Code::OtherCluster && m_pool.hasBelonged(endpoint))
        m_defectors.insert(endpoint, error);
    else if (error.code == Error::Code::OtherCluster)
        Q_EMIT strangerFound(endpoint, error);
    if (!operation->running.empty()) {
        startAnother(operation);
        dispatch();
        return;
    }

    m_running.remove(operation);
    const QList<QUrl> order = m_pool.order();
    const bool roundOver = std::ranges::all_of(
        order, [&](const QUrl &candidate) { return operation->tried.contains(candidate); });
    if (roundOver && m_pool.isReplaced())
        m_identityCheck.check();
    const auto pause = roundOver ? restBetweenRounds() : 0ms;
    const QDeadlineTimer &deadline = roundOver ? operation->lastRound : *operation->deadline;
    if ((roundOver && !operation->reached) || deadline.remainingTimeAsDuration() <= pause) {
        dispatch();
        return giveUp(*operation);
    }
    if (roundOver) {
        ++operation->rounds;
        operation->tried.clear();
        operation->reached = false;
        operation->rest = QDeadlineTimer(pause, Qt::PreciseTimer);
        QTimer::singleShot(pause, Qt::PreciseTimer, this, &Transport::dispatch);
    }
    m_waiting.push_front(operation);
    dispatch();
}

/// Counts the run's connection as free again.
void Transport::release(const Run &run)
{
    if (run.attempt)
        m_channels.release(run.endpoint, run.tier);
}

/// Ends an operation for which no node gave an answer that counts.
void Transport::giveUp(const Operation &operation)
{
    if (const auto objection = m_channels.objection(operation.request))
        operation.done(*objection);
    else if (operation.doubtful)
        operation.done(*operation.doubtful);
    else
        operation.done(
            operation.failures.summary(EndpointPool::Clock::now() - operation.began,
                                       timeouts().attempt(m_pool.first(), operation.began)));
}

} // namespace EtcdRegistry
