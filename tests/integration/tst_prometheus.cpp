// SPDX-License-Identifier: MIT
#include "commandfixture.h"
#include "docpage.h"
#include "files.h"
#include "model/base/savefile.h"
#include "process/freeport.h"
#include "testmain.h"
#include "waiting.h"

#include <QJsonDocument>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace PrometheusTests {

/// Our metrics, targets and rules, as the real Prometheus reads them.
class TestPrometheus : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void rulesFire();
    void printsMetrics();
    void scrapesTargets();
    void followsChangesCheaply();
};

/// Empty if it succeeds.
static QByteArray promtool(const QStringList &arguments, const QByteArray &input = {})
{
    Cli tool(arguments);
    tool.setProgram(u"promtool"_s);
    return tool.run(input).status() == 0 ? QByteArray() : "Failed: " + tool.output + tool.error;
}

/// The value of the first sample of this metric whose labels end so.
static QString valueOf(const QByteArray &metrics, const char *name,
                       const QByteArray &lastLabels = {})
{
    return capturesOf(QString::fromUtf8(metrics).remove(u'"'),
                      u"^etcd_registry_%1\\{.*%2\\} (\\d+)$"_s.arg(QLatin1StringView(name),
                                                                   QLatin1StringView(lastLabels)))
        .value(0);
}

/// Serves a file, as a textfile collector does.
static bool serve(QTcpServer &server, const QString &path)
{
    QObject::connect(&server, &QTcpServer::newConnection, &server, [listener = &server, path] {
        QTcpSocket *socket = listener->nextPendingConnection();
        QObject::connect(socket, &QTcpSocket::readyRead, socket, [socket, path] {
            socket->write("HTTP/1.0 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\n\r\n"
                          + bytesInFile(path));
            socket->disconnectFromHost();
        });
    });
    return server.listen(QHostAddress::LocalHost);
}

void TestPrometheus::initTestCase()
{
    if (QStandardPaths::findExecutable(u"promtool"_s).isEmpty())
        QSKIP("Prometheus is not installed");
}

void TestPrometheus::rulesFire()
{
    QCOMPARE(promtool({u"test"_s, u"rules"_s, sourcePath("tests/integration/data/rules-test.yml")}),
             QByteArray());
}

void TestPrometheus::printsMetrics()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1) && f.putService("cart", 2)
            && f.etcd.remove(Api::V3, u"/microservices/pay/1"_s));
    QCOMPARE(f.run("join a\"}\\\nb --no-ttl"), 0);
    const auto status = f.command("status --output prometheus");
    const QByteArray metrics = status->run().output;
    QCOMPARE(status->status(), 1);
    QCOMPARE(promtool({u"check"_s, u"metrics"_s}, metrics), QByteArray());
    QCOMPARE(valueOf(metrics, "complete"), u"1"_s);
    QCOMPARE(valueOf(metrics, "service_state", "pay,state=down"), u"1"_s);
    QCOMPARE(valueOf(metrics, "service_instances_in_traffic", "cart"), u"1"_s);
    QStringList names = capturesOf(QString::fromUtf8(metrics), u"^# TYPE (\\w+)"_s);
    QStringList documented = DocPage(u"docs/reference/metrics.md"_s).names(u"Metrics"_s);
    names.sort();
    documented.sort();
    QCOMPARE(documented, names);

    QVERIFY2(f.run("list --output prometheus") == 2 && f.printed.contains("only for status"),
             f.printed);
    QVERIFY2(f.run("watch --metrics missing/m.prom") == 3 && f.printed.contains("missing/m.prom"),
             f.printed);
    QCOMPARE(f.run("watch --metrics -"), 2);
    QCOMPARE(f.run("watch --targets -"), 2);
    QVERIFY(f.etcd.kill(0));
    QCOMPARE(f.run("status --output prometheus"), 3);
    QCOMPARE(valueOf(f.printed, "up"), u"0"_s);
}

void TestPrometheus::scrapesTargets()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    const QString metrics = f.data.filePath(u"m.prom"_s);
    const QString targets = f.data.filePath(u"targets.json"_s);
    QTcpServer kept;
    QTcpServer drained;
    QVERIFY(serve(kept, metrics) && serve(drained, metrics));
    const QByteArray name = "a\"}\\\n\xe4\xb8\xad";
    QCOMPARE(f.run("join " + name
                   + " --no-ttl --field a-b=1 --field a_b=2 --field token=MARK -h 127.0.0.1 -p "
                   + QByteArray::number(kept.serverPort())),
             0);
    QVERIFY(f.putService("pay", drained.serverPort()));
    auto watch = f.command("watch --record --metrics m.prom --targets targets.json --label a-b "
                           "--label a_b --label token");
    watch->start();
    QTRY_VERIFY(QFile::exists(metrics) && QFile::exists(targets));
    QVERIFY2(bytesInFile(targets).contains("field_a_b_2") && !bytesInFile(targets).contains("MARK"),
             bytesInFile(targets));

    const QByteArray unitTargets = "/var/lib/etcd-registry/targets/targets.json";
    QVERIFY(bytesInFile(sourcePath("resources/monitoring/etcd-registry-watch.service"))
                .contains(unitTargets));
    QCOMPARE(saveFile(f.data.filePath(u"prometheus.yml"_s),
                      "global: {scrape_interval: 1s}\n"
                          + DocPage(u"docs/guides/automation.md"_s)
                                .code.value(u"yaml"_s)
                                .toUtf8()
                                .replace(unitTargets, "targets.json")
                                .replace("\"localhost:9100\"", "")),
             QString());
    const QString address = u"127.0.0.1:%1"_s.arg(freePort());
    Cli prometheus({u"--config.file=prometheus.yml"_s, u"--storage.tsdb.path=tsdb"_s,
                    "--web.listen-address="_L1 + address});
    prometheus.setProgram(u"prometheus"_s);
    prometheus.setWorkingDirectory(f.data.path());
    prometheus.start();
    const auto labelsIn = [&](const QString &path, const QString &list, const QString &labels) {
        QTcpSocket socket;
        socket.connectToHost(QHostAddress::LocalHost, address.section(u':', 1).toUShort());
        socket.write("GET /api/v1/" + path.toUtf8() + " HTTP/1.0\r\n\r\n");
        QList<QJsonObject> found;
        if (!eventually([&] { return socket.state() == QTcpSocket::UnconnectedState; })
            || socket.bytesAvailable() == 0)
            return found;
        const QByteArray reply = socket.readAll();
        const QJsonArray all =
            QJsonDocument::fromJson(reply.mid(reply.indexOf("\r\n\r\n")))[u"data"][list].toArray();
        for (const auto &each : all)
            found += each.toObject().value(labels).toObject();
        return found;
    };
    const auto query = [&](const QString &text) {
        return labelsIn("query?query="_L1 + text, u"result"_s, u"metric"_s);
    };
    const auto active = [&] {
        return labelsIn(u"targets"_s, u"activeTargets"_s, u"discoveredLabels"_s);
    };
    QTRY_COMPARE(query(u"up>0"_s).size(), 2);
    QVERIFY(std::ranges::any_of(query(u"etcd_registry_service_instances"_s),
                                [&](const QJsonObject &each) {
                                    return each[u"exported_service"].toString().toUtf8() == name;
                                }));

    QCOMPARE(f.run("drain pay --yes"), 0);
    QTRY_COMPARE(active().size(), 1);
    QCOMPARE(active().value(0).value(u"__meta_etcd_registry_service").toString().toUtf8(), name);
    QTRY_COMPARE(valueOf(bytesInFile(metrics), "service_state", "pay,state=down"), u"1"_s);

    const QByteArray before = bytesInFile(targets);
    QTRY_VERIFY(bytesInFile(metrics).contains("healthy\"} 1"));
    const QByteArray earlier = bytesInFile(metrics);
    QVERIFY(f.etcd.kill(0));
    QTRY_COMPARE(valueOf(bytesInFile(metrics), "up"), u"0"_s);
    QVERIFY(!bytesInFile(metrics).contains("healthy\"} 1"));
    watch = f.command(
        "watch --metrics m.prom --targets targets.json --label a-b --label a_b --label token");
    QCOMPARE(saveFile(metrics, earlier), QString());
    watch->start();
    QTRY_COMPARE(valueOf(bytesInFile(metrics), "up"), u"0"_s);
    QCOMPARE(bytesInFile(targets), before);
    const QByteArray carried = bytesInFile(metrics);
    QCOMPARE(valueOf(carried, "service_state", "pay,state=down"), u"1"_s);
    QCOMPARE(carried.count('\n'), earlier.count('\n'));
    QVERIFY2(!carried.contains("healthy\"} 1") && carried.contains("unknown\"} 1"), carried);
    QCOMPARE(promtool({u"check"_s, u"metrics"_s}, carried), QByteArray());
    QVERIFY(f.etcd.restart(0));
    QTRY_COMPARE(valueOf(bytesInFile(metrics), "complete"), u"1"_s);
    QCOMPARE(bytesInFile(targets), before);
}

void TestPrometheus::followsChangesCheaply()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.put("/service/db/members/a",
                  "{\"conn_url\":\"postgres://127.0.0.1:1/postgres\",\"api_url\":\"http://"
                  "127.0.0.1:2/patroni\","
                  R"("state":"running","role":"replica","xlog_location":7})",
                  RawKeys::grant(f.etcd, 600)));
    QVERIFY(f.putService("pay", 1, "old") && f.putService("pay", 2, "kept"));
    for (int i = 1; i <= 120; ++i)
        QVERIFY(f.putService("job-" + QByteArray::number(i), 3));
    QCOMPARE(saveFile(f.data.filePath(u"e.json"_s),
                      R"({"version":1,"services":[{"name":"pay"}],"optional":["job-*"]})"),
             QString());
    const auto watch = f.command("watch --expect e.json --metrics m.prom --targets t.json");
    watch->start();
    const auto targets = [&f] { return bytesInFile(f.data.filePath(u"t.json"_s)); };
    const auto services = [&f] {
        return bytesInFile(f.data.filePath(u"m.prom"_s)).count("service_instances{");
    };
    QTRY_COMPARE(services(), 122);
    QTRY_VERIFY(targets().contains("field_role"));
    QVERIFY(!targets().contains("xlog_location"));

    for (int i = 1; i <= 120; ++i)
        QVERIFY(f.etcd.remove(Api::V3, u"/microservices/job-%1/3"_s.arg(i)));
    QVERIFY(f.putService("pay", 1, "changed") && f.putService("pay", 4, "added"));
    QTRY_VERIFY(targets().contains("added"));
    QTRY_COMPARE(services(), 102);
    const auto fresh = f.command("watch --targets fresh.json");
    fresh->start();
    QTRY_COMPARE(bytesInFile(f.data.filePath(u"fresh.json"_s)), targets());
}

QTEST_GUILESS_MAIN(TestPrometheus)

} // namespace PrometheusTests

#include "tst_prometheus.moc"
