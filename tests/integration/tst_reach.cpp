// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "process/freeport.h"
#include "proxyserver.h"
#include "registry.h"
#include "seen.h"
#include "testmain.h"
#include "waiting.h"

#include <QDirIterator>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <csignal>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace ReachTests {

/// Everything that the client does works by a proxy, and nothing goes another way: the nodes have
/// names that only the proxy can look up.
class TestReach : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void byProxy_data();
    void byProxy();
    void proxyIsDown_data();
    void proxyIsDown();
    void byTunnel_data();
    void byTunnel();
    void tunnelFails();

private:
    EtcdCluster m_etcd;
};

void TestReach::byProxy_data()
{
    QTest::addColumn<ProxyServer::Kind>("kind");
    QTest::addColumn<QString>("options");
    for (const QString &options : {u"api=v2"_s, u"api=v3&wire=grpc"_s, u"api=v3&wire=gateway"_s}) {
        QTest::addRow("SOCKS, %s", qPrintable(options)) << ProxyServer::Kind::Socks5 << options;
        QTest::addRow("HTTP, %s", qPrintable(options)) << ProxyServer::Kind::Http << options;
    }
}

void TestReach::byProxy()
{
    QFETCH(ProxyServer::Kind, kind);
    QFETCH(QString, options);
    ProxyServer proxy(kind);
    const auto connection = ConnectionString::parse(u"etcd.invalid:%1/far?%2&proxy=%3"_s.arg(
        QString::number(m_etcd.endpoints().first().port()), options, proxy.address()));
    QVERIFY2(connection, qPrintable(connection ? QString() : connection.error().message()));
    Registry registry(*connection);
    Seen seen(connection->toString());
    QVERIFY(seen.start());
    Service service{.name = u"web"_s, .nameSpace = u"far"_s, .hostname = u"10.0.0.1"_s, .port = 80};
    service.ttl = 2s;
    service.heartbeat = 1s;
    const auto joined = await(registry.join(service));
    QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
    QTRY_VERIFY(seen.last(joined->key, Change::Kind::Joined));
    QVERIFY(waitForHeartbeats(registry, 3));
    QCOMPARE(registry.registrations().first().state, Registration::State::Alive);
    QCOMPARE(await(registry.list())->instances.size(), 1);
    QVERIFY(await(registry.leaveAll()));
    QTRY_VERIFY(!seen.now.contains(joined->key));
    QVERIFY(proxy.asked().size() >= 2); // for the registry and for the live view
    QVERIFY(std::ranges::all_of(proxy.asked(),
                                [](const QString &host) { return host == "etcd.invalid"_L1; }));
}

void TestReach::proxyIsDown_data()
{
    QTest::addColumn<QString>("proxy");
    QTest::newRow("SOCKS") << u"socks5://127.0.0.1:1"_s;
    QTest::newRow("HTTP") << u"http://127.0.0.1:1"_s;
}

/// It is not gone round, though the node could be reached.
void TestReach::proxyIsDown()
{
    QFETCH(QString, proxy);
    const auto connection = ConnectionString::parse(m_etcd.connectionString(u"?proxy="_s + proxy));
    Registry registry(*connection);
    const auto listed = await(registry.list());
    QVERIFY(!listed);
    QVERIFY2(listed.error().message().contains("proxy"_L1, Qt::CaseInsensitive),
             qPrintable(listed.error().message()));
}

/// An ssh server on loopback, and an ssh in front of PATH that can log in to it.
class SshServer
{
public:
    SshServer()
    {
        const QString ssh = QStandardPaths::findExecutable(u"ssh"_s);
        const QString sshd = QStandardPaths::findExecutable(u"sshd"_s);
        if (ssh.isEmpty() || sshd.isEmpty())
            return;
        for (const QString &key : {u"host"_s, u"user"_s}) {
            QProcess::execute(u"ssh-keygen"_s,
                              {u"-q"_s, u"-t"_s, u"ed25519"_s, u"-N"_s, u""_s, u"-f"_s, path(key)});
        }
        QDir().mkpath(u"/run/sshd"_s); // where root runs it, and no service has made it
        write(u"sshd"_s, u"Port %1\nListenAddress 127.0.0.1\nHostKey %2\nAuthorizedKeysFile %3\n"
                         "StrictModes no\nPidFile none\nPermitRootLogin yes\n"_s.arg(
                             QString::number(port), path(u"host"_s), path(u"user.pub"_s)));
        write(u"config"_s, u"IdentityFile %1\nIdentitiesOnly yes\nStrictHostKeyChecking no\n"
                           "UserKnownHostsFile /dev/null\nBatchMode yes\n"
                           // The user's own forward fails, as its port is taken.
                           "LocalForward 127.0.0.1:%2 127.0.0.1:%2\n"_s.arg(path(u"user"_s),
                                                                            QString::number(port)));
        write(u"ssh"_s, u"#!/bin/sh\nexec %1 -F %2 \"$@\"\n"_s.arg(ssh, path(u"config"_s)));
        QFile::setPermissions(path(u"ssh"_s),
                              QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        qputenv("PATH", m_folder.path().toLocal8Bit() + ':' + m_path);
        m_sshd.start(sshd, {u"-D"_s, u"-e"_s, u"-f"_s, path(u"sshd"_s)});
        isThere =
            m_sshd.waitForStarted() && eventually([this] { return acceptsConnections(port); });
    }
    ~SshServer()
    {
        qputenv("PATH", m_path);
        m_sshd.kill();
        m_sshd.waitForFinished();
    }

    const quint16 port = freePort();
    bool isThere = false;

private:
    QString path(const QString &file) const { return m_folder.filePath(file); }
    void write(const QString &name, const QString &text) const
    {
        QFile file(path(name));
        if (file.open(QFile::WriteOnly))
            file.write(text.toUtf8());
    }

    QTemporaryDir m_folder;
    const QByteArray m_path = qgetenv("PATH");
    QProcess m_sshd;
};

/// The processes named ssh that this one has started.
static QList<pid_t> ourSsh()
{
    QList<pid_t> found;
    QDirIterator threads(u"/proc/self/task"_s, QDir::Dirs | QDir::NoDotAndDotDot);
    while (threads.hasNext()) {
        QFile children(threads.next() + "/children"_L1);
        if (!children.open(QFile::ReadOnly))
            continue;
        for (const QByteArray &child : children.readAll().simplified().split(' ')) {
            QFile name("/proc/"_L1 + QString::fromLatin1(child) + "/comm"_L1);
            if (name.open(QFile::ReadOnly) && name.readAll().trimmed() == "ssh")
                found.append(child.toInt());
        }
    }
    return found;
}

void TestReach::byTunnel_data()
{
    QTest::addColumn<QString>("options");
    QTest::newRow("v2") << u"api=v2"_s;
    QTest::newRow("v3") << u"api=v3"_s;
}

/// One ssh carries all connections; where it is killed another takes its place, and none remains.
void TestReach::byTunnel()
{
    QFETCH(QString, options);
    const SshServer ssh;
    if (!ssh.isThere)
        QSKIP("there is no ssh, or no sshd that can be started");
    const QString text = m_etcd.connectionString(
        u"/far?%1&tunnel=127.0.0.1:%2"_s.arg(options, QString::number(ssh.port)));
    {
        Registry registry(*ConnectionString::parse(text));
        Seen seen(text);
        QVERIFY(seen.start());
        Service service{
            .name = u"web"_s, .nameSpace = u"far"_s, .hostname = u"10.0.0.1"_s, .port = 80};
        service.ttl = 6s;
        service.heartbeat = 1s;
        const auto joined = await(registry.join(service));
        QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
        QTRY_VERIFY(seen.last(joined->key, Change::Kind::Joined));
        const QList<pid_t> former = ourSsh();
        QCOMPARE(former.size(), 1);
        ::kill(former.first(), SIGKILL);
        QTRY_VERIFY(ourSsh().size() == 1 && ourSsh() != former);
        QVERIFY(waitForTtl(m_etcd, options == "api=v2"_L1 ? Api::V2 : Api::V3, 6s));
        QVERIFY(m_etcd.get(options == "api=v2"_L1 ? Api::V2 : Api::V3, joined->key));
        QCOMPARE(registry.registrations().first().state, Registration::State::Alive);
        QVERIFY(await(registry.leaveAll()));
        QTRY_VERIFY(!seen.now.contains(joined->key));
    }
    QTRY_VERIFY(ourSsh().isEmpty());
}

void TestReach::tunnelFails()
{
    const auto connection =
        ConnectionString::parse(m_etcd.connectionString(u"?tunnel=nobody@127.0.0.1:1"_s));
    if (QStandardPaths::findExecutable(u"ssh"_s).isEmpty())
        QSKIP("there is no ssh");
    Registry registry(*connection);
    const auto listed = await(registry.list());
    QVERIFY(!listed);
    const QString message = listed.error().message();
    QVERIFY2(message.contains("nobody@127.0.0.1:1"_L1) && message.contains("ssh:"_L1),
             qPrintable(message));
}

QTEST_GUILESS_MAIN(TestReach)

} // namespace ReachTests

#include "tst_reach.moc"
