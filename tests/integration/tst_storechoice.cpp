// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "etcdcluster.h"
#include "isolatedtest.h"
#include "live/liveregistry.h"
#include "nginx.h"
#include "registry.h"
#include "resolver.h"
#include "testmain.h"
#include "v2switch.h"
#include "waiting.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace StoreChoiceTests {

QString withUser(const EtcdCluster &etcd, const QString &suffix = {})
{
    return "ops:secret@"_L1 + etcd.endpoints().constFirst().authority() + suffix;
}

bool explainsBoth(const QString &message)
{
    return message.contains("api=v2"_L1) && message.contains("api=v3"_L1);
}

template <typename T>
bool isRefused(const Result<T> &result)
{
    return !result && explainsBoth(result.error().message());
}

QByteArray v2Keys(EtcdCluster &etcd)
{
    return etcd.request(Api::V2, "GET", u"/v2/keys/services/web"_s).body;
}

/// v3 requires authentication, and v2 is open.
class TestStoreChoice : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void commandsRefuse_data();
    void commandsRefuse();
    void commandsRead_data();
    void commandsRead();
    void lookupDoesNotFallBackToV2();
    void libraryRefuses();
    void worksOnceChosen();
    void doctorWarns();
    void needsNoChoiceWhereV2IsProtected();
    void needsNoChoiceWhereAProxyProtectsV2();
    void needsAChoiceWhereV2CannotBeChecked();
    void runningClientKeepsV2();
    void runningClientNeverReturnsToV2();

private:
    EtcdCluster m_etcd;
    const QString m_key = u"services/web/intruder"_s;
    const QByteArray m_document =
        R"({"name":"web","hostname":"10.6.6.6","port":80,"url":"http://10.6.6.6:80"})";
    const QJsonObject m_fields{{u"port"_s, 81}, {u"hostname"_s, u"10.0.0.1"_s}};
};

void TestStoreChoice::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    if (!m_etcd.servesV2())
        QSKIP("This etcd has no v2.");
    QVERIFY(m_etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    QVERIFY(m_etcd.put(Api::V2, m_key, m_document));
}

void TestStoreChoice::commandsRefuse_data()
{
    QTest::addColumn<QByteArray>("input");
    for (const char *line : {"join web --port 81", "join web --port 81 --no-ttl", "lookup web",
                             "lookup web --layout all", "lookup native/web", "leave web --yes",
                             "edit web --field a=1 --yes"})
        QTest::newRow(line) << QByteArray();
    QTest::newRow("import -") << R"({"name":"web","hostname":"10.0.0.1","port":81})"_ba;
    QTest::newRow("apply -") << R"({"registrations":[{"name":"web","port":81}]})"_ba;
}

void TestStoreChoice::commandsRefuse()
{
    QFETCH(QByteArray, input);
    const QByteArray before = v2Keys(m_etcd);
    Cli cli(QStringList{u"-e"_s, withUser(m_etcd)}
            + QString::fromLatin1(QTest::currentDataTag()).split(u' '));
    cli.run(input);
    QVERIFY2(cli.status() >= 2 && explainsBoth(QString::fromUtf8(cli.error)), cli.error);
    QCOMPARE(v2Keys(m_etcd), before);
}

void TestStoreChoice::commandsRead_data()
{
    QTest::addColumn<bool>("unused");
    for (const char *line : {"list", "list web", "status", "export"})
        QTest::newRow(line) << false;
}

void TestStoreChoice::commandsRead()
{
    Cli cli(QStringList{u"-e"_s, withUser(m_etcd)}
            + QString::fromLatin1(QTest::currentDataTag()).split(u' '));
    QVERIFY2(isZeroOrOne(cli.run().status()) && cli.output.contains("web"), cli.output + cli.error);
}

void TestStoreChoice::lookupDoesNotFallBackToV2()
{
    QVERIFY(m_etcd.put(Api::V2, u"skydns/local/db/x"_s, R"({"host":"10.6.6.6","port":80})"));
    const auto finds = [](const QString &connection) {
        return Cli({u"-e"_s, connection, u"lookup"_s, u"db.local"_s})
            .run()
            .output.contains("10.6.6.6");
    };
    QVERIFY(m_etcd.permit(EtcdCluster::Access::Read, u"/skydns/"_s));
    QVERIFY(finds(withUser(m_etcd, u"?layout=skydns&api=v2"_s)));
    QVERIFY(!finds(withUser(m_etcd, u"?layout=skydns"_s)));
}

void TestStoreChoice::libraryRefuses()
{
    const QByteArray before = v2Keys(m_etcd);
    const auto text = *ConnectionString::parse(withUser(m_etcd));
    Registry registry(text);
    QVERIFY(isRefused(await(registry.join("web", m_fields))));
    QVERIFY(isRefused(await(registry.lookup(u"web"_s))));
    QVERIFY(isRefused(await(registry.list())));
    Service service = registry.makeService(u"web"_s);
    service.document = R"({"port":81})";
    QVERIFY(isRefused(await(registry.write(service))));
    service.api = Api::V2;
    QVERIFY(isRefused(await(registry.join(service))));
    QCOMPARE(v2Keys(m_etcd), before);

    const Resolver resolver(text, "web");
    QTRY_VERIFY(resolver.error() || resolver.pick());
    QVERIFY(!resolver.pick() && explainsBoth(resolver.error()->message()));

    LiveRegistry live(text);
    std::optional<LiveStatus> status;
    connect(&live, &LiveRegistry::statusChanged, &live,
            [&](const LiveStatus &now) { status = now; });
    live.start();
    QTRY_VERIFY(status);
    QVERIFY(status->error && explainsBoth(status->error->message()));
}

void TestStoreChoice::worksOnceChosen()
{
    for (const auto &[text, api] :
         {std::pair(withUser(m_etcd, u"?api=v2"_s), Api::V2),
          {withUser(m_etcd, u"?api=v3"_s), Api::V3},
          {m_etcd.connectionString(), Api::V2}}) { // without a user, nothing is bypassed
        Registry registry(*ConnectionString::parse(text));
        const auto joined = await(registry.join("chosen", m_fields));
        QVERIFY2(joined && m_etcd.get(api, joined->key), qPrintable(text));
        QVERIFY(await(registry.leaveAll()));
    }
    Registry other(*ConnectionString::parse(withUser(m_etcd, u"?layout=kratos&root=services/k"_s)));
    QVERIFY(await(other.list()));
}

void TestStoreChoice::doctorWarns()
{
    for (const QString &suffix : {QString(), u"/empty?api=v3"_s}) {
        Cli doctor({u"-e"_s, withUser(m_etcd, suffix), u"doctor"_s});
        QVERIFY2(doctor.run().output.contains("v2 is open"), doctor.output + doctor.error);
    }
}

void TestStoreChoice::needsNoChoiceWhereV2IsProtected()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    Registry registry(*ConnectionString::parse(withUser(etcd)));
    QVERIFY(isRefused(await(registry.list())));
    QVERIFY(etcd.enableAuth(Api::V2, u"ops"_s, u"secret"_s));
    const auto joined = await(registry.join("web", m_fields));
    QVERIFY(joined && etcd.get(Api::V2, joined->key));
    Cli doctor({u"-e"_s, withUser(etcd), u"doctor"_s});
    QVERIFY2(!doctor.runAside().output.contains("v2 is open"), doctor.output);
}

void TestStoreChoice::needsNoChoiceWhereAProxyProtectsV2()
{
    Nginx nginx(m_etcd.endpoints().constFirst(), {},
                u"proxy_pass http://%1; } location /v2/keys { proxy_pass http://%1;"
                "if ($http_authorization = '') { return 401; }"_s);
    QVERIFY(nginx.start());
    Registry registry(*ConnectionString::parse("ops:secret@"_L1 + nginx.host()));
    const auto listed = await(registry.list());
    QVERIFY2(listed, qPrintable(listed ? QString() : listed.error().message()));
}

/// etcd drops an anonymous v2 request if the client's certificate has no common name.
void TestStoreChoice::needsAChoiceWhereV2CannotBeChecked()
{
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    for (const Api api : {Api::V2, Api::V3})
        QVERIFY(etcd.enableAuth(api, u"ops"_s, u"secret"_s));
    const QString connection = etcd.connectionString().replace(u"://"_s, u"://ops:secret@"_s);
    const auto refused = await(Registry(connection).lookup(u"web"_s));
    QVERIFY2(!refused && explainsBoth(refused.error().message()),
             qPrintable(refused ? QString() : refused.error().message()));
    QVERIFY(await(Registry(connection + "&api=v2"_L1).lookup(u"web"_s)));
}

void TestStoreChoice::runningClientKeepsV2()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Held held({u"-e"_s, withUser(etcd), u"join"_s, u"web"_s, u"--port"_s, u"82"_s});
    QVERIFY(held.joined);
    Registry registry(*ConnectionString::parse(withUser(etcd)));
    QVERIFY(await(registry.open()));
    QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    QTRY_VERIFY(held.cli.errorSoFar().contains("keeps using v2"));
    const auto joined = await(registry.join("web", m_fields));
    QVERIFY(joined && etcd.get(Api::V2, joined->key));
    QCOMPARE(await(registry.list())->instances.size(), 2);
    QCOMPARE(held.end(SIGTERM), 0);
    QCOMPARE(held.cli.error.count("keeps using v2"), 1);
}

void TestStoreChoice::runningClientNeverReturnsToV2()
{
    const V2Switch v2;
    QFile off(v2.program() + ".off"_L1);
    EtcdCluster etcd({.program = v2.program()});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(v2.restartWithoutV2(etcd, 0));
    QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    Held held({u"-e"_s, withUser(etcd), u"join"_s, u"web"_s, u"--port"_s, u"82"_s});
    QVERIFY(held.joined);
    const auto text = *ConnectionString::parse(withUser(etcd));
    Registry registry(text);
    QCOMPARE(await(registry.open())->api, Api::V3);

    QVERIFY(off.remove() && etcd.restart(0));
    QTRY_VERIFY(held.cli.errorSoFar().contains("keeps using v3"));
    const auto joined = await(registry.beside(text).join("web", m_fields));
    QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
    QVERIFY(!etcd.get(Api::V2, joined->key));
}

QTEST_GUILESS_MAIN(TestStoreChoice)

} // namespace StoreChoiceTests

#include "tst_storechoice.moc"
