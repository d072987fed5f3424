// SPDX-License-Identifier: MIT
#include "cli.h"
#include "closedport.h"
#include "conditions.h"
#include "doctor/nodechecks.h"
#include "etcdcluster.h"
#include "fill.h"
#include "layout/usability.h"
#include "model/session/session.h"
#include "testmain.h"
#include "waiting.h"

#include <QJsonObject>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CliFindingsTests {

/// Findings about frameworks' registries, and which registries the commands cover.
class TestCliFindings : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void reportsAddresses_data();
    void reportsAddresses();
    void acceptsTheUrlsThatJoinAccepts();
    void reportsMisshapenKeysAndKeylessLeases();
    void reportsAnAdvertisedUrl();
    void tellsDivergenceFromLag();
    void followsSignsOfLifeAndLeaders();
    void showsAnOverdueLease();
    void detectsWithoutQuorum();
    void ignoresTheDeadlineWithoutQuorum_data();
    void ignoresTheDeadlineWithoutQuorum();
    void coversAllOnATerminal();
    void namesSkippedRegistriesCheaply_data();
    void namesSkippedRegistriesCheaply();

private:
    bool start(const EtcdCluster::Options &options)
    {
        m_etcd = std::make_unique<EtcdCluster>(options);
        return m_etcd->start();
    }
    bool put(const QString &key, const QByteArray &value)
    {
        return m_etcd->put(Api::V3, key, value, 600);
    }
    QByteArray run(const QString &words) const
    {
        Cli cli(QStringList{u"-e"_s, m_etcd->connectionString()} + words.split(u' '));
        cli.run();
        return cli.output + cli.error;
    }
    QByteArray runOnTerminal(const QString &words, const QByteArray &input = {}) const;

    QTemporaryDir m_data;
    std::unique_ptr<EtcdCluster> m_etcd;
};

constexpr auto patroniMember = "{\"conn_url\":\"postgres://10.0.0.1:5432/"
                               "db\",\"api_url\":\"http://10.0.0.1\",\"state\":\"running\"}";

QByteArray TestCliFindings::runOnTerminal(const QString &words, const QByteArray &input) const
{
    Cli terminal({u"-qec"_s,
                  u"stty cols 200; '%1' -e '%2' %3"_s.arg(programPath("etcd-registry"),
                                                          m_etcd->connectionString(), words),
                  QProcess::nullDevice()});
    terminal.setProgram(u"script"_s);
    return terminal.run(input).output;
}

void TestCliFindings::init()
{
    qputenv("XDG_DATA_HOME", m_data.path().toUtf8());
    QVERIFY(start({.v2 = false}));
}

void TestCliFindings::reportsAddresses_data()
{
    QTest::addColumn<QString>("addresses");
    QTest::addColumn<QString>("expected");
    QTest::newRow("wildcard") << "[::]:80"
                              << "wildcard address";
    QTest::newRow("setting") << "0.0.0.0:80"
                             << "POD_IP";
    QTest::newRow("port 0") << "10.0.0.1:0"
                            << "port 0";
    QTest::newRow("link-local") << "169.254.1.1:80"
                                << "link-local";
    QTest::newRow("bridge") << "172.17.0.2:80 10.0.0.1:80"
                            << "Docker";
    QTest::newRow("all on the bridge") << "172.17.0.2:80 172.17.0.3:80"
                                       << "No problems found";
    QTest::newRow("restart") << "10.0.0.1:80 10.0.0.1:80"
                             << "No problems found";
    QTest::newRow("repeated") << "10.0.0.1:80 10.0.0.1:80 10.0.0.1:80"
                              << "same address";
}

void TestCliFindings::reportsAddresses()
{
    QFETCH(QString, addresses);
    QFETCH(QString, expected);
    qint64 id = 7587848943834334000;
    const QStringList all = addresses.split(u' ');
    for (const QString &address : all)
        QVERIFY(put(u"user.rpc/%1"_s.arg(++id), address.toUtf8()));
    const QByteArray output = run(u"doctor"_s);
    QVERIFY2(output.contains(expected.toUtf8()), output);
}

void TestCliFindings::acceptsTheUrlsThatJoinAccepts()
{
    const auto join = [this](const QString &words) {
        return run(u"join %1 --no-ttl"_s.arg(words));
    };
    join(u"db -h 127.0.0.1 -p 5432 --field protocol=jdbc:postgresql"_s);
    join(u"agent -h /run/x.sock --field protocol=unix"_s);
    QCOMPARE(run(u"lookup db --output url"_s), "jdbc:postgresql://127.0.0.1:5432\n");
    QCOMPARE(run(u"lookup agent --output url"_s), "unix:///run/x.sock\n");
    QByteArray output = run(u"doctor"_s);
    QVERIFY2(!output.contains("The URL is invalid"), output);

    join(u"db2 -h 127.0.0.1 --field url=jdbc:postgresql://0.0.0.0:5432"_s);
    output = run(u"doctor"_s);
    QVERIFY2(output.contains("wildcard address"), output);

    join(u"web -h 127.0.0.1 --field url=http:///orders"_s);
    output = run(u"doctor"_s);
    QVERIFY2(output.contains("The URL is invalid"), output);
}

void TestCliFindings::reportsMisshapenKeysAndKeylessLeases()
{
    for (const QString &address : {u"10.0.0.1:8888"_s, u":8888"_s})
        QVERIFY(
            put(u"kitex/registry-etcd/echo/"_s + address,
                "{\"network\":\"tcp\",\"weight\":10,\"address\":\"" + address.toUtf8() + "\"}"));
    for (int i = 0; i < 300; ++i)
        QCOMPARE(m_etcd->post(u"/v3/lease/grant"_s, {{u"TTL"_s, 600}}).status, 200);
    const QByteArray output = run(u"doctor"_s);
    QVERIFY2(output.contains("echo/:8888: The key does not match"), output);
    QVERIFY2(output.contains("About 300 leases have no keys"), output);
}

void TestCliFindings::reportsAnAdvertisedUrl()
{
    const QByteArray closed = closedUrl();
    QVERIFY(start(
        {.v2 = false, .arguments = {u"--advertise-client-urls"_s, QString::fromUtf8(closed)}}));
    QVERIFY(run(u"members"_s).contains(closed));
    const QByteArray output = run(u"doctor"_s);
    QVERIFY2(output.contains("advertises " + closed), output);
}

void TestCliFindings::tellsDivergenceFromLag()
{
    Observations seen{.connection = *ConnectionString::parse(m_etcd->connectionString())};
    Registry registry(seen.connection);
    for (const int writes : {0, 20}) {
        for (int i = 0; i < writes; ++i)
            QVERIFY(m_etcd->put(Api::V3, u"key"_s, "value"));
        const auto members = registry.members();
        QTRY_VERIFY(members.isFinished());
        QVERIFY(members.result());
        seen.nodes += *members.result();
    }
    QVERIFY(membership(seen).isEmpty());
    seen.nodes[0].appliedIndex = seen.nodes[1].appliedIndex;
    QVERIFY(membership(seen).value(0).what.contains(u"data differ"_s));
}

void TestCliFindings::followsSignsOfLifeAndLeaders()
{
    const QString tidb = u"/topology/tidb/10.0.0.1:4000/"_s;
    QVERIFY(m_etcd->put(Api::V3, tidb + u"info"_s, R"({"version":"8","git_hash":"a"})"));
    QVERIFY(put(tidb + u"ttl"_s, "1"));
    QVERIFY(put(u"/service/db/members/1"_s, patroniMember));
    QVERIFY(put(u"/service/db/members/2"_s, patroniMember));
    QVERIFY(put(u"/service/db/leader"_s, "2"));
    Session session(*ConnectionString::parse(m_etcd->connectionString()));
    const auto count = [&](bool (*applies)(const Instance &)) {
        return std::ranges::count_if(
            session.rows(), [&](const Row &row) { return applies(Instance(*row.instance)); });
    };
    session.start();
    QTRY_COMPARE(count(hasUsableAddress), 3);
    QCOMPARE(count(isLeader), 1);
    QCOMPARE(count(lacksSignOfLife), 0);
    QVERIFY(m_etcd->remove(Api::V3, tidb + u"ttl"_s));
    QVERIFY(m_etcd->remove(Api::V3, u"/service/db/leader"_s));
    QTRY_COMPARE(count(isLeader), 0);
    QTRY_COMPARE(count(lacksSignOfLife), 1);
}

void TestCliFindings::showsAnOverdueLease()
{
    QVERIFY(m_etcd->put(Api::V3, u"/service/db/members/a"_s, patroniMember, 6));
    Session session(*ConnectionString::parse(m_etcd->connectionString()));
    session.start();
    QTRY_COMPARE(session.rows().size(), 1);
    const QJsonObject alarm{{u"action"_s, u"ACTIVATE"_s}, {u"alarm"_s, u"CORRUPT"_s}};
    QCOMPARE(m_etcd->post(u"/v3/maintenance/alarm"_s, alarm).status, 200);
    const auto isOverdue = [&](const Row &row) {
        return row.state == InstanceState::Expiring
               && stateSentence(row, session.now(), {}).contains(u"etcd has not removed it"_s);
    };
    QTRY_VERIFY(std::ranges::any_of(session.rows(), isOverdue));
}

void TestCliFindings::detectsWithoutQuorum()
{
    QVERIFY(start({.members = 3, .v2 = false}));
    QVERIFY(put(u"/service/orders/members/a"_s, patroniMember));
    QVERIFY(m_etcd->kill(1) && m_etcd->kill(2));
    QTRY_VERIFY(run(u"status"_s).contains("orders"));
    const QByteArray output = run(u"status other"_s);
    QVERIFY2(output.contains("state is unknown"), output);
}

void TestCliFindings::ignoresTheDeadlineWithoutQuorum_data()
{
    QTest::addColumn<bool>("isFrozen");
    QTest::newRow("killed, survivor named") << false;
    QTest::newRow("frozen, all named") << true;
}

void TestCliFindings::ignoresTheDeadlineWithoutQuorum()
{
    QFETCH(bool, isFrozen);
    QVERIFY(start({.members = 3, .v2 = false}));
    QVERIFY(put(u"/service/orders/members/a"_s, patroniMember));
    // The survivor must have applied the write, as it cannot catch up later.
    QVERIFY(m_etcd->isHealthy(2));
    for (const int member : {0, 1}) {
        if (isFrozen)
            m_etcd->suspend(member);
        else
            QVERIFY(m_etcd->kill(member));
    }
    const QString options = u"?deadline=600000"_s; // far above hangLimit
    const QString connection = isFrozen ? m_etcd->connectionString(options)
                                        : m_etcd->endpoints().last().toString() + options;
    Cli status({u"-e"_s, connection, u"status"_s});
    Cli list({u"-e"_s, connection, u"list"_s, u"--layout"_s, u"all"_s});
    status.start();
    list.start();
    for (Cli *cli : {&status, &list}) {
        QCOMPARE(cli->end().status(), cli == &status ? 1 : 3);
        QVERIFY2(cli->output.contains("orders"), cli->output);
        QVERIFY2(cli->error.contains("out of date"), cli->error);
    }
}

void TestCliFindings::coversAllOnATerminal()
{
    const QString key = u"/microservices/pay/a"_s;
    QVERIFY(m_etcd->put(Api::V3, key,
                        "{\"id\":\"a\",\"name\":\"pay\",\"endpoints\":[\"grpc://10.0.0.7:80\"]}"));
    QVERIFY(run(u"join web -p 80 --no-ttl"_s).contains("--layout kratos"));
    QVERIFY(!run(u"join mail -p 80 --write-only"_s).contains("--layout kratos"));
    QVERIFY(run(u"list"_s).contains("Skipped Kratos"));

    for (const QString &words : {u"list"_s, u"lookup pay"_s, u"watch pay --until joined"_s})
        QVERIFY2(runOnTerminal(words).contains("10.0.0.7"), qPrintable(words));
    for (const QString &words : {u"list --layout native"_s, u"list --json"_s, u"leave pay --yes"_s})
        QVERIFY2(!runOnTerminal(words).contains("10.0.0.7"), qPrintable(words));
    QVERIFY(runOnTerminal(u"leave pay"_s, "n\n").contains("Cancelled"));
    QVERIFY(m_etcd->get(Api::V3, key));
    const QByteArray output = runOnTerminal(u"leave pay --url 10.0.0.7:80"_s, "y\n");
    QVERIFY2(!m_etcd->get(Api::V3, key), output);
}

void TestCliFindings::namesSkippedRegistriesCheaply_data()
{
    QTest::addColumn<bool>("isV2");
    QTest::addColumn<QByteArray>("metric");
    QTest::addColumn<int>("maxExtra");
    QTest::newRow("v2 listings") << true
                                 << "etcd_debugging_store_reads_total{action=\"getRecursive"_ba
                                 << 2;
    QTest::newRow("v3 requests") << false << "grpc_server_started_total"_ba << 50;
    QTest::newRow("v3 bytes") << false << "etcd_network_client_grpc_sent_bytes_total"_ba << 20'000;
}

void TestCliFindings::namesSkippedRegistriesCheaply()
{
    QFETCH(bool, isV2);
    QFETCH(QByteArray, metric);
    QFETCH(int, maxExtra);
    QVERIFY(!isV2 || start({}));
    if (isV2 && !m_etcd->servesV2())
        QSKIP("This etcd has no v2 API");
    const Api api = m_etcd->api();
    // A slow request must not be sent twice.
    const QString text = m_etcd->connectionString(u"?timeout=60000&deadline=60000"_s);
    const ConnectionString connection = *ConnectionString::parse(text);
    QVERIFY(fill(connection, api, loadRecords(500) + foreignRecords(api), 600));
    // In v3 the native layout takes this key for a lock, and does not list it.
    QVERIFY(m_etcd->put(api, u"services/billing/10.7.0.1:8080"_s, {}, 600));

    const auto costOf = [&](Cli &cli) {
        const double before = metricOf(*m_etcd, metric);
        cli.run();
        return metricOf(*m_etcd, metric) - before;
    };
    Cli plain({u"-e"_s, text, u"list"_s, u"--json"_s});
    Cli native(plain.arguments() << u"--layout"_s << u"native"_s);
    const double extra = costOf(plain) - costOf(native);
    QVERIFY2(extra > 0 && extra <= maxExtra, QByteArray::number(extra));
    QCOMPARE(plain.status(), 0);
    QCOMPARE(plain.output, native.output);
    QVERIFY2(plain.error.count("Skipped ") == 3
                 && plain.error.count(": 100 instances of 5 services.") == 2
                 && plain.error.contains("services: one instance."),
             plain.error);
}

QTEST_GUILESS_MAIN(TestCliFindings)

} // namespace CliFindingsTests

#include "tst_clifindings.moc"
