// SPDX-License-Identifier: MIT
#include "commandfixture.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace WaitTests {

/// The deploy gate.
class TestWait : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void decides();
    void findsANewRegistry();
    void survivesALeaderChange();
    void doesNotTakeUnreadableForGone();
};

void TestWait::decides()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1) && f.putService("pay", 2, "2"));
    QVERIFY(f.put("/microservices/pay/3",
                  f.get("/microservices/pay/2").value_or("").replace("id\":\"2", "id\":\"3")));
    QVERIFY2(f.run("wait pay --min 2") == 0 && f.printed.contains("2 matching in traffic"),
             f.printed);
    QVERIFY2(f.run("wait pay --gone --where version=3") == 0 && f.printed.contains("0 matching"),
             f.printed);
    QVERIFY2(f.run("wait pya --gone") == 0 && f.printed.contains("Check the name"), f.printed);
    QVERIFY2(f.run("wait pay --where state:alive") == 0 && f.printed.contains("matching"),
             f.printed);
    QVERIFY2(f.run("wait pay --gone --where version:") == 2
                 && f.printed.contains("without a value"),
             f.printed);
    QVERIFY2(f.run("wait pay --gone --where version:1|2") == 2
                 && f.printed.contains("alternatives"),
             f.printed);
    QVERIFY2(f.run("wait pay --gone --where version<2") == 2 && f.printed.contains("compare"),
             f.printed);
    QVERIFY2(f.run("wait pay --gone --only") == 2 && f.printed.contains("--gone"), f.printed);

    std::vector<std::unique_ptr<Cli>> closed;
    for (const QByteArray &options : QByteArrayList{
             "--min 3", "--gone", "--gone --where state:alive", "--only --where version=2"})
        closed.emplace_back(f.command("wait pay --for 6s " + options))->start();
    for (const auto &wait : closed) {
        wait->end();
        QVERIFY2(wait->status() == 1 && wait->error.contains("127.0.0.1:1"), wait->error);
    }
    QCOMPARE(f.run("join pay --no-ttl"), 0);
    QVERIFY2(f.run("wait pay") == 2 && f.printed.contains("could mean"), f.printed);
    QCOMPARE(f.run("wait Kratos/pay"), 0);
}

void TestWait::findsANewRegistry()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    const auto wait = f.command("wait pay");
    wait->start();
    QVERIFY2(f.run("wait pay --for 5s") == 1 && f.printed.contains("not registered"), f.printed);
    QVERIFY(!wait->waitForFinished(100) && wait->state() == QProcess::Running);
    QVERIFY(f.putService("pay", 1));
    QCOMPARE(wait->end().status(), 0);
}

void TestWait::survivesALeaderChange()
{
    CommandFixture f{.etcd = EtcdCluster({.members = 3, .v2 = false, .program = newestEtcd()})};
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1) && f.putService("pay", 2));
    const auto wait = f.command("wait pay --min 2 --only --where version=2");
    wait->start();
    QVERIFY(f.putService("pay", 3, "2") && f.etcd.remove(Api::V3, u"/microservices/pay/1"_s));
    QCOMPARE(f.run("wait pay --where version=2"), 0);
    const int leader = f.etcd.waitForLeader();
    QVERIFY(leader >= 0 && f.etcd.kill(leader) && f.etcd.waitForLeader(leader) >= 0);
    QVERIFY(f.etcd.restart(leader));
    QTRY_VERIFY(f.etcd.areAllHealthy());
    QVERIFY(f.putService("pay", 4, "2"));
    QCOMPARE(f.run("wait pay --min 2 --where version=2"), 0);
    QVERIFY(!wait->waitForFinished(500) && wait->state() == QProcess::Running);
    QVERIFY(f.etcd.remove(Api::V3, u"/microservices/pay/2"_s));
    QCOMPARE(wait->end().status(), 0);

    QVERIFY(f.etcd.kill(1) && f.etcd.kill(2)); // the last member still serves stale reads
    QVERIFY2(f.run("wait pay --for 6s") == 3 && f.printed.contains("without a current view"),
             f.printed);
    QVERIFY2(f.run("wait other --gone --for 3s") == 3
                 && f.printed.contains("without a current view"),
             f.printed);
}

void TestWait::doesNotTakeUnreadableForGone()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1) && f.etcd.enableAuth(Api::V3, u"me"_s, u"secret"_s));
    f.login = u"me:secret@"_s;
    QCOMPARE(f.run("wait pay --gone"), 3);
    QCOMPARE(f.run("wait pay --gone --layout kratos"), 3);
    QCOMPARE(f.run("wait pay --gone --layout native"), 0);
}

QTEST_GUILESS_MAIN(TestWait)

} // namespace WaitTests

#include "tst_wait.moc"
