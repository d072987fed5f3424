// SPDX-License-Identifier: MIT
#include "http/timeouts.h"

#include "base/address.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

/// A longer time was measured across a suspension of this machine.
constexpr Timeouts::Duration maxRoundTrip = 10s;
constexpr Timeouts::Duration maxAttempt = 20s;
constexpr Timeouts::Duration maxDeadline = 60s;

Timeouts::Timeouts(const ConnectionString &connection)
    : m_timeout(connection.timeout)
    , m_deadline(connection.deadline)
    , m_isTimeoutFixed(connection.hasTimeout || m_timeout != ConnectionString().timeout)
    , m_isDeadlineFixed(connection.hasDeadline || m_deadline != ConnectionString().deadline)
{}

/// The minimum, because an election or a busy disk delays some responses but not all.
Timeouts::Duration Timeouts::Path::roundTrip() const
{
    return requests.isEmpty() ? handshake : std::ranges::min(requests);
}

Timeouts::Path Timeouts::pathTo(const QUrl &endpoint) const
{
    const auto path = m_paths.constFind(endpoint);
    return path != m_paths.cend() ? *path : m_paths.value(m_latest);
}

void Timeouts::handshakeTook(const QUrl &endpoint, Duration took, Time now)
{
    if (took > maxRoundTrip)
        return;
    Path &path = m_paths[endpoint];
    path.handshake = took;
    path.connected = now;
}

void Timeouts::requestTook(const QUrl &endpoint, Time started, Time now)
{
    constexpr qsizetype kept = 4;
    auto took = std::chrono::duration_cast<Duration>(now - started);
    if (took > maxRoundTrip)
        return;
    Path &path = m_paths[endpoint];
    if (path.connected >= started) {
        // Only bounds are known: it may have waited for the handshakes, or used an older socket.
        const Duration known = path.requests.isEmpty() ? 0ms : path.roundTrip();
        took = std::clamp(known, took / (usesTls(endpoint) ? 3 : 2), took);
    }
    if (path.requests.size() == kept)
        path.requests.removeFirst();
    path.requests.append(took);
    m_latest = endpoint;
}

Timeouts::Duration Timeouts::travel(const QUrl &endpoint, Time started) const
{
    // TCP, TLS, HTTP/2's settings and the request take one round trip each.
    const Path path = pathTo(endpoint);
    return path.connected >= started ? 6 * std::max(path.roundTrip(), path.handshake)
                                     : 3 * path.roundTrip();
}

Timeouts::Duration Timeouts::attempt(const QUrl &endpoint, Time started, int retries) const
{
    if (m_isTimeoutFixed)
        return m_timeout;
    Duration limit = std::max(m_timeout, travel(endpoint, started));
    for (int retry = 0; retry < retries && limit < maxAttempt; ++retry)
        limit += limit / 2;
    return std::min(limit, maxAttempt);
}

Timeouts::Duration Timeouts::deadline(const QUrl &endpoint) const
{
    return m_isDeadlineFixed ? m_deadline
                             : std::clamp(4 * travel(endpoint), m_deadline, maxDeadline);
}

Timeouts::Duration Timeouts::loginDeadline(const QUrl &endpoint) const
{
    return m_isDeadlineFixed ? m_deadline : std::max<Duration>(deadline(endpoint), 30s);
}

} // namespace EtcdRegistry
