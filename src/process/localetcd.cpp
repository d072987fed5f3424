// SPDX-License-Identifier: MIT
#include "process/localetcd.h"

#include "process/etcdguard.h"
#include "process/etcdpackage.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QUuid>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

LocalEtcd::LocalEtcd(Options options, QObject *parent)
    : QObject(parent)
    , m_options(std::move(options))
    , m_clientPort(m_options.clientPort)
    , m_peerPort(m_options.peerPort)
{
    m_network.setProxy(QNetworkProxy::NoProxy);
    m_askTimer.setSingleShot(true);
    m_askTimer.setInterval(std::chrono::milliseconds(50));
    connect(&m_askTimer, &QTimer::timeout, this, &LocalEtcd::ask);
    m_startTimer.setSingleShot(true);
    m_startTimer.setInterval(m_options.startTimeout);
    connect(&m_startTimer, &QTimer::timeout, this, [this] {
        const QString reason = reasonFromLog();
        fail(tr("etcd did not respond within %1 s on %2. %3")
                 .arg(m_options.startTimeout.count() / 1000)
                 .arg(clientUrl().toString(), reason)
                 .trimmed());
    });
}

LocalEtcd::~LocalEtcd()
{
    if (auto *asked = findChild<QProcess *>()) { // see probe()
        asked->disconnect(this);
        asked->kill();
        asked->waitForFinished();
    }
    stopGuard();
}

void LocalEtcd::start()
{
    if (m_starting || m_running)
        return;
    m_starting = true;
    m_startTimer.start();
    if (m_help.isEmpty())
        probe();
    else
        launch();
}

void LocalEtcd::restart()
{
    if (m_running) {
        m_startWhenEnded = true;
        kill();
    } else {
        start();
    }
}

void LocalEtcd::probe()
{
    const auto missing = [this] {
        m_isMissing = true;
        fail(tr("etcd is not installed, or can't be run. %1").arg(howToInstallEtcd()));
    };
    m_program = findEtcd(m_options.program);
    if (m_program.isEmpty()) {
        QMetaObject::invokeMethod(this, missing, Qt::QueuedConnection);
        return;
    }
    auto *process = new QProcess(this);
    process->setProcessChannelMode(QProcess::MergedChannels);
    const auto failure = [process, missing](QProcess::ProcessError error) {
        if (error != QProcess::FailedToStart) // finished() comes too
            return;
        process->deleteLater();
        missing();
    };
    connect(process, &QProcess::errorOccurred, this, failure, Qt::QueuedConnection);
    connect(process, &QProcess::finished, this, [this, process] {
        process->deleteLater();
        m_help = process->readAll();
        awaitPredecessor();
    });
    process->start(m_program, {u"--help"_s});
}

void LocalEtcd::awaitPredecessor()
{
    if (!m_starting)
        return;
    if (m_options.predecessor.isEmpty())
        return launch();
    const QUrl url = m_options.predecessor.resolved(QUrl(u"/version"_s));
    QNetworkReply *reply = m_network.get(QNetworkRequest(url));
    connect(reply, &QNetworkReply::finished, this, [this, reply] {
        reply->deleteLater();
        if (reply->error() == QNetworkReply::NoError)
            launch();
        else
            QTimer::singleShot(10, this, &LocalEtcd::awaitPredecessor);
    });
}

void LocalEtcd::launch()
{
    if (!m_guard)
        startGuard();
    m_guard->launch();
}

void LocalEtcd::startGuard()
{
    if (!m_options.clientPort)
        m_clientPort = freePort();
    if (!m_options.peerPort) {
        do
            m_peerPort = freePort();
        while (m_peerPort == m_clientPort);
    }
    m_folder = QDir::temp().filePath(u"etcd-"_s + QUuid::createUuid().toString(QUuid::Id128));

    QProcessEnvironment environment;
    const QProcessEnvironment system = QProcessEnvironment::systemEnvironment();
    for (const QString &variable : system.keys()) {
        if (!variable.startsWith("ETCD"_L1)) // etcd would take them for options
            environment.insert(variable, system.value(variable));
    }
    // The data need not survive a crash. Not a flag, because 3.4 omits this one from its help.
    environment.insert(u"ETCD_UNSAFE_NO_FSYNC"_s, u"true"_s);
    // Without this variable etcd 3.4 refuses to run on arm64
    environment.insert(u"ETCD_UNSUPPORTED_ARCH"_s, QSysInfo::currentCpuArchitecture());

    m_guard = std::make_unique<EtcdGuard>(m_program, arguments(), environment, m_folder);
    connect(m_guard.get(), &EtcdGuard::started, this, [this](qint64 pid) {
        m_pid = pid;
        m_running = true;
        m_askTimer.start();
    });
    connect(m_guard.get(), &EtcdGuard::ended, this, &LocalEtcd::processEnded);
    connect(m_guard.get(), &EtcdGuard::failed, this,
            [this](const QString &program, const QString &reason) {
                fail(tr("%1 can't be run: %2").arg(QDir::toNativeSeparators(program), reason));
            });
    connect(m_guard.get(), &EtcdGuard::folderFailed, this,
            [this] { fail(tr("Can't create the temporary folder %1").arg(m_folder)); });
}

void LocalEtcd::stopGuard()
{
    m_guard.reset();
    m_folder.clear();
    m_running = false;
}

QStringList LocalEtcd::arguments() const
{
    const QString client = clientUrl().toString();
    const QString peer = peerUrl().toString();
    QStringList list{
        u"--name"_s,
        m_options.name,
        u"--data-dir"_s,
        m_folder + u"/data"_s,
        u"--listen-client-urls"_s,
        client,
        u"--advertise-client-urls"_s,
        client,
        u"--listen-peer-urls"_s,
        peer,
        u"--initial-advertise-peer-urls"_s,
        peer,
        u"--log-level"_s,
        u"error"_s,
    };
    if (!m_options.arguments.contains(u"--discovery"_s)) { // excludes --initial-cluster
        list += {u"--initial-cluster"_s, m_options.initialCluster.isEmpty()
                                             ? m_options.name + u'=' + peer
                                             : m_options.initialCluster};
    }
    if (m_help.contains("--logger "))
        list += {u"--logger"_s, u"zap"_s};
    if (m_help.contains("--bcrypt-cost")) // its passwords protect nothing
        list += {u"--bcrypt-cost"_s, u"4"_s};
    if (servesV2())
        list += u"--enable-v2"_s;
    return list + m_options.arguments;
}

void LocalEtcd::processEnded()
{
    m_running = false;
    if (m_startWhenEnded) {
        m_startWhenEnded = false;
        m_starting = false;
        Q_EMIT ended();
        start();
        return;
    }
    if (!m_starting) {
        Q_EMIT ended();
        return;
    }
    const QString reason = reasonFromLog();
    const bool portsAreOurChoice = !m_options.clientPort && !m_options.peerPort;
    if (portsAreOurChoice && m_retriesLeft > 0 && reason.contains("address already in use"_L1)) {
        --m_retriesLeft;
        // Queued, as stopGuard() must not delete the guard while that emits a signal
        QMetaObject::invokeMethod(
            this,
            [this] {
                stopGuard();
                launch();
            },
            Qt::QueuedConnection);
        return;
    }
    Q_EMIT ended();
    if (m_help.contains("--listen-client-urls") && !m_help.contains("--log-level"))
        return fail(
            tr("%1 is too old: etcd 3.4 or later is needed. Set ETCD_BINARY to a newer one.")
                .arg(QDir::toNativeSeparators(m_program)));
    fail(tr("The local etcd exited during startup. %1").arg(reason).trimmed());
}

void LocalEtcd::ask()
{
    if (!m_starting || !m_running)
        return;
    QNetworkRequest request(clientUrl().resolved(QUrl(u"/version"_s)));
    request.setTransferTimeout(1000);
    if (!m_options.tls.isNull())
        request.setSslConfiguration(m_options.tls);
    QNetworkReply *reply = m_network.get(request);
    connect(reply, &QNetworkReply::finished, this, [this, reply] {
        reply->deleteLater();
        if (!m_starting || !m_running)
            return;
        if (reply->error() != QNetworkReply::NoError) {
            m_askTimer.start();
            return;
        }
        m_starting = false;
        m_startTimer.stop();
        Q_EMIT started();
    });
}

void LocalEtcd::fail(const QString &message)
{
    m_starting = false;
    m_startTimer.stop();
    kill();
    Q_EMIT failed(message);
}

void LocalEtcd::kill()
{
    if (m_running)
        m_guard->send(EtcdGuard::Signal::Kill);
}

void LocalEtcd::suspend()
{
    if (m_running)
        m_guard->send(EtcdGuard::Signal::Suspend);
}

void LocalEtcd::resumeProcess()
{
    if (m_running)
        m_guard->send(EtcdGuard::Signal::Resume);
}

QUrl LocalEtcd::clientUrl() const
{
    QUrl url;
    url.setScheme(m_options.tls.isNull() ? u"http"_s : u"https"_s);
    url.setHost(u"127.0.0.1"_s);
    url.setPort(m_clientPort);
    return url;
}

QUrl LocalEtcd::peerUrl() const
{
    QUrl url;
    url.setScheme(u"http"_s);
    url.setHost(u"127.0.0.1"_s);
    url.setPort(m_peerPort);
    return url;
}

bool LocalEtcd::servesV2() const
{
    return m_options.v2 && m_help.contains("--enable-v2 ");
}

QString LocalEtcd::reasonFromLog() const
{
    QFile log(m_folder + u"/etcd.log"_s);
    if (!log.open(QIODevice::ReadOnly))
        return {};
    const QList<QByteArray> lines = log.readAll().trimmed().split('\n');
    const QJsonObject entry = QJsonDocument::fromJson(lines.last()).object();
    if (entry.isEmpty())
        return QString::fromUtf8(lines.last());
    return entry["msg"_L1].toString() + u": "_s + entry["error"_L1].toString();
}

} // namespace EtcdRegistry
