// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "closedport.h"
#include "conditions.h"
#include "fakeserver.h"
#include "http/transport.h"
#include "nginx.h"
#include "peernetwork.h"
#include "registry.h"
#include "seen.h"
#include "testmain.h"
#include "testnames.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QScopeGuard>
#include <QTcpSocket>
#include <QTemporaryDir>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

#define VERIFY_RESULT(expression)                                                                  \
    do {                                                                                           \
        const auto &verified = (expression);                                                       \
        QVERIFY2(verified, verified ? "" : qPrintable(verified.error().message()));                \
    } while (false)

namespace NetworkTests {

static quint16 portOf(const EtcdCluster &etcd, int member = 0)
{
    return quint16(etcd.endpoints().at(member).port());
}

/// The cluster's connection string with other hosts.
static QString through(const EtcdCluster &etcd, const QString &hosts, const QString &options = {})
{
    const QString direct = etcd.connectionString(u'?' + options);
    return direct.section(u"//"_s, 0, 0) + "//"_L1 + hosts + direct.sliced(direct.indexOf(u'?'));
}

static QString hostOf(const Relay &relay)
{
    return u"127.0.0.1:%1"_s.arg(relay.port());
}

static Service web()
{
    return {.name = u"web"_s, .hostname = u"192.0.2.1"_s, .port = 80};
}

static bool write(const QString &path, const QByteArray &content)
{
    QFile file(path);
    return file.open(QFile::WriteOnly) && file.write(content) == content.size()
           && file.setPermissions(QFile::Permissions::fromInt(0x7755));
}

/// Registers, watches, lists and deregisters. Empty: all of it worked.
static QString useFully(const QString &text)
{
    const auto connection = ConnectionString::parse(text);
    if (!connection)
        return connection.error().message();
    Registry registry(*connection);
    Service service = web();
    service.nameSpace = connection->nameSpace;
    service.heartbeat = 300ms;
    const auto joined = await(registry.join(service));
    if (!joined)
        return joined.error().message();
    Seen seen(text);
    if (!seen.start() || !seen.now.contains(joined->key) || !waitForHeartbeats(registry, 3))
        return u"not seen, or no heartbeats"_s;
    if (!await(registry.leaveAll()) || !eventually([&] { return seen.now.empty(); }))
        return u"not deregistered"_s;
    return {};
}

/// Balancers, forwarded ports, changing names, distance and reverse proxies, all before real etcd.
class TestNetwork : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void survivesPartitionBehindBalancer_data() { addWires(); }
    void survivesPartitionBehindBalancer()
    {
        QFETCH(QString, options);
        PeerNetwork peers;
        EtcdCluster etcd({.members = 3, .peerRoute = peers.route()});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const int leader = etcd.waitForLeader();
        const int follower = (leader + 1) % 3;
        Relay balancer(portOf(etcd, follower));
        const QString text = through(etcd, hostOf(balancer), options);
        Registry registry(*ConnectionString::parse(text));
        const auto joined = await(registry.join(web()));
        VERIFY_RESULT(joined);
        Seen seen(text);
        QVERIFY(seen.start());

        balancer.balance({portOf(etcd, leader)});
        QVERIFY(peers.isolate(etcd, follower));
        QVERIFY(waitForTtl(etcd, apiOf(options), 12s, leader));
        QCOMPARE(registry.registrations().constFirst().rejoins, 0);
        QTRY_COMPARE(registry.registrations().constFirst().state, Registration::State::Alive);
        QVERIFY(!seen.last(joined->key, Change::Kind::Expired));
        VERIFY_RESULT(await(registry.leaveAll()));
        QTRY_VERIFY(seen.now.empty());
    }

    void followsMovedName_data() { addWires(); }
    void followsMovedName()
    {
        QFETCH(QString, options);
        QVERIFY(startShared());
        auto before = std::make_unique<Relay>(portOf(m_etcd), "127.0.0.2");
        const quint16 port = before->port();
        const Relay after(portOf(m_etcd), "127.0.0.3", port);
        const QByteArray name = "moved-" + QByteArray::number(port) + ".test";
        setTestName(name, {"127.0.0.2"});
        Registry registry(*ConnectionString::parse(
            through(m_etcd, QString::fromLatin1(name) + u":%1"_s.arg(port), options)));
        VERIFY_RESULT(await(registry.list()));

        setTestName(name, {"127.0.0.3"});
        before.reset();
        VERIFY_RESULT(await(registry.list()));

        setTestName(name, {}); // DNS fails, and the last address still works
        after.resetConnections();
        VERIFY_RESULT(await(registry.list()));
    }

    void triesEachAddress_data() { addWires(); }
    void triesEachAddress()
    {
        QFETCH(QString, options);
        QVERIFY(startShared());
        Relay first(portOf(m_etcd), "127.0.0.2");
        Relay second(portOf(m_etcd), "127.0.0.3", first.port());
        const Relay third(portOf(m_etcd), "127.0.0.4", first.port());
        setTestName("three.test", {"127.0.0.2", "127.0.0.3", "127.0.0.4"});
        first.setMode(Relay::Mode::Swallow);
        Registry registry(*ConnectionString::parse(
            through(m_etcd, u"three.test:%1"_s.arg(first.port()), options)));
        VERIFY_RESULT(await(registry.list()));
        second.setMode(Relay::Mode::Swallow);
        VERIFY_RESULT(await(registry.join(web())));
        VERIFY_RESULT(await(registry.leaveAll()));
    }

    void checksCertificateAgainstName()
    {
        EtcdCluster etcd({.tls = true});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QCOMPARE(useFully(through(etcd, u"localhost:%1"_s.arg(portOf(etcd)), u"api=v3"_s)),
                 QString());
        setTestName("impostor.test", {"127.0.0.1"}); // an address that the certificate has
        Registry registry(
            *ConnectionString::parse(through(etcd, u"impostor.test:%1"_s.arg(portOf(etcd)))));
        const auto listed = await(registry.list());
        QVERIFY(!listed);
        QCOMPARE(listed.error().code, Error::Code::Tls);
    }

    void worksAtDistance_data()
    {
        QTest::addColumn<int>("roundTrip");
        QTest::addColumn<bool>("byCertificate");
        QTest::newRow("400 ms") << 400 << false;
        QTest::newRow("600 ms") << 600 << false;
        QTest::newRow("200 ms, login by certificate") << 200 << true;
    }
    void worksAtDistance()
    {
        QFETCH(int, roundTrip);
        QFETCH(bool, byCertificate);
        EtcdCluster etcd({.v2 = false, .tls = true});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Relay relay(portOf(etcd));
        relay.setRoundTrip(std::chrono::milliseconds(roundTrip));
        QString text = through(etcd, hostOf(relay));
        if (byCertificate) {
            QVERIFY(etcd.certificates().sign(u"named"_s, u"extendedKeyUsage=clientAuth"_s, {},
                                             u"/CN=ops"_s));
            QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
            text.replace("/client."_L1, "/named."_L1);
        }
        Registry registry(*ConnectionString::parse(text));
        VERIFY_RESULT(await(registry.list()));
        Cli doctor({u"-e"_s, text, u"doctor"_s});
        doctor.run();
        QVERIFY2(doctor.status() == 0, doctor.output + doctor.error);
    }

    void keepsTimeoutAfterBrokenConnection()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        auto relay = std::make_unique<Relay>(portOf(etcd));
        relay->setRoundTrip(400ms);
        Transport transport(*ConnectionString::parse(hostOf(*relay)));
        const QUrl endpoint = transport.pool().first();
        transport.meet(endpoint, 1);
        const HttpRequest version{.path = "/version"};
        VERIFY_RESULT(await(transport.ask(endpoint, version, 60s)));
        const auto before = transport.timeout(endpoint);
        QCOMPARE_GT(before, 2s);

        relay.reset();
        QVERIFY(!await(transport.ask(endpoint, version)));
        QCOMPARE(transport.timeout(endpoint), before);
    }

    void awaitsSlowLogin_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<bool>("succeeds");
        QTest::newRow("default") << QString() << true;
        QTest::newRow("timeout is a limit") << u"&timeout=1000"_s << false;
        QTest::newRow("deadline is a limit") << u"&deadline=1100"_s << false;
    }
    /// A fake, because bcrypt's time depends on the machine.
    void awaitsSlowLogin()
    {
        QFETCH(QString, options);
        QFETCH(bool, succeeds);
        FakeServer node;
        FakeServer::Answer token = FakeServer::reply(200, R"({"header":{},"token":"t"})");
        token.delay = 2500ms;
        node.on("/version", FakeServer::reply(200, R"({"etcdserver":"3.5.30"})"));
        node.on("/v3/auth/authenticate", token);
        node.on("/v3/kv/range",
                FakeServer::reply(400, R"({"code":3,"message":"etcdserver: user name is empty"})"));
        node.on("/v3/kv/range", FakeServer::reply(200, R"({"header":{"revision":"1"}})"));
        Registry registry(*ConnectionString::parse(
            u"ops:secret@%1?api=v3&wire=gateway%2"_s.arg(node.url().authority(), options)));
        const auto listed = await(registry.list());
        if (succeeds) {
            VERIFY_RESULT(listed);
            QCOMPARE(std::ranges::count(node.requests(), "/v3/auth/authenticate"_ba,
                                        &FakeServer::Request::path),
                     1);
        } else {
            QVERIFY(!listed);
            QVERIFY2(listed.error().message().contains("timeout= and deadline="_L1),
                     qPrintable(listed.error().message()));
        }
    }

    void spreadsAuthenticatedKeysOverLeases()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
        Registry registry(
            *ConnectionString::parse("ops:secret@"_L1 + etcd.endpoints().constFirst().authority()));
        QList<QFuture<Result<Registration>>> joins;
        for (Service service = web(); joins.size() < 120; ++service.port)
            joins += registry.join(service);
        QSet<qint64> leases;
        for (const auto &join : std::as_const(joins)) {
            VERIFY_RESULT(await(join));
            leases.insert(join.result()->lease);
        }
        QCOMPARE(leases.size(), 3);
    }

    void forwardedPortIsNoFault()
    {
        const QString advertised = QString::fromLatin1(closedUrl());
        EtcdCluster etcd(
            {.members = 3, .v2 = false, .arguments = {u"--advertise-client-urls"_s, advertised}});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const int leader = etcd.waitForLeader();
        const int reached = (leader + 1) % 3;
        const QString text = etcd.endpoints().at(reached).toString();

        Cli members({u"-e"_s, text, u"members"_s, u"--json"_s});
        const QJsonArray rows = QJsonDocument::fromJson(members.run().output).array();
        QVERIFY2(rows.size() == 3, members.output + members.error);
        for (int i = 0; i < 3; ++i) {
            QCOMPARE(rows[i]["name"_L1].toString(), u"node%1"_s.arg(i + 1));
            QCOMPARE(rows[i]["endpoint"_L1].toString(), i == reached ? text : advertised);
            QCOMPARE(rows[i]["status"_L1].toString(),
                     i == reached ? u"ok"_s : u"not reachable from here"_s);
            QCOMPARE(rows[i]["leader"_L1].toBool(), i == leader);
        }
        Cli doctor({u"-e"_s, text, u"doctor"_s, u"-v"_s});
        doctor.run();
        QVERIFY2(doctor.status() == 0 && doctor.output.contains("not checked: 2"), doctor.output);
    }

    void listsMemberOnce()
    {
        QVERIFY(startShared());
        const Relay relay(portOf(m_etcd));
        Registry registry(*ConnectionString::parse(
            through(m_etcd, hostOf(relay) + u',' + m_etcd.endpoints().constFirst().authority())));
        registry.setNodesInterval(100ms);
        QTRY_VERIFY(registry.nodes().size() == 1 && registry.nodes().constFirst().leader);
    }

    void reachesUnixSocket_data() { addWires(); }
    void reachesUnixSocket()
    {
        QFETCH(QString, options);
        QVERIFY(startShared());
        const QTemporaryDir folder;
        // etcd 3.4 takes only a name of the form host:port, and creates it in its working directory
        const QString name = u"localhost:0"_s;
        const QString path = folder.filePath(name);
        const auto restore = qScopeGuard([old = QDir::currentPath()] { QDir::setCurrent(old); });
        QVERIFY(QDir::setCurrent(folder.path()));
        const QString text = u"unix://%1?namespace=shop&%2"_s.arg(path, options);
        Cli missing({u"-e"_s, text, u"list"_s});
        QCOMPARE(missing.run().status(), 3);
        QVERIFY2(missing.error.contains(path.toUtf8()), missing.error);

        const quint16 port = LocalEtcd::freePort();
        LocalEtcd etcd({
            .clientPort = port,
            .arguments = {u"--listen-client-urls"_s,
                          u"http://127.0.0.1:%1,unix://%2"_s.arg(port).arg(name)},
        });
        bool started = false;
        connect(&etcd, &LocalEtcd::started, this, [&started] { started = true; });
        etcd.start();
        QTRY_VERIFY(started);
        Cli doctor({u"-e"_s, text, u"doctor"_s});
        doctor.run();
        QVERIFY2(doctor.status() == 0, doctor.output + doctor.error);
        QCOMPARE(useFully(text), QString());

        Cli atHome({u"-e"_s, u"unix://~/%1?%2"_s.arg(name, options), u"members"_s});
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"HOME"_s, folder.path());
        atHome.setProcessEnvironment(environment);
        QVERIFY2(atHome.run().status() == 0, atHome.error);
    }

    void usesReverseProxy_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<bool>("etcdAuthenticates");
        QTest::newRow("v2") << u"api=v2"_s << false;
        QTest::newRow("v3") << u"api=v3"_s << false;
        QTest::newRow("v3, with a token") << u"api=v3"_s << true;
    }
    /// With a path prefix and basic authentication.
    void usesReverseProxy()
    {
        QFETCH(QString, options);
        QFETCH(bool, etcdAuthenticates);
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(!etcdAuthenticates || etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
        const QTemporaryDir folder;
        QVERIFY(QFile::setPermissions(folder.path(), QFile::Permissions::fromInt(0x7755)));
        QVERIFY(write(folder.filePath(u"users"_s), "ops:{PLAIN}secret\n"));
        Nginx nginx(
            etcd.endpoints().constFirst(), {},
            u"return 404; } location /my/etcd/ { proxy_pass http://%1/; proxy_buffering off;"
            "proxy_set_header Authorization \"\"; auth_basic etcd; auth_basic_user_file "_s
                + folder.filePath(u"users"_s) + u';');
        QVERIFY(nginx.start());
        const QString text = nginx.host() + "?path=/my/etcd/&"_L1 + options;
        QCOMPARE(useFully("ops:secret@"_L1 + text), QString());
        for (const QString &login : {QString(), u"ops:wrong@"_s}) {
            Cli refused({u"-e"_s, login + text, u"list"_s});
            QCOMPARE(refused.run().status(), 3);
            QVERIFY2(refused.error.contains("requires authentication"), refused.error);
        }
    }

    void triesBothDefaultPorts()
    {
        QVERIFY(startShared());
        // An address of this process alone, as the ports are fixed
        const qint64 pid = QCoreApplication::applicationPid();
        const QString host =
            u"127.%1.%2.%3"_s.arg(64 + (pid >> 16)).arg(pid >> 8 & 255).arg(pid & 255);
        QTcpSocket legacy, standard;
        QVERIFY(legacy.bind(QHostAddress(host), 4001) && standard.bind(QHostAddress(host), 2379));
        Cli neither({u"-e"_s, host, u"list"_s});
        QCOMPARE(neither.run().status(), 3);
        QVERIFY2(neither.error.contains(":4001") && neither.error.contains(":2379"), neither.error);

        standard.close();
        const Relay modern(portOf(m_etcd), host.toLatin1(), 2379);
        QCOMPARE(useFully(host), QString());
        QCOMPARE(useFully(ConnectionString::parse(host)->toString()), QString());
        QCOMPARE(Cli({u"-e"_s, host + ":4001"_L1, u"list"_s}).run().status(), 3);
        Registry registry(*ConnectionString::parse(host));
        VERIFY_RESULT(await(registry.join(web())));
        for (const QString &format : {u"curl-v2"_s, u"etcdctl"_s, u"javascript"_s}) {
            Cli copy({u"-e"_s, host, u"copy-as"_s, format, web().name});
            copy.runAside();
            QVERIFY2(copy.output.contains(host.toLatin1() + ":2379"), copy.output + copy.error);
        }
        VERIFY_RESULT(await(registry.leaveAll()));

        legacy.close();
        const Relay old(portOf(m_etcd), host.toLatin1(), 4001);
        Cli members({u"-e"_s, host, u"members"_s});
        QVERIFY2(members.run().output.contains(host.toLatin1() + ":4001"), members.output);
    }

    void blamesProxyFor502()
    {
        FakeServer proxy;
        proxy.on("", FakeServer::reply(502, "<html>", "text/html"));
        Registry registry(
            *ConnectionString::parse("https://etcd.test:2379?proxy="_L1 + proxy.url().toString()));
        const auto listed = await(registry.list());
        QVERIFY(!listed);
        const QString message = listed.error().message();
        QVERIFY2(message.contains("proxy"_L1) && !message.contains("cert"_L1), qPrintable(message));
    }

    void doctorRetriesLateWatch()
    {
        FakeServer node;
        FakeServer::Answer watch = FakeServer::stream({});
        watch.delay = 1300ms;
        node.on("/version", FakeServer::reply(200, R"({"etcdserver":"3.4.23"})"));
        node.on("/v2/members", FakeServer::reply(200, R"({"members":[]})"));
        node.on("/v2/keys", FakeServer::reply(200, R"({"action":"get","node":{"dir":true}})",
                                              "application/json", "X-Etcd-Index: 1\r\n"));
        node.on("/v2/keys/services/?wait", watch);
        node.on("/v2/keys/services?wait", watch);
        Cli doctor({u"-e"_s, node.url().toString() + "?api=v2"_L1, u"doctor"_s, u"-v"_s});
        doctor.runAside();
        QVERIFY2(doctor.output.contains("Watching the registry works"), doctor.output);
    }

private:
    static void addWires()
    {
        QTest::addColumn<QString>("options");
        QTest::newRow("v2") << u"api=v2"_s;
        QTest::newRow("v3") << u"api=v3"_s;
        QTest::newRow("gateway") << u"api=v3&wire=gateway"_s;
    }
    static Api apiOf(const QString &options) { return options == "api=v2"_L1 ? Api::V2 : Api::V3; }
    bool startShared() { return !m_etcd.endpoints().isEmpty() || m_etcd.start(); }

    EtcdCluster m_etcd;
};

QTEST_GUILESS_MAIN(TestNetwork)

} // namespace NetworkTests

#include "tst_network.moc"
