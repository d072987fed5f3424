// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect,use-static-qregularexpression
#include "cli.h"
#include "gui/problems/problemfinder.h"
#include "gui/style/theme.h"
#include "gui/window/mainwindow.h"
#include "model/history/history.h"
#include "model/rows/servicestate.h"
#include "model/session/alerts.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "referencecluster.h"
#include "testmain.h"
#include "waiting.h"

#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace VerdictTests {

using States = QMap<QString, QString>; ///< of the services that are not healthy

static QJsonArray jsonOf(const QString &connection, const QString &words)
{
    return QJsonDocument::fromJson(
               Cli(QStringList{u"-e"_s, connection, u"--json"_s} + words.split(u' '))
                   .runAside()
                   .output)
        .array();
}

static States statusOf(const QString &connection)
{
    States states;
    for (const QJsonArray all = jsonOf(connection, u"status"_s); const auto &value : all) {
        const QJsonObject each = value.toObject();
        if (each[u"state"] != "healthy"_L1)
            states[each[u"layout"].toString() + u' ' + each[u"name"].toString()] =
                each[u"state"].toString();
    }
    return states;
}

static States statesOf(const Session &session)
{
    States states;
    for (const ServiceCounts &each : session.services()) {
        if (stateOf(each) > ServiceState::Healthy)
            states[each.registry.layout() + u' ' + each.service] = stateWord(stateOf(each));
    }
    return states;
}

/// The window, status, doctor and the history on one cluster. VERDICT_PICTURES names a folder for
/// screenshots, and adds more incidents.
class TestVerdict : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        Theme::apply(*qApp, Theme::Scheme::Light);
        m_home = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_home->path().toUtf8());
    }

    void agreesEverywhere_data()
    {
        QTest::addColumn<QString>("victims"); // matches "HOST ZONE LAYOUT SERVICE"
        QTest::addColumn<bool>("isWatched");
        QTest::addColumn<QString>("cause");
        QTest::newRow("host") << "^127.4.0.1 " << true << "All 27 instances on 127.4.0.1";
        QTest::newRow("unseen-subnet") << "^127.4.1" << false << "All 34 instances in 127.4.1.0/24";
        if (!qEnvironmentVariableIsSet("VERDICT_PICTURES"))
            return;
        QTest::newRow("unseen-host") << "^127.4.0.1 " << false << "All 27 instances on 127.4.0.1";
        QTest::newRow("subnet") << "^127.4.1" << true << "All 34 instances in 127.4.1.0/24";
        QTest::newRow("zone") << "z1 (native|kratos)" << true << "zone=z1";
        QTest::newRow("unseen-zone") << "z1 (native|kratos)" << false << "zone=z1";
        QTest::newRow("etcd") << "kratos|go-zero" << true << "120 of the 180";
        QTest::newRow("unseen-etcd") << "kratos|go-zero" << false << "120 of the 180";
        QTest::newRow("two-hosts") << "^127.4.[03].1 " << true << "All 27 instances on 127.4.0.1";
        QTest::newRow("host-and-service")
            << "^127.4.3.1 |mail.rpc" << true << "All 17 instances on 127.4.3.1";
        QTest::newRow("loop") << "^127.4.3.*kratos cart" << true << "cart is restarting";
    }

    void agreesEverywhere()
    {
        QFETCH(QString, victims);
        QFETCH(bool, isWatched);
        QFETCH(QString, cause);
        ReferenceCluster cluster;
        QVERIFY2(cluster.start([](ReferenceCluster::Instance &each) {
            const int host =
                each.layout == "kratos"_L1 && each.service == "payment"_L1 ? 0 : each.port % 10;
            each.host = u"127.4.%1.%2"_s.arg(host / 2).arg(host % 2 + 1);
            each.zone = u"z%1"_s.arg(host / 4);
        }),
                 qPrintable(cluster.error()));
        const QString connection = cluster.connectionString();
        QList<qsizetype> chosen;
        const QRegularExpression pattern(victims);
        for (qsizetype i = 0; i < cluster.instances().size(); ++i) {
            const ReferenceCluster::Instance each = cluster.instances()[i];
            if (QStringList{each.host, each.zone, each.layout, each.service}.join(u' ').contains(
                    pattern))
                chosen += i;
            if (isWatched && chosen.endsWith(i))
                QVERIFY(cluster.stopInstance(i) && cluster.restartInstance(i, 9s));
        }
        for (qsizetype i = 0; i < chosen.size() && !isWatched; ++i)
            QVERIFY(cluster.stopInstance(chosen[i])); // etcd's past does not show how a lease ended
        const States firstVisit = statusOf(connection);
        QCOMPARE(QDir(m_home->path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 QStringList());

        Settings settings;
        MainWindow window(settings);
        window.resize(1440, 900);
        window.show();
        window.connectTo(connection);
        QTRY_VERIFY(window.session() && window.session()->knowsPast());
        Session &session = *window.session();
        QTRY_COMPARE(statesOf(session), firstVisit);
        const Alerts alerts(session, {u"cluster"_s});
        QStringList notified;
        connect(&alerts, &Alerts::raised, this,
                [&](const Alert &alert) { notified += alert.cause; });
        const bool loops = cause.contains(u"restarting");
        for (int round = 0; round < (loops ? 3 : 1); ++round) {
            for (const qsizetype i : std::as_const(chosen))
                cluster.crashInstance(i);
            QTRY_COMPARE(session.rows().size(), cluster.instances().size() - chosen.size());
            for (qsizetype i = 0; i < chosen.size() && loops; ++i)
                QVERIFY(cluster.restartInstance(chosen[i], 9s));
            QTRY_VERIFY(!loops || session.rows().size() == cluster.instances().size());
        }
        const auto *line = window.findChild<QLabel *>(u"cause"_s);
        QTRY_VERIFY2(line->isVisible() && line->text().contains(cause), qPrintable(line->text()));
        QCOMPARE(notified.join(u' ').contains(cause), isWatched);

        const auto span = session.history().span({});
        QTRY_VERIFY(span.isFinished());
        QCOMPARE(span.result()->summaries.value(0).text, line->text());
        QTRY_COMPARE(statusOf(connection), statesOf(session));
        const auto problems = ProblemFinder().find({session.connection(), session.update()});
        QVERIFY(std::ranges::count(problems, line->text(),
                                   [](const Problem &each) { return each.finding.what; })
                == 1);
        QStringList inProblems;
        for (const Problem &each : problems) {
            if (each.service)
                inProblems += each.finding.where;
        }
        QStringList inDoctor;
        const QJsonArray findings = jsonOf(connection, u"doctor --layout all"_s);
        for (const auto &value : findings) {
            const QJsonObject each = value.toObject();
            if (QStringList{u"down"_s, u"degraded"_s, u"restarting"_s, u"cause"_s}.contains(
                    each[u"check"].toString()))
                inDoctor += each[u"where"].toString();
        }
        inProblems.sort();
        inDoctor.sort();
        QCOMPARE(inDoctor, inProblems);
        QVERIFY2(findings[0][u"what"].toString().contains(cause), QJsonDocument(findings).toJson());
        if (const QString folder = qEnvironmentVariable("VERDICT_PICTURES"); !folder.isEmpty())
            QVERIFY(window.grab().save(
                u"%1/%2.png"_s.arg(folder, QLatin1StringView(QTest::currentDataTag()))));

        const QStringList service = statesOf(session).firstKey().split(u' ');
        QCOMPARE(Cli({u"-e"_s, connection, u"dismiss"_s, service[1], u"--layout"_s, service[0]})
                     .runAside()
                     .status(),
                 0);
        QTRY_VERIFY(!statesOf(session).contains(service.join(u' ')));
        QVERIFY2(loops || line->text().contains(cause), qPrintable(line->text()));
        QTRY_COMPARE(statusOf(connection), statesOf(session));
    }

    void findsAnEmptiedRegistry()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QString connection = etcd.connectionString();
        const auto run = [&](const QString &words) {
            return Cli(QStringList{u"-e"_s, connection} + words.split(u' ')).run().status();
        };
        const auto dies = [&] {
            Held held({u"-e"_s, connection, u"--layout=kratos"_s, u"join"_s, u"pay"_s, u"-p80"_s});
            return held.joined && held.end(SIGTERM) == 0;
        };
        const States down{{u"kratos pay"_s, u"down"_s}};
        QVERIFY(dies());
        QCOMPARE(statusOf(connection), down);
        QCOMPARE(run(u"diff rev:2 now"_s), 1);
        QCOMPARE(run(u"doctor"_s), 1);
        QCOMPARE(run(u"expect pay --optional"_s), 0);
        QCOMPARE(statusOf(connection), States());
        QCOMPARE(run(u"status pay"_s), 1);
        QCOMPARE(run(u"expect pay --clear"_s), 0);
        QCOMPARE(statusOf(connection), down);
        QCOMPARE(run(u"dismiss pay"_s), 0);
        QCOMPARE(statusOf(connection), States());
        QCOMPARE(run(u"dismiss pay"_s), 1);
        QVERIFY(dies());
        QCOMPARE(statusOf(connection), down);
        QCOMPARE(run(u"expect mail --min 2"_s), 0);
        QCOMPARE(jsonOf(connection, u"status mail"_s).at(0)[u"reasons"].toArray(),
                 QJsonArray{u"absent"_s});
        for (const QString &wrong : {u"--min 0"_s, u"--min x"_s, u"--min 1 --optional"_s})
            QCOMPARE(run(u"expect pay "_s + wrong), 2);
    }

private:
    std::unique_ptr<QTemporaryDir> m_home;
};

QTEST_MAIN(TestVerdict)

} // namespace VerdictTests

#include "tst_verdict.moc"
