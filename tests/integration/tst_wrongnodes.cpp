// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "fakeserver.h"
#include "registry.h"
#include "testmain.h"
#include "waiting.h"

#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace WrongNodesTests {

/// Hosts that are not what they should be, in front of real etcd: who is named in a connection
/// string may be a web server, a peer port, a node without the API, or one of another cluster.
class TestWrongNodes : public ApiTest
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void passesBySomethingElse_data();
    void passesBySomethingElse();
    void takesNoPeerPortForANode();
    void passesByANodeWithoutV2_data();
    void passesByANodeWithoutV2();
    void holdsWhereANodeHasNoV2_data() { onlyV2(); }
    void holdsWhereANodeHasNoV2();
    void writesIntoOneClusterOnly_data() { stores(); }
    void writesIntoOneClusterOnly();
    void meansTheFirstHost_data() { stores(); }
    void meansTheFirstHost();
    void meansAHostThatIsAway_data() { stores(); }
    void meansAHostThatIsAway();
    void saysWhoIsPassedOver();
    void staysWithTheMajority_data() { stores(); }
    void staysWithTheMajority();
    void joinsAClusterThatWasRebuilt_data() { stores(); }
    void joinsAClusterThatWasRebuilt();

private:
    static ConnectionString connection(const QList<QUrl> &nodes, const QString &options = {})
    {
        QStringList hosts;
        for (const QUrl &node : nodes)
            hosts.append(node.authority());
        return *ConnectionString::parse(hosts.join(u',') + u"/?"_s + options);
    }
    static QString named(Api api) { return api == Api::V2 ? u"api=v2"_s : u"api=v3"_s; }
    static Service service(const QString &name)
    {
        return {.name = name,
                .hostname = u"10.0.0.1"_s,
                .port = 80,
                .ttl = 3000ms,
                .heartbeat = 1000ms};
    }
    static qsizetype countIn(const QList<QUrl> &nodes, Api api)
    {
        Registry reader(connection(nodes, named(api)));
        const auto listed = await(reader.list());
        return listed ? listed->instances.size() : -1;
    }

    EtcdCluster m_etcd;
};

void TestWrongNodes::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

void TestWrongNodes::passesBySomethingElse_data()
{
    QTest::addColumn<QUrl>("wrong");
    QTest::addColumn<QString>("options");
    static FakeServer page, refusal, gateway, router, errors;
    gateway.on("/", FakeServer::reply(404, R"({"code":5,"message":"Not Found","details":[]})"));
    router.on("/", FakeServer::reply(404, R"({"message":"no Route matched with those values"})"));
    errors.on("/", FakeServer::reply(200, R"({"error":"not found","errorCode":7})"));
    page.on("/", FakeServer::reply(200, "<!doctype html><title>Hello</title>", "text/html"));
    refusal.on("/", FakeServer::reply(403, "<html><center>nginx</center></html>", "text/html"));
    for (const auto &[name, url] :
         {std::pair("a web page", page.url()), std::pair("a proxy's refusal", refusal.url()),
          std::pair("a gateway of others", gateway.url()), std::pair("a router", router.url()),
          std::pair("errors as answers", errors.url()),
          std::pair("the peer port", m_etcd.member(0).peerUrl())}) {
        for (const char *api : {"auto", "v2", "v3"})
            QTest::addRow("%s, %s", name, api) << url << u"api="_s + QLatin1StringView(api);
    }
}

void TestWrongNodes::passesBySomethingElse()
{
    QFETCH(QUrl, wrong);
    QFETCH(QString, options);
    Registry registry(connection({wrong, m_etcd.member(0).clientUrl()}, options));
    const auto joined = await(registry.join(service(u"orders"_s)));
    QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
    QCOMPARE(await(registry.list())->instances.size(), 1);
    QVERIFY(await(registry.members()));
    QVERIFY(await(registry.leaveAll()));
    QVERIFY(await(registry.list())->instances.isEmpty());
}

/// Peer ports speak v3 by gRPC: what is joined there would be in a store where nobody looks.
void TestWrongNodes::takesNoPeerPortForANode()
{
    const QUrl peer = m_etcd.member(0).peerUrl();
    Registry registry(connection({peer}));
    const auto joined = await(registry.join(service(u"peer"_s)));
    QVERIFY(!joined);
    QCOMPARE(countIn({m_etcd.member(0).clientUrl()}, Api::V3), 0);
    const QString why = await(registry.explained(joined.error())).message();
    QVERIFY2(why.contains(u"peer port"_s), qPrintable(why));
    Registry both(connection({m_etcd.member(0).clientUrl(), peer}));
    const auto members = await(both.members());
    QVERIFY(members);
    QCOMPARE(std::ranges::count(*members, Node::Kind::PeerPort, &Node::kind), 1);
}

void TestWrongNodes::passesByANodeWithoutV2_data()
{
    QTest::addColumn<QString>("options");
    QTest::newRow("auto: v2") << u"api=auto"_s;
    QTest::newRow("v2") << u"api=v2"_s;
}

/// Wherever it stands in the list.
void TestWrongNodes::passesByANodeWithoutV2()
{
    QFETCH(QString, options);
    EtcdCluster mixed({.members = 3, .memberWithoutV2 = 0});
    QVERIFY2(mixed.start(), qPrintable(mixed.error()));
    QVERIFY(mixed.put(Api::V3, u"unrelated"_s, "1"));
    QList<QUrl> nodes = mixed.endpoints();
    for (int first = 0; first < 3; ++first) {
        Registry registry(connection(nodes, options));
        const auto cluster = await(registry.open());
        QVERIFY2(cluster, qPrintable(cluster ? QString() : cluster.error().message()));
        QCOMPARE(cluster->api, Api::V2);
        QVERIFY(await(registry.join(service(u"orders"_s))));
        QCOMPARE(await(registry.list())->instances.size(), 1);
        QVERIFY(await(registry.leaveAll()));
        nodes.append(nodes.takeFirst());
    }
}

void TestWrongNodes::holdsWhereANodeHasNoV2()
{
    EtcdCluster mixed({.members = 3, .memberWithoutV2 = 0});
    QVERIFY2(mixed.start(), qPrintable(mixed.error()));
    const QList<QUrl> all = mixed.endpoints();
    Registry registry(connection({all[1], all[0], all[2]}));
    QVERIFY(await(registry.join(service(u"orders"_s))));
    QTRY_COMPARE(countIn({all[2]}, Api::V2), 1); // a follower lags behind for a moment
    QVERIFY(mixed.kill(1));
    QVERIFY(waitForTtl(mixed, Api::V2, 6s, 2, [&] { return countIn({all[2]}, Api::V2) == 1; }));
    QVERIFY(await(registry.leaveAll()));
}

void TestWrongNodes::writesIntoOneClusterOnly()
{
    QFETCH(Api, api);
    EtcdCluster other;
    QVERIFY2(other.start(), qPrintable(other.error()));
    const QUrl ours = m_etcd.member(0).clientUrl(), theirs = other.member(0).clientUrl();
    Registry registry(connection({ours, theirs}, named(api) + u"&timeout=300"_s));
    QSignalSpy strangers(&registry, &Registry::strangerFound);
    QVERIFY(await(registry.join(service(u"orders"_s))));
    m_etcd.suspend(0);
    QVERIFY(waitForTtl(other, api, 4s, 0, [&] { return countIn({theirs}, api) == 0; }));
    QTRY_VERIFY(registry.registrations().constFirst().beatsMissed > 0);
    QVERIFY(!await(registry.join(service(u"mail"_s))));
    QVERIFY(!await(registry.list()));
    QCOMPARE(strangers.size(), 1);
    QCOMPARE(strangers.first().first().value<Error>().endpoint, theirs.toString());
    m_etcd.resume(0);
    QTRY_COMPARE(countIn({ours}, api), 1);
    QCOMPARE(countIn({theirs}, api), 0);
    QVERIFY(await(registry.leaveAll()));
}

/// Whichever API others serve, and whoever answers first.
void TestWrongNodes::meansTheFirstHost()
{
    QFETCH(Api, api);
    EtcdCluster other({.members = 1, .memberWithoutV2 = api == Api::V3 ? 0 : -1});
    QVERIFY2(other.start(), qPrintable(other.error()));
    const QUrl ours = m_etcd.member(0).clientUrl(), theirs = other.member(0).clientUrl();
    const QList<QUrl> hosts = api == Api::V2 ? QList{ours, theirs} : QList{theirs, ours};
    Registry registry(connection(hosts));
    QSignalSpy strangers(&registry, &Registry::strangerFound);
    const auto joined = await(registry.join(service(u"first"_s)));
    QVERIFY2(joined, joined ? "" : qPrintable(joined.error().message()));
    QTRY_COMPARE(strangers.size(), 1);
    QCOMPARE(strangers.first().first().value<Error>().endpoint, hosts[1].toString());
    QCOMPARE(countIn({hosts[0]}, api), 1);
    QVERIFY(countIn({hosts[1]}, Api::V2) <= 0); // -1 where it has none
    QVERIFY(await(registry.leaveAll()));
}

/// The first host is down, the address of the second was given to another cluster, and the third
/// knows the first.
void TestWrongNodes::meansAHostThatIsAway()
{
    QFETCH(Api, api);
    EtcdCluster cluster({.members = 3});
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    const QUrl theirs = m_etcd.member(0).clientUrl();
    const QList<QUrl> nodes = cluster.endpoints();
    QVERIFY(cluster.kill(0));
    Registry registry(connection({nodes[0], theirs, nodes[1]}, named(api)));
    QSignalSpy strangers(&registry, &Registry::strangerFound);
    const auto joined = await(registry.join(service(u"away"_s)));
    QVERIFY2(joined, joined ? "" : qPrintable(joined.error().message()));
    QCOMPARE(countIn({theirs}, api), 0);
    QCOMPARE(countIn({nodes[1]}, api), 1);
    QCOMPARE(strangers.size(), 1);
    QCOMPARE(strangers.first().first().value<Error>().endpoint, theirs.toString());
    QVERIFY(await(registry.leaveAll()));
}

/// A host that hangs may be of another cluster than those that answer.
void TestWrongNodes::saysWhoIsPassedOver()
{
    EtcdCluster other;
    QVERIFY2(other.start(), qPrintable(other.error()));
    const QUrl hung = other.member(0).clientUrl();
    other.suspend(0);
    Registry registry(connection({hung, m_etcd.member(0).clientUrl()}));
    QSignalSpy strangers(&registry, &Registry::strangerFound);
    QVERIFY(await(registry.list()));
    QCOMPARE(strangers.size(), 1);
    QCOMPARE(strangers.first().first().value<Error>().endpoint, hung.toString());
}

/// One of three is wiped and started alone at its address, and another one is down for a while: the
/// third, though it has no leader then, is still of the cluster.
void TestWrongNodes::staysWithTheMajority()
{
    QFETCH(Api, api);
    EtcdCluster cluster({.members = 3});
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    const QList<QUrl> nodes = cluster.endpoints();
    Registry registry(connection(nodes, named(api)));
    QSignalSpy replaced(&registry, &Registry::clusterReplaced);
    QVERIFY(await(registry.join(service(u"orders"_s))));
    QVERIFY(cluster.kill(0));
    LocalEtcd wiped({.clientPort = quint16(nodes[0].port()), .peerPort = LocalEtcd::freePort()});
    QSignalSpy started(&wiped, &LocalEtcd::started);
    wiped.start();
    QVERIFY(started.wait(hangLimit));
    QVERIFY(cluster.kill(1));
    QTest::qWait(5000); // more than it takes to believe in a cluster that was rebuilt
    QCOMPARE(countIn({wiped.clientUrl()}, api), 0);
    QVERIFY(cluster.restart(1));
    QTRY_COMPARE(countIn({nodes[1], nodes[2]}, api), 1);
    QCOMPARE(countIn({wiped.clientUrl()}, api), 0);
    QVERIFY(replaced.isEmpty());
    QVERIFY(await(registry.leaveAll()));
}

/// At the same address, as after a backup was restored: all that is held is put there again.
void TestWrongNodes::joinsAClusterThatWasRebuilt()
{
    QFETCH(Api, api);
    LocalEtcdOptions options{.clientPort = LocalEtcd::freePort(),
                             .peerPort = LocalEtcd::freePort()};
    auto etcd = std::make_unique<LocalEtcd>(options);
    QSignalSpy started(etcd.get(), &LocalEtcd::started);
    etcd->start();
    QVERIFY(started.wait(hangLimit));
    const QUrl node = etcd->clientUrl();
    Registry registry(connection({node}, named(api)));
    QSignalSpy replaced(&registry, &Registry::clusterReplaced);
    Service lasting = service(u"orders"_s);
    lasting.ttl = 1200s; // a beat in time would be no proof
    lasting.heartbeat = 600s;
    QVERIFY(await(registry.join(lasting)));

    options.arguments = {u"--initial-cluster-token"_s, u"rebuilt"_s};
    etcd = std::make_unique<LocalEtcd>(options);
    QSignalSpy startedAgain(etcd.get(), &LocalEtcd::started);
    etcd->start();
    QVERIFY(startedAgain.wait(hangLimit));
    QTRY_VERIFY(!await(registry.list()) || !replaced.isEmpty());
    QTRY_COMPARE(replaced.size(), 1);
    QTRY_COMPARE(countIn({node}, api), 1);
    QVERIFY(await(registry.leaveAll()));
    QCOMPARE(countIn({node}, api), 0);
}

QTEST_GUILESS_MAIN(TestWrongNodes)

} // namespace WrongNodesTests

#include "tst_wrongnodes.moc"
