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
    , m_timeout(connection.timeout)
    , m_deadline(connection.deadline)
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
    const auto send = [=, this] { return m_channels.ask(endpoint, request); };
    auto *attempt =
        new Attempt(send, endpoint, timeout.value_or(m_timeout), finishing(future), this);
    if (request.large)
        beLarge(*attempt, endpoint, QDeadlineTimer(largeDeadline));
    return future;
}

std::unique_ptr<Stream> Transport::stream(const QUrl &endpoint, const HttpRequest &request)
{
    Q_ASSERT(!request.isWrite());
    const auto send = [=, this] { return m_channels.stream(endpoint, request); };
    auto stream = std::make_unique<Stream>(
        send, endpoint, m_timeout, m_judge.classifier().errorOf,
        [this, endpoint](quint64 clusterId) { return m_judge.objection(endpoint, clusterId); });
    connect(stream.get(), &Stream::opened, this, [this, endpoint] { m_pool.succeeded(endpoint); });
    connect(stream.get(), &Stream::ended, this, [this, endpoint](const Error &error) {
        qCInfo(logTransport) << "stream from" << error.endpoint << "ended:" << error.detail;
        m_pool.failed(endpoint, error);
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
/// the index of the network that has it. The first network's connections to all healthy nodes are
/// used before the second network's, and those of all networks before any to a node that is not
/// healthy.
std::optional<std::pair<QUrl, int>> Transport::freeNode(const Operation &operation) const
{
    const QList<QUrl> order = m_pool.order();
    const auto firstOthers = std::ranges::find_if_not(
        order, [this](const QUrl &endpoint) { return m_pool.isHealthy(endpoint); });
    for (const auto &[first, last] :
         {std::pair(order.begin(), firstOthers), std::pair(firstOthers, order.end())}) {
        for (int network = 0; network < Channels::networks; ++network) {
            for (auto endpoint = first; endpoint != last; ++endpoint) {
                if (!operation.tried.contains(*endpoint)
                    && m_channels.isFree(*endpoint, operation.request, network))
                    return std::pair(*endpoint, network);
            }
        }
    }
    return {};
}

/// The timeout of an attempt that starts now. The first one also starts the operation's deadline.
std::chrono::milliseconds Transport::timeoutOf(Operation &operation) const
{
    const HttpRequest &request = operation.request;
    const bool hasToEnd = request.within > 0ms;
    if (!operation.deadline) {
        operation.began = EndpointPool::Clock::now();
        operation.deadline = QDeadlineTimer(request.large ? largeDeadline
                                            : hasToEnd    ? request.within
                                                          : m_deadline,
                                            Qt::PreciseTimer);
        operation.lastRound =
            request.large ? QDeadlineTimer(m_deadline, Qt::PreciseTimer) : *operation.deadline;
    }
    const auto left =
        std::chrono::ceil<std::chrono::milliseconds>(operation.deadline->remainingTimeAsDuration());
    return std::min({m_timeout, left, hasToEnd ? request.within / 2 : m_timeout});
}

/// Sends the request through the pipeline to the best node; false if there is no room in it.
bool Transport::startInPipeline(const std::shared_ptr<Operation> &operation)
{
    const QUrl endpoint = m_pool.first();
    if (endpoint.isEmpty() || m_channels.objection(operation->request))
        return false;
    Pipeline &pipeline = m_channels.pipeline(endpoint);
    if (!pipeline.makeRoom())
        return false;
    const auto timeout = timeoutOf(*operation);
    const HttpRequest &request = operation->request;
    pipeline.send(request,
                  request.withLogin ? m_channels.authorization(request.api()) : QByteArray(),
                  timeout, [this, endpoint, operation](std::optional<HttpReply> reply) {
                      if (operation->running.empty()) // another node was quicker
                          return;
                      if (reply)
                          finished(endpoint, operation, *std::move(reply));
                      else
                          handedBack(endpoint, operation);
                  });
    m_running.push_back(operation);
    started(operation, {.endpoint = endpoint}, timeout);
    return true;
}

void Transport::start(const QUrl &endpoint, int network,
                      const std::shared_ptr<Operation> &operation)
{
    const HttpRequest &request = operation->request;
    const auto timeout = timeoutOf(*operation);
    m_channels.take(endpoint, network);
    const bool isAsked = request.onlyHere && !m_identification.path.isEmpty()
                         && m_pool.clusterId() != 0 && !m_pool.isProven(endpoint);
    Attempt *attempt = isAsked ? newAttempt(endpoint, network, m_identification, timeout,
                                            [=, this](Result<HttpReply> result) {
                                                identified(endpoint, operation, std::move(result));
                                            })
                               : newAttempt(endpoint, network, request, timeout,
                                            [=, this](Result<HttpReply> result) {
                                                finished(endpoint, operation, std::move(result));
                                            });
    if (request.large)
        beLarge(*attempt, endpoint, *operation->deadline, request.page);
    started(operation, {endpoint, attempt, network}, timeout);
}

void Transport::beLarge(Attempt &attempt, const QUrl &endpoint, QDeadlineTimer deadline, bool page)
{
    const QDeadlineTimer begun =
        page ? QDeadlineTimer(3 * m_timeout) : QDeadlineTimer(QDeadlineTimer::Forever);
    attempt.beLarge(deadline, begun, [this, endpoint](auto tell) {
        ask(endpoint, signOfLife(endpoint))
            | then(this, [tell](const Result<HttpReply> &alive) { tell(bool(alive)); });
    });
}

Attempt *Transport::newAttempt(const QUrl &endpoint, int network, const HttpRequest &request,
                               std::chrono::milliseconds timeout, Done done)
{
    const auto send = [=, this] { return m_channels.send(endpoint, request, network); };
    return new Attempt(send, endpoint, timeout, std::move(done), this);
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
    run.attempt = newAttempt(
        endpoint, run.network, operation->request, timeoutOf(*operation),
        [=, this](Result<HttpReply> answer) { finished(endpoint, operation, std::move(answer)); });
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
    if (!result)
        return failed(endpoint, operation, result.error());
    if (const auto objection = m_judge.objection(operation->request, *result)) {
        if (objection->isDoubt)
            operation->doubtful = *result;
        return failed(endpoint, operation, objection->error);
    }
    answered(run, operation, std::move(result).value());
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
    reply.sent = reply.received - age;
    reply.uncertain |= operation->uncertain;
    reply.anonymous = !operation->request.withLogin || !hasAuthorization(operation->request.api());
    reply.requestSize = operation->request.body.size();
    reply.nameSpace = m_nameSpace;
    dispatch();
    operation->done(std::move(reply));
}

/// Another node is asked, or all of them again after a rest, until the operation's time is over.
void Transport::failed(const QUrl &endpoint, const std::shared_ptr<Operation> &operation,
                       const Error &error)
{
    qCInfo(logTransport) << operation->request.method << operation->request.path << "on"
                         << error.endpoint << "failed:" << error.detail;
    m_pool.failed(endpoint, error);
    m_pings.ping();
    operation->failures.add(error);
    operation->uncertain = true;
    operation->reached |= mayChange(error, m_pool);
    Q_EMIT failedOver(endpoint, error);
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
        m_channels.release(run.endpoint, run.network);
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
            operation.failures.summary(EndpointPool::Clock::now() - operation.began, m_timeout));
}

} // namespace EtcdRegistry
