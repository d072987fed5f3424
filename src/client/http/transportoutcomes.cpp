// SPDX-License-Identifier: MIT
// The part of Transport that decides, when an attempt ends, to answer, retry or give up.
#include "base/errordetails.h"
#include "base/keyvalues.h"
#include "base/log.h"
#include "http/grpc.h"
#include "http/transport.h"

#include <QCoreApplication>
#include <QRandomGenerator>

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

/// With etcd's defaults, a member repeats a failed election within 2 s.
constexpr auto maxElectionTime = 2500ms;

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

/// Sends the request again, if there is time, without counting a failure of the node.
void Transport::resend(const QUrl &endpoint, const std::shared_ptr<Operation> &operation)
{
    operation->tried.removeOne(endpoint);
    operation->uncertain = true;
    if (!operation->running.empty())
        return;
    m_running.remove(operation);
    if (operation->deadline->hasExpired()) {
        operation->failures.addCutShort(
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
    m_channels.release(endpoint, operation->request, run.tier);
    operation->running.erase(found);
    measure(endpoint, operation->request, run.started, result);
    m_channels.observe(endpoint, operation->request, result);
    if (!result)
        return failed(run, operation, result.error());
    if (needsGrpc(endpoint, *operation, *result))
        return resend(endpoint, operation);
    const auto objection = m_judge.objection(operation->request, *result);
    if (!objection)
        return answered(run, operation, std::move(result).value());
    if (objection->isDoubt)
        operation->doubtful = *result;
    const Error error = noteRefusal(operation->request, objection->error);
    if (error.detail != ErrorDetail::v2IsOffInCluster)
        return failed(run, operation, error);
    operation->failures.add(error);
    if (!operation->running.empty())
        return;
    m_running.remove(operation);
    dispatch();
    giveUp(*operation);
}

/// Returns the error, with another detail if it means that v2 was turned off.
Error Transport::noteRefusal(const HttpRequest &request, Error error)
{
    if (error.code != Error::Code::NotServed || !request.path.startsWith("/v2/")
        || m_v2State == V2State::NotChosen)
        return error;
    const bool isKnown = m_v2State == V2State::TurnedOff;
    error.detail = isKnown ? ErrorDetail::v2IsOffInCluster : ErrorDetail::v2IsOffOnNode;
    if (!isKnown)
        Q_EMIT v2Refused();
    return error;
}

/// Whether to send the request again, once, because the gateway is missing or has refused the
/// client's certificate, and gRPC may have failed only by accident.
bool Transport::needsGrpc(const QUrl &endpoint, Operation &operation, const HttpReply &reply)
{
    if (reply.grpcStatus || operation.request.grpcMethod.isEmpty())
        return false;
    const auto fails = [&](int status, Error::Code code) {
        return reply.status == status && m_judge.classifier().errorOf(reply).code == code;
    };
    const bool mayHelp = fails(400, Error::Code::Tls)
                         || (fails(404, Error::Code::NotServed) && grpc().isTried(endpoint));
    return mayHelp && !std::exchange(operation.hasRetriedGrpc, true) && grpc().tryAgain(endpoint);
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
        m_channels.release(other.endpoint, operation->request, other.tier);
        delete other.attempt;
    }
    m_running.remove(operation);
    if (isShort && operation->request.effect != Effect::Read)
        m_hedging.overtake(run.started, age);
    m_pings.ping();
    m_lastAnswered = run.endpoint;
    if (operation->request.hasFallback)
        m_lastNoLeader.reset();
    const QHash<QUrl, Error> defectors = std::exchange(m_defectors, {});
    for (const auto &[defector, error] : keyValues(defectors)) {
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
    if (wasCutShort)
        operation->failures.addCutShort(error);
    else
        operation->failures.add(error);
    operation->uncertain = true;
    // An endpoint that has worked gets a second chance: a balancer may have dropped one connection.
    // So does one that may serve only gRPC, if the dropped connection was the one that tried it.
    const bool mayRecover =
        operation->rounds == 0 && error.code == Error::Code::Unreachable
        && (m_pool.hasBelonged(endpoint)
            || (!operation->request.grpcMethod.isEmpty() && grpc().mayLackGateway(endpoint)));
    operation->reached |= awaitsSpare(*operation, error) || mayRecover || mayChange(error, m_pool);
    Q_EMIT failedOver(endpoint, error);
    if (error.code == Error::Code::Timeout)
        Q_EMIT responseOverdue(endpoint);
    if (error.code == Error::Code::OtherCluster && m_pool.hasBelonged(endpoint))
        m_defectors.insert(endpoint, error);
    else if (error.code == Error::Code::OtherCluster)
        Q_EMIT strangerFound(endpoint, error);
    if (error.code == Error::Code::NoLeader && operation->request.hasFallback)
        noteNoLeader(*operation);
    if (!operation->running.empty()) {
        startAnother(operation);
        dispatch();
        return;
    }

    m_running.remove(operation);
    const QList<QUrl> order = m_pool.order();
    const bool roundOver = std::ranges::all_of(
        order, [&](const QUrl &candidate) { return operation->tried.contains(candidate); });
    if (roundOver && m_pool.isReplaced() && !m_isSearchingSpare) // a spare may still be ours
        m_identityCheck.check();
    const auto pause = roundOver ? restBetweenRounds() : 0ms;
    const QDeadlineTimer &deadline = roundOver ? operation->lastRound : *operation->deadline;
    if ((roundOver && (!operation->reached || isQuorumLost(*operation)))
        || deadline.remainingTimeAsDuration() <= pause) {
        dispatch();
        return giveUp(*operation);
    }
    if (roundOver) {
        ++operation->rounds;
        operation->tried.clear();
        operation->reached = false;
        operation->rest = QDeadlineTimer(pause, Qt::PreciseTimer);
        const auto wake = [this, weak = std::weak_ptr(operation), rest = operation->rest] {
            // A timer can fire early on Windows, and nothing else may dispatch the operation.
            if (const auto resting = weak.lock(); resting && resting->rest == rest)
                resting->rest = QDeadlineTimer(0);
            dispatch();
        };
        QTimer::singleShot(pause, Qt::PreciseTimer, this, wake);
    }
    m_waiting.push_front(operation);
    dispatch();
}

bool Transport::awaitsSpare(Operation &operation, const Error &error)
{
    // Every member would send a response that is too large.
    const bool isOversized =
        error.code == Error::Code::Protocol && error.etcdCode == Grpc::resourceExhausted;
    if (!m_pool.hasWorkingNode() && !isOversized)
        requestSpare();
    if (m_isSearchingSpare && !operation.spareSearch)
        operation.spareSearch = m_spareSearches;
    return m_isSearchingSpare && operation.spareSearch == m_spareSearches;
}

bool Transport::lacksLeader() const
{
    return m_lastNoLeader && BootClock::now() - *m_lastNoLeader < maxElectionTime;
}

/// The round goes on to all nodes that respond, because this one may be cut off from a working
/// majority. It skips the silent ones, which cost a timeout each; pings find out when they return.
void Transport::noteNoLeader(Operation &operation)
{
    const Time now = BootClock::now();
    if (!lacksLeader())
        m_firstNoLeader = now;
    m_lastNoLeader = now;
    for (const QUrl &node : m_pool.order()) {
        if (m_pool.isDoubted(node) && !operation.tried.contains(node)) {
            operation.tried.append(node);
            operation.failures.add({.code = Error::Code::Unreachable, .endpoint = node.toString()});
        }
    }
}

/// Whether the operation found no leader, and there has been none for longer than an election
/// takes.
bool Transport::isQuorumLost(const Operation &operation) const
{
    return operation.request.hasFallback && lacksLeader()
           && *m_lastNoLeader - m_firstNoLeader >= maxElectionTime
           && operation.failures.summary({}, {}).code == Error::Code::NoLeader;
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
