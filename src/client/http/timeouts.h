// SPDX-License-Identifier: MIT
#pragma once

#include "base/bootclock.h"
#include "base/connectionstring.h"

#include <QHash>

#include <chrono>

namespace EtcdRegistry {

/// Decides how long to wait for an endpoint. A `timeout` or `deadline` that the user has set is a
/// fixed limit. The defaults are minimums that grow with the measured round trip and with retries.
/// Pure logic: no I/O, no timers.
class Timeouts
{
public:
    using Duration = std::chrono::milliseconds;
    using Time = BootClock::time_point;

    explicit Timeouts(const ConnectionString &connection);

    /// A new connection has finished its TCP or TLS handshake, which takes about one round trip.
    void handshakeTook(const QUrl &endpoint, Duration took, Time now);
    /// A small request that began at `started` has ended without a timeout.
    void requestTook(const QUrl &endpoint, Time started, Time now);

    /// The time that the network alone may need for a request that began at `started`. It doubles
    /// if a connection was opened since. With Time::min(), it always allows for a new connection.
    Duration travel(const QUrl &endpoint, Time started = Time::min()) const;
    /// The limit for one attempt, after `retries` earlier ones have timed out.
    Duration attempt(const QUrl &endpoint, Time started = Time::min(), int retries = 0) const;
    /// The limit for an operation with all its attempts.
    Duration deadline(const QUrl &endpoint) const;
    /// The same for authentication, which is slow by design.
    Duration loginDeadline(const QUrl &endpoint) const;
    bool isTimeoutFixed() const { return m_isTimeoutFixed; }

private:
    struct Path
    {
        QList<Duration> requests; ///< the latest few
        Duration handshake{0};
        Time connected = Time::min();

        Duration roundTrip() const;
    };
    Path pathTo(const QUrl &endpoint) const;

    Duration m_timeout;
    Duration m_deadline;
    bool m_isTimeoutFixed;
    bool m_isDeadlineFixed;
    QHash<QUrl, Path> m_paths;
    QUrl m_latest; ///< the best guess for an endpoint that has no measurements
};

} // namespace EtcdRegistry
