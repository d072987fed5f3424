// SPDX-License-Identifier: MIT
#include "cli.h"
#include "etcdcluster.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "model/session/servicefile.h"
#include "rawkeys.h"
#include "recordingrelay.h"
#include "seededrandom.h"
#include "standingplots.h"
#include "testmain.h"
#include "waiting.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTemporaryFile>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ExcusesTests {

/// No death is excused without evidence: the commands against a real etcd.
class TestExcuses : public IsolatedTest
{
    Q_OBJECT

    QStringList arguments(const QString &words, const QString &user = {}) const
    {
        QString connection =
            m_etcd->connectionString(m_api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s);
        connection.insert(connection.indexOf("//"_L1) + 2, user);
        return QStringList{u"-e"_s, connection} + words.split(u' ');
    }
    int run(const QString &words, const QString &user = {})
    {
        Cli command(arguments(words, user));
        const int status = command.run().status();
        m_output = QString::fromUtf8(command.output + command.error).simplified();
        return status;
    }
    /// The names of the services that `status` reports as down, and its exit status.
    QString down(const QString &words = u"status"_s, const QString &user = {})
    {
        Cli command(arguments(words + " --json"_L1, user));
        const int status = command.run().status();
        QStringList names;
        for (const QJsonArray all = QJsonDocument::fromJson(command.output).array();
             const auto &each : all) {
            if (each[u"state"] == "down"_L1)
                names += each[u"name"].toString();
        }
        names.sort();
        return (names << QString::number(status)).join(u' ');
    }
    Layout::Record record(const QString &name, int port) const
    {
        return layoutOf(RegistryId(m_api, u"native"_s))
            .encode({.name = name, .hostname = u"127.7.0.%1"_s.arg(port), .port = port})
            .value();
    }
    bool put(const QString &name, int port = 1, int ttl = 900)
    {
        const Layout::Record each = record(name, port);
        return m_etcd->put(m_api, each.key, each.value, ttl);
    }
    bool remove(const QString &name, int port = 1)
    {
        return m_etcd->remove(m_api, record(name, port).key);
    }

    static void addStoreRows()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v2") << true;
        QTest::newRow("v3") << false;
    }
    void useStoreOfRow()
    {
        QFETCH(const bool, isV2);
        m_api = isV2 ? Api::V2 : Api::V3;
    }

    std::optional<EtcdCluster> m_etcd;
    Api m_api = Api::V3;
    QString m_output;

private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        m_api = Api::V3;
        QVERIFY2(m_etcd.emplace().start(), qPrintable(m_etcd->error()));
    }

    void aStandingServiceStaysDead_data()
    {
        QTest::addColumn<quint32>("seed");
        QTest::addColumn<bool>("isNumbered");
        QRandomGenerator random = seededRandom();
        const int count = std::max(qEnvironmentVariableIntValue("PLOTS"), 6);
        for (int i = 0; i < count; ++i)
            QTest::addRow("%d", i) << random.generate() << (i % 2 == 1);
    }

    void aStandingServiceStaysDead()
    {
        QFETCH(const quint32, seed);
        QFETCH(const bool, isNumbered);
        const StandingPlot plot = isNumbered
                                      ? StandingPlot::besideShortLived(QRandomGenerator(seed))
                                      : StandingPlot::stoppedFirst(QRandomGenerator(seed));
        const auto nameOf = [](int service) {
            return service < 4 ? u"scheduler web pay cart"_s.section(u' ', service, service)
                               : u"tenant-%1"_s.arg(service);
        };
        QVERIFY(put(u"other"_s));
        for (const QString &step : plot.steps) {
            const int n = QStringView(step).sliced(1).toInt();
            if (step == StandingPlot::visit())
                QVERIFY(isZeroOrOne(run(u"status --record"_s)));
            else if (step[0] != u't')
                QVERIFY(step[0] == u'j' ? put(nameOf(n / 100), n % 100)
                                        : remove(nameOf(n / 100), n % 100));
        }
        for (const QString &words : {u"status"_s, u"status --record"_s, u"status"_s}) {
            const QStringList result = down(words).split(u' ');
            QVERIFY2(result.last() == "1"_L1, qPrintable(plot.steps.join(u' ')));
            for (const int victim : plot.victims)
                QVERIFY2(result.contains(nameOf(victim)), qPrintable(plot.steps.join(u' ')));
        }
    }

    void aLeaveExcusesOnlyItsOwnDeletion_data() { addStoreRows(); }
    void aLeaveExcusesOnlyItsOwnDeletion()
    {
        useStoreOfRow();
        QVERIFY(put(u"web"_s) && put(u"old"_s));
        const Layout::Record pay = record(u"pay"_s, 1);
        const qint64 lease = m_api == Api::V3 ? RawKeys::grant(*m_etcd, 900) : 0;
        const auto registerPay = [&] {
            return lease == 0 ? put(u"pay"_s)
                              : RawKeys::put(*m_etcd, pay.key.toUtf8(), pay.value, lease);
        };
        QVERIFY(registerPay());
        QCOMPARE(down(u"status --record"_s), u"0"_s);
        Cli leave(arguments(u"leave pay --yes"_s));
        QVERIFY(leave.startAndRead(1) && registerPay());
        QVERIFY2(leave.end().error.contains("re-registered"), leave.error);
        QCOMPARE(run(u"leave old --yes"_s), 0);
        QCOMPARE(down(), u"0"_s);
        QVERIFY(remove(u"pay"_s));
        QCOMPARE(down(), u"pay 1"_s);
        QVERIFY(m_api == Api::V2 || RawKeys::compact(*m_etcd));
        QCOMPARE(down(), u"pay 1"_s);
    }

    void aRefusedLeaveExcusesNothing_data() { addStoreRows(); }
    void aRefusedLeaveExcusesNothing()
    {
        useStoreOfRow();
        QVERIFY(put(u"web"_s) && put(u"pay"_s, 1) && put(u"pay"_s, 2));
        QVERIFY(m_etcd->enableAuth(m_api, u"reader"_s, u"secret"_s, true));
        const QString user = u"reader:secret@"_s;
        QCOMPARE(down(u"status --record --layout native"_s, user), u"0"_s);
        QCOMPARE(run(u"leave pay --yes --layout native"_s, user), 3);
        QVERIFY2(m_output.contains(u"0 of 2"), qPrintable(m_output));
        QVERIFY(remove(u"pay"_s, 1) && remove(u"pay"_s, 2));
        QCOMPARE(down(u"status --layout native"_s, user), u"pay 1"_s);
    }

    void aLeaveExcusesNothingOnAnotherCluster_data() { addStoreRows(); }
    void aLeaveExcusesNothingOnAnotherCluster()
    {
        useStoreOfRow();
        EtcdCluster other;
        QVERIFY2(other.start(), qPrintable(other.error()));
        const Layout::Record db = record(u"db"_s, 1);
        QVERIFY(put(u"db"_s, 1, 0) && put(u"web"_s) && other.put(m_api, db.key, db.value));
        QCOMPARE(down(u"status --record"_s), u"0"_s);
        Cli leave({u"-e"_s, other.connectionString(m_api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s),
                   u"leave"_s, u"db"_s, u"--yes"_s});
        QCOMPARE(leave.run().status(), 0);
        QVERIFY(remove(u"db"_s));
        QCOMPARE(down(), u"db 1"_s);
    }

    void aLeaveThroughABalancerCountsAtItsMembers_data() { addStoreRows(); }
    void aLeaveThroughABalancerCountsAtItsMembers()
    {
        useStoreOfRow();
        RecordingRelay peer, balancer;
        const auto route = [&peer](quint16) { return peer.serverPort(); }; // gives both one ID
        QVERIFY(m_etcd.emplace(EtcdClusterOptions{.peerRoute = route}).start());
        const auto port = quint16(m_etcd->endpoints().constFirst().port());
        EtcdCluster twin({.peerRoute = route, .clientRoute = [port](quint16) { return port; }});
        QVERIFY2(twin.start(), qPrintable(twin.error()));
        const Layout::Record db = record(u"db"_s, 1);
        QVERIFY(twin.put(m_api, db.key, db.value));
        // A TTL in v2 advances the raft index by itself, so the twin needs one to stay ahead.
        for (int i = 0; i < 30; ++i)
            QVERIFY(twin.put(m_api, u"other"_s, "1", 900));
        QVERIFY(put(u"db"_s, 1, 0) && put(u"web"_s) && put(u"old"_s, 1, 0));
        QCOMPARE(down(u"status --record"_s), u"0"_s);
        const auto leave = [&](const EtcdCluster &behind, const QString &name) {
            balancer.setTarget(behind.endpoints().constFirst().port());
            const QString options = m_api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s;
            return Cli({u"-e"_s, balancer.url().toString() + options, u"leave"_s, name, u"--yes"_s})
                .runAside()
                .status();
        };
        QCOMPARE(leave(*m_etcd, u"old"_s), 0);
        QCOMPARE(down(), u"0"_s);
        QCOMPARE(leave(twin, u"db"_s), 0); // which advertises the other cluster's address
        QVERIFY(remove(u"db"_s));
        QCOMPARE(down(), u"db 1"_s);
    }

    void theEndOfAnImportIsALoss()
    {
        QVERIFY(put(u"web"_s) && put(u"pay"_s, 1, 2));
        QTemporaryFile backup;
        QVERIFY(backup.open() && backup.write(Cli(arguments(u"export pay"_s)).run().output) > 0
                && backup.flush());
        const auto isGone = [this] { return !m_etcd->get(Api::V3, record(u"pay"_s, 1).key); };
        QVERIFY(eventually(isGone) && RawKeys::compact(*m_etcd));
        Held import(arguments(u"import "_s + backup.fileName()));
        QVERIFY(import.joined);
        import.end(SIGKILL);
        QVERIFY(eventually(isGone));
        QCOMPARE(down(), u"pay 1"_s);
    }

    void aPatternIsNamed()
    {
        QVERIFY(put(u"web"_s) && put(u"reporting-api"_s));
        QCOMPARE(run(u"expect report* --optional"_s), 0);
        QVERIFY2(m_output.contains(u"covers reporting-api.") && !m_output.contains(u"web"),
                 qPrintable(m_output));
        for (const QString &name : {u"reporting-api"_s, u"reporting*"_s}) {
            QCOMPARE(run(u"expect %1 --clear"_s.arg(name)), 2);
            QVERIFY2(m_output.contains(u"the pattern report*"), qPrintable(m_output));
        }
        QCOMPARE(run(u"expect reporting-api --min 1"_s), 0);
        QCOMPARE(run(u"expect reporting-api --clear"_s), 0);
        QVERIFY2(m_output.contains(u"report* makes it optional"), qPrintable(m_output));
        QCOMPARE(run(u"expect report* --clear"_s), 0);
        QCOMPARE(run(u"expect reporting-api --clear"_s), 0);
        QVERIFY(remove(u"reporting-api"_s));
        QCOMPARE(down(), u"reporting-api 1"_s);
    }

    void dismissNamesTheMinimumThatItRemoves()
    {
        QVERIFY(put(u"web"_s) && put(u"pay"_s));
        QCOMPARE(run(u"expect pay --min 2"_s), 0);
        QVERIFY(remove(u"pay"_s));
        QCOMPARE(run(u"dismiss pay"_s), 0);
        QVERIFY2(m_output.contains(u"removed its minimum of 2"), qPrintable(m_output));
    }

    void findsADeadRegistryAmongNativeKeys()
    {
        QVERIFY(put(u"web"_s));
        const QString key = u"services/geo/127.7.0.1:90"_s;
        QVERIFY(
            m_etcd->put(Api::V3, key, R"({"Op":0,"Addr":"127.7.0.1:90","Metadata":null})", 900));
        QVERIFY(m_etcd->remove(Api::V3, key));
        QCOMPARE(down(), u"geo 1"_s);
    }

    void aMinimumOutlivesItsLayout()
    {
        QVERIFY(put(u"web"_s));
        for (const int i : {1, 2})
            QVERIFY(m_etcd->put(Api::V3, u"/acme/svc/stock/pod-%1"_s.arg(i),
                                uR"({"ip":"127.7.0.%1","port":80})"_s.arg(i).toUtf8(), 900));
        QCOMPARE(run(u"detect /acme/ --save acme"_s), 0);
        QCOMPARE(run(u"expect stock --min 2"_s), 0);
        QCOMPARE(run(u"status"_s), 0);
        QVERIFY(QFile::remove(
            QDir::cleanPath(ServiceFile::defaultFolder() + "/../layouts/acme.json"_L1)));
        QCOMPARE(run(u"status"_s), 1);
        QVERIFY2(m_output.contains(u"minimum of stock can't be checked, because the layout acme"),
                 qPrintable(m_output));
        QCOMPARE(run(u"status web"_s), 0);
        QCOMPARE(run(u"expect stock --clear"_s), 0);
        QVERIFY2(run(u"status"_s) == 0, qPrintable(m_output));
    }

    void aServiceFieldOutranksThePrefix_data()
    {
        QTest::addColumn<QString>("prefix");
        QTest::addColumn<QString>("field");
        for (const char *prefix : {"instances", "nodes", "apps", "eu/instances", "registry"})
            QTest::newRow(prefix) << QString::fromLatin1(prefix) << u"service"_s;
        QTest::newRow("serviceId") << u"instances"_s << u"serviceId"_s;
    }

    void aServiceFieldOutranksThePrefix()
    {
        QFETCH(const QString, prefix);
        QFETCH(const QString, field);
        const auto keyOf = [&prefix](int i) { return u"/corp/%1/i-%2"_s.arg(prefix).arg(i); };
        for (int i = 1; i <= 4; ++i) {
            const QString value = uR"({"%1":"%2","host":"127.7.0.%3","port":80})"_s
                                      .arg(field, i == 4 ? "mail"_L1 : "web"_L1)
                                      .arg(i);
            QVERIFY(m_etcd->put(Api::V3, keyOf(i), value.toUtf8(), 900));
        }
        QVERIFY(m_etcd->remove(Api::V3, keyOf(4)));
        QCOMPARE(down(), u"mail 1"_s);
    }

    void waitSuggestsAName()
    {
        QVERIFY(put(u"payment"_s));
        QCOMPARE(run(u"wait paymnet --gone --for 0"_s), 0);
        QVERIFY2(m_output.contains(u"Did you mean native/payment?"), qPrintable(m_output));
    }
};

QTEST_GUILESS_MAIN(TestExcuses)

} // namespace ExcusesTests

#include "tst_excuses.moc"
