// SPDX-License-Identifier: MIT
#include "await.h"
#include "certificates.h"
#include "cli.h"
#include "cluster/connection.h"
#include "cluster/members.h"
#include "conditions.h"
#include "etcd/apiv3.h"
#include "etcd/callsv3.h"
#include "etcdcluster.h"
#include "grpcproxy.h"
#include "isolatedtest.h"
#include "nginx.h"
#include "plainhttp.h"
#include "process/freeport.h"
#include "recordingrelay.h"
#include "registry.h"
#include "seen.h"
#include "testmain.h"
#include "waiting.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace WiresTests {

/// Real hosts that speak gRPC alone, or the JSON gateway alone: a connection takes the way that
/// works, and says which one that is.
class TestWires : public IsolatedTest
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void etcdItself() { worksBy(m_etcd.endpoints()[0].authority(), Wire::Grpc); }
    void behindNginx();
    void behindNginxThatPassesGrpc();
    void behindNginxWithTls_data();
    void behindNginxWithTls();
    void healthChecksAcceptAnyCertificate();
    void behindEtcdsGrpcProxy();
    void grpcProxyReturns_data();
    void grpcProxyReturns();
    void aMissingMethodIsNoMissingApi();
    void gatewayIsOff();
    void gatewayIsElsewhere();

private:
    /// Whether refresh=true follows the cluster to this node.
    bool isFollowed(const Node &node);
    /// Joins, sees, keeps alive and leaves.
    void worksBy(const QString &host, Wire wire);
    /// Lists through a balancer that has just hung up on every connection to this local port.
    static void returnsAt(int port, bool wasUp);
    /// Lists through one that hangs up only on the first attempt at gRPC.
    static void returnsDuringARequest(int port);

    EtcdCluster m_etcd;
    Certificates m_certificates;
};

void TestWires::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

bool TestWires::isFollowed(const Node &node)
{
    // Not the connection string of m_etcd, in which ETCD_WIRE may name the gateway
    Connection connection(*ConnectionString::parse(m_etcd.endpoints()[0].authority()));
    Members members(connection);
    const bool isMember =
        await(connection.open()) && await(members.isOneOf(node.endpoint, {node.id}));
    connection.close();
    return isMember;
}

void TestWires::worksBy(const QString &host, Wire wire)
{
    const bool isTls = host.startsWith("https:"_L1);
    const QString connection = host
                               + (wire == Wire::Grpc ? u"/?api=v3&timeout=10000"_s : u"/?api=v3"_s)
                               + (isTls ? u"&ca="_s + m_certificates.path(u"ca.pem"_s) : QString());
    Registry registry(*ConnectionString::parse(connection));
    bool isAnyThoughtDead = false;
    QObject::connect(&registry, &Registry::nodesChanged, &registry, [&] {
        for (const Node &node : registry.nodes())
            isAnyThoughtDead |= node.asked && !node.reachable;
    });
    registry.setNodesInterval(1s);
    Seen seen(connection);
    QVERIFY(seen.start());
    const Service service{.name = u"web"_s,
                          .hostname = u"10.0.0.1"_s,
                          .port = 80,
                          .ttl = 3s,
                          .heartbeat = 1s,
                          .ownLease = true};
    const auto joined = await(registry.join(service));
    QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
    QTRY_VERIFY(seen.last(joined->key, Change::Kind::Joined));
    QVERIFY(waitForHeartbeats(registry, 4)); // longer than its TTL
    QVERIFY(seen.now.contains(joined->key));
    QCOMPARE(registry.registrations().first().state, Registration::State::Alive);
    const auto listed = await(registry.list());
    QVERIFY2(listed, qPrintable(listed ? QString() : listed.error().message()));
    QCOMPARE(listed->instances.size(), 1);
    const auto nodes = await(registry.members());
    QVERIFY2(nodes, qPrintable(nodes ? QString() : nodes.error().message()));
    const auto node =
        std::ranges::find(*nodes, registry.connection().endpoints[0], &Node::endpoint);
    QVERIFY(node != nodes->end());
    QVERIFY(node->reachable);
    QCOMPARE(node->wire, wire);
    QCOMPARE(node->whyNotGrpc.isEmpty(), wire == Wire::Grpc);
    QVERIFY(!isAnyThoughtDead);
    QVERIFY(isTls || isFollowed(*node));
    QVERIFY(await(registry.leaveAll()));
    QTRY_VERIFY(!seen.now.contains(joined->key));
}

void TestWires::behindNginx()
{
    Nginx nginx(m_etcd.endpoints()[0]);
    if (!nginx.start())
        QSKIP("nginx is not installed");
    worksBy(nginx.host(), Wire::Gateway);
}

/// It speaks HTTP/2 only, and ends a watch that tells nothing for two seconds; by default after a
/// minute.
void TestWires::behindNginxThatPassesGrpc()
{
    Nginx nginx(m_etcd.endpoints()[0], u"http2"_s, u"grpc_pass grpc://%1; grpc_read_timeout 2s;"_s);
    if (!nginx.start())
        QSKIP("nginx is not installed");
    worksBy(nginx.host(), Wire::Grpc);
    returnsDuringARequest(QUrl(u"//"_s + nginx.host()).port());
}

void TestWires::behindNginxWithTls_data()
{
    QTest::addColumn<QString>("pass");
    QTest::addColumn<Wire>("wire");
    QTest::newRow("to gRPC") << u"grpc_pass grpc://%1;"_s << Wire::Grpc;
    QTest::newRow("to HTTP/1.1") << u"proxy_pass http://%1; proxy_buffering off;"_s
                                 << Wire::Gateway;
}

/// That it speaks HTTP/2 itself does not tell what etcd is asked by.
void TestWires::behindNginxWithTls()
{
    QFETCH(QString, pass);
    QFETCH(Wire, wire);
    QVERIFY2(m_certificates.create(), qPrintable(m_certificates.error()));
    const QString listen = u"ssl http2; ssl_certificate %1; ssl_certificate_key %2"_s.arg(
        m_certificates.path(u"server.pem"_s), m_certificates.path(u"server.key"_s));
    Nginx nginx(m_etcd.endpoints()[0], listen, pass);
    if (!nginx.start())
        QSKIP("nginx is not installed");
    worksBy(u"https://"_s + nginx.host(), wire);
}

/// etcd itself has the health service. nginx adds TLS, with a certificate that nobody trusts.
void TestWires::healthChecksAcceptAnyCertificate()
{
    QVERIFY2(m_certificates.create(), qPrintable(m_certificates.error()));
    const QString tls = u"; ssl_certificate %1; ssl_certificate_key %2"_s.arg(
        m_certificates.path(u"stranger.pem"_s), m_certificates.path(u"stranger.key"_s));
    const QUrl etcd = m_etcd.endpoints().constFirst();
    Nginx grpc(etcd, u"ssl http2"_s + tls, u"grpc_pass grpc://%1;"_s), https(etcd, u"ssl"_s + tls);
    if (!grpc.start() || !https.start())
        QSKIP("nginx is not installed");
    const QList<std::array<QString, 3>> cases{
        {u"native"_s, u"https://"_s + https.host(), u"path=/health"_s},
        {u"go-zero"_s, etcd.authority(), u"grpc"_s},
        {u"go-zero"_s, grpc.host(), u"grpc"_s}}; // its address does not show that it needs TLS
    for (const auto &[layout, address, method] : cases) {
        const QStringList connection{u"-e"_s, m_etcd.connectionString(u"?layout="_s + layout)};
        Held sidecar(
            connection
            + QStringList{u"join"_s, u"checked"_s, u"-h"_s, address, u"--check-"_s + method});
        QVERIFY(sidecar.joined);
        Cli probe(connection + QStringList{u"probe"_s, u"checked"_s, u"--"_s + method});
        QVERIFY2(probe.run().status() == 0, probe.output + probe.error);
        QCOMPARE(sidecar.end(SIGINT), 0);
    }
}

/// It cancels streams whose client has said that it sends no more.
void TestWires::behindEtcdsGrpcProxy()
{
    GrpcProxy proxy;
    QVERIFY(proxy.start(m_etcd));
    worksBy(proxy.host(), Wire::Grpc);
    returnsDuringARequest(QUrl(u"//"_s + proxy.host()).port());
}

void TestWires::grpcProxyReturns_data()
{
    QTest::addColumn<bool>("wasUp");
    QTest::newRow("down after a request") << true;
    QTest::newRow("down from the start") << false;
}

/// While a balancer hangs up, gRPC looks unsupported, but the proxy has no gateway to fall back to.
void TestWires::grpcProxyReturns()
{
    QFETCH(bool, wasUp);
    GrpcProxy proxy;
    QVERIFY(proxy.start(m_etcd));
    returnsAt(QUrl(u"//"_s + proxy.host()).port(), wasUp);
}

void TestWires::returnsAt(int port, bool wasUp)
{
    RecordingRelay balancer;
    balancer.setTarget(port);
    Registry registry(balancer.url().toString() + "?timeout=3000"_L1);
    if (wasUp)
        QTRY_VERIFY(await(registry.list()));

    balancer.setTarget(0);
    QVERIFY(!await(registry.list()));
    balancer.setTarget(port);
    const auto listed = await(registry.list());
    QVERIFY2(listed, qPrintable(listed ? QString() : listed.error().message()));
}

void TestWires::returnsDuringARequest(int port)
{
    RecordingRelay balancer;
    balancer.setTarget(port);
    balancer.dropOnceAt("PRI * HTTP/2.0");
    Registry registry(balancer.url().toString() + "?api=v3&timeout=10000"_L1);
    const auto listed = await(registry.list());
    QVERIFY2(listed, qPrintable(listed ? QString() : listed.error().message()));
}

/// As etcd before 3.3 cannot list leases.
void TestWires::aMissingMethodIsNoMissingApi()
{
    Connection connection(
        *ConnectionString::parse(m_etcd.endpoints().at(0).authority() + "?api=v3"_L1));
    QVERIFY(await(connection.open()));
    constexpr ApiV3::Method later{"/etcdserverpb.Lease/Later", "/lease/later", Effect::Read};
    const Result<HttpReply> reply = await(connection.calls()->call(ApiV3::requestOf(later)));
    QVERIFY(reply);
    QCOMPARE(reply->grpcStatus, 12);
    QVERIFY(connection.transport().grpc().isSpokenBy(m_etcd.endpoints().at(0)));
}

void TestWires::gatewayIsOff()
{
    EtcdCluster etcd({.arguments = {u"--enable-grpc-gateway=false"_s}});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    worksBy(etcd.endpoints()[0].authority(), Wire::Grpc);
}

/// The address that clients are told speaks gRPC only.
void TestWires::gatewayIsElsewhere()
{
    const QString program = qEnvironmentVariable("ETCD_BINARY", u"etcd"_s);
    QProcess help;
    help.start(program, {u"--help"_s});
    help.waitForFinished();
    if (!(help.readAllStandardOutput() + help.readAllStandardError())
             .contains("--listen-client-http-urls"))
        QSKIP("this etcd has no --listen-client-http-urls");
    const auto address = [] { return u"http://127.0.0.1:%1"_s.arg(freePort()); };
    const QString grpc = address(), http = address(), peer = address();
    QTemporaryDir folder;
    QProcess etcd;
    etcd.setProcessChannelMode(QProcess::MergedChannels);
    etcd.start(program, {u"--data-dir"_s, folder.path(), u"--listen-client-urls"_s, grpc,
                         u"--advertise-client-urls"_s, grpc, u"--listen-client-http-urls"_s, http,
                         u"--listen-peer-urls"_s, peer, u"--initial-advertise-peer-urls"_s, peer,
                         u"--initial-cluster"_s, u"default="_s + peer});
    QVERIFY(etcd.waitForStarted());
    QTRY_COMPARE(PlainHttp(QUrl(http)).ask({"GET", "/health", {}}).status, 200);
    worksBy(QUrl(grpc).authority(), Wire::Grpc);
    returnsAt(QUrl(grpc).port(), true);
    returnsAt(QUrl(grpc).port(), false);
    returnsDuringARequest(QUrl(grpc).port());
    etcd.kill();
    etcd.waitForFinished();
}

QTEST_GUILESS_MAIN(TestWires)

} // namespace WiresTests

#include "tst_wires.moc"
