// SPDX-License-Identifier: MIT
#include "commandtest.h"
#include "etcdcluster.h"
#include "leasefleet.h"
#include "model/base/healthclock.h"
#include "silencingrelay.h"
#include "testmain.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace CliIncidentsTests {

/// `history --incidents` beside a recorder, on two services of four instances each.
class TestCliIncidents : public CommandTest
{
    Q_OBJECT
private Q_SLOTS:
    void printsEachFormat()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        LeaseFleet fleet(etcd, size, {10s}, services);
        QVERIFY(fleet.start());
        m_connection = etcd.connectionString(u"/load?api=v3"_s);
        const Process recorder = startRecorder();
        const QDateTime crashed = QDateTime::currentDateTime();
        fleet.crash(0);
        QTRY_COMPARE(rowsOf(u"incident"_s).size(), 1);
        const QJsonObject incident = rowsOf(u"incident"_s).constFirst();
        QVERIFY2(incident["title"_L1].toString().endsWith("service-00 expired on 10.0.0.0"_L1),
                 qPrintable(incident["title"_L1].toString()));
        QVERIFY(incident["ongoing"_L1].toBool() && incident["ended"_L1].isNull());
        QCOMPARE(incident["cause"_L1]["kind"_L1].toString(), u"service"_s);
        QCOMPARE(incident["instances"_L1][0]["key"_L1].toString(), fleet.key(0));
        const auto timeOf = [&incident](QLatin1StringView name) {
            return QDateTime::fromString(incident[name].toString(), Qt::ISODateWithMs);
        };
        QVERIFY(timeOf("began"_L1).timeSpec() != Qt::LocalTime && timeOf("began"_L1) > crashed);
        QCOMPARE(timeOf("lastHeartbeat"_L1).secsTo(timeOf("began"_L1)), 10);

        QCOMPARE(run(u"leave service-01 --url http://10.0.0.1:8080 --yes"_s)->status(), 0);
        QTRY_VERIFY(
            run(u"history --incidents"_s)->output.contains("service-01 deregistered by this app"));
        const Process report = run(u"history --incidents --output markdown --since 24h"_s);
        QVERIFY2(report->output.startsWith("# History of ")
                     && report->output.contains("but observed only since")
                     && report->output.contains("| Last heartbeat |"),
                 report->output.constData());
        QCOMPARE(run(u"history --output markdown"_s)->status(), 2);
        QCOMPARE(run(u"history absent --incidents"_s)->status(), 1);
    }

    void aCutLinkIsNoOutage()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        LeaseFleet fleet(etcd, size, {10s}, services);
        QVERIFY(fleet.start());
        SilencingRelay relay(etcd.endpoints().constFirst());
        m_connection = u"http://%1/load?api=v3&refresh=false"_s.arg(relay.host());
        const Process recorder = startRecorder();
        relay.setBlocked(true);
        QTest::qWait(int(inMs(12s)));
        QVERIFY(etcd.remove(Api::V3, fleet.key(0)) && etcd.remove(Api::V3, fleet.key(1)));
        relay.setBlocked(false);
        QTRY_COMPARE(linesOf(recorder), 2);
        QTRY_COMPARE(rowsOf(u"gap"_s).value(0).value("title"_L1).toString(),
                     u"etcd was unreachable from this machine"_s);
        QCOMPARE(rowsOf(u"incident"_s), QList<QJsonObject>());
        QCOMPARE(runAside(u"status"_s)->status(), 0);
    }

    void aPauseGivesNoEventTheTimeOfWaking()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        LeaseFleet fleet(etcd, size, {10s}, services);
        QVERIFY(fleet.start());
        m_connection = etcd.connectionString(u"/load?api=v3"_s);
        const Process recorder = startRecorder();
        QCOMPARE(::kill(pid_t(recorder->processId()), SIGSTOP), 0);
        for (int i = 0; i < size; ++i) {
            QTest::qWait(int(inMs(1500ms)));
            QVERIFY(etcd.remove(Api::V3, fleet.key(i)));
        }
        QCOMPARE(::kill(pid_t(recorder->processId()), SIGCONT), 0);
        QTRY_COMPARE(linesOf(recorder), size);
        QTest::qWait(int(inMs(7s))); // otherwise the next command seems to have ended the gap
        QCOMPARE(stop(recorder), 0);
        const QByteArray events = run(u"history --json"_s)->output;
        QVERIFY2(events.count(R"({"time":null)") == 2 * size, events.constData());
        QCOMPARE(rowsOf(u"gap"_s).size(), 1);
    }

private:
    static constexpr int size = 8;
    static constexpr int services = 2;

    Process runAside(const QString &line) const
    {
        auto cli = std::make_unique<Cli>(QStringList{u"-e"_s, m_connection} + line.split(u' '));
        cli->runAside();
        return cli;
    }

    static qsizetype linesOf(const Process &cli)
    {
        return (cli->output += cli->readAllStandardOutput()).count('\n');
    }

    /// Returns when it has had time to read every lease.
    Process startRecorder() const
    {
        Process recorder = start(u"watch --record"_s);
        QTest::qWait(int(inMs(8s)));
        return recorder;
    }

    QList<QJsonObject> rowsOf(const QString &type) const
    {
        QList<QJsonObject> rows;
        for (const QJsonArray all =
                 QJsonDocument::fromJson(runAside(u"history --incidents --json"_s)->output).array();
             const auto &each : all) {
            if (each["type"_L1] == type)
                rows += each.toObject();
        }
        return rows;
    }
};

QTEST_GUILESS_MAIN(TestCliIncidents)

} // namespace CliIncidentsTests

#include "tst_cliincidents.moc"
