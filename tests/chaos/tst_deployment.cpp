// SPDX-License-Identifier: MIT
#include "cli.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "testmain.h"
#include "waiting.h"

#include <QFile>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTemporaryDir>

#include <unistd.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DeploymentTests {

/// The command in containers, under timeout(1), and behind a bastion.
class TestDeployment : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }

    /// timeout(1) signals its command, and then its process group.
    void repeatedSignalCountsOnce()
    {
        Held held(join({}));
        QVERIFY(held.joined);
        m_etcd.suspend(0); // so that it is still deregistering
        const auto pid = pid_t(held.cli.processId());
        ::kill(pid, SIGTERM);
        while (isPending(pid)) // or the kernel would merge the two
            sched_yield();
        ::kill(pid, SIGTERM);
        m_etcd.resume(0);
        QCOMPARE(held.cli.end().status(), 0);
    }

    void warnsOfWildcardHost()
    {
        Held held(join({u"-h"_s, u"0.0.0.0"_s}));
        QVERIFY(held.joined);
        QCOMPARE(held.end(SIGTERM), 0);
        QVERIFY2(held.cli.error.contains("0.0.0.0 is an address to listen on"), held.cli.error);
    }

    void reapsOrphansAsProcessOne()
    {
        const QStringList unshare{u"--user"_s, u"--map-root-user"_s, u"--pid"_s, u"--fork"_s,
                                  u"--kill-child"_s};
        if (QProcess::execute(u"unshare"_s, unshare + QStringList{u"true"_s}) != 0)
            QSKIP("this system allows no PID namespace");
        // kill -0 succeeds for a zombie.
        const QString script = u"orphan=$(sleep 0.1 >/dev/null & echo $!); "
                               "while kill -0 $orphan 2>/dev/null; do sleep 0.1; done; exit 7"_s;
        Cli cli({});
        cli.setArguments(unshare + QStringList{cli.program()}
                         + join({u"--"_s, u"sh"_s, u"-c"_s, script}));
        cli.setProgram(u"unshare"_s);
        QCOMPARE(cli.run().status(), 7);
    }

    void reportsRebuildWithoutBlamingHost()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Held held({u"-e"_s, etcd.connectionString(u"?ttl=4"_s), u"join"_s, u"web"_s, u"-p80"_s});
        QVERIFY(held.joined);
        const auto client = quint16(etcd.endpoints().constFirst().port());
        QVERIFY(etcd.kill(0));
        LocalEtcd rebuilt({.v2 = false, .clientPort = client}); // another peer port: another ID
        rebuilt.start();
        QTRY_VERIFY(held.cli.errorSoFar().contains("the cluster was rebuilt"));
        QVERIFY2(!held.cli.errorSoFar().contains("Remove it from the list"), held.cli.errorSoFar());
    }

    void namesMissingSsh()
    {
        const QTemporaryDir empty;
        Cli cli({u"-e"_s, m_etcd.connectionString(u"?tunnel=bastion.test"_s), u"list"_s});
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"PATH"_s, empty.path());
        cli.setProcessEnvironment(environment);
        QCOMPARE(cli.run().status(), 3);
        QVERIFY2(cli.error.contains("ssh is installed") && !cli.error.contains("etcd is running"),
                 cli.error);
    }

    void limitsWaitForSilentBastion()
    {
        if (QStandardPaths::findExecutable(u"ssh"_s).isEmpty())
            QSKIP("ssh is not installed");
        QTcpServer bastion;
        QVERIFY(bastion.listen(QHostAddress::LocalHost));
        const QString options = u"?deadline=1000&tunnel=127.0.0.1:%1"_s.arg(bastion.serverPort());
        Cli cli({u"-e"_s, m_etcd.connectionString(options), u"list"_s});
        QCOMPARE(cli.run().status(), 3);
        QVERIFY2(cli.error.contains("deadline="), cli.error);
    }

private:
    QStringList join(const QStringList &more) const
    {
        return QStringList{u"-e"_s, m_etcd.connectionString(), u"join"_s, u"web"_s,
                           u"-p%1"_s.arg(LocalEtcd::freePort())}
               + more;
    }

    static bool isPending(pid_t pid)
    {
        QFile status(u"/proc/%1/status"_s.arg(pid));
        return status.open(QFile::ReadOnly)
               && !status.readAll().contains("ShdPnd:\t0000000000000000");
    }

    EtcdCluster m_etcd;
};

QTEST_GUILESS_MAIN(TestDeployment)

} // namespace DeploymentTests

#include "tst_deployment.moc"
