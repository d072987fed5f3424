// SPDX-License-Identifier: MIT
#include "conditions.h"
#include "etcdcluster.h"
#include "leasefleet.h"
#include "referencecluster.h"
#include "seencluster.h"
#include "testclock.h"
#include "testmain.h"
#include "waiting.h"

#include <QElapsedTimer>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace LeaseChecksTests {

using Kind = Change::Kind;

class TestLeaseChecks : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void reportsCrashesAndExits_data();
    void reportsCrashesAndExits();
    void coversMoreThanTheBudgetAcrossAnElection();
    void reportsTtlsReadInTheBackground();
    void checksTheReferenceCluster();
    void keepsTheLastStatesInAnOutage();
};

void TestLeaseChecks::reportsCrashesAndExits_data()
{
    QTest::addColumn<QString>("access");
    for (const char *access : {"leader", "gateway", "follower", "restricted"})
        QTest::newRow(access) << QString::fromLatin1(access);
}

void TestLeaseChecks::reportsCrashesAndExits()
{
    QFETCH(QString, access);
    EtcdCluster etcd({.members = 3, .v2 = false, .program = newestEtcd()});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QString text = etcd.connectionString(access == u"gateway" ? u"?wire=gateway"_s : QString());
    if (access == u"follower")
        text = etcd.endpoints().at((etcd.waitForLeader() + 1) % 3).toString();
    if (access == u"restricted") { // recent versions refuse the list because of this key
        QVERIFY(etcd.put(Api::V3, u"private"_s, "x", 600));
        QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
        text.insert("http://"_L1.size(), u"ops:secret@"_s);
    }
    LeaseFleet fleet(etcd, 200, {9s, 12s});
    QVERIFY(fleet.start());
    SeenCluster seen(text);
    QSet<qsizetype> uncheckedAtSignals;
    connect(&seen.cluster, &LiveCluster::leasesChecked, this,
            [&] { uncheckedAtSignals += seen.unchecked(); });
    QTRY_COMPARE(seen.instances.size(), 200);
    QTRY_COMPARE(seen.unchecked(), 0);
    QCOMPARE(uncheckedAtSignals, QSet<qsizetype>{0});
    seen.cluster.disconnect(this);
    seen.changes = 0;
    fleet.crash(100);
    QTRY_VERIFY(seen.endings.contains(fleet.key(100)));
    QCOMPARE(seen.endings.value(fleet.key(100)), Kind::Expired);
    QCOMPARE(seen.everLate, QSet{fleet.key(100)});
    QCOMPARE_LT(seen.changes, 100);

    QVERIFY(etcd.remove(Api::V3, fleet.key(2)));
    QCOMPARE(etcd.post(u"/v3/lease/revoke"_s, {{u"ID"_s, LeaseFleet::lease(4).toInt()}}).status,
             200);
    QTRY_COMPARE(seen.endings.size(), 3);
    QCOMPARE(seen.endings.value(fleet.key(2)), Kind::Left);
    QCOMPARE(seen.endings.value(fleet.key(4)), Kind::Left);
    QCOMPARE(callsOf(etcd, "LeaseLeases") > 0, access != u"follower");
}

void TestLeaseChecks::coversMoreThanTheBudgetAcrossAnElection()
{
    EtcdCluster etcd({.members = 3, .v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    LeaseFleet fleet(etcd, 1000, {12s});
    QVERIFY(fleet.start());
    QElapsedTimer elapsed;
    elapsed.start();
    SeenCluster seen(etcd.connectionString());
    seen.cluster.setLeaseBudget(50);
    QTRY_COMPARE(seen.instances.size(), 1000);
    const QList<InstanceId> ids = seen.instances.keys();
    seen.cluster.setOnScreen(ids.first(300));
    QTRY_COMPARE(seen.unchecked(), 0);
    const int calls = callsOf(etcd, "LeaseTimeToLive") + callsOf(etcd, "LeaseLeases");
    QCOMPARE_LE(calls, 50 * (elapsed.elapsed() / 1000 + 1));
    seen.cluster.setOnScreen({});

    fleet.crash(999);
    QVERIFY(etcd.kill(etcd.waitForLeader()));
    QTRY_COMPARE(seen.late, QSet{fleet.key(999)});
    QCOMPARE(
        etcd.post(u"/v3/lease/keepalive"_s, {{u"ID"_s, LeaseFleet::lease(999).toInt()}}).status,
        200);
    QTRY_VERIFY(seen.late.isEmpty());
    QVERIFY(seen.endings.isEmpty());
    QCOMPARE(seen.everLate.size(), 1);
    QTRY_COMPARE(seen.unchecked(), 0);
}

void TestLeaseChecks::reportsTtlsReadInTheBackground()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    LeaseFleet fleet(etcd, 600, {20s});
    QVERIFY(fleet.start());
    SeenCluster seen(etcd.connectionString());
    seen.cluster.setBackground(true);
    QTRY_COMPARE(seen.instances.size(), 600);
    QTRY_COMPARE(seen.unchecked(), 0);
    const auto withTtl = [&] {
        return std::ranges::count_if(std::as_const(seen.instances), [](const LiveInstance &live) {
            return live.instance->ttl.has_value();
        });
    };
    const int lists = callsOf(etcd, "LeaseLeases");
    QTRY_VERIFY(callsOf(etcd, "LeaseLeases") >= lists + 2); // a whole round, which reads new leases
    seen.cluster.setBackground(false);
    QTRY_COMPARE(withTtl(), 600);
}

void TestLeaseChecks::checksTheReferenceCluster()
{
    ReferenceCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    SeenCluster seen(etcd.connectionString(), SeenCluster::Scope::Detected);
    QTRY_COMPARE(seen.instances.size(), etcd.instances().size());
    QTRY_COMPARE(seen.unchecked(), 0);
    QCOMPARE(seen.statuses.size(), 3);
    QSet<QString> crashed;
    for (const int index : {5, 65, 125}) {
        QVERIFY(etcd.restartInstance(index, 12s));
        etcd.crashInstance(index);
        crashed.insert(etcd.instances().at(index).key);
    }
    for (const QString &key : std::as_const(crashed))
        QTRY_COMPARE(seen.endings.value(key), Kind::Expired);
    QVERIFY(seen.everLate.contains(crashed));
}

void TestLeaseChecks::keepsTheLastStatesInAnOutage()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY(etcd.start() && etcd.put(Api::V3, u"services/web/1"_s, "{}", 120));
    SeenCluster seen(etcd.connectionString());
    QTRY_VERIFY(seen.instances.size() == 1 && seen.unchecked() == 0);
    const auto isStale = std::make_shared<bool>(false);
    connect(&seen.cluster, &LiveCluster::statusChanged, this,
            [isStale](RegistryId, const LiveStatus &status) {
                *isStale |= status.freshness == LiveStatus::Freshness::Stale;
            });
    QVERIFY(etcd.kill(0));
    QTRY_VERIFY(*isStale);
    advanceClock(2min);
    drainEvents();
    QCOMPARE(seen.unchecked(), 0);
}

QTEST_GUILESS_MAIN(TestLeaseChecks)

} // namespace LeaseChecksTests

#include "tst_leasechecks.moc"
