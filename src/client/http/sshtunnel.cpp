// SPDX-License-Identifier: MIT
#include "http/tunnelprocess.h"

#include <QCoreApplication>
#include <QNetworkProxy>
#include <QTcpSocket>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

/// Runs ssh as a SOCKS proxy, so that nodes keep their names and certificates. ssh uses the user's
/// configuration and agent, prompts by itself, and notices a dead line by itself.
class SshTunnel : public TunnelProcess
{
public:
    SshTunnel(const QString &host, quint16 port)
        : TunnelProcess(host, Platform::Helper::Interactive, 10s)
        , m_host(host)
        , m_socksPort(port)
    {
        process().setInputChannelMode(QProcess::ForwardedInputChannel);
        connect(&process(), &QProcess::readyReadStandardError, this, [this] {
            const QByteArray taken = "cannot listen to port: " + QByteArray::number(m_socksPort);
            if (errors().contains(taken + '\r') || errors().contains(taken + '\n'))
                giveUp(QCoreApplication::translate("Transport", "local port %1 is in use")
                           .arg(m_socksPort));
        });
        connect(&m_pollTimer, &QTimer::timeout, this, &SshTunnel::poll);
    }

private:
    void start() override
    {
        giveUpAfter(connectLimit() + 2min, QCoreApplication::translate(
                                               "Transport", "the login was not completed in time"));
        m_pollTimer.start(50ms);
        const QString proxy = u"127.0.0.1:%1"_s.arg(m_socksPort);
        process().start(u"ssh"_s,
                        {u"-N"_s, u"-T"_s, u"-D"_s, proxy, u"-o"_s,
                         u"ExitOnForwardFailure=no"_s, // the user's own forwards may fail
                         u"-o"_s, u"ConnectTimeout=%1"_s.arg(connectLimit().count()), u"-o"_s,
                         u"ServerAliveInterval=5"_s, u"-o"_s,
                         u"ServerAliveCountMax=2"_s,     // a line that died is noticed
                         u"-o"_s, u"ControlPath=none"_s, // a shared ssh is not ours to end
                         u"--"_s, m_host.contains(u':') ? "ssh://"_L1 + m_host : m_host});
    }

    void poll()
    {
        if (!isStarting())
            return m_pollTimer.stop();
        auto *socket = new QTcpSocket(this);
        connect(socket, &QTcpSocket::errorOccurred, socket, &QObject::deleteLater);
        connect(socket, &QTcpSocket::connected, this, [this, socket] {
            socket->deleteLater();
            if (isStarting())
                opened(m_socksPort);
        });
        socket->setProxy(QNetworkProxy::NoProxy);
        socket->connectToHost(u"127.0.0.1"_s, m_socksPort);
    }

    QString reasonIn(const QStringList &lines) const override
    {
        if (!lines.last().endsWith("timed out"_L1))
            return lines.last();
        return QCoreApplication::translate("Transport", "%1; deadline= sets the limit of %2 s")
            .arg(lines.last(), QString::number(connectLimit().count()));
    }

    const QString m_host;
    const quint16 m_socksPort;
    QTimer m_pollTimer{this};
};

} // namespace

TunnelProcess *newSshTunnel(const QString &host, quint16 socksPort)
{
    return new SshTunnel(host, socksPort);
}

} // namespace EtcdRegistry
