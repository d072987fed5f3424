// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect,use-static-qregularexpression
#include "await.h"
#include "cli.h"
#include "files.h"
#include "gui/browser/instancepanel.h"
#include "gui/overview/summaryview.h"
#include "gui/problems/problemlist.h"
#include "gui/style/theme.h"
#include "gui/window/mainwindow.h"
#include "historyrecords.h"
#include "model/history/history.h"
#include "model/rows/servicestate.h"
#include "model/session/alerts.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "referencecluster.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QPushButton>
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
        if (releasedStateOf(each) > ServiceState::Healthy)
            states[each.registry.layout() + u' ' + each.service] = stateWord(releasedStateOf(each));
    }
    return states;
}

/// The services and causes among the findings of doctor, sorted.
static QString subjectsOf(const QJsonArray &findings)
{
    QStringList subjects;
    for (const auto &value : findings) {
        const QJsonObject each = value.toObject();
        if (QStringList{u"down"_s, u"degraded"_s, u"restarting"_s, u"cause"_s}.contains(
                each[u"check"].toString())
            && each[u"confirmed"].toBool(true))
            subjects += each[u"where"].toString();
    }
    subjects.sort();
    return subjects.join(u' ');
}

/// The same for the table that Problems exports.
static QString subjectsOf(const Session &session)
{
    QStringList subjects;
    for (const auto all = RowFindings::ofServices(*session.update());
         const ListedFinding &each : all) {
        if (each.finding.severity != Finding::Severity::Unknown && !each.finding.where.isEmpty())
            subjects += each.finding.where;
    }
    subjects.sort();
    return subjects.join(u' ');
}

static void photograph(QWidget &widget, const QString &name)
{
    if (const QString folder = qEnvironmentVariable("VERDICT_PICTURES"); !folder.isEmpty()) {
        QTest::qWait(1500); // the overview follows a moment later
        QVERIFY(widget.grab().save(u"%1/%2.png"_s.arg(folder, name)));
    }
}

/// The window, status, doctor and the history on one cluster. VERDICT_PICTURES names a folder for
/// screenshots.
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
        QTest::newRow("unseen-host") << "^127.4.0.1 " << false << "All 27 instances on 127.4.0.1";
        QTest::newRow("subnet") << "^127.4.1" << true << "All 34 instances in 127.4.1.0/24";
        QTest::newRow("zone") << "z1 (native|kratos)" << true << "zone=z1";
        QTest::newRow("unseen-zone") << "z1 (native|kratos)" << false << "zone=z1";
        QTest::newRow("etcd") << "kratos|go-zero" << true << "120 of the 180";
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
        QVERIFY2(notified.join(u' ').contains(cause) == isWatched,
                 qPrintable(notified.join(u'|') + line->text()));

        // Until the survivors have renewed, a cause can still change. Each reader sees that at
        // another moment, so they are compared until they agree.
        QList<HistorySummary> summaries;
        QStringList told;
        QString banner;
        const auto historyAgrees = [&] {
            summaries = await(session.history().span({}))->summaries;
            told.clear();
            std::ranges::transform(summaries, std::back_inserter(told), &HistorySummary::text);
            banner = session.update()->causes.first().text();
            return told.count(banner) == 1;
        };
        QVERIFY2(eventually(historyAgrees), qPrintable(banner + u'\n' + told.join(u'\n')));
        for (const ServiceCounts &each : session.services()) {
            const auto isOutage = [&](const HistorySummary &summary) {
                return summary.isOutage
                       && std::ranges::any_of(summary.services, [&](const AffectedService &own) {
                              return own.service == each.id() && own.wasDown
                                     && own.cameBack.isNull();
                          });
            };
            QCOMPARE(std::ranges::any_of(summaries, isOutage), stateOf(each) == ServiceState::Down);
        }
        QCOMPARE(session.counts().worst() == InstanceState::Unchecked, !isWatched);
        QTRY_COMPARE(statusOf(connection), statesOf(session));
        const QList<ListedFinding> exported = RowFindings::ofServices(*session.update());
        QVERIFY(std::ranges::count(exported, line->text(),
                                   [](const ListedFinding &each) { return each.finding.what; })
                == (isWatched ? 1 : 0));
        QJsonArray findings;
        const auto doctorAgrees = [&] {
            findings = jsonOf(connection, u"doctor --layout all"_s);
            return subjectsOf(findings) == subjectsOf(session)
                   && findings.at(0)[u"what"].toString().contains(cause);
        };
        QVERIFY2(eventually(doctorAgrees),
                 qPrintable(subjectsOf(findings) + u'\n' + subjectsOf(session) + u'\n'
                            + findings.at(0)[u"what"].toString()));
        photograph(window, QString::fromLatin1(QTest::currentDataTag()));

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
            // In another home folder, which does not know that the exit was ours.
            QDir services(m_home->filePath(u"etcd-registry-browser/services"_s));
            return held.joined && held.end(SIGTERM) == 0 && services.remove(u"own-exits.json"_s)
                   && services.remove(u"own-keys.json"_s);
        };
        const States down{{u"kratos pay"_s, u"down"_s}};
        QVERIFY(dies());
        QCOMPARE(statusOf(connection), down);
        QCOMPARE(jsonOf(connection, u"status"_s).at(0)[u"confirmed"], false);
        QCOMPARE(run(u"dismiss --baseline"_s), 0);
        QCOMPARE(statusOf(connection), States());
        QCOMPARE(run(u"dismiss --baseline"_s), 1);
        QCOMPARE(run(u"dismiss pay --undo"_s), 0);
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
        QCOMPARE(run(u"dismiss mail"_s), 0);
        QCOMPARE(run(u"dismiss mail --undo"_s), 0);
        QCOMPARE(jsonOf(connection, u"status mail"_s).at(0)[u"expected"], 2);
        for (const QString &wrong : {u"--min 0"_s, u"--min x"_s, u"--min 1 --optional"_s})
            QCOMPARE(run(u"expect pay "_s + wrong), 2);
    }

    void anUnobservedDeployLeavesNothing()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        using HistoryRecords::record;
        const Layout::Record old = record(u"web"_s, u"a"_s, "v1");
        for (const Layout::Record &each : {old, record(u"web"_s, u"b"_s, "v2")})
            QVERIFY(etcd.put(Api::V3, each.key, each.value, 600));
        QVERIFY(etcd.remove(Api::V3, old.key));
        Cli status({u"-e"_s, etcd.connectionString(), u"status"_s});
        QCOMPARE(status.run().status(), 0);
        QVERIFY2(!status.output.contains("was"), status.output);
    }

    void ourCleanExitsAreNotes()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const auto words = [&](const QString &text) {
            return QStringList{u"-e"_s, etcd.connectionString()} + text.split(u' ');
        };
        const Held web(words(u"join web -h 10.0.0.1 -p 80"_s));
        for (const QString &join : {u"join a -h 10.0.9.1 -p 80"_s, u"join b -h 10.0.9.2 -p 80"_s})
            QCOMPARE(Held(words(join)).end(SIGINT), 0);
        Cli status(words(u"status"_s));
        QCOMPARE(status.run().status(), 0);
        QVERIFY2(status.error.contains("no sign of a failure: b (was 1), a (was 1)."),
                 status.error);
        QVERIFY(Cli(words(u"status -v"_s)).run().error.contains("a: Ours:"));
    }

    void agreesOnRestarts_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<bool>("areOurs");
        for (const char *options : {"layout=kratos", "api=v2"}) {
            QTest::addRow("ours, %s", options) << QString::fromLatin1(options) << true;
            QTest::addRow("another machine's, %s", options)
                << QString::fromLatin1(options) << false;
        }
    }

    void agreesOnRestarts()
    {
        QFETCH(QString, options);
        QFETCH(bool, areOurs);
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        if (options.endsWith("v2"_L1) && !etcd.servesV2())
            QSKIP("This etcd has no v2 store.");
        const QString connection = etcd.connectionString(u'?' + options);
        const QTemporaryDir otherHome;
        const auto join = [&](int host, bool isOurs) {
            qputenv("XDG_DATA_HOME", (isOurs ? m_home->path() : otherHome.path()).toUtf8());
            auto held = std::make_unique<Held>(QStringList{u"-e"_s, connection, u"join"_s, u"web"_s,
                                                           u"-h127.7.0.%1"_s.arg(host), u"-p80"_s});
            qputenv("XDG_DATA_HOME", m_home->path().toUtf8());
            return held;
        };
        const std::array standing{join(1, false), join(2, false)};
        Settings settings;
        MainWindow window(settings);
        window.connectTo(connection);
        QTRY_VERIFY(window.session() && window.session()->knowsPast());
        const Session &session = *window.session();
        const QString metrics = m_home->filePath(u"m.prom"_s);
        Cli recorder({u"-e"_s, connection, u"watch"_s, u"--record"_s, u"--metrics"_s, metrics});
        recorder.start();
        QTRY_VERIFY(bytesInFile(metrics).contains("state=\"healthy\"} 1"));
        std::unique_ptr<Held> restarted;
        for (int round = 0; round < 5; ++round) {
            QVERIFY(!restarted || restarted->end(SIGINT) == 0);
            QTRY_COMPARE(session.rows().size(), 2);
            restarted = join(9, areOurs);
            QTRY_COMPARE(session.rows().size(), 3);
        }
        const QByteArray state = areOurs ? "healthy" : "degraded";
        const auto isInMetrics = [&] {
            const QByteArray text = bytesInFile(metrics);
            return text.contains("state=\"" + state + "\"} 1") && text.contains("\"} 3\n");
        };
        QTRY_VERIFY2(isInMetrics(), bytesInFile(metrics));
        QTRY_COMPARE(statesOf(session).size(), areOurs ? 0 : 1);
        QTRY_COMPARE(statusOf(connection), statesOf(session));
        Cli history({u"-e"_s, connection, u"history"_s});
        const QByteArray printed = history.runAside().error;
        QVERIFY2(printed.contains("4 times") != areOurs, printed);
        const Result<HistorySpan> span = await(session.history().span({}));
        QCOMPARE(std::ranges::any_of(span->summaries, &HistorySummary::isTrouble), !areOurs);
    }

    /// A healthy cluster that changed while the window was closed, and then a real crash.
    void asksAboutUnobservedChanges()
    {
        ReferenceCluster cluster;
        QVERIFY2(cluster.start([](ReferenceCluster::Instance &each) {
            each.host = u"127.4.0.%1"_s.arg(each.port % 10 + 1);
        }),
                 qPrintable(cluster.error()));
        constexpr int size = ReferenceCluster::instancesPerService;
        Settings settings;
        {
            MainWindow earlier(settings);
            earlier.connectTo(cluster.connectionString());
            QTRY_VERIFY(earlier.session() && earlier.session()->knowsPast());
        }
        for (int i = 0; i < size; ++i)
            QVERIFY(cluster.stopInstance(size + i) && (i < 5 || cluster.stopInstance(i)));
        QVERIFY(cluster.stopInstance(2 * size));
        MainWindow window(settings);
        window.resize(1280, 800);
        window.show();
        window.connectTo(cluster.connectionString());
        QTRY_VERIFY(window.session() && window.session()->knowsPast());
        Session &session = *window.session();
        const auto *line = window.findChild<QLabel *>(u"cause"_s);
        QTRY_VERIFY2(line->text().contains(u"cart is gone. All 10 of its instances left or")
                         && line->text().endsWith(u"Was this intended?"),
                     qPrintable(line->text()));
        QTRY_COMPARE(session.counts()[InstanceState::Unchecked], 0);
        QCOMPARE(session.counts().worst(), InstanceState::Unchecked);
        photograph(window, u"reopened"_s);

        // An answer takes the selected row alone.
        auto *overview = window.findChild<InstancePanel *>()->overview();
        auto *dismiss = window.findChild<QAction *>(u"acceptAction"_s);
        QVERIFY(dismiss && !dismiss->isEnabled());
        QTRY_VERIFY(overview->model()->rowCount() > 0
                    && overview->summaries().at(0).totals.counts.questions == 1);
        overview->setCurrentIndex(overview->model()->index(0, 0));
        dismiss->trigger();
        button(*QApplication::activeModalWidget(), u"Accept as normal"_s)->click();
        QTRY_COMPARE(session.counts().questions, 1);

        auto *undo = window.findChild<QAction *>(u"undoAction"_s);
        QTRY_VERIFY(undo->isEnabled());
        undo->trigger();
        QTRY_COMPARE(session.counts().questions, 2);
        button(*line->parentWidget(), u"Show"_s)->click();
        auto *problems = window.findChild<ProblemList *>();
        QTRY_VERIFY(problems->isVisible());
        const auto subjects = [problems] {
            QStringList all;
            for (const IncidentRow &row : problems->rows())
                all += row.title;
            return all.join(u", ");
        };
        // The notes are folded. "Not checked" can outlast its reason until the next refresh.
        QTRY_COMPARE(subjects(), u"Was this intended?, cart is gone, account is smaller, 1 note"_s);
        photograph(window, u"changes"_s);
        problems->selectAll();
        button(window, u"Accept as normal..."_s)->click();
        button(*QApplication::activeModalWidget(), u"Accept as normal"_s)->click();
        QTRY_COMPARE(problems->model()->rowCount(), 0);
        QTRY_COMPARE(statusOf(cluster.connectionString()), States());
        undo->trigger();
        QTRY_COMPARE(statusOf(cluster.connectionString()).size(), 2);
        const auto entries = [&session](JournalEntry::What what) {
            return std::ranges::count(await(session.history().span({}))->notes, what,
                                      &JournalEntry::what);
        };
        QTRY_COMPARE(entries(JournalEntry::What::Dismissed), 4);
    }

    void staysGreyOnADevelopersMachine()
    {
        ReferenceCluster cluster; // all of whose instances are on 127.0.0.1
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        constexpr int size = ReferenceCluster::instancesPerService;
        for (int i = 0; i < 3 * size; ++i)
            QVERIFY(cluster.stopInstance(i) && cluster.restartInstance(i, 5s));
        Settings settings;
        MainWindow window(settings);
        window.resize(1280, 800);
        window.show();
        window.connectTo(cluster.connectionString());
        QTRY_VERIFY(window.session() && window.session()->knowsPast());
        const Session &session = *window.session();
        for (int i = 0; i < 3 * size; ++i)
            cluster.crashInstance(i);
        QTRY_COMPARE(session.rows().size(), cluster.instances().size() - 3 * size);
        QTRY_COMPARE(session.counts().questions, 3);
        QCOMPARE(session.counts().worst(), InstanceState::Unchecked);
        QVERIFY(session.update()->causes.isEmpty());
        photograph(window, u"developer"_s);
        QList<HistorySummary> summaries;
        QVERIFY(eventually([&] {
            const auto span = session.history().span({});
            if (eventually([&] { return span.isFinished(); }) && span.result())
                summaries = span.result()->summaries;
            return !summaries.isEmpty();
        }));
        QVERIFY(std::ranges::none_of(summaries, &HistorySummary::isTrouble));
    }

private:
    std::unique_ptr<QTemporaryDir> m_home;
};

QTEST_MAIN(TestVerdict)

} // namespace VerdictTests

#include "tst_verdict.moc"
