// SPDX-License-Identifier: MIT
#include "commandfixture.h"
#include "model/base/savefile.h"
#include "testmain.h"
#include "waiting.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ValueRulesTests {

/// The layouts' refusals and warnings, in every command that writes.
class TestValueRules : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_cli = std::make_unique<CommandFixture>();
        QVERIFY2(m_cli->etcd.start(), qPrintable(m_cli->etcd.error()));
    }
    void cleanup() { m_cli.reset(); }
    void everyWriteAgrees_data();
    void everyWriteAgrees();
    void reportsValuesThatCrashClients();
    void leavesByAddress();
    void promisesDubboNothing();
    void countsKratosByProtocol();
    void warnsOfAnotherGoMicroVersion();
    void considersWhatIsRegistered();
    void moleculerServiceSurvivesOnAnotherNode();

private:
    std::unique_ptr<CommandFixture> m_cli;
};

constexpr char goFrameKey[] = "/service/default/default/web/latest/127.0.0.1:8001";

void TestValueRules::everyWriteAgrees_data()
{
    QTest::addColumn<QByteArray>("layout");
    QTest::addColumn<QByteArray>("field");
    QTest::addColumn<QByteArray>("json");
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("message");
    const auto row = [](const QByteArray &layout, const QByteArray &field, const QByteArray &json,
                        int status, const QByteArray &message) {
        QTest::addRow("%s %s", layout.data(), json.data())
            << layout << field << json << status << message;
    };
    row("goframe", "tags", R"(["canary"])", 2, "crashes clients");
    row("goframe", "labels", "{}", 2, "crashes clients");
    row("rpcx", "weight", "-5", 2, "must be an integer");
    row("rpcx", "weight", "0", 0, "selector crash");
    row("kitex", "weight", "2147483648", 2, "must be an integer");
    for (const char *layout : {"rpcx", "kitex", "hertz"})
        row(layout, "weight", "10001", 0, "exhaust the memory");
    row("kratos", "weight", "5", 0, "Set metadata.weight");
}

void TestValueRules::everyWriteAgrees()
{
    QFETCH(QByteArray, layout);
    QFETCH(QByteArray, field);
    QFETCH(QByteArray, json);
    QFETCH(int, status);
    QFETCH(QByteArray, message);
    const QByteArray in = "--layout " + layout + ' ', option = " --field " + field + ":=" + json;
    const QByteArray document = "{\"" + field + "\":" + json + '}';
    const QString scenario = m_cli->data.filePath(u"scenario.json"_s);
    QCOMPARE(
        saveFile(
            scenario,
            R"({"registrations":[{"name":"applied","hostname":"127.0.0.1","port":9,"document":)"
                + document + "}]}"),
        QString());
    QVERIFY2(m_cli->run(in + "join edited -h 127.0.0.1 -p 9 --no-ttl") == 0, m_cli->printed);
    QVERIFY2(m_cli->run("join imported -h 127.0.0.1 -p 9 --no-ttl" + option) == 0, m_cli->printed);
    const QByteArray exported = m_cli->command("export imported")->run().output;
    const qint64 revision = RawKeys::revision(m_cli->etcd);
    const QByteArrayList lines{"edit edited --yes" + option,
                               "join joined -h 127.0.0.1 -p 9 --write-only" + option,
                               "import - --write-only", "apply --dry-run " + scenario.toUtf8()};
    for (const QByteArray &line : lines)
        QVERIFY2(m_cli->run(in + line, exported) == status && m_cli->printed.contains(message),
                 QByteArray(line + ": " + m_cli->printed));
    QCOMPARE(RawKeys::revision(m_cli->etcd) - revision, status == 0 ? 3 : 0);
}

void TestValueRules::reportsValuesThatCrashClients()
{
    const qint64 lease = RawKeys::grant(m_cli->etcd, 900);
    QVERIFY(m_cli->put(goFrameKey, R"({"protocol":"grpc","tags":[]})", lease));
    QVERIFY2(m_cli->run("status --json") == 1 && m_cli->printed.contains("\"broken\":1"),
             m_cli->printed);
    QVERIFY2(m_cli->run("--layout goframe doctor") == 1
                 && m_cli->printed.contains("crashes its gRPC clients"),
             m_cli->printed);
    QVERIFY2(m_cli->run("edit web --field tags=canary --yes") == 0, m_cli->printed);
    QVERIFY(m_cli->put("/rpcx_test/pay/tcp@127.0.0.1:1", "weight=0", lease));
    QVERIFY(m_cli->put("/rpcx_test/pay/tcp@127.0.0.1:2", "state=inactive", lease));
    QVERIFY2(m_cli->run("status pay") == 1 && m_cli->printed.contains("add up to 0"),
             m_cli->printed);
    QVERIFY2(m_cli->run("--layout rpcx doctor") == 1 && m_cli->printed.contains("add up to 0"),
             m_cli->printed);
    QVERIFY(m_cli->put("/rpcx_test/pay/tcp@127.0.0.1:2", "", lease));
    QVERIFY2(m_cli->run("status") == 0, m_cli->printed);
    QVERIFY(m_cli->put("/rpcx_test/pay/tcp@127.0.0.1:3", "weight=-5", lease));
    QVERIFY2(m_cli->run("status pay") == 1 && m_cli->printed.contains("add up to 0"),
             m_cli->printed);
    QVERIFY2(m_cli->run("drain pay --url 127.0.0.1:3 --yes") == 0, m_cli->printed);
    QVERIFY2(m_cli->run("status") == 0, m_cli->printed);
}

void TestValueRules::leavesByAddress()
{
    QVERIFY(m_cli->put(goFrameKey, R"({"protocol":"grpc"})"));
    QVERIFY2(m_cli->run("--layout goframe leave web --url 127.0.0.1:8001 --yes") == 0,
             m_cli->printed);
    QVERIFY(!m_cli->get(goFrameKey));
    QVERIFY2(m_cli->run("--layout hertz join web -h 127.0.0.1 -p 9 --no-ttl") == 0, m_cli->printed);
    QVERIFY2(m_cli->run("--layout hertz copy-as etcdctl web --url 127.0.0.1:9") == 0,
             m_cli->printed);
    QVERIFY2(m_cli->run("--layout hertz leave web --yes") == 0
                 && m_cli->printed.contains("until its process restarts"),
             m_cli->printed);
}

void TestValueRules::promisesDubboNothing()
{
    QVERIFY2(m_cli->run("--layout dubbo-app join shop -h 127.0.0.1 -p 9 --no-ttl") == 0
                 && m_cli->printed.contains("do not see a new instance"),
             m_cli->printed);
    QVERIFY2(m_cli->run("weight shop 5 --yes") == 2 && m_cli->printed.contains("Java"),
             m_cli->printed);
    QVERIFY2(m_cli->run("edit shop --field Weight=5 --yes") == 2 && m_cli->printed.contains("Java"),
             m_cli->printed);
    QVERIFY2(m_cli->run("--layout dubbo-app leave shop --yes") == 0
                 && m_cli->printed.contains("keep calling it"),
             m_cli->printed);
}

void TestValueRules::countsKratosByProtocol()
{
    const qint64 lease = RawKeys::grant(m_cli->etcd, 900);
    QVERIFY(m_cli->put(
        "/microservices/m/a",
        "{\"id\":\"a\",\"name\":\"m\",\"endpoints\":[\"grpc://h:1\",\"http://h:2\"]}", lease));
    QVERIFY(m_cli->put("/microservices/m/b",
                       "{\"id\":\"b\",\"name\":\"m\",\"endpoints\":[\"grpc://h:3\"]}", lease));
    QVERIFY2(m_cli->run("drain m --url h:1 --dry-run") == 0
                 && m_cli->printed.contains("last instance of m (http)"),
             m_cli->printed);
    QVERIFY2(m_cli->run("drain m --url h:3 --dry-run") == 0, m_cli->printed);
    QVERIFY2(!m_cli->printed.contains("Warning"), m_cli->printed);
    QVERIFY2(m_cli->run("weight m 0 --dry-run") == 0
                 && m_cli->printed.contains("all its calls to one instance"),
             m_cli->printed);
    QVERIFY2(!m_cli->printed.contains("empty list"), m_cli->printed);
    QVERIFY2(m_cli->run("drain m --yes") == 0, m_cli->printed);
    QVERIFY2(m_cli->run("status") == 1 && m_cli->printed.contains("may still call it"),
             m_cli->printed);
}

void TestValueRules::warnsOfAnotherGoMicroVersion()
{
    const QByteArray join = "--layout go-micro join web -h 127.0.0.1 -p 9 --no-ttl";
    QVERIFY2(m_cli->run(join) == 0, m_cli->printed);
    QVERIFY2(!m_cli->printed.contains("both versions"), m_cli->printed);
    QVERIFY2(m_cli->run("edit web --field version=v2 --yes") == 0
                 && m_cli->printed.contains("both versions"),
             m_cli->printed);
    QVERIFY2(m_cli->run(join + " --take-over") == 0 && m_cli->printed.contains("both versions"),
             m_cli->printed);
    const QByteArray scenario =
        R"({"registrations":[{"name":"a","port":9,"behaviour":{"change":{"field":"version","every":1,"values":["v2"]}}}]})";
    QVERIFY2(m_cli->run("--layout go-micro apply - --dry-run", scenario) == 0
                 && m_cli->printed.contains("both versions"),
             m_cli->printed);
}

void TestValueRules::considersWhatIsRegistered()
{
    QVERIFY(m_cli->put("/services/web/a", "127.0.0.1:1"));
    const QByteArray join = "--layout go-kit join web -h 127.0.0.1 -p 9 --no-ttl";
    QVERIFY2(m_cli->run(join + " --field url=127.0.0.1:9") == 0, m_cli->printed);
    QCOMPARE(m_cli->get(m_cli->printed.trimmed()), "127.0.0.1:9");
    QVERIFY2(m_cli->run(join) == 0 && m_cli->printed.contains("with and without a protocol"),
             m_cli->printed);
    QVERIFY2(m_cli->run(join + " --field zone=a") == 0
                 && m_cli->printed.contains("zone is not stored"),
             m_cli->printed);
    QVERIFY(m_cli->put("/skydns/test/db", R"({"host":"127.0.0.1"})"));
    QVERIFY2(m_cli->run("--layout skydns join db.test -h 127.0.0.2 --write-only --take-over") == 0
                 && m_cli->printed.contains("hides the record"),
             m_cli->printed);
}

void TestValueRules::moleculerServiceSurvivesOnAnotherNode()
{
    QVERIFY(m_cli->put("moleculer/discovery/info/a",
                       R"({"sender":"a","services":[{"fullName":"math"},{"fullName":"posts"}]})"));
    QVERIFY(m_cli->put("moleculer/discovery/info/b",
                       R"({"sender":"b","services":[{"fullName":"math"}]})"));
    QVERIFY(m_cli->etcd.remove(Api::V3, u"moleculer/discovery/info/b"_s));
    QVERIFY2(m_cli->run("--layout moleculer history") == 0 && m_cli->printed.contains("gone"),
             m_cli->printed);
    QVERIFY2(!m_cli->printed.contains("went down"), m_cli->printed);
    QVERIFY(m_cli->etcd.remove(Api::V3, u"moleculer/discovery/info/a"_s));
    QVERIFY2(m_cli->run("--layout moleculer history") == 0 && m_cli->printed.contains("went down"),
             m_cli->printed);
}

QTEST_GUILESS_MAIN(TestValueRules)

} // namespace ValueRulesTests

#include "tst_valuerules.moc"
