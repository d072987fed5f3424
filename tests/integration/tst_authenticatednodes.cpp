// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "cluster/connection.h"
#include "cluster/members.h"
#include "etcd/callsv3.h"
#include "etcdcluster.h"
#include "isolatedtest.h"
#include "registry.h"
#include "testmain.h"

#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace AuthenticatedNodesTests {

/// Current versions of etcd require authentication for the member list and for a node's status.
class TestAuthenticatedNodes : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void firstHostDecides_data() { wires(); }
    void firstHostDecides();
    void refusalDoesNotSelectAnotherCluster_data();
    void refusalDoesNotSelectAnotherCluster();
    void monitorAuthenticates_data() { wires(); }
    void monitorAuthenticates();
    void forgetsRefusalFromBeforeLogin_data() { wires(); }
    void forgetsRefusalFromBeforeLogin();
    void renewsTokenForAdoptedMember_data() { wires(); }
    void renewsTokenForAdoptedMember();
    void surveyAuthenticatesAtOtherMembers();
    void deadFirstHostStillDecides();
    void followsGrpcOnlyMembers();
    void guardsEveryReadableKey();

private:
    static void wires()
    {
        QTest::addColumn<QString>("options");
        QTest::newRow("auto") << u"?wire=auto"_s;
        QTest::newRow("gateway") << u"?wire=gateway"_s;
    }
    static EtcdCluster::Options threeNodes()
    {
        return {.members = 3,
                .v2 = false,
                .arguments = {u"--bcrypt-cost=4"_s},
                .program = newestEtcd()};
    }
    static Service service(const QString &name)
    {
        return {.name = name, .hostname = u"127.0.0.1"_s, .port = 80};
    }
    QString ours(int index) const { return m_ours.endpoints().at(index).authority(); }
    QString stray() const { return m_stray.endpoints().constFirst().authority(); }
    void joinsOurCluster(const QString &hosts);

    EtcdCluster m_ours{threeNodes()};
    EtcdCluster m_stray;
};

void TestAuthenticatedNodes::initTestCase()
{
    QVERIFY2(m_ours.start(), qPrintable(m_ours.error()));
    QVERIFY2(m_stray.start(), qPrintable(m_stray.error()));
    QVERIFY(m_ours.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
}

void TestAuthenticatedNodes::joinsOurCluster(const QString &hosts)
{
    Registry registry(*ConnectionString::parse("ops:secret@"_L1 + hosts));
    const QSignalSpy strangers(&registry, &Registry::strangerFound);
    const auto joined = await(registry.join(service(u"web"_s)));
    QVERIFY2(joined, joined ? "" : qPrintable(joined.error().message()));
    QVERIFY(m_ours.get(Api::V3, joined->key));
    QTRY_COMPARE(strangers.size(), 1);
    QVERIFY(strangers.first().first().value<Error>().endpoint.endsWith(stray()));
    QVERIFY(await(registry.leaveAll()));
}

void TestAuthenticatedNodes::firstHostDecides()
{
    QFETCH(QString, options);
    joinsOurCluster(u"%1,%2%3"_s.arg(ours(0), stray(), options));
    joinsOurCluster(u"%1,%2,%3,%4%5"_s.arg(ours(0), ours(1), ours(2), stray(), options));
}

void TestAuthenticatedNodes::refusalDoesNotSelectAnotherCluster_data()
{
    QTest::addColumn<QString>("credentials");
    QTest::addColumn<Error::Code>("code");
    QTest::newRow("no user") << QString() << Error::Code::LoginRequired;
    QTest::newRow("wrong password") << u"ops:wrong@"_s << Error::Code::LoginRefused;
}

void TestAuthenticatedNodes::refusalDoesNotSelectAnotherCluster()
{
    QFETCH(QString, credentials);
    const QString text = u"%1%2,%3?refresh=true"_s.arg(credentials, ours(0), stray());
    Registry registry(*ConnectionString::parse(text));
    registry.setNodesInterval(100ms); // the monitor must not choose a cluster either
    QTRY_COMPARE(std::ranges::count_if(registry.nodes(), &Node::asked), 2);
    const auto listed = await(registry.list());
    QVERIFY(!listed);
    QTEST(listed.error().code, "code");

    Cli doctor({u"-e"_s, text, u"doctor"_s});
    QVERIFY(doctor.run().status() != 0);
    QVERIFY2(doctor.output.contains(listed.error().reason().toUtf8()), doctor.output);
}

void TestAuthenticatedNodes::monitorAuthenticates()
{
    QFETCH(QString, options);
    Registry registry(
        *ConnectionString::parse(u"root:root@%1%2&refresh=true"_s.arg(ours(0), options)));
    registry.setNodesInterval(200ms);
    const auto isFullySeen = [](const Node &node) {
        return node.reachable && !node.unseen && !node.name.isEmpty();
    };
    QTRY_COMPARE(std::ranges::count_if(registry.nodes(), isFullySeen), 3);
}

/// The monitor's first request leaves before the connection is open, and the login overtakes it.
void TestAuthenticatedNodes::forgetsRefusalFromBeforeLogin()
{
    QFETCH(QString, options);
    Connection connection(*ConnectionString::parse("root:root@"_L1 + ours(0) + options));
    const auto close = qScopeGuard([&] { connection.close(); });
    QVERIFY(await(connection.open()));
    bool isFirst = true;
    StatusQueries queries(connection, [&](const QUrl &endpoint, const HttpRequest &request) {
        return std::exchange(isFirst, false) ? connection.transport().ask(endpoint, request)
                                             : connection.calls()->ask(endpoint, request);
    });
    const Node node{.endpoint = m_ours.endpoints().constFirst()};
    QVERIFY(await(queries.status(node)));
    const auto second = await(queries.status(node));
    QVERIFY(second);
    QCOMPARE(second->status, 200);
}

void TestAuthenticatedNodes::renewsTokenForAdoptedMember()
{
    QFETCH(QString, options);
    Connection connection(*ConnectionString::parse("ops:secret@"_L1 + ours(0) + options));
    const auto close = qScopeGuard([&] { connection.close(); });
    QVERIFY(await(connection.open()) && await(connection.store().list(u"services/"_s)));
    connection.transport().pool().setMembers(m_ours.endpoints());
    connection.transport().setAuthorization(Api::V3, "expired.1");

    const auto reply = await(
        connection.calls()->ask(m_ours.endpoints().at(1), ApiV3::requestOf(ApiV3::memberList)));
    QVERIFY(reply);
    QCOMPARE(reply->status, 200);
}

void TestAuthenticatedNodes::surveyAuthenticatesAtOtherMembers()
{
    Registry registry(*ConnectionString::parse("root:root@"_L1 + ours(0)));
    const auto nodes = await(registry.members());
    QVERIFY(nodes);
    QCOMPARE(nodes->size(), 3);
    for (const Node &node : *nodes)
        QVERIFY(node.reachable && !node.unseen);
}

void TestAuthenticatedNodes::deadFirstHostStillDecides()
{
    const int leader = m_ours.waitForLeader();
    QVERIFY(leader >= 0 && m_ours.kill(leader)); // authentication has to wait for the election
    joinsOurCluster(
        u"%1,%2,%3?deadline=15000"_s.arg(ours(leader), stray(), ours((leader + 1) % 3)));
    QVERIFY(m_ours.restart(leader));
}

void TestAuthenticatedNodes::followsGrpcOnlyMembers()
{
    if (newestEtcd().isEmpty() || !ConnectionString::parse(u"a?wire=grpc"_s))
        QSKIP("this etcd has no --listen-client-http-urls");
    EtcdCluster::Options options = threeNodes();
    options.separateGrpcPort = true;
    EtcdCluster etcd(options);
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    Registry registry(*ConnectionString::parse(u"ops:secret@%1?refresh=true&deadline=15000"_s.arg(
        etcd.endpoints().constFirst().authority())));
    const auto joined = await(registry.join(service(u"web"_s)));
    QVERIFY(joined);
    registry.setNodesInterval(200ms);
    QTRY_COMPARE(registry.nodes().size(), 3);
    registry.setNodesInterval(0ms);

    // The adopted members also have to accept a client whose token is no longer valid.
    QVERIFY(etcd.kill(0) && etcd.waitForLeader(0) >= 0);
    const QJsonObject samePassword{{u"name"_s, u"ops"_s}, {u"password"_s, u"secret"_s}};
    QCOMPARE(etcd.post(u"/v3/auth/user/changepw"_s, samePassword).status, 200);
    const auto written = await(registry.write(service(u"mail"_s)));
    QVERIFY2(written, written ? "" : qPrintable(written.error().message()));
    QVERIFY(etcd.get(Api::V3, joined->key));
    QVERIFY(await(registry.leaveAll()));
}

void TestAuthenticatedNodes::guardsEveryReadableKey()
{
    EtcdCluster etcd({.program = newestEtcd()});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    QVERIFY(etcd.permit(EtcdCluster::Access::Write, u"services/"_s));
    QVERIFY(etcd.permit(EtcdCluster::Access::Read, u"services/readable/"_s));
    Registry registry(*ConnectionString::parse(
        u"ops:secret@%1?api=v3"_s.arg(etcd.endpoints().constFirst().authority())));
    const auto join = [&](const QString &name) {
        Service lasting = service(name);
        lasting.ttl = 3000s;
        lasting.heartbeat = 1500s;
        return await(registry.join(lasting));
    };
    QVERIFY(join(u"keeps-the-lease"_s));
    for (const bool isBatch : {false, true}) {
        const auto blind = join(u"blind"_s), readable = join(u"readable"_s);
        QVERIFY(blind && readable);
        QVERIFY(etcd.put(Api::V3, readable->key, "theirs"));
        if (isBatch)
            QVERIFY(await(registry.leave(QList{blind->id, readable->id})));
        else
            QVERIFY(await(registry.leave(blind->id)) && await(registry.leave(readable->id)));
        QVERIFY(!etcd.get(Api::V3, blind->key));
        QCOMPARE(etcd.get(Api::V3, readable->key).value_or(""), "theirs");
        QVERIFY(etcd.remove(Api::V3, readable->key));
    }
}

QTEST_GUILESS_MAIN(TestAuthenticatedNodes)

} // namespace AuthenticatedNodesTests

#include "tst_authenticatednodes.moc"
