// SPDX-License-Identifier: MIT
// The lambdas end with a local sender or context, before the variables that they capture.
// clazy:excludeall=lambda-in-connect
#include "await.h"
#include "cluster/connection.h"
#include "etcd/apiv3.h"
#include "etcdcluster.h"
#include "registry.h"
#include "registryaccess.h"
#include "silencingrelay.h"
#include "testmain.h"
#include "waiting.h"

#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace NodeChangesTests {

/// The list of nodes follows members that are replaced, fail or belong to another cluster.
class TestNodeChanges : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void followsTheMembership();
    void followsQuickReplacements();
    void showsAFailureAtOnce();
    void knowsLeadersOfOtherClusters();
    void keepsANodeThatRefusesReachable();
    void namesANodeThatRespondsLast();
};

/// All three nodes are replaced, one after the other, by others at other addresses.
void TestNodeChanges::followsTheMembership()
{
    EtcdCluster etcd({.members = 3});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QList<QUrl> before = etcd.endpoints();
    int lost = 0;
    Registry v3(
        *ConnectionString::parse(etcd.connectionString(u"/failover?refresh=true&api=v3"_s)));
    Registry v2(
        *ConnectionString::parse(etcd.connectionString(u"/failover?refresh=true&api=v2"_s)));
    for (Registry *registry : {&v3, &v2}) {
        QVERIFY(await(registry->join({.name = u"web"_s, .nameSpace = u"failover"_s})));
        connect(registry, &Registry::registrationsChanged, this,
                [&](const QList<Registration> &all) {
                    lost += all.first().state == Registration::State::Lost;
                });
    }
    for (Registry *registry : {&v3, &v2})
        registry->setNodesInterval(500ms);
    for (int member = 0; member < 3; ++member) {
        QVERIFY(etcd.replace(member));
        const auto knows = [&](const Registry &registry) {
            return std::ranges::find(registry.nodes(), etcd.endpoints().at(member), &Node::endpoint)
                   != registry.nodes().end();
        };
        QTRY_VERIFY(knows(v3) && knows(v2));
    }
    for (const QUrl &gone : before)
        QVERIFY(!etcd.endpoints().contains(gone));
    for (Registry *registry : {&v3, &v2}) {
        const auto listed = await(registry->list());
        QVERIFY2(listed, qPrintable(listed ? QString() : listed.error().message()));
        QCOMPARE(listed->instances.size(), 1);
        QCOMPARE(registry->registrations().constFirst().state, Registration::State::Alive);
        QVERIFY(await(registry->leaveAll()));
    }
    QCOMPARE(lost, 0);
}

/// All three are replaced one right after the other, and nobody asks for anything meanwhile.
void TestNodeChanges::followsQuickReplacements()
{
    EtcdCluster etcd({.members = 3});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Registry registry(
        *ConnectionString::parse(etcd.connectionString(u"/failover?refresh=true&api=v3&ttl=60"_s)));
    QVERIFY(await(registry.join(registry.makeService(u"web"_s))));
    QTest::qWait(1500);
    for (int member = 0; member < 3; ++member) {
        QVERIFY(etcd.replace(member));
        QTest::qWait(4000);
    }
    const auto listed = await(registry.list());
    QVERIFY2(listed, qPrintable(listed ? QString() : listed.error().message()));
    QCOMPARE(listed->instances.size(), 1);
    QVERIFY(await(registry.leaveAll()));
}

/// Not only when the nodes are asked next.
void TestNodeChanges::showsAFailureAtOnce()
{
    EtcdCluster etcd({.members = 3});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Registry registry(*ConnectionString::parse(etcd.connectionString(u"?api=v3"_s)));
    QVERIFY(await(registry.list()));
    registry.setNodesInterval(60s);
    const auto isReachable = [&registry](int node) { return registry.nodes().at(node).reachable; };
    QTRY_VERIFY(isReachable(0) && isReachable(1) && isReachable(2));
    QVERIFY(etcd.kill(0));
    QVERIFY(await(registry.list()));
    QVERIFY(!isReachable(0));
    QVERIFY(isReachable(1));
    QVERIFY(etcd.restart(0));
}

/// Each leads its own cluster, and none is asked again for that.
void TestNodeChanges::knowsLeadersOfOtherClusters()
{
    EtcdCluster one, other;
    QVERIFY2(one.start() && other.start(), qPrintable(one.error() + other.error()));
    Registry registry(*ConnectionString::parse(one.endpoints().constFirst().toString() + u','
                                               + other.endpoints().constFirst().toString()
                                               + u"/?api=v3"_s));
    QVERIFY(await(registry.list()));
    QSignalSpy changes(&registry, &Registry::nodesChanged);
    registry.setNodesInterval(60s);
    QTRY_COMPARE(std::ranges::count_if(registry.nodes(), &Node::leader), 2);
    QTest::qWait(1000);
    QVERIFY2(changes.size() < 10, qPrintable(QString::number(changes.size())));
    QCOMPARE(std::ranges::count_if(registry.nodes(), &Node::leader), 2);
}

/// A refusal carries no cluster ID, so it does not count as an answer. The node is alive, though.
void TestNodeChanges::keepsANodeThatRefusesReachable()
{
    EtcdCluster one, other;
    QVERIFY2(one.start() && other.start(), qPrintable(one.error() + other.error()));
    Registry registry(*ConnectionString::parse(one.endpoints().constFirst().toString() + u','
                                               + other.endpoints().constFirst().toString()
                                               + u"/?api=v3"_s));
    QVERIFY(await(registry.list()));
    registry.setNodesInterval(60s);
    Transport &transport = RegistryAccess::connectionTo(registry, {}).transport();
    int refusals = 0;
    int falseAlarms = 0;
    const QObject context;
    connect(&transport, &Transport::failedOver, &context, [&](const QUrl &, const Error &error) {
        if (error.code != Error::Code::Unidentified)
            return;
        ++refusals;
        const Node &node = registry.nodes().constLast();
        falseAlarms += !node.reachable && node.lastError && node.lastError->code == error.code;
    });
    QVERIFY(one.kill(0));
    constexpr qint64 futureRevision = 1000;
    const Message read{{ApiV3::Range::key, "key"_ba}, {ApiV3::Range::revision, futureRevision}};
    QVERIFY(await(transport.send(ApiV3::requestOf(ApiV3::range, read))));
    QVERIFY(refusals > 0);
    QCOMPARE(falseAlarms, 0);
}

/// The member list arrives before the node has said which member it is.
void TestNodeChanges::namesANodeThatRespondsLast()
{
    EtcdCluster etcd({.members = 2});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    SilencingRelay slow(etcd.endpoints().at(1));
    slow.setBlocked(true);
    Registry registry(*ConnectionString::parse(etcd.endpoints().constFirst().toString() + u','
                                               + slow.host()
                                               + u"/?api=v3&timeout=20000&deadline=40000"_s));
    QVERIFY(await(registry.list()));
    slow.setBlocked(false);
    slow.delayNextRequest(300ms);
    registry.setNodesInterval(1h);
    QTRY_COMPARE(std::ranges::count(registry.nodes(), u"node2"_s, &Node::name), 1);
}

QTEST_GUILESS_MAIN(TestNodeChanges)

} // namespace NodeChangesTests

#include "tst_nodechanges.moc"
