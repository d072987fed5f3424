// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QFuture>
#include <QNetworkProxy>
#include <QThread>

#include <chrono>
#include <memory>

namespace EtcdRegistry {

/// A way through a host that ssh(1) can log in to: connections go by a SOCKS proxy on this machine
/// and leave from that host, so nodes keep their names, certificates and addresses. What the user's
/// ssh configuration and agent say holds, and ssh asks for what it wants to know by itself. It is
/// started again when it ends. All connections of the program share the tunnel through a host; it
/// ends with the last of them. Any thread.
class SshTunnel
{
    Q_DISABLE_COPY_MOVE(SshTunnel)
public:
    /// host: as ssh takes it, or with a port: "bastion", "ops@10.0.0.1:2222".
    static std::shared_ptr<SshTunnel> through(const QString &host);
    ~SshTunnel();

    /// Waits until connections can be made. The host has to respond within `connectLimit`, and the
    /// user then has two minutes to log in. Fails with what ssh says.
    QFuture<Result<void>> open(std::chrono::milliseconds connectLimit);
    QNetworkProxy proxy() const;

private:
    explicit SshTunnel(const QString &host);

    class Process;
    quint16 m_port;
    QThread m_thread; ///< of m_process, as those who share the tunnel have threads of their own
    Process *m_process;
};

} // namespace EtcdRegistry
