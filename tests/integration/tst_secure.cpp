// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "fakeserver.h"
#include "http/route.h"
#include "http/transport.h"
#include "registry.h"
#include "resolvercrowd.h"
#include "seen.h"
#include "silencingrelay.h"
#include "testmain.h"
#include "waiting.h"

#include <QFile>
#include <QSignalSpy>
#include <QSslKey>
#include <QSslServer>
#include <QTest>
#include <QTimer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace SecureTests {

/// https with a private CA and required client certificates, and logins, against real etcd.
class TestSecure : public ApiTest
{
    Q_OBJECT

private Q_SLOTS:
    void certificates_data() { stores(); }
    void certificates();
    void takesEd25519Keys_data() { stores(); }
    void takesEd25519Keys();
    void sharesConnectionsOverTls_data();
    void sharesConnectionsOverTls();
    void trustsOneCertificate_data();
    void trustsOneCertificate();
    void showsARenewedCertificate();
    void expectsAnotherName();
    void certificatesThatDoNotFit_data();
    void certificatesThatDoNotFit();
    void blamesNoCertificateForANodeThatEnds();
    void saysWhichProtocol_data();
    void saysWhichProtocol();
    void login_data() { stores(); }
    void login();
    void loginIsRefused_data();
    void loginIsRefused();
    void userCountsBeforeTheCertificate();
    void tokenIsRenewed_data();
    void tokenIsRenewed();
    void saysOnceThatARightIsGone();
    void livesOverTls_data() { stores(); }
    void livesOverTls();
    void livesWithALogin_data() { stores(); }
    void livesWithALogin();
    void saysWhyItMayNotLook_data() { stores(); }
    void saysWhyItMayNotLook();
    void givesNoLoginToStrangers_data();
    void givesNoLoginToStrangers();
    void followsWhereLoginsAreOn();

private:
    static QString option(Api api) { return api == Api::V2 ? u"api=v2"_s : u"api=v3"_s; }
    static Service service()
    {
        return {.name = u"web"_s, .nameSpace = u"safe"_s, .hostname = u"10.0.0.1"_s, .port = 80};
    }
    static QString withUser(QString text, const QString &login)
    {
        if (text.contains("api=v2"_L1)) // etcd hashes the password for each request, at full cost
            text += "&timeout=10000"_L1;
        return text.replace(u"://"_s, u"://"_s + login + u'@');
    }
};

static void joinListLeave(const QString &text)
{
    const ConnectionString connection = *ConnectionString::parse(text);
    Registry registry(connection);
    Service service{
        .name = u"web"_s, .nameSpace = u"safe"_s, .hostname = u"10.0.0.1"_s, .port = 80};
    service.ttl = 60s; // the time that a heartbeat may take is a share of it
    service.heartbeat = 500ms;
    const auto joined = await(registry.join(service));
    QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
    QVERIFY(waitForHeartbeats(registry, 4));
    QCOMPARE(await(registry.list())->instances.size(), 1);
    QCOMPARE(registry.registrations().constFirst().beatsMissed, 0);
    QCOMPARE(registry.registrations().constFirst().rejoins, 0);
    QVERIFY(await(registry.leaveAll()));
    QCOMPARE(await(registry.list())->instances.size(), 0);
}

void TestSecure::certificates()
{
    QFETCH(Api, api);
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    joinListLeave(etcd.connectionString(u"/safe?"_s + option(api)));
}

void TestSecure::takesEd25519Keys()
{
    QFETCH(Api, api);
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Certificates &certificates = etcd.certificates();
    QVERIFY2(certificates.sign(u"ed"_s, u"extendedKeyUsage=clientAuth"_s, u"ed25519"_s),
             qPrintable(certificates.error()));
    const QString text = etcd.connectionString(u"/safe?"_s + option(api));
    joinListLeave(QString(text).replace(u"client."_s, u"ed."_s));
}

void TestSecure::sharesConnectionsOverTls_data()
{
    QTest::addColumn<qsizetype>("registrations");
    QTest::newRow("Qt's client") << Channels::maxManagedRegistrations;
    QTest::newRow("own client") << Channels::maxManagedRegistrations + 1;
}

/// Later bursts of heartbeats use the connections of the first, and so need no handshake.
void TestSecure::sharesConnectionsOverTls()
{
    QFETCH(qsizetype, registrations);
    constexpr int bursts = 20;
    constexpr int burstSize = 5;
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QUrl node = etcd.endpoints().constFirst();
    SilencingRelay relay(node);
    const QSignalSpy connections(&relay, &QTcpServer::newConnection);
    const HttpRequest write{
        .method = "POST", .path = "/v3/kv/put", .body = R"({"key":"YQ=="})", .frequent = true};
    // After a timeout on a busy machine, the transport would replace its connections.
    Transport transport(*ConnectionString::parse(
        etcd.connectionString(u"?timeout=60000"_s).replace(node.authority(), relay.host())));
    transport.countRegistrations(registrations);
    for (int burst = 0; burst < bursts; ++burst) {
        std::array<QFuture<Result<HttpReply>>, burstSize> replies;
        std::ranges::generate(replies, [&] { return transport.send(write); });
        for (const auto &each : replies) {
            const auto reply = await(each);
            QVERIFY2(reply, qPrintable(reply ? QString() : reply.error().message()));
            QCOMPARE(reply->status, 200);
        }
    }
    QCOMPARE_GT(connections.size(), 0);
    QCOMPARE_LE(connections.size(), 2 * burstSize); // a slow node is also pinged

    // The system knows no such CA.
    Transport stranger(*ConnectionString::parse(node.toString()));
    stranger.countRegistrations(registrations);
    const auto refused = await(stranger.send(write));
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, Error::Code::Tls);
}

void TestSecure::trustsOneCertificate_data()
{
    QTest::addColumn<QString>("options");
    QTest::newRow("v2") << u"&api=v2"_s;
    QTest::newRow("v3, gRPC") << u"&api=v3&wire=grpc"_s;
    QTest::newRow("v3, gateway") << u"&api=v3&wire=gateway"_s;
}

/// Without the CA, and for another name than that of the certificate.
void TestSecure::trustsOneCertificate()
{
    QFETCH(QString, options);
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    auto connection = *ConnectionString::parse(etcd.connectionString(u"/safe?ttl=2"_s + options));
    const auto server =
        QSslCertificate::fromPath(etcd.certificates().path(u"server.pem"_s)).value(0);
    connection.caFile.clear();
    connection.serverName = u"elsewhere"_s;
    connection.pin = server.digest(QCryptographicHash::Sha256);
    {
        Registry registry(connection);
        const auto joined = await(registry.join(service()));
        QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
        QVERIFY(await(registry.leaveAll()));
    }
    connection.pin[0] = char(~connection.pin[0]);
    Registry registry(connection);
    const auto listed = await(registry.list());
    QVERIFY(!listed);
    QCOMPARE(listed.error().code, Error::Code::Tls);
}

/// A certificate that was renewed is shown on the next connection, though others are still open.
void TestSecure::showsARenewedCertificate()
{
    Certificates certificates;
    QVERIFY(certificates.create()
            && certificates.sign(u"next"_s, u"extendedKeyUsage=clientAuth"_s));
    const auto replace = [&](const QString &from, const QString &to) {
        QFile::remove(certificates.path(to));
        QVERIFY(QFile::copy(certificates.path(from), certificates.path(to)));
    };
    replace(u"client.pem"_s, u"now.pem"_s);
    replace(u"client.key"_s, u"now.key"_s);

    QSslServer server;
    QFile key(certificates.path(u"server.key"_s));
    QVERIFY(key.open(QFile::ReadOnly));
    QSslConfiguration tls = certificates.clientConfiguration();
    tls.setLocalCertificate(QSslCertificate::fromPath(certificates.path(u"server.pem"_s)).value(0));
    tls.setPrivateKey(QSslKey(&key, QSsl::Ec));
    tls.setPeerVerifyMode(QSslSocket::VerifyPeer);
    server.setSslConfiguration(tls);
    QVERIFY(server.listen(QHostAddress::LocalHost));
    QStringList shown;
    connect(&server, &QTcpServer::pendingConnectionAvailable, &server, [&] {
        auto *socket = qobject_cast<QSslSocket *>(server.nextPendingConnection());
        shown.append(socket->peerCertificate().subjectInfo(QSslCertificate::Organization));
        connect(socket, &QTcpSocket::readyRead, socket, [socket] {
            socket->readAll();
            socket->write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\n{}");
            socket->disconnectFromHost();
        });
    });

    Transport transport(*ConnectionString::parse(u"https://127.0.0.1:%1?ca=%2&cert=%3&key=%4"_s.arg(
        QString::number(server.serverPort()), certificates.path(u"ca.pem"_s),
        certificates.path(u"now.pem"_s), certificates.path(u"now.key"_s))));
    const QUrl node(u"https://127.0.0.1:%1"_s.arg(server.serverPort()));
    QVERIFY(await(transport.ask(node, {.path = "/version"})));
    QCOMPARE(shown, QStringList{u"client"_s});
    replace(u"next.pem"_s, u"now.pem"_s);
    replace(u"next.key"_s, u"now.key"_s);
    // The files are looked at each second.
    QTRY_VERIFY(!await(transport.ask(node, {.path = "/version"})) || shown.last() != "client"_L1);
    QCOMPARE(shown.last(), u"next"_s);
}

/// Nodes that are reached by a tunnel or an address have another name in their certificate.
void TestSecure::expectsAnotherName()
{
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    auto connection = *ConnectionString::parse(etcd.connectionString());
    connection.serverName = u"localhost"_s;
    QVERIFY(await(Registry(connection).list()));
    connection.serverName = u"elsewhere"_s;
    const auto listed = await(Registry(connection).list());
    QVERIFY(!listed);
    QCOMPARE(listed.error().code, Error::Code::Tls);
    QVERIFY2(listed.error().message().contains("host name"_L1),
             qPrintable(listed.error().message()));
}

void TestSecure::certificatesThatDoNotFit_data()
{
    QTest::addColumn<bool>("ca");
    QTest::addColumn<bool>("client");
    QTest::addColumn<QString>("words");
    QTest::newRow("no CA") << false << true << u"certificate"_s;
    QTest::newRow("no client certificate") << true << false << u"client certificate"_s;
}

void TestSecure::certificatesThatDoNotFit()
{
    QFETCH(bool, ca);
    QFETCH(bool, client);
    QFETCH(QString, words);
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    ConnectionString text = *ConnectionString::parse(etcd.connectionString());
    if (!ca)
        text.caFile.clear();
    if (!client) {
        text.certFile.clear();
        text.keyFile.clear();
    }
    Registry registry(text);
    const auto listed = await(registry.list());
    QVERIFY(!listed);
    QCOMPARE(listed.error().code, Error::Code::Tls);
    QVERIFY2(listed.error().message().contains(words), qPrintable(listed.error().message()));
    QVERIFY(listed.error().message().contains(etcd.endpoints().first().toString()));
}

/// A node that is killed in the middle of a request.
void TestSecure::blamesNoCertificateForANodeThatEnds()
{
    Certificates files;
    QVERIFY2(files.create(), qPrintable(files.error()));
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    tls.setLocalCertificateChain(QSslCertificate::fromPath(files.path(u"server.pem"_s)));
    QFile key(files.path(u"server.key"_s));
    QVERIFY(key.open(QIODevice::ReadOnly));
    tls.setPrivateKey(QSslKey(&key, QSsl::Ec));
    QSslServer node;
    node.setSslConfiguration(tls);
    connect(&node, &QSslServer::pendingConnectionAvailable, this, [&] {
        QTcpSocket *socket = node.nextPendingConnection();
        connect(socket, &QTcpSocket::readyRead, socket, [socket] {
            QTimer::singleShot(300, socket, [socket] { socket->disconnectFromHost(); });
        });
    });
    QVERIFY(node.listen(QHostAddress::LocalHost));
    Registry registry(*ConnectionString::parse(u"https://127.0.0.1:%1?timeout=3000&ca=%2"_s.arg(
        QString::number(node.serverPort()), files.path(u"ca.pem"_s))));
    const auto listed = await(registry.list());
    QVERIFY(!listed);
    QCOMPARE(listed.error().code, Error::Code::Unreachable);
    QVERIFY2(!listed.error().message().contains(u"certificate"_s),
             qPrintable(listed.error().message()));
}

void TestSecure::saysWhichProtocol_data()
{
    QTest::addColumn<bool>("tls");
    QTest::addColumn<QString>("words");
    QTest::newRow("http to https") << true << u"may require https"_s;
    QTest::newRow("https to http") << false << u"may be using plain http"_s;
}

void TestSecure::saysWhichProtocol()
{
    QFETCH(bool, tls);
    QFETCH(QString, words);
    EtcdCluster etcd({.tls = tls});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QUrl url = etcd.endpoints().first();
    url.setScheme(tls ? u"http"_s : u"https"_s);
    Registry registry(*ConnectionString::parse(url.toString() + u"?deadline=1500"_s));
    const auto listed = await(registry.list());
    QVERIFY(!listed);
    QVERIFY2(listed.error().message().contains(words), qPrintable(listed.error().message()));
}

void TestSecure::login()
{
    QFETCH(Api, api);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY2(etcd.enableAuth(api, u"ops"_s, u"p@ss:w/rd"_s), qPrintable(etcd.error()));
    const QString text = etcd.connectionString(u"/safe?"_s + option(api));
    joinListLeave(withUser(text, u"ops:p%40ss%3Aw%2Frd"_s));
}

void TestSecure::loginIsRefused_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<QString>("login");
    QTest::addColumn<bool>("readOnly");
    for (const Api api : {Api::V2, Api::V3}) {
        const char *tag = api == Api::V2 ? "v2" : "v3";
        QTest::addRow("%s nobody", tag) << api << QString() << false;
        QTest::addRow("%s wrong password", tag) << api << u"ops:hunter3"_s << false;
        QTest::addRow("%s unknown user", tag) << api << u"eve:hunter2"_s << false;
        QTest::addRow("%s may only read", tag) << api << u"ops:hunter2"_s << true;
    }
}

void TestSecure::loginIsRefused()
{
    QFETCH(Api, api);
    QFETCH(QString, login);
    QFETCH(bool, readOnly);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY2(etcd.enableAuth(api, u"ops"_s, u"hunter2"_s, readOnly), qPrintable(etcd.error()));
    QString text = etcd.connectionString(u"/safe?"_s + option(api));
    if (!login.isEmpty())
        text = withUser(text, login);
    Registry registry(*ConnectionString::parse(text));
    const auto joined = await(registry.join(service()));
    QVERIFY(!joined);
    const Error::Code code = joined.error().code;
    QVERIFY(code == Error::Code::LoginRequired || code == Error::Code::LoginRefused
            || code == Error::Code::PermissionDenied);
    QVERIFY(!joined.error().retryable());
    const QString message = joined.error().message();
    QVERIFY2(!message.contains(u"hunter"_s), qPrintable(message));
    // v2 has one answer to all, and who has given no login is told to.
    const QString right = u"key prefix services/safe/)"_s;
    const QString advice = login.isEmpty()  ? u"Authentication is required"_s
                           : api == Api::V2 ? right
                           : joined.error().code == Error::Code::LoginRefused
                               ? u"user name and password"_s
                               : right;
    QVERIFY2(message.contains(advice), qPrintable(message));
    QCOMPARE(code == Error::Code::LoginRequired, login.isEmpty());
    QVERIFY(registry.registrations().isEmpty());
    const auto listed = await(registry.list());
    QCOMPARE(bool(listed), readOnly);
}

/// etcd logs a certificate with a common name in as that user, who may do more than the one given.
void TestSecure::userCountsBeforeTheCertificate()
{
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(
        etcd.certificates().sign(u"root"_s, u"extendedKeyUsage=clientAuth"_s, {}, u"/CN=root"_s));
    QVERIFY2(etcd.enableAuth(Api::V3, u"ops"_s, u"hunter2"_s, true), qPrintable(etcd.error()));
    const QString text = etcd.connectionString(u"/safe?api=v3"_s).replace(u"client."_s, u"root."_s)
                         + u"&wire=grpc"_s; // the gateway refuses such a certificate
    const auto alone = ConnectionString::parse(text);
    if (!alone)
        QSKIP("This is built without gRPC");
    Registry root(*alone);
    QVERIFY(await(root.join(service())));
    QVERIFY(await(root.leaveAll()));
    Registry ops(*ConnectionString::parse(withUser(text, u"ops:hunter2"_s)));
    const auto joined = await(ops.join(service()));
    QVERIFY(!joined);
    QCOMPARE(joined.error().code, Error::Code::PermissionDenied);
    QVERIFY(await(ops.list()));
    Registry stranger(*ConnectionString::parse(withUser(text, u"ops:hunter3"_s)));
    QCOMPARE(await(stranger.list()).error().code, Error::Code::LoginRefused);
}

void TestSecure::tokenIsRenewed_data()
{
    QTest::addColumn<bool>("jwt");
    QTest::newRow("simple") << false;
    QTest::newRow("JWT") << true;
}

void TestSecure::tokenIsRenewed()
{
    QFETCH(bool, jwt);
    Certificates keys;
    QStringList arguments{u"--auth-token-ttl"_s, u"2"_s};
    if (jwt) {
        QVERIFY2(keys.create()
                     && keys.sign(u"token"_s, u"keyUsage=digitalSignature"_s, u"rsa:2048"_s),
                 qPrintable(keys.error()));
        arguments = {u"--auth-token"_s,
                     u"jwt,sign-method=RS256,ttl=2s,pub-key=%1,priv-key=%2"_s.arg(
                         keys.path(u"token.pem"_s), keys.path(u"token.key"_s))};
    }
    EtcdCluster etcd({.arguments = arguments});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY2(etcd.enableAuth(Api::V3, u"ops"_s, u"hunter2"_s), qPrintable(etcd.error()));
    Registry registry(*ConnectionString::parse(
        withUser(etcd.connectionString(u"/safe?api=v3"_s), u"ops:hunter2"_s)));
    const ResolverCrowd crowd(registry.connection(), {u"web"_s});
    QVERIFY(await(registry.list()) && crowd.waitForKeys({}));
    QTest::qWait(4500); // the token has gone by now
    QList<QFuture<Result<Snapshot>>> lists;
    for (int i = 0; i < 10; ++i)
        lists.append(registry.list());
    for (const auto &list : lists)
        QVERIFY(await(list));
    const Result<Registration> joined = await(registry.join("web", {{u"port"_s, 1}}));
    QVERIFY(joined && crowd.waitForKeys({joined->key}));
}

/// Later etcds ask for the right to write even where a lease is only renewed, earlier ones do not.
/// Either way nothing is told twice, and what is held comes back with the right.
void TestSecure::saysOnceThatARightIsGone()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY2(etcd.enableAuth(Api::V3, u"ops"_s, u"hunter2"_s), qPrintable(etcd.error()));
    const auto change = [&etcd](const QString &how, const QByteArray &body) {
        return etcd.request(Api::V3, "POST", u"/v3/auth/role/"_s + how, body).status == 200;
    };
    const QByteArray range = R"("key":")" + QByteArray("services/").toBase64()
                             + R"(","range_end":")" + QByteArray("services0").toBase64() + '"';
    const auto grant = [&](const QByteArray &type) {
        return change(u"revoke"_s, R"({"role":"services",)" + range + '}')
               && change(u"grant"_s, R"({"name":"services","perm":{"permType":")" + type + R"(",)"
                                         + range + "}}");
    };

    Registry registry(*ConnectionString::parse(
        withUser(etcd.connectionString(u"/safe?api=v3&ttl=4&heartbeat=0.5"_s), u"ops:hunter2"_s)));
    QList<Registration> told;
    connect(&registry, &Registry::registrationsChanged, this,
            [&told](const QList<Registration> &changed) {
                if (told.isEmpty() || told.last().state != changed.last().state)
                    told += changed.last();
            });
    Service held = service();
    held.ttl = 4s;
    held.heartbeat = 500ms;
    QVERIFY(await(registry.join(held)));
    told.clear();
    using State = Registration::State;
    QVERIFY(grant("READ"));
    QVERIFY(waitForTtl(etcd, Api::V3, 2 * 4s));
    QTRY_VERIFY(told.isEmpty() || told.last().state != State::Rejoining);
    QList<State> states;
    for (const Registration &each : std::as_const(told)) {
        if (each.state == State::Alive) // a beat that was under way
            continue;
        states += each.state;
        QCOMPARE(each.lastError->code, Error::Code::PermissionDenied);
    }
    // Some versions of etcd renew a lease without the right to write its keys.
    QCOMPARE(states.isEmpty(),
             etcd.get(Api::V3, registry.registrations().constFirst().key).has_value());
    // etcd may report the end of the lease just before our own timer does.
    if (!states.isEmpty() && states != QList{State::Late, State::Rejoining, State::Lost})
        QCOMPARE(states, (QList{State::Late, State::Lost, State::Rejoining, State::Lost}));

    QVERIFY(grant("READWRITE"));
    QTRY_COMPARE(registry.registrations().first().state, State::Alive);
    QVERIFY(etcd.get(Api::V3, registry.registrations().first().key));
    QVERIFY(await(registry.leaveAll()));
}

static void joinsAndLeaves(EtcdCluster &etcd, Seen &seen, Api api)
{
    QVERIFY(seen.start());
    const QString key = u"services/safe/web/1"_s;
    QVERIFY(etcd.put(api, key, "{}"));
    QTRY_VERIFY(seen.now.contains(key));
    QVERIFY(etcd.remove(api, key));
    QTRY_VERIFY(!seen.now.contains(key));
    QCOMPARE(seen.events, QList{LiveEvent::Kind::Connected});
}

void TestSecure::livesOverTls()
{
    QFETCH(Api, api);
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Seen seen(etcd.connectionString(u"/safe?"_s + option(api)));
    joinsAndLeaves(etcd, seen, api);
}

/// The token of v3 expires under a watch; when that has to be opened again it needs a new one.
void TestSecure::livesWithALogin()
{
    QFETCH(Api, api);
    EtcdCluster etcd({.arguments = {u"--auth-token-ttl"_s, u"2"_s}});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY2(etcd.enableAuth(api, u"ops"_s, u"hunter2"_s, true), qPrintable(etcd.error()));
    Seen seen(withUser(etcd.connectionString(u"/safe?"_s + option(api)), u"ops:hunter2"_s));
    joinsAndLeaves(etcd, seen, api);
    QTest::qWait(3000);
    QVERIFY(etcd.kill(0));
    QTRY_COMPARE(seen.status.freshness, LiveStatus::Freshness::Stale);
    QVERIFY(etcd.restart(0));
    QTRY_COMPARE(seen.status.freshness, LiveStatus::Freshness::Live);
    QCOMPARE(seen.events.count(LiveEvent::Kind::Recovered), 1);
}

void TestSecure::saysWhyItMayNotLook()
{
    QFETCH(Api, api);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY2(etcd.enableAuth(api, u"ops"_s, u"hunter2"_s), qPrintable(etcd.error()));
    Seen seen(withUser(etcd.connectionString(u"/safe?"_s + option(api)), u"ops:hunter3"_s));
    seen.live.start();
    QTRY_VERIFY(seen.status.error);
    QCOMPARE(seen.status.error->code, Error::Code::LoginRefused);
    QVERIFY(!seen.status.error->message().contains(u"hunter"_s));
    QVERIFY(!seen.began);
}

/// Who is a member says etcd, and that may be "localhost", or somebody who listens in the clear.
void TestSecure::givesNoLoginToStrangers_data()
{
    QTest::addColumn<bool>("tls");
    QTest::newRow("http") << false;
    QTest::newRow("from https to http") << true;
}

void TestSecure::givesNoLoginToStrangers()
{
    QFETCH(bool, tls);
    FakeServer stranger, gone;
    EtcdCluster etcd(
        {.tls = tls, .arguments = {u"--advertise-client-urls"_s, stranger.url().toString()}});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    ConnectionString connection =
        *ConnectionString::parse(etcd.connectionString(u"/safe?refresh=true"_s));
    connection.user = u"ops"_s;
    connection.credentials = std::make_shared<KnownSecrets>(u"hunter2"_s);
    // It fails, so the membership is asked for.
    QUrl nobody = gone.url();
    gone.stop();
    nobody.setScheme(connection.endpoints.first().scheme());
    connection.endpoints.prepend(nobody);
    Registry registry(connection);
    QVERIFY(await(registry.list()));
    if (tls) {
        QTest::qWait(1000);
        QCOMPARE(stranger.requests().size(), 0);
    } else {
        QTRY_VERIFY(stranger.requests().size() >= 2); // in two ways
        for (const FakeServer::Request &request : stranger.requests())
            QVERIFY(!request.headers.contains("authorization"));
    }
}

/// As from 3.4.42 on the membership is told to users only: who is new shows without our login that
/// it is a member, and is given it from then on.
void TestSecure::followsWhereLoginsAreOn()
{
    FakeServer first, second, stranger;
    for (FakeServer *node : {&first, &second, &stranger})
        node->on("/version", FakeServer::reply(200, R"({"etcdserver":"3.5.30"})"));
    const auto refused =
        FakeServer::reply(400, R"({"code":3,"message":"etcdserver: user name is empty"})");
    stranger.on("/v3/", refused);
    stranger.on("/metrics", FakeServer::reply(200, "\netcd_server_id{server_id=\"63\"} 1\n"));
    second.on("/metrics", FakeServer::reply(200, "\netcd_server_id{server_id=\"a\"} 1\n"));
    for (FakeServer *node : {&first, &second}) {
        node->on("/v3/kv/range", refused);
        node->on("/v3/kv/range", FakeServer::reply(200, R"({"header":{"revision":"1"}})"));
        node->on("/v3/auth/authenticate",
                 FakeServer::reply(200, R"({"header":{},"token":"secret.1"})"));
        node->on("/v3/cluster/member/list",
                 FakeServer::reply(
                     200, R"({"header":{},"members":[{"ID":"7","name":"a","clientURLs":[")"
                              + first.url().toEncoded() + R"("]},{"ID":"10","clientURLs":[")"
                              + second.url().toEncoded() + R"("]},{"ID":"11","clientURLs":[")"
                              + stranger.url().toEncoded() + R"("]}]})"));
    }
    Registry registry(*ConnectionString::parse(u"http://ops:hunter2@"_s + first.url().authority()
                                               + u"?api=v3&refresh=true"_s));
    QVERIFY(await(registry.list()));
    QTRY_VERIFY(!stranger.requests().isEmpty() && !second.requests().isEmpty());
    QTest::qWait(200);
    for (const FakeServer *node : {&second, &stranger}) {
        for (const FakeServer::Request &request : node->requests())
            QVERIFY2(!request.headers.contains("authorization"), request.path);
    }
    first.stop();
    const auto listed = await(registry.list());
    QVERIFY2(listed, qPrintable(listed ? QString() : listed.error().message()));
    QCOMPARE(listed->endpoint, second.url().toString());
    for (const FakeServer::Request &request : stranger.requests())
        QVERIFY2(!request.headers.contains("authorization"), request.path);
}

QTEST_GUILESS_MAIN(TestSecure)

} // namespace SecureTests

#include "tst_secure.moc"
