// SPDX-License-Identifier: MIT
#include "crowdedpast.h"
#include "crowdedwindow.h"
#include "gui/history/historyview.h"
#include "gui/history/incidentlist.h"
#include "gui/history/servicehistory.h"
#include "gui/overview/banner.h"
#include "gui/problems/problemlist.h"
#include "historyrecords.h"
#include "isolatedtest.h"
#include "model/history/history.h"
#include "testmain.h"

#include <QComboBox>
#include <QDateTimeEdit>
#include <QLabel>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTextEdit>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace OneTroubleTests {

/// "3 alarms · 1 question, badge 4, 3 more"
static QString countsIn(const CrowdedWindow &window)
{
    const auto *rail = child<QWidget>(window.browser(), u"problemsPage"_s);
    const auto *badge = rail->findChild<QLabel *>();
    QStringList parts{rail->accessibleDescription()};
    if (!badge->isHidden())
        parts += "badge "_L1 + badge->text();
    for (const auto buttons = window.panel().banner()->findChildren<QPushButton *>();
         const QPushButton *each : buttons) {
        if (!each->isHidden() && each->text().endsWith(" more"_L1))
            parts += each->text();
    }
    return parts.join(u", ");
}

static QString titlesIn(const IncidentTable &table, const QString &kind)
{
    QStringList titles;
    for (const IncidentRow &row : table.rows()) {
        if (row.kind == kind)
            titles += row.title;
    }
    titles.sort();
    // On a busy machine, the window may not have seen each lease run out.
    return titles.join(u" | ").replace("left or expired"_L1, "expired"_L1);
}

/// The banner, the badge, Problems, History and a service's page, on the crowded cluster.
class TestOneTrouble : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void countsAlikeEverywhere()
    {
        if (const QString why = NpmPeer::whyNot(); !why.isEmpty())
            QSKIP(qPrintable(why));
        CrowdedPast past;
        const bool hasStarted = past.start();
        CrowdedCluster &cluster = past.cluster();
        if (cluster.error().isEmpty() && !cluster.etcd().servesV2())
            QSKIP("This etcd does not serve the v2 API");
        QVERIFY2(hasStarted, qPrintable(cluster.error()));
        QVERIFY(cluster.causeQuestion() && cluster.causeNote());
        const CrowdedWindow window;
        QVERIFY(window.open(cluster));
        QTRY_COMPARE(countsIn(window), u"1 question, badge 1"_s);
        QVERIFY(past.crashLoop() && past.killHost());
        QTRY_COMPARE(countsIn(window), u"2 alarms · 1 question, badge 3, 2 more"_s);

        const QString host = u"All %1 instances on %2 expired"_s.arg(CrowdedPast::hostInstances)
                                 .arg(CrowdedPast::host());
        const QString loop = u"wallet restarted 5 times after going to v2.8.0"_s;
        auto &problems = *window->findChild<ProblemList *>();
        QTRY_COMPARE(titlesIn(problems, u"Alarm"_s), host + " | "_L1 + loop);
        window.trigger("showHistory");
        const auto &history = *window.browser().historyView().findChild<IncidentList *>();
        QTRY_COMPARE(titlesIn(history, u"Open incident"_s), host + " | "_L1 + loop);
        QCOMPARE(std::ranges::count(history.rows(), u"Question"_s, &IncidentRow::kind), 1);

        window.trigger("showProblems");
        const QList<IncidentRow> &rows = problems.rows();
        QCOMPARE(rows.size(), 8); // the service with the note has an alarm now
        QCOMPARE(rows.at(0).effect, u"settlement is down; 16 services are degraded"_s);
        QCOMPARE(rows.at(1).title, u"settlement"_s);
        QCOMPARE(rows.at(4).title, u"14 more degraded services"_s);
        QCOMPARE(rows.at(5).title, loop);
        QCOMPARE(rows.at(6).title, u"Was this intended?"_s);
        QCOMPARE(rows.at(7).title, u"returns is gone"_s);
        QCOMPARE(rows.at(7).effect, u"It had 3 instances. Nobody saw why"_s);
        const QModelIndex first = problems.model()->index(0, 0);
        QVERIFY(first.data(Qt::AccessibleTextRole).toString().startsWith("Alarm, All 17 "_L1));
        QCOMPARE(window.page().selection().services.size(), 17);
        problems.selectRow(2);
        const QString advice =
            child<QTextEdit>(window.browser(), u"problemAdvice"_s)->toPlainText();
        QVERIFY2(advice.startsWith("Check the host"_L1) && !advice.contains("Accept"_L1),
                 qPrintable(advice));
        // The host, its 17 services, the loop and its service, and the question
        QCOMPARE(problems.findings().rowCount(), 1 + 17 + 2 + 1);

        // What has not come back with its host is still that host's incident.
        const auto isLeft = [](const CrowdedCluster::Instance &each) {
            return each.path == "settlement"_L1 || each.path == "geo.rpc"_L1;
        };
        QVERIFY(cluster.restart([&](const CrowdedCluster::Instance &each) {
            return each.host == CrowdedPast::host() && !isLeft(each);
        }));
        QTRY_VERIFY2(rows.at(0).effect.contains("were degraded"_L1), qPrintable(rows.at(0).effect));
        QTRY_COMPARE(titlesIn(problems, u"Alarm"_s), host + " | "_L1 + loop);
        QCOMPARE(countsIn(window), u"2 alarms · 1 question, badge 3, 2 more"_s);

        QVERIFY(past.returnHost());
        QVERIFY(cluster.restart([](const auto &each) { return each.path.endsWith("returns"_L1); }));
        QTRY_COMPARE(countsIn(window), u"1 alarm, badge 1"_s);
        window.trigger("showHistory");
        QTRY_COMPARE(titlesIn(history, u"Open incident"_s), loop);
        QCOMPARE(titlesIn(history, u"Incident"_s), host);
        QCOMPARE(rows.constLast().title, u"1 note"_s);

        // A loop is an alarm for ten minutes after its last restart, or until it is accepted.
        window.trigger("showProblems");
        problems.selectRow(0);
        button(window.browser(), u"Accept as normal..."_s)->click();
        button(*QApplication::activeModalWidget(), u"Accept as normal"_s)->click();
        QTRY_COMPARE(countsIn(window), QString());
        window.trigger("showHistory");
        QTRY_COMPARE(titlesIn(history, u"Open incident"_s), QString());

        window.browser().setScope(Scope::of(window.idOf(u"settlement"_s)));
        const auto &own = *window.panel().past()->findChild<IncidentTable *>();
        QTRY_COMPARE(titlesIn(own, u"Incident"_s), host);
        QCOMPARE(own.rows().constFirst().sign, InstanceState::Down);
        window.browser().setScope(Scope::of(window.idOf(u"geo.rpc"_s)));
        QTRY_COMPARE(own.rows().value(0).sign, InstanceState::Late);
        QCOMPARE(titlesIn(own, u"Incident"_s), host);
    }

    void showsTheWeekOfAService()
    {
        CrowdedCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        const CrowdedWindow window;
        QVERIFY(window.open(cluster));
        ServiceHistory &past = *window.panel().past();
        QVERIFY(!past.isVisible());
        const ServiceId orders = window.idOf(u"shop/eu/orders"_s);
        window.browser().setScope(Scope::of(orders));
        const QLabel &summary = *child<QLabel>(past, u"serviceHistorySummary"_s);
        QTRY_VERIFY2(summary.text().contains("Not observed before"_L1), qPrintable(summary.text()));

        QTRY_VERIFY(std::ranges::all_of(window.session().rows(), [](const Row &row) {
            return row.state == InstanceState::Alive && row.instance->expires;
        }));
        cluster.crashService();
        auto &list = *past.findChild<IncidentTable *>();
        QTRY_COMPARE(list.rows().value(0).sign, InstanceState::Down);
        QVERIFY(cluster.restart([](const auto &each) { return each.path == "shop/eu/orders"_L1; }));
        QTRY_COMPARE(list.rows().value(0).kind, u"Incident"_s);
        QVERIFY(titlesIn(list, u"Incident"_s).startsWith("2 instances expired on "_L1));
        const QString title =
            QString(list.rows().constFirst().title).insert(11, " of shop / eu / orders"_L1);
        QVERIFY(summary.text().startsWith("1 incident"_L1));

        QTest::mouseClick(list.viewport(), Qt::LeftButton, {},
                          list.visualRect(list.model()->index(0, 2)).center());
        QCOMPARE(window.browser().page(), Browser::Page::History);
        const auto &history = *window.browser().historyView().findChild<IncidentList *>();
        QTRY_COMPARE(history.selected() ? history.selected()->title : QString(), title);
        const QLineEdit &filter = *child(*window.operator->(), u"historySearch"_s);
        QVERIFY(filter.text().endsWith("shop / eu / orders"_L1));

        // The name of this service is a part of that one's path, and of several others.
        const ServiceId namesake = window.idOf(u"shop/orders"_s);
        window.browser().setScope(Scope::of(namesake));
        QTRY_COMPARE(window.page().selection().services, QList{namesake});
        window.trigger("showHistory");
        QTRY_VERIFY(history.rows().constFirst().title.startsWith("No incident"_L1));
        window.browser().setScope({});
        QTRY_VERIFY(window.page().selection().services.isEmpty());
        window.trigger("showHistory");
        QCOMPARE(filter.text(), QString());
        QTRY_COMPARE(history.rows().constFirst().title, title);
    }

    void leavesTheRoomToTheInstances()
    {
        CrowdedCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        const CrowdedWindow window;
        QVERIFY(window.open(cluster));
        const auto add = [&cluster](int port) {
            return cluster.add(
                {.registry = u"v3"_s, .path = u"fleet"_s, .host = u"10.5.0.1"_s, .port = port});
        };
        QVERIFY(add(1));
        QTRY_VERIFY(!window.idOf(u"fleet"_s).name.isEmpty());
        window.browser().setScope(Scope::of(window.idOf(u"fleet"_s)));
        const ServiceHistory &past = *window.panel().past();
        const TableView &instances = *window.panel().table();
        const auto &list = *past.findChild<IncidentTable *>();
        QTRY_VERIFY(list.isVisible());
        QCOMPARE(list.rows().constFirst().title, u"Went from 0 to 1 instance"_s);
        QCOMPARE_GT(past.height(), instances.height());
        QCOMPARE(instances.verticalScrollBar()->maximum(), 0);

        for (int port = 2; port <= 60; ++port)
            QVERIFY(add(port));
        QTRY_VERIFY(!list.isVisible());
        QTRY_COMPARE(past.height(), past.sizeHint().height());
        QVERIFY(button(past, u"Show in History"_s)->isVisible());
    }

    void leadsToTheRestOfALongPast()
    {
        constexpr EpochMs minute = 60'000;
        const QTemporaryDir folder;
        const EpochMs start = QDateTime::currentDateTime().addDays(-5).toMSecsSinceEpoch();
        HistoryStep step{.from = 1, .to = 1, .began = start, .ended = start};
        for (int i = 0; i < 205; ++i) {
            step.ended += 30 * minute;
            step.changes += HistoryRecords::joined(
                HistoryRecords::record(u"web"_s, u"host%1"_s.arg(i)), ++step.to, step.ended);
        }
        {
            HistoryStore store;
            store.open({.folder = folder.path()}, {});
            store.write(HistoryRecords::source(), Baseline{.revision = 1}, start,
                        GapReason::Pending);
            store.write(HistoryRecords::source(), {step});
        }
        Session session(connectionTo(u"127.0.0.1:1"_s)); // it is never started
        History &history = session.history();
        history.setOptions({.folder = folder.path(), .mode = Database::Mode::ReadOnly});
        history.setOwner({});
        QTRY_VERIFY(history.isOpen());
        history.setRegistries({{HistoryRecords::source().registry, false}});
        ServiceHistory past(session);
        past.resize(700, 400);
        past.setService(ServiceId{HistoryRecords::source().registry, {}, u"web"_s});
        auto &list = *past.findChild<IncidentTable *>();
        QTRY_VERIFY(!past.isLoading());
        QVERIFY(
            child<QLabel>(past, u"serviceHistorySummary"_s)->text().startsWith("205 changes"_L1));
        QCOMPARE(list.rows().constLast().title, u"5 earlier ones are in History"_s);

        const QSignalSpy requests(&past, &ServiceHistory::historyRequested);
        list.selectRow(200);
        QTest::mouseClick(list.viewport(), Qt::LeftButton, {},
                          list.visualRect(list.model()->index(200, 0)).center());
        QCOMPARE(requests.size(), 1);
        QCOMPARE(requests.at(0).at(1).toString(), QString());
    }

    void anAnsweredQuestionIsNoLongerAsked()
    {
        CrowdedCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        QVERIFY(cluster.causeQuestion());
        const CrowdedWindow window;
        QVERIFY(window.open(cluster));
        window.trigger("showHistory");
        const auto &history = *window.browser().historyView().findChild<IncidentList *>();
        QTRY_COMPARE(history.rows().constFirst().kind, u"Question"_s);
        const auto &problems = *window->findChild<ProblemList *>();
        QTRY_COMPARE(problems.rows().value(1).began.text(),
                     history.rows().constFirst().began.text());
        window.session().health().answer({window.idOf(u"warehouse/returns"_s)}, std::nullopt);
        QTRY_COMPARE(history.rows().constFirst().effect, u"Accepted as normal"_s);
        QCOMPARE(titlesIn(history, u"Question"_s), QString());
    }

    void opensATypedPeriod()
    {
        CrowdedCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        const CrowdedWindow window;
        QVERIFY(window.open(cluster));
        cluster.crashService();
        window.trigger("showHistory");
        const HistoryView &view = window.browser().historyView();
        const auto &history = *view.findChild<IncidentList *>();
        const auto hasLoss = [&history] {
            return std::ranges::any_of(history.rows(), [](const IncidentRow &each) {
                return each.title.contains("shop / eu / orders"_L1);
            });
        };
        QTRY_VERIFY(hasLoss());
        child<QComboBox>(view, u"historyPeriod"_s)->setCurrentText(u"Between two times"_s);
        auto *from = child<QDateTimeEdit>(view, u"historyFrom"_s);
        auto *to = child<QDateTimeEdit>(view, u"historyTo"_s);
        QVERIFY(from->isVisible() && to->isVisible());
        to->setDateTime(QDateTime::currentDateTime().addDays(-3));
        QCOMPARE(from->dateTime().secsTo(to->dateTime()), 3600);
        QTRY_VERIFY(!hasLoss());
        to->setDateTime(QDateTime::currentDateTime().addSecs(3600));
        QTRY_VERIFY(hasLoss());
    }
};

QTEST_MAIN(TestOneTrouble)

} // namespace OneTroubleTests

#include "tst_onetrouble.moc"
