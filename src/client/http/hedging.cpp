// SPDX-License-Identifier: MIT
#include "http/hedging.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

using Clock = EndpointPool::Clock;

Hedging::Hedging(const EndpointPool &pool, const std::list<std::shared_ptr<Operation>> &running)
    : m_pool(pool)
    , m_running(running)
{
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &Hedging::wake);
}

void Hedging::started(Operation &operation, std::chrono::milliseconds timeout)
{
    const HttpRequest &request = operation.request;
    const Run &run = operation.running.back();
    const auto patience = m_pool.patience(run.endpoint);
    operation.lastStarted = run.started;
    operation.hedgeAt = Clock::time_point::max();
    if (request.effect == Effect::Read || request.large)
        operation.hedgeAt = run.started + patience;
    else if (request.within > 0ms)
        operation.hedgeAt = run.started + std::max(patience, timeout / 3);
    else
        return;
    wakeAt(operation.hedgeAt);
}

void Hedging::overtake(Clock::time_point started, std::chrono::milliseconds took)
{
    for (const auto &operation : m_running) {
        if (operation->request.large || operation->request.effect != Effect::Write
            || operation->lastStarted >= started)
            continue;
        operation->hedgeAt =
            std::min(operation->hedgeAt, operation->lastStarted + EndpointPool::patience(took));
        wakeAt(operation->hedgeAt);
    }
}

/// Makes the timer fire then, unless it is set to fire earlier.
void Hedging::wakeAt(Clock::time_point when)
{
    if (m_timer.isActive() && m_wakeAt <= when)
        return;
    m_wakeAt = when;
    m_timer.start(std::max(std::chrono::ceil<std::chrono::milliseconds>(when - Clock::now()), 0ms));
}

void Hedging::wake()
{
    const auto now = Clock::now();
    auto next = Clock::time_point::max();
    for (const auto &operation : m_running) {
        if (operation->hedgeAt > now) {
            next = std::min(next, operation->hedgeAt);
            continue;
        }
        operation->hedgeAt = Clock::time_point::max();
        Q_EMIT due(operation);
    }
    if (next != Clock::time_point::max())
        wakeAt(next);
}

} // namespace EtcdRegistry
