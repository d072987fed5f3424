// SPDX-License-Identifier: MIT
#include "http/sshtunnel.h"

#include "base/continuation.h"
#include "base/log.h"
#include "base/waiters.h"
#include "platform/helperprocess.h"

#include <QCoreApplication>
#include <QHash>
#include <QMutex>
#include <QProcess>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr std::chrono::milliseconds firstPause = 250ms;
constexpr std::chrono::milliseconds longestPause = 10s;

/// Runs ssh, and looks whether its proxy accepts connections. Lives in the tunnel's thread.
class SshTunnel::Process : public QObject
{
public:
    Process(const QString &host, quint16 port)
        : m_host(host)
        , m_port(port)
        , m_ssh(this)
        , m_look(this)
        , m_rest(this)
        , m_limit(this)
    {
        m_ssh.setProcessChannelMode(QProcess::SeparateChannels);
        m_ssh.setInputChannelMode(QProcess::ForwardedInputChannel);
        Platform::makeHelper(m_ssh);
        connect(&m_ssh, &QProcess::finished, this, &Process::ended);
        connect(&m_ssh, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart) {
                m_why = QCoreApplication::translate("Transport", "the program can't be started: %1")
                            .arg(m_ssh.errorString());
                ended();
            }
        });
        connect(&m_ssh, &QProcess::readyReadStandardError, this, &Process::readErrors);
        m_limit.setSingleShot(true);
        connect(&m_limit, &QTimer::timeout, this, [this] {
            giveUp(QCoreApplication::translate("Transport", "the login was not completed in time"));
        });
        m_look.setInterval(50ms);
        connect(&m_look, &QTimer::timeout, this, &Process::look);
        m_rest.setSingleShot(true);
        connect(&m_rest, &QTimer::timeout, this, &Process::start);
    }

    ~Process() override
    {
        m_ssh.disconnect(this);
        Platform::stopHelper(m_ssh);
        m_ssh.waitForFinished(1000);
    }

    QFuture<Result<void>> open(std::chrono::milliseconds connectLimit)
    {
        m_connectLimit = std::chrono::ceil<std::chrono::seconds>(connectLimit);
        return m_waiters.wait([this] {
            if (m_isOpen)
                m_waiters.tell({});
            else if (m_ssh.state() == QProcess::NotRunning)
                start();
        });
    }

private:
    void start()
    {
        m_rest.stop();
        m_said.clear();
        m_why.clear();
        m_limit.start(m_connectLimit + 2min);
        m_look.start(); // first, as ssh may fail at once, which ends it
        const QString proxy = u"127.0.0.1:%1"_s.arg(m_port);
        m_ssh.start(u"ssh"_s, {u"-N"_s, u"-T"_s, u"-D"_s, proxy, u"-o"_s,
                               u"ExitOnForwardFailure=no"_s, // the user's own forwards may fail
                               u"-o"_s, u"ConnectTimeout=%1"_s.arg(m_connectLimit.count()), u"-o"_s,
                               u"ServerAliveInterval=5"_s, u"-o"_s,
                               u"ServerAliveCountMax=2"_s,     // a line that died is noticed
                               u"-o"_s, u"ControlPath=none"_s, // a shared ssh is not ours to end
                               u"--"_s, m_host.contains(u':') ? "ssh://"_L1 + m_host : m_host});
    }

    void readErrors()
    {
        constexpr qsizetype kept = 4096;
        m_said = (m_said + m_ssh.readAllStandardError()).right(kept);
        if (m_said.contains("cannot listen to port: " + QByteArray::number(m_port) + '\r')
            || m_said.contains("cannot listen to port: " + QByteArray::number(m_port) + '\n'))
            giveUp(QCoreApplication::translate("Transport", "local port %1 is in use").arg(m_port));
    }

    void giveUp(const QString &why)
    {
        m_why = why;
        m_look.stop();
        Platform::stopHelper(m_ssh);
    }

    void look()
    {
        auto *socket = new QTcpSocket(this);
        connect(socket, &QTcpSocket::errorOccurred, socket, &QObject::deleteLater);
        connect(socket, &QTcpSocket::connected, this, [this, socket] {
            socket->deleteLater();
            if (!m_look.isActive()) // an earlier look has found it open
                return;
            m_look.stop();
            m_limit.stop();
            m_isOpen = true;
            m_nextRest = firstPause;
            m_waiters.tell({});
        });
        socket->setProxy(QNetworkProxy::NoProxy);
        socket->connectToHost(u"127.0.0.1"_s, m_port);
    }

    /// Whoever waits hears why ssh has ended. One that was open is opened again and again.
    void ended()
    {
        m_look.stop();
        m_limit.stop();
        const QStringList said = QString::fromUtf8(m_said).split(u'\n', Qt::SkipEmptyParts);
        QString why = !m_why.isEmpty() ? m_why
                      : said.isEmpty() ? m_ssh.errorString()
                                       : said.last().trimmed();
        if (why.endsWith("timed out"_L1)) {
            why = QCoreApplication::translate("Transport", "%1; deadline= sets the limit of %2 s")
                      .arg(why, QString::number(m_connectLimit.count()));
        }
        qCInfo(logTransport) << "the tunnel through" << m_host << "has ended:" << why;
        const bool wasOpen = std::exchange(m_isOpen, false) || m_nextRest > firstPause;
        if (wasOpen) {
            m_rest.start(m_nextRest);
            m_nextRest = std::min(2 * m_nextRest, longestPause);
        }
        m_waiters.tell(Error{.code = Error::Code::Unreachable,
                             .endpoint = m_host,
                             .detail = why.startsWith("ssh: "_L1) ? why : "ssh: "_L1 + why});
    }

    QString m_host;
    quint16 m_port;
    QProcess m_ssh;
    QTimer m_look;
    QTimer m_rest;
    QTimer m_limit;
    std::chrono::seconds m_connectLimit{0};
    QByteArray m_said; ///< the end of ssh's standard error
    QString m_why;     ///< it has ended, if ssh does not say so itself
    std::chrono::milliseconds m_nextRest = firstPause;
    bool m_isOpen = false;
    Waiters<Result<void>> m_waiters;
};

/// A port on which nothing listens now.
static quint16 freePort()
{
    QTcpServer server;
    server.listen(QHostAddress::LocalHost);
    return server.serverPort();
}

std::shared_ptr<SshTunnel> SshTunnel::through(const QString &host)
{
    static QMutex mutex;
    static QHash<QString, std::weak_ptr<SshTunnel>> all;
    const QMutexLocker lock(&mutex);
    if (auto known = all.value(host).lock())
        return known;
    const std::shared_ptr<SshTunnel> tunnel(new SshTunnel(host));
    all.insert(host, tunnel);
    return tunnel;
}

SshTunnel::SshTunnel(const QString &host)
    : m_port(freePort())
    , m_process(new Process(host, m_port))
{
    m_thread.setObjectName("ssh tunnel");
    m_process->moveToThread(&m_thread);
    QObject::connect(&m_thread, &QThread::finished, m_process, &QObject::deleteLater);
    m_thread.start();
}

SshTunnel::~SshTunnel()
{
    m_thread.quit();
    m_thread.wait();
}

QFuture<Result<void>> SshTunnel::open(std::chrono::milliseconds connectLimit)
{
    auto promise = std::make_shared<QPromise<Result<void>>>();
    promise->start();
    QMetaObject::invokeMethod(m_process, [process = m_process, promise, connectLimit] {
        process->open(connectLimit) | then(process, [promise](const Result<void> &opened) {
            promise->addResult(opened);
            promise->finish();
        });
    });
    return promise->future();
}

QNetworkProxy SshTunnel::proxy() const
{
    return QNetworkProxy(QNetworkProxy::Socks5Proxy, u"127.0.0.1"_s, m_port);
}

} // namespace EtcdRegistry
