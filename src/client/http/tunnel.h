// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

#include <QFuture>
#include <QThread>

#include <chrono>
#include <memory>

namespace EtcdRegistry {

class TunnelProcess;

/// A port on 127.0.0.1 that a helper program serves: ssh as a SOCKS proxy, or kubectl as a forward
/// to one pod. The program is restarted when it ends. All connections with the same destination
/// share one tunnel, which ends with the last of them. Any thread.
class Tunnel
{
    Q_DISABLE_COPY_MOVE(Tunnel)
public:
    static std::shared_ptr<Tunnel> of(const ConnectionString &connection); ///< null: it has none
    ~Tunnel();

    /// Starts the program if necessary and returns the port, or the program's error. An SSH host
    /// has to respond within `limit`, and a forward has to be ready by then.
    QFuture<Result<quint16>> open(std::chrono::milliseconds limit);
    /// Like open(), but after a failed start it returns that error until a start succeeds.
    QFuture<Result<quint16>> port(std::chrono::milliseconds limit);
    /// Restarts a forward unless it carries a response within `limit`.
    void check(std::chrono::milliseconds limit);
    quint16 socksPort() const { return m_socksPort; } ///< 0 for a forward

private:
    explicit Tunnel(const ConnectionString &connection);
    QFuture<Result<quint16>> request(std::chrono::milliseconds limit, bool retriesNow);

    const quint16 m_socksPort;
    QThread m_thread; ///< of m_process, because the tunnel's users live in different threads
    TunnelProcess *const m_process;
};

} // namespace EtcdRegistry
