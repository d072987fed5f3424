// SPDX-License-Identifier: MIT
#include "cli.h"
#include "fakeserver.h"
#include "files.h"
#include "layout/layouts.h"
#include "layout/siblingkeys.h"
#include "leasehidingrelay.h"
#include "model/health/healthmonitor.h"
#include "model/rows/servicestate.h"
#include "rawkeys.h"
#include "testmain.h"
#include "waiting.h"

#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace FrameworksTests {

/// What the commands make of the states, addresses and mistakes of known frameworks.
class TestFrameworks : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void failedMembers();
    void switchover();
    void busyAndDeadServers();
    void unusableEndpointsAndKeys();
    void endpointsByProtocol();
    void sharedInstanceId();
    void twoLeaders();
    void keysWithoutLeases();

private:
    bool put(const char *key, const QByteArray &value)
    {
        return m_etcd->put(Api::V3, QString::fromUtf8(key), value, 600);
    }
    /// Whether the command exits with this status and prints all of the texts.
    bool prints(const char *words, int status, const QByteArrayList &texts)
    {
        Cli cli(QStringList{u"-e"_s, m_connection} + QString::fromUtf8(words).split(u' '));
        cli.runAside();
        m_output = cli.output + cli.error;
        return cli.status() == status && std::ranges::all_of(texts, [this](const QByteArray &each) {
                   return m_output.contains(each);
               });
    }

    QTemporaryDir m_data;
    std::unique_ptr<EtcdCluster> m_etcd;
    QString m_connection;
    QByteArray m_output;
};

static QByteArray member(const QByteArray &port, const QByteArray &state, int timeline = 90)
{
    return "{\"conn_url\":\"postgres://127.0.0.1:" + port
           + "/db\",\"api_url\":\"https://127.0.0.1:8008/patroni\",\"state\":\"" + state
           + "\",\"timeline\":" + QByteArray::number(timeline) + '}';
}

static QByteArray kratos(const QByteArrayList &endpoints, const QByteArray &id = "a")
{
    return "{\"id\":\"" + id + "\",\"name\":\"pay\",\"endpoints\":[\"" + endpoints.join("\",\"")
           + "\"]}";
}

constexpr auto busyWorker = R"({"startupTime":1,"reportTime":2,"serverStatus":"BUSY"})";
constexpr auto tidbInfo = R"({"version":"8","status_port":10080})";

void TestFrameworks::init()
{
    qputenv("XDG_DATA_HOME", m_data.path().toUtf8());
    m_etcd = std::make_unique<EtcdCluster>(EtcdCluster::Options{.v2 = false});
    QVERIFY2(m_etcd->start(), qPrintable(m_etcd->error()));
    m_connection = m_etcd->connectionString();
}

void TestFrameworks::failedMembers()
{
    QVERIFY(put("/service/db/leader", "a") && put("/service/db/members/a", member("1", "running")));
    QVERIFY(put("/service/db/members/b", member("2", "start failed")));
    QVERIFY2(prints("status", 1, {"degraded", "1 of 2 up (state is start failed), 1 failed"}),
             m_output);
    QVERIFY2(
        prints("status --output jsonl", 1, {"\"drained\":0", "\"expected\":2", "[\"failed\"]"}),
        m_output);
    QVERIFY2(prints("doctor", 1, {"127.0.0.1:2 reports that state is start failed"}), m_output);
    QVERIFY(put("/service/db/members/b", member("2", "running", 3)));
    QVERIFY2(prints("status", 0, {"timeline is 87 behind"}), m_output);
    QVERIFY(put("/service/db/members/a", member("1", "crashed")));
    QVERIFY2(prints("status", 1, {"degraded", "No leader (state is crashed)"}), m_output);
}

void TestFrameworks::switchover()
{
    const RegistryId registry(Api::V3, u"patroni"_s);
    const Instance instance = layoutOf(registry).decode(
        {.key = u"/service/db/members/a"_s, .value = member("1", "running")}, Api::V3, {});
    HealthMonitor monitor;
    monitor.setListed(registry, true);
    HealthClock clock;
    const auto stateAfter = [&](int seconds, const QByteArray &leader) {
        const SiblingKeys siblings(registry, {{.key = u"/service/db/leader"_s, .value = leader}});
        Row row;
        row.instance = PackedInstancePtr(siblings.attachedTo(instance));
        clock.now += 1000 * seconds;
        return stateWord(stateOf(monitor.update({}, {row}, clock).services.constFirst()));
    };
    QCOMPARE(stateAfter(0, ""), u"degraded"_s);
    QCOMPARE(stateAfter(1, "a"), u"healthy"_s);
    QCOMPARE(stateAfter(1, ""), u"unknown"_s);
    QCOMPARE(stateAfter(11, ""), u"degraded"_s);
}

void TestFrameworks::busyAndDeadServers()
{
    QVERIFY(put("dolphinscheduler/nodes/worker/127.0.0.1:1", busyWorker));
    QVERIFY2(prints("status", 1, {"degraded", "All busy (serverStatus is BUSY)"}), m_output);
    QVERIFY(put("/topology/tidb/127.0.0.1:4000/info", tidbInfo));
    QVERIFY2(prints("list --layout tidb-topology --output table", 0, {"failed"}), m_output);
    QVERIFY2(prints("lookup tidb --layout tidb-topology", 1, {}), m_output);
    QVERIFY(put("/topology/tidb/127.0.0.1:4000/ttl", "1"));
    QVERIFY2(prints("lookup tidb --layout tidb-topology", 0, {}), m_output);
}

void TestFrameworks::unusableEndpointsAndKeys()
{
    QVERIFY(put("/microservices/pay/a", kratos({"http://127.0.0.1:1", "grpc://0.0.0.0:2"})));
    QVERIFY(put("/microservices/pay/b", kratos({"http://[::1]:3", "grpc://[::1]:4"}, "b")));
    QVERIFY(put("/microservices/pay/c", kratos({"grpc://[::]:5"}, "c")));
    QVERIFY(put("/traefik/http/services/slash/loadBalancer/servers/0/url", "http://127.0.0.1:1"));
    QVERIFY(put("/coredns/test/web/x1", "{\"host\":\"127.0.0.1\"}"));
    QVERIFY2(prints("status", 1, {"1 of 3 fully usable", "0 of 1 fully usable", "web.test"}),
             m_output);
    QVERIFY2(
        prints("doctor", 1, {"pay/a: One of the endpoints", "url: The key starts with a slash"}),
        m_output);
}

void TestFrameworks::endpointsByProtocol()
{
    FakeServer web;
    web.on("/up", FakeServer::reply(200, "{}"));
    const QByteArray http = web.url().toEncoded();
    const QByteArray grpc = "grpc://" + m_etcd->endpoints().constFirst().authority().toUtf8();
    QVERIFY(put("/microservices/pay/a", kratos({http, grpc})));
    QVERIFY(put("/microservices/pay/b", kratos({grpc, http}, "b")));
    const bool hasGrpc = ConnectionString::parse(u"a?wire=grpc"_s).has_value();
    QVERIFY2(prints("probe pay --grpc", hasGrpc ? 0 : 1, {}), m_output);
    QVERIFY2(prints("probe pay --path /up", 0, {"HTTP 200 at 127.0.0.1:"}), m_output);

    QVERIFY(put("/service/db/members/a", member("5432", "running")));
    QVERIFY(put("/topology/tidb/127.0.0.1:4000/info", tidbInfo));
    QVERIFY(put("/topology/tidb/127.0.0.1:4000/ttl", "1"));
    QVERIFY(put("dolphinscheduler/nodes/worker/127.0.0.1:1", busyWorker));
    const QString file = m_data.filePath(u"targets.json"_s);
    Cli watch({u"-e"_s, m_connection, u"watch"_s, u"--targets"_s, file});
    watch.start();
    QTRY_VERIFY(QFile::exists(file));
    const QByteArray targets = bytesInFile(file);
    for (const char *target : {"\"127.0.0.1:8008\"", "\"127.0.0.1:10080\"", "\"127.0.0.1:1\""})
        QVERIFY2(targets.contains(target), targets);
    QCOMPARE(targets.count("__scheme__"), 1);
}

void TestFrameworks::sharedInstanceId()
{
    const qint64 renewed = RawKeys::grant(*m_etcd, 600);
    const qint64 crashed = RawKeys::grant(*m_etcd, 8);
    for (const QByteArray &id : {"b"_ba, "a"_ba}) {
        const QByteArray key = "/microservices/pay/" + id;
        QVERIFY(RawKeys::put(*m_etcd, key, kratos({"grpc://127.0.0.1:1"}, id),
                             id == "a" ? renewed : crashed));
        QVERIFY(put(key.constData(), kratos({"grpc://127.0.0.1:2"}, id)));
    }
    Cli doctor({u"-e"_s, m_connection, u"doctor"_s});
    doctor.start();
    while (!doctor.waitForFinished(500) && doctor.state() != QProcess::NotRunning)
        m_etcd->post(u"/v3/lease/keepalive"_s, {{u"ID"_s, QString::number(renewed)}});
    QCOMPARE(doctor.end().status(), 1);
    QVERIFY2(doctor.output.contains("pay/a: Write conflict") && !doctor.output.contains("pay/b"),
             doctor.output);
}

void TestFrameworks::twoLeaders()
{
    EtcdCluster cluster({.members = 3, .v2 = false});
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    QTRY_VERIFY(cluster.areAllHealthy());
    QList<QUrl> endpoints = cluster.endpoints();
    cluster.terminate(0);
    QTRY_VERIFY(!cluster.member(0).isRunning());
    LocalEtcd alone({.v2 = false,
                     .clientPort = quint16(endpoints.first().port()),
                     .arguments = {u"--force-new-cluster"_s, u"--data-dir"_s,
                                   cluster.member(0).folder() + u"/data"_s}});
    alone.start();
    for (int order = 0; order < 2; ++order) {
        m_connection = QUrl::toStringList(endpoints).join(u',');
        QTRY_VERIFY2(prints("members", 0, {"has another leader"}), m_output);
        QTRY_VERIFY2(prints("doctor", 1, {"The cluster is split"}), m_output);
        std::ranges::reverse(endpoints);
    }
}

void TestFrameworks::keysWithoutLeases()
{
    QVERIFY(put("/registry/pay.rpc/7587848943834334001", "127.0.0.1:1"));
    QVERIFY(RawKeys::put(*m_etcd, "/registry/secrets/1", "secret"));
    const LeaseHidingRelay relay(*m_etcd);
    m_connection = relay.connectionString();
    QVERIFY2(prints("status", 0, {"pay.rpc"}), m_output);
    QVERIFY2(prints("status --layout go-zero", 0, {"pay.rpc"}), m_output);
    QVERIFY(!relay.received().contains("secret"_ba.toBase64()));
}

QTEST_GUILESS_MAIN(TestFrameworks)

} // namespace FrameworksTests

#include "tst_frameworks.moc"
