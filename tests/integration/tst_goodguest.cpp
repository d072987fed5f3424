// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "conditions.h"
#include "idlesession.h"
#include "referencecluster.h"
#include "seen.h"
#include "testmain.h"
#include "wirerows.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace GoodGuestTests {

/// Long enough that a busy machine causes no timeout, which etcd would count as a failed call.
constexpr auto patient = "&timeout=20000&deadline=40000"_L1;

/// What this client costs etcd, by etcd's own metrics.
class TestGoodGuest : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void heartbeatsSucceed_data() { addV3WireRows(); }
    void heartbeatsSucceed();
    void checksReadNoValues_data() { addV3WireRows(); }
    void checksReadNoValues();
    void idlesCheaply_data() { addV3WireRows(); }
    void idlesCheaply();
    void monitorsWithoutTheStatus_data() { addWireRows(); }
    void monitorsWithoutTheStatus();
};

void TestGoodGuest::heartbeatsSucceed()
{
    QFETCH(QString, options);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Registry registry(*ConnectionString::parse(etcd.connectionString(options + patient)));
    QVERIFY(await(registry.join(
        {.name = u"web"_s, .hostname = u"h"_s, .port = 1, .ttl = 5min, .heartbeat = 200ms})));
    const int before = ClusterCost::of(etcd).failedCalls;
    QTRY_VERIFY(
        metricOf(etcd, R"(grpc_server_handled_total{grpc_code="OK",grpc_method="LeaseKeepAlive")")
        >= 7);
    QCOMPARE(ClusterCost::of(etcd).failedCalls, before);
}

/// etcd allocates every value that it reads.
void TestGoodGuest::checksReadNoValues()
{
    QFETCH(QString, options);
    constexpr int count = 100;
    constexpr int size = 100'000;
    constexpr int checks = 20;
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    for (int i = 0; i < count; ++i)
        QVERIFY(etcd.put(Api::V3, u"services/web/%1"_s.arg(i), QByteArray(size, 'x')));
    Seen seen(etcd.connectionString(options + patient));
    seen.live.setCheckInterval(10ms);
    QVERIFY(seen.start());

    const auto allocated = [&] { return metricOf(etcd, "go_memstats_alloc_bytes_total"); };
    const int ranges = callsOf(etcd, "Range");
    const double before = allocated();
    for (int i = 1; i <= 4; ++i) {
        // On the gateway only the values can show that these writes were not for the watch.
        if (options.contains(u"grpc"))
            QVERIFY(etcd.put(Api::V3, u"unrelated"_s, "x"));
        QTest::qWait(100); // each look at the metrics allocates too
        QTRY_VERIFY(callsOf(etcd, "Range") >= ranges + i * checks / 4);
    }
    const double perCheck = (allocated() - before) / (callsOf(etcd, "Range") - ranges);
    QCOMPARE_LT(perCheck, count * size / 2.0);
}

/// The short form of the benchmark idle-guest.
void TestGoodGuest::idlesCheaply()
{
    QFETCH(QString, options);
    ReferenceCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    IdleSession session(cluster, options + patient);
    QVERIFY(session.settle());
    const ClusterCost before = ClusterCost::of(cluster.etcd());
    QVERIFY(waitForHeartbeats(session.registry(), 3));
    const ClusterCost after = ClusterCost::of(cluster.etcd());
    qInfo() << after.bytesPerSecondSince(before) << "bytes a second";
    QVERIFY2(after.failedCalls == before.failedCalls,
             before.failures + "became\n" + after.failures);
    QCOMPARE(after.metricsFetchesSince(before), 0);
    QCOMPARE_LT(after.bytesPerSecondSince(before), 10'000.0);
}

/// Recent versions tell a node's status to root only.
void TestGoodGuest::monitorsWithoutTheStatus()
{
    QFETCH(Api, api);
    QFETCH(QString, options);
    EtcdCluster etcd({.members = 3, .arguments = {u"--bcrypt-cost=4"_s}, .program = newestEtcd()});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    if (api == Api::V2 && !etcd.servesV2())
        QSKIP("This etcd has no v2 API");
    QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    QString text = etcd.connectionString(options + patient);
    if (api == Api::V3)
        text.insert("http://"_L1.size(), u"ops:secret@"_s);
    Registry registry(*ConnectionString::parse(text));
    int polls = 0;
    connect(&registry, &Registry::nodesChanged, &registry, [&] { ++polls; });
    const auto waitForPolls = [&] {
        return eventually([&, until = polls + 40] { return polls >= until; });
    };
    const auto leads = [&](int member) {
        return std::ranges::all_of(registry.nodes(), [&](const Node &node) {
            return node.hasLeader == true && node.databaseSize > 0
                   && node.leader == (node.endpoint == etcd.endpoints().at(member));
        });
    };
    registry.setNodesInterval(100ms);
    const int leader = etcd.waitForLeader();
    QTRY_VERIFY(leads(leader));
    QVERIFY(waitForPolls());

    const ClusterCost before = ClusterCost::of(etcd);
    QVERIFY(waitForPolls());
    const ClusterCost after = ClusterCost::of(etcd);
    QCOMPARE(after.failedCalls, before.failedCalls);
    QCOMPARE(after.metricsFetchesSince(before), 0);

    QVERIFY(etcd.moveLeader(leader, (leader + 1) % 3));
    QTRY_VERIFY(leads((leader + 1) % 3));
    QVERIFY(etcd.kill((leader + 1) % 3) && etcd.kill((leader + 2) % 3));
    QTRY_VERIFY(std::ranges::none_of(registry.nodes(), [](const Node &node) {
        return node.reachable && node.hasLeader != false;
    }));
}

QTEST_GUILESS_MAIN(TestGoodGuest)

} // namespace GoodGuestTests

#include "tst_goodguest.moc"
