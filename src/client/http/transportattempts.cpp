// SPDX-License-Identifier: MIT
// The part of Transport that chooses nodes for waiting operations and starts their attempts.
#include "base/continuation.h"
#include "http/exchange.h"
#include "http/transport.h"

#include <QTimer>

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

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
    QList<QUrl> order = m_pool.order();
    if (lacksLeader()) { // the nodes that said so are backing off, but they do respond
        std::stable_partition(order.begin(), order.end(),
                              [this](const QUrl &node) { return !m_pool.isDoubted(node); });
    }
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

void Transport::start(const QUrl &endpoint, int tier, const std::shared_ptr<Operation> &operation)
{
    const HttpRequest &request = operation->request;
    const Time now = BootClock::now();
    const auto timeout = timeoutOf(*operation, endpoint, now);
    m_channels.take(endpoint, request, tier);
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
    if (!request.large || !request.hasFallback)
        return;

    // A node that loses its leader during a read keeps the read waiting, and refuses only new ones.
    const auto endIfLeaderless = [=, this](const Result<HttpReply> &reply) {
        const Run *run = operation->runOn(endpoint);
        if (!reply || reply->status < 500 || run == operation->running.end() || run->started != now
            || run->attempt->isComing())
            return;
        if (const Error error = m_judge.classifier().errorOf(*reply);
            error.code == Error::Code::NoLeader) {
            delete run->attempt;
            finished(endpoint, operation, error);
        }
    };
    const auto limit = this->timeout(endpoint);
    auto *timer = new QTimer(attempt);
    connect(timer, &QTimer::timeout, attempt, [=, this] {
        HttpRequest check = m_leaderCheck;
        check.withLogin = true; // etcd would count a refusal as a failed call
        if (!attempt->isComing())
            ask(endpoint, check, limit) | then(this, endIfLeaderless);
    });
    timer->start(limit / 2);
}

void Transport::beLarge(Attempt &attempt, const QUrl &endpoint, QDeadlineTimer deadline, bool page)
{
    const QDeadlineTimer begun =
        page ? QDeadlineTimer(3 * timeout(endpoint)) : QDeadlineTimer(QDeadlineTimer::Forever);
    attempt.beLarge(deadline, begun, [=, this, &attempt, withdrawn = m_withdrawnTokens](auto tell) {
        if (!attempt.isComing()) {
            if (withdrawn != m_withdrawnTokens)
                return tell(false);
            Q_EMIT responseOverdue(endpoint);
        }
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

} // namespace EtcdRegistry
