// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "files.h"
#include "isolatedtest.h"
#include "model/session/clusteridentity.h"
#include "paths.h"
#include "process/freeport.h"
#include "registry.h"
#include "seen.h"
#include "testmain.h"
#include "waiting.h"

#include <QSaveFile>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <csignal>
#include <unistd.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace PortForwardTests {

/// Kubernetes connections, with support/standin/kubectl in front of real etcd.
class TestPortForward : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        if (QStandardPaths::findExecutable(u"node"_s).isEmpty())
            QSKIP("node is not installed");
        qputenv("PATH", QByteArray(QFile::encodeName(sourcePath("tests/support/standin")) + ':'
                                   + qgetenv("PATH")));
        qputenv("KUBECONFIG", QFile::encodeName(m_plan));
        QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    }

    void survivesFaults()
    {
        QVERIFY(forwardTo(0));
        {
            Registry registry(*ConnectionString::parse(connection()));
            Seen seen(connection());
            QVERIFY(seen.start());
            // Two hangs in a row last about as long as the default TTL.
            const auto joined =
                await(registry.join({.name = u"web"_s, .port = 80, .ttl = 60s, .heartbeat = 1s}));
            QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
            QVERIFY(lastRun().endsWith(" port-forward|--context=arn:a/b "
                                       "c|--namespace=infra|--address=127.0.0.1|--pod-running-"
                                       "timeout=2s|--|svc/etcd|:2379"));
            const auto recovers = [&](const QString &key) {
                return m_etcd.put(Api::V3, key, "{}") && eventually([&] {
                           return seen.now.contains(key)
                                  && seen.status.freshness == LiveStatus::Freshness::Live;
                       })
                       && waitForHeartbeats(registry, 1) && eventually([&] {
                              return registry.registrations().constFirst().state
                                     == Registration::State::Alive;
                          });
            };
            QVERIFY(forwardTo(1) && signalKubectl(SIGKILL));
            QVERIFY(recovers(u"services/exited/1"_s));

            const pid_t frozen = kubectl();
            QVERIFY(plan("hang") && signalKubectl(SIGSTOP)); // the next one hangs at its start
            QTRY_VERIFY(kubectl() != frozen);
            QVERIFY(!isRunning(frozen) && forwardTo(2));
            QVERIFY(recovers(u"services/hung/1"_s));

            QVERIFY(plan("error: no such pod") && signalKubectl(SIGKILL));
            QTRY_VERIFY(seen.status.error
                        && seen.status.error->message().contains("no such pod"_L1));
            QVERIFY(forwardTo(0));
            QVERIFY(recovers(u"services/failed/1"_s));
            for (const Change &each : std::as_const(seen.changes))
                QVERIFY2(!isGone(each.kind), qPrintable(each.live.instance->key));
            QVERIFY(await(registry.leaveAll()));
        }
        QTRY_VERIFY(!isRunning(kubectl()));
    }

    /// The advertised addresses would work from here, and the host is one of them.
    void contactsOnlyThePod()
    {
        QVERIFY(forwardTo(0));
        Registry registry(
            *ConnectionString::parse(connection(m_etcd.endpoints().constFirst().authority())));
        const auto members = await(registry.members());
        QVERIFY(members);
        QCOMPARE(members->size(), 3);
        QCOMPARE(std::ranges::count(*members, true, &Node::isOutOfReach), 2);
    }

    void explainsFailures()
    {
        const auto errorWith = [this](const QByteArray &text, const QString &to) {
            Cli cli({u"-e"_s, to, u"list"_s});
            return plan(text) && cli.run().status() == 3 ? cli.error : QByteArray();
        };
        QByteArray error = errorWith("E0101 log\nerror: expired\nA hint", connection());
        QVERIFY2(error.contains("c/infra/svc/etcd (kubectl: expired)"), error);
        QVERIFY(
            Cli({u"-e"_s, connection(), u"doctor"_s}).run().output.contains("Check that kubectl"));
        error = errorWith("hang", connection() + "&deadline=1s"_L1);
        QVERIFY2(error.contains("not ready within 1 s"), error);
        error = errorWith(QByteArray::number(freePort()), connection());
        QVERIFY2(error.contains("refuses connections for port 2379"), error);
        error = errorWith(QByteArray::number(freePort()),
                          u"etcd:2379?kubecontext=c&kubenamespace=infra&kubetarget=svc/etcd"_s);
        QVERIFY2(error.contains("kubectl: the pod refuses connections for port 2379"), error);
        error = errorWith(QByteArray::number(m_etcd.endpoints().constFirst().port()),
                          connection(u"other.invalid"_s));
        QVERIFY2(error.contains("TLS connection"), error);
    }

    void leavesNoKubectl()
    {
        QVERIFY(forwardTo(0));
        for (const int signal : {SIGTERM, SIGKILL}) {
            Held held({u"-e"_s, connection(), u"join"_s, u"api"_s, u"-p"_s, u"80"_s});
            QVERIFY(held.joined);
            QCOMPARE(getpgid(kubectl()), kubectl()); // so Ctrl+C does not reach it
            QCOMPARE(held.end(signal), signal == SIGTERM ? 0 : -SIGKILL);
            QTRY_VERIFY(!isRunning(kubectl()));
        }
    }

    void identityFollowsTheContext()
    {
        const auto prod = *ConnectionString::parse(connection());
        auto twin = prod, pod = prod;
        twin.kubeContext = u"staging"_s;
        pod.kubeTarget = u"pod/etcd-0"_s;
        const auto local = *ConnectionString::parse(u"localhost:2379"_s);
        const ClusterIdentity cluster{1, {u"localhost:2379"_s}};
        QCOMPARE(addressKey(*ConnectionString::parse(connection(u"etcd"_s))), addressKey(prod));
        QVERIFY(cluster.addressesVia(prod).intersects(cluster.addressesVia(pod)));
        QVERIFY(!cluster.addressesVia(prod).intersects(cluster.addressesVia(twin)));
        QVERIFY(!cluster.addressesVia(prod).intersects(cluster.addressesVia(local)));
        QCOMPARE(addressKey(local), u"localhost:2379  "_s); // as in the files of 1.0.0
    }

private:
    QString connection(const QString &host = u"localhost"_s) const
    {
        return host + u"?kubecontext=arn:a/b%20c&kubenamespace=infra&kubetarget=svc/etcd&"_s
               + m_etcd.connectionString(u"?api=v3"_s).section(u'?', 1);
    }
    bool plan(const QByteArray &text) const
    {
        QSaveFile file(m_plan);
        return file.open(QFile::WriteOnly) && file.write(text) > 0 && file.commit();
    }
    bool forwardTo(int member) const
    {
        return plan(QByteArray::number(m_etcd.endpoints().at(member).port()));
    }
    QByteArray lastRun() const
    {
        return bytesInFile(m_plan + ".log"_L1).trimmed().split('\n').constLast();
    }
    pid_t kubectl() const { return lastRun().split(' ').constFirst().toInt(); }
    bool signalKubectl(int signal) const
    {
        return eventually([=, this] {
            const pid_t id = kubectl();
            return isRunning(id) && ::kill(id, signal) == 0;
        });
    }
    static bool isRunning(pid_t id)
    {
        return bytesInFile(u"/proc/%1/cmdline"_s.arg(id)).contains("standin/kubectl");
    }

    EtcdCluster m_etcd{{.members = 3, .v2 = false, .tls = true}};
    QTemporaryDir m_folder;
    const QString m_plan = m_folder.filePath(u"plan"_s);
};

QTEST_GUILESS_MAIN(TestPortForward)

} // namespace PortForwardTests

#include "tst_portforward.moc"
