// SPDX-License-Identifier: MIT
#include "live/pulse.h"

#include "base/continuation.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto pulseInterval = 1s;
constexpr auto sleepThreshold = 5s;  ///< a pulse that is so late shows that the machine was asleep
constexpr auto electionTime = 500ms; ///< a new leader is mostly found within it

PulseSource::PulseSource()
{
    start(pulseInterval);
}

QFuture<Result<void>> PulseSource::ask(Store &store, const QUrl &endpoint)
{
    QFuture<Result<void>> &request = m_requests[{store.api(), endpoint}];
    if (request.isFinished())
        request = store.pulse(endpoint);
    return request;
}

Pulse::Pulse(Connection &connection, PulseSource &source, Follower &follower)
    : m_connection(connection)
    , m_source(source)
    , m_follower(follower)
{
    connect(&follower, &Follower::opened, this, [this] { follow(m_follower.endpoint()); });
    connect(&follower, &Follower::closed, this, &Pulse::stop);
    connect(&source, &QTimer::timeout, this, &Pulse::beat);
}

void Pulse::beat()
{
    if (since(std::exchange(m_beaten, Clock::now())) < sleepThreshold) {
        if (!m_isQuiet || isInDoubt())
            ask();
        return;
    }
    if (m_follower.isFollowing()) {
        // This watch began after the pause, which may have been the time to apply a large listing.
        if (since(m_follower.requested()) < sleepThreshold - pulseInterval)
            return ask();
        m_follower.end({.code = Error::Code::Timeout,
                        .endpoint = m_follower.endpoint().toString(),
                        .detail = tr("this machine was suspended")});
    } else {
        Q_EMIT awoke();
    }
}

bool Pulse::isInDoubt() const
{
    return m_leader != Leader::Found || m_missed > 0
           || m_connection.transport().pool().isDoubted(m_endpoint);
}

void Pulse::follow(const QUrl &endpoint)
{
    if (m_endpoint == endpoint)
        return;
    stop();
    m_endpoint = endpoint;
    ++m_followed;
    ask();
}

void Pulse::stop()
{
    m_endpoint.clear();
    m_leader = Leader::Unknown;
    m_missed = 0;
}

void Pulse::ask()
{
    if (m_endpoint.isEmpty() || std::exchange(m_isAsking, true))
        return;
    m_source.ask(m_connection.store(), m_endpoint)
        | then(this, [this, followed = m_followed](const Result<void> &pulse) {
              m_isAsking = false;
              if (m_endpoint.isEmpty())
                  return;
              if (followed == m_followed)
                  answered(pulse);
              else
                  ask();
          });
}

void Pulse::answered(const Result<void> &pulse)
{
    if (!pulse && pulse.error().code == Error::Code::NoLeader) {
        m_missed = 0;
        return missLeader(pulse.error());
    }
    const bool others = m_connection.transport().pool().order().size() > 1;
    const bool isSilent = !pulse && pulse.error().httpStatus == 0;
    // A node that takes no more requests is about to shut down, and its watches are silent already.
    const bool goesAway = !pulse && others && pulse.error().code == Error::Code::Unavailable;
    if (!goesAway && !isSilent) {
        // Whatever has silenced the previous request's connection may have hit the watch's too.
        if (std::exchange(m_missed, 0) > 0 && m_follower.isOpen() && !m_follower.detectsSilence()) {
            return m_follower.end({.code = Error::Code::Timeout,
                                   .endpoint = m_endpoint.toString(),
                                   .detail = tr("another connection to the node went silent")});
        }
        m_leaderlessSince.reset();
        Q_EMIT alive(std::exchange(m_leader, Leader::Found));
    } else if (++m_missed >= (others ? 1 : 2) && m_follower.isOpen()) { // the only one: twice
        Transport &transport = m_connection.transport();
        transport.pool().failed(m_endpoint, pulse.error());
        if (!transport.pool().hasWorkingNode())
            transport.requestSpare();
        m_follower.end(pulse.error());
    }
}

void Pulse::missLeader(const Error &error)
{
    m_leader = Leader::Missing;
    if (!m_leaderlessSince) {
        m_leaderlessSince = Clock::now();
        QTimer::singleShot(electionTime, this, &Pulse::ask);
    }
    Q_EMIT leaderless(error, since(*m_leaderlessSince) < electionTime);
}

} // namespace EtcdRegistry
