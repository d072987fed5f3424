// SPDX-License-Identifier: MIT
#include "await.h"
#include "checkedserver.h"
#include "cli.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "isolatedtest.h"
#include "model/history/history.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"
#include "paths.h"
#include "registry.h"
#include "testmain.h"
#include "waiting.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace GoPeerTests {

/// A service's instances as the Go programs see them that use etcd's own naming for gRPC, and
/// theirs as we do.
class TestGoPeer : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void seesOurs();
    void isSeen();
    void followsADrain();
    void followsAFailedCheck();
    void deploysAndCrashes();

private:
    static constexpr auto target = "shop/hello"_L1;

    Registry *registry()
    {
        return new Registry(
            *ConnectionString::parse(m_etcd.connectionString(u"/shop?api=v3&layout=etcd-naming"_s)),
            this);
    }
    QStringList listed()
    {
        QProcess peer;
        peer.start(m_program, {m_etcd.endpoints().first().toString(), u"list"_s, target});
        peer.waitForFinished();
        return QString::fromUtf8(peer.readAllStandardOutput()).split(u'\n', Qt::SkipEmptyParts);
    }

    QTemporaryDir m_folder;
    QString m_program = m_folder.filePath(u"naming"_s);
    EtcdCluster m_etcd;
};

void TestGoPeer::initTestCase()
{
    const QString packages = u"/usr/share/gocode"_s;
    if (QStandardPaths::findExecutable(u"go"_s).isEmpty()
        || !QFile::exists(packages + "/src/go.etcd.io/etcd/clientv3/naming/endpoints"_L1))
        QSKIP("golang-etcd-server-dev is not installed, or is another version than 3.4");
    QProcess go;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"GO111MODULE"_s, u"off"_s);
    environment.insert(u"GOPATH"_s, packages);
    environment.insert(u"GOCACHE"_s, m_folder.filePath(u"cache"_s));
    go.setProcessEnvironment(environment);
    go.setProcessChannelMode(QProcess::MergedChannels);
    go.start(u"go"_s, {u"build"_s, u"-o"_s, m_program, sourcePath("tests/interop/naming/main.go")});
    QVERIFY(go.waitForFinished(280000));
    QVERIFY2(go.exitCode() == 0, go.readAll());
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

void TestGoPeer::seesOurs()
{
    QCOMPARE(listed(), QStringList());
    Registry *ours = registry();
    Service service{.name = u"hello"_s, .nameSpace = u"shop"_s, .hostname = u"10.0.0.5"_s};
    for (const int port : {50051, 50052}) {
        service.port = port;
        const auto joined = await(ours->join(service));
        QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
    }
    const QStringList both = listed();
    QCOMPARE(both.size(), 2);
    for (const QString &port : {u"50051"_s, u"50052"_s})
        QCOMPARE(both.filter(" 10.0.0.5:"_L1 + port + " <nil>"_L1).size(), 1);
    QVERIFY(await(ours->leaveAll()));
    QCOMPARE(listed(), QStringList());
}

void TestGoPeer::isSeen()
{
    QProcess peer;
    peer.start(m_program,
               {m_etcd.endpoints().first().toString(), u"hold"_s, target, u"10.0.0.9:7"_s});
    QVERIFY(peer.waitForReadyRead());
    Registry *ours = registry();
    const auto seen = [ours] { return await(ours->list(u"hello"_s))->instances; };
    QVERIFY(waitForTtl(m_etcd, Api::V3, 5s)); // longer than its TTL
    QCOMPARE(seen().size(), 1);
    const Instance instance = seen().first();
    QCOMPARE(instance.problem, Instance::Problem::None);
    QCOMPARE(instance.host, u"10.0.0.9:7"_s);
    QVERIFY(instance.hasTtl);
    peer.kill();
    QVERIFY(peer.waitForFinished());
    QTRY_VERIFY(seen().isEmpty());
}

void TestGoPeer::followsAFailedCheck()
{
    const QString etcd = m_etcd.endpoints().constFirst().toString();
    CheckedServer server;
    server.start();
    Held sidecar({u"-e"_s, etcd, u"--layout"_s, u"etcd-naming"_s, u"join"_s, u"checked"_s, u"-h"_s,
                  u"127.0.0.1:%1"_s.arg(server.port), u"--check-path=/"_s,
                  u"--check-failures=1"_s});
    QVERIFY(sidecar.joined);
    Cli resolver({etcd, u"resolve"_s, u"checked"_s});
    resolver.setProgram(m_program);
    QVERIFY(resolver.startAndRead(1));
    const QByteArray serving = "[127.0.0.1:" + QByteArray::number(server.port) + "]\n";
    const auto resolved = [&] { return resolver.output += resolver.readAllStandardOutput(); };
    QVERIFY(server.setMode("500"));
    QTRY_VERIFY(resolved().endsWith("[]\n"));
    QVERIFY(server.setMode("200"));
    QTRY_VERIFY(resolved().endsWith("[]\n" + serving));
    QCOMPARE(resolved().replace(serving, ""), "[]\n");
    QCOMPARE(resolver.errorSoFar(), QByteArray());
    QCOMPARE(sidecar.end(SIGINT), 0);
}

void TestGoPeer::followsADrain()
{
    const QString etcd = m_etcd.endpoints().constFirst().toString();
    Cli first({etcd, u"hold"_s, target, u"127.0.0.1:1"_s}),
        second({etcd, u"hold"_s, target, u"127.0.0.1:2"_s}), resolver({etcd, u"resolve"_s, target});
    for (Cli *peer : {&first, &second, &resolver}) {
        peer->setProgram(m_program);
        QVERIFY(peer->startAndRead(1));
    }
    const auto resolved = [&] {
        return (resolver.output += resolver.readAllStandardOutput())
            .trimmed()
            .split('\n')
            .constLast();
    };
    const auto run = [&](const QString &command) {
        return Cli({u"-e"_s, etcd, u"--layout"_s, u"etcd-naming"_s, command, target, u"--url"_s,
                    u"127.0.0.1:1"_s, u"--yes"_s})
            .run()
            .status();
    };
    const QString key = target + "/127.0.0.1:1"_L1;
    const auto before = m_etcd.get(Api::V3, key);
    QTRY_COMPARE(resolved(), "[127.0.0.1:1 127.0.0.1:2]");
    QCOMPARE(run(u"drain"_s), 0);
    QTRY_COMPARE(resolved(), "[127.0.0.1:2]");
    QVERIFY(waitForTtl(m_etcd, Api::V3, 5s)); // its owner keeps the lease alive
    QCOMPARE(run(u"undrain"_s), 0);
    QTRY_COMPARE(resolved(), "[127.0.0.1:1 127.0.0.1:2]");
    QCOMPARE(m_etcd.get(Api::V3, key), before);
    QVERIFY(!resolver.output.contains("[]"));
    first.kill();
    QTRY_COMPARE(resolved(), "[127.0.0.1:2]"); // it is on its owner's lease again
}

void TestGoPeer::deploysAndCrashes()
{
    const auto start = [this](const QString &address) {
        auto peer = std::make_unique<Cli>(QStringList{m_etcd.endpoints().constFirst().toString(),
                                                      u"hold"_s, u"deploy/web"_s, address});
        peer->setProgram(m_program);
        peer->startAndRead(1);
        return peer;
    };
    const auto crash = [](const std::unique_ptr<Cli> &peer) {
        peer->kill();
        peer->waitForFinished();
    };
    auto old = start(u"10.0.0.1:1"_s);
    const QTemporaryDir folder;
    Session session(
        *ConnectionString::parse(m_etcd.connectionString(u"/deploy?api=v3&layout=etcd-naming"_s)));
    session.history().setOptions({.folder = folder.path()});
    session.start();
    QTRY_VERIFY(session.rows().size() == 1 && session.knowsPast());
    auto peer = start(u"10.0.0.2:1"_s);
    QVERIFY(waitForTtl(m_etcd, Api::V3, 4s));
    crash(old);
    QTRY_VERIFY(session.rows().size() == 1
                && session.rows().first().instance->hostname() == u"10.0.0.2");
    QTRY_COMPARE(serviceSummary(session.services().first()),
                 u"1 instance · Expired on 10.0.0.1 after others had started"_s);

    for (int i = 0; i < 3; ++i) {
        crash(peer);
        peer = start(u"10.0.0.2:1"_s);
    }
    QTRY_COMPARE(session.update()->causes.size(), 1);
    QCOMPARE(session.update()->causes.first().text().section(u" in "_s, 0, 0),
             u"deploy/web is restarting: 3 times"_s);
    const auto joins = [&session] {
        return std::ranges::count(await(session.history().span({}))->events, Change::Kind::Joined,
                                  &HistoryEvent::kind);
    };
    QTRY_COMPARE(joins(), 5);

    crash(peer);
    QTRY_COMPARE(session.counts().downServices, 1);
    peer = start(u"10.0.0.3:1"_s);
    QTRY_COMPARE(session.counts().downServices, 0);
    crash(peer);
    QTRY_COMPARE(session.counts().downServices, 1);
}

QTEST_GUILESS_MAIN(TestGoPeer)

} // namespace GoPeerTests

#include "tst_gopeer.moc"
