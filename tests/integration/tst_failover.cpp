// SPDX-License-Identifier: MIT
#include "await.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "registry.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace FailoverTests {

/// Three real nodes, one of them in trouble: everything goes on, and no registration is lost.
class TestFailover : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init() { QTRY_VERIFY(m_etcd.areAllHealthy()); }
    void oneNodeInTrouble_data();
    void oneNodeInTrouble();
    void noMajority_data();
    void noMajority();
    void showsTheNodes();
    void showsOneLeader();

private:
    ConnectionString connection(Api api, const QString &options = {}) const
    {
        return *ConnectionString::parse(m_etcd.connectionString(
            u"/failover?api="_s + (api == Api::V2 ? u"v2"_s : u"v3"_s) + options));
    }

    EtcdCluster m_etcd{{.members = 3}};
};

static Service service(int port)
{
    return {.name = u"web"_s, .nameSpace = u"failover"_s, .hostname = u"10.0.0.1"_s, .port = port};
}

void TestFailover::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

void TestFailover::oneNodeInTrouble_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<bool>("leader");
    QTest::addColumn<bool>("hang");
    for (const Api api : {Api::V2, Api::V3}) {
        for (const bool leader : {false, true}) {
            for (const bool hang : {false, true}) {
                QTest::addRow("%s %s %s", api == Api::V2 ? "v2" : "v3",
                              leader ? "leader" : "follower", hang ? "hung" : "killed")
                    << api << leader << hang;
            }
        }
    }
}

void TestFailover::oneNodeInTrouble()
{
    QFETCH(Api, api);
    QFETCH(bool, leader);
    QFETCH(bool, hang);
    const int leading = m_etcd.waitForLeader();
    QVERIFY(leading >= 0);

    Registry registry(connection(api, u"&ttl=6&heartbeat=1"_s));
    constexpr int held = 10;
    for (int port = 0; port < held; ++port) {
        Service each = service(8000 + port);
        each.ttl = 6s;
        each.heartbeat = 1s;
        QVERIFY(await(registry.join(each)));
    }

    const int victim = leader ? leading : (leading + 1) % 3;
    if (hang)
        m_etcd.suspend(victim);
    else
        QVERIFY(m_etcd.kill(victim));

    // For a whole TTL, heartbeats and operations meet their deadlines without the victim.
    int port = 9000;
    const auto isHeld = [](const Instance &each) { return each.port.toInt() < 9000; };
    const auto joinListLeave = [&] {
        const auto joined = await(registry.join(service(port++)));
        QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
        // A v2 listing comes from one member, which may not have applied the join yet.
        const QDeadlineTimer catchUp(api == Api::V2 ? hangLimit : 0);
        qsizetype size = 0;
        do {
            const auto listed = await(registry.list());
            QVERIFY2(listed, qPrintable(listed ? QString() : listed.error().message()));
            QCOMPARE(std::ranges::count_if(listed->instances, isHeld), held);
            size = listed->instances.size();
        } while (size != held + 1 && !catchUp.hasExpired());
        QCOMPARE(size, held + 1);
        QVERIFY(await(registry.leave(joined->id)));
    };
    QVERIFY(waitForTtl(m_etcd, api, 6s, (victim + 1) % 3, [&] {
        joinListLeave();
        return !QTest::currentTestFailed();
    }));
    for (const Registration &registration : registry.registrations()) {
        QCOMPARE(registration.rejoins, 0); // never found missing
        QCOMPARE(registration.state, Registration::State::Alive);
    }

    if (hang)
        m_etcd.resume(victim);
    else
        QVERIFY(m_etcd.restart(victim));
    QVERIFY(await(registry.leaveAll()));
}

void TestFailover::noMajority_data()
{
    QTest::addColumn<Api>("api");
    QTest::newRow("v2") << Api::V2;
    QTest::newRow("v3") << Api::V3;
}

void TestFailover::noMajority()
{
    QFETCH(Api, api);
    Registry registry(connection(api));
    const auto joined = await(registry.join(service(80)));
    QVERIFY(joined);
    m_etcd.suspend(0);
    m_etcd.suspend(1);
    QTRY_COMPARE(registry.registrations().constFirst().state, Registration::State::Lost);
    QVERIFY(registry.registrations().first().lastError.has_value());

    const auto refused = await(registry.join(service(81)));
    QVERIFY(!refused); // by its deadline: the nodes still hang
    QVERIFY(refused.error().retryable());
    QCOMPARE(registry.registrations().size(), 1);

    m_etcd.resume(0);
    m_etcd.resume(1);
    QTRY_COMPARE(registry.registrations().constFirst().state, Registration::State::Alive);
    QTRY_VERIFY(m_etcd.get(api, joined->key).has_value());
    QVERIFY(await(registry.leaveAll()));
}

void TestFailover::showsTheNodes()
{
    QVERIFY(m_etcd.waitForLeader() >= 0);
    Registry registry(connection(Api::V3));
    registry.setNodesInterval(300ms);
    const auto nodes = [&registry](const auto &predicate) {
        return std::ranges::count_if(registry.nodes(), predicate);
    };
    const auto leads = [](const Node &node) { return node.leader; };
    const auto reachable = [](const Node &node) { return node.reachable; };
    QTRY_COMPARE(nodes(reachable), 3);
    QTRY_COMPARE(nodes(leads), 1);
    QTRY_COMPARE(nodes([](const Node &node) { return !node.name.isEmpty(); }), 3);
    for (const Node &node : registry.nodes()) {
        QVERIFY(node.latency > 0us);
        QVERIFY(node.version.startsWith("3."_L1));
    }

    m_etcd.suspend(2);
    QTRY_COMPARE(nodes(reachable), 2);
    const Node &hung = registry.nodes().at(2);
    QVERIFY(!hung.reachable);
    QCOMPARE(hung.lastError->code, Error::Code::Timeout);
    m_etcd.resume(2);
    QTRY_COMPARE(nodes(reachable), 3);
    QVERIFY(registry.nodes().at(2).lastError.has_value()); // to be read after it is over
}

/// Nor is there a moment with two: who led before may be hung, and take long to be found so.
void TestFailover::showsOneLeader()
{
    const int leader = m_etcd.waitForLeader();
    Registry registry(connection(Api::V3));
    qsizetype most = 0;
    const auto leaders = [&registry] {
        return std::ranges::count_if(registry.nodes(), &Node::leader);
    };
    connect(&registry, &Registry::nodesChanged, this,
            [&] { most = std::max<qsizetype>(most, leaders()); });
    registry.setNodesInterval(100ms);
    QTRY_VERIFY(registry.nodes().value(leader).leader);
    m_etcd.suspend(leader);
    QTRY_VERIFY(leaders() == 1 && !registry.nodes().at(leader).leader);
    m_etcd.resume(leader);
    QCOMPARE(most, 1);
}

QTEST_GUILESS_MAIN(TestFailover)

} // namespace FailoverTests

#include "tst_failover.moc"
