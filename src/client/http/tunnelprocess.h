// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/waiters.h"
#include "platform/helperprocess.h"

#include <QProcess>
#include <QTimer>

namespace EtcdRegistry {

/// Supervises the program of a Tunnel: once it has been open, it is restarted whenever it ends.
/// Lives in the tunnel's thread. The destructor ends the program.
class TunnelProcess : public QObject
{
    Q_DISABLE_COPY_MOVE(TunnelProcess)
public:
    using Duration = std::chrono::milliseconds;

    ~TunnelProcess() override;
    QFuture<Result<quint16>> open(Duration limit, bool retriesNow); ///< see Tunnel
    virtual void check(Duration) {}

protected:
    /// `destination` is for errors. `maxPause` is between two starts.
    TunnelProcess(QString destination, Platform::Helper kind, Duration maxPause);

    virtual void start() = 0; ///< starts process(), and calls opened() once its port works
    /// Why the program has ended, from its standard error.
    virtual QString reasonIn(const QStringList &lines) const = 0;

    void opened(quint16 port);
    void giveUpAfter(Duration limit, const QString &reason); ///< unless opened() is called first
    void giveUp(const QString &reason);

    QProcess &process() { return m_process; }
    quint16 port() const { return m_port; } ///< 0: not open
    bool isStarting() const { return m_port == 0 && m_limitTimer.isActive(); }
    std::chrono::seconds connectLimit() const { return m_connectLimit; }
    const QByteArray &errors() const { return m_errors; } ///< the end of standard error

private:
    void ended();

    const QString m_destination;
    const Platform::Helper m_kind;
    const Duration m_maxPause;
    QProcess m_process{this};
    QTimer m_restartTimer{this};
    QTimer m_limitTimer{this};
    std::chrono::seconds m_connectLimit{0};
    Duration m_nextPause{0}; ///< 0: it has never been open
    quint16 m_port = 0;
    QByteArray m_errors;
    QString m_limitReason;
    QString m_reason; ///< for which this class has ended the program
    std::optional<Error> m_failure;
    Waiters<Result<quint16>> m_waiters;
};

/// `host`: as ssh takes it, or with a port: "bastion", "ops@10.0.0.1:2222".
TunnelProcess *newSshTunnel(const QString &host, quint16 socksPort);
TunnelProcess *newPortForward(const ConnectionString &connection);

} // namespace EtcdRegistry
