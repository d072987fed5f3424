// SPDX-License-Identifier: MIT
#include "closedport.h"
#include "doctor/connectiontest.h"
#include "fill.h"
#include "gui/browser/nodespanel.h"
#include "gui/problems/problemlist.h"
#include "gui/problems/problemmonitor.h"
#include "gui/problems/problemsview.h"
#include "gui/style/theme.h"
#include "gui/widgets/tableview.h"
#include "model/session/session.h"
#include "referencecluster.h"
#include "testmain.h"
#include "testwindow.h"
#include "waiting.h"
#include "widgets.h"

#include <QApplication>
#include <QHeaderView>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTcpSocket>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace ProblemsTests {

/// The Problems and Nodes pages alone, with a session on real etcd.
class TestProblems : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { Theme::apply(*qApp, Theme::Scheme::Light); }
    void incidentOnTheReferenceCluster();
    void connectionTestNamesAllRegistries();
    void unknownIsNotHealthy();
    void keepsSelectionAndPosition();
    void restsWhenIdleOrHidden();
    void omitsAcceptedKeys();
    void warnsBeforeTheQuota();
    void reportsALostSpare();
    void countsMembersThatItCannotReach();
    void explainsARebuildWithTheSameId();
    void listsMembersBehindForwardedPort();
};

/// The visible labels, facts and table rows.
static QString textOf(const QWidget &page)
{
    QStringList lines;
    const auto widgets = page.findChildren<QWidget *>();
    for (const QWidget *widget : widgets) {
        if (!widget->isVisible())
            continue;
        lines << widget->property("text").toString() << widget->property("plainText").toString();
        const auto *table = qobject_cast<const TableView *>(widget);
        for (int row = 0; table && row < table->model()->rowCount(); ++row)
            lines += table->model()->index(row, 0).data(Qt::AccessibleDescriptionRole).toString();
    }
    lines.removeAll(QString());
    return lines.join(u'\n');
}

#define TRY_SHOWS(page, text) QTRY_VERIFY2(textOf(page).contains(text), qPrintable(textOf(page)))

static void showPage(QWidget &page)
{
    page.resize(950, 450);
    page.show();
}

static QModelIndex rowWith(const TableView &table, const QString &text)
{
    return table.model()
        ->match(table.model()->index(0, 1), Qt::DisplayRole, text, 1, Qt::MatchContains)
        .value(0);
}

static Layout::Record recordOf(const QString &name, int port = 80)
{
    return *nativeLayout().encode({.name = name, .hostname = u"127.0.0.1"_s, .port = port});
}

void TestProblems::incidentOnTheReferenceCluster()
{
    ReferenceCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    Session session(connectionTo(cluster.connectionString()));
    ProblemsView view(session);
    NodesPanel nodes(session);
    showPage(nodes);
    showPage(view);
    session.health().setDevelopment(false); // although its instances are on this machine
    session.start();
    TRY_SHOWS(view, u"No problems");
    QTRY_COMPARE(textOf(nodes).count(u"Healthy"), 3);
    QTRY_COMPARE(textOf(nodes).count(u"of 2.0 GiB"), 3);
    QTRY_VERIFY2(!textOf(nodes).contains(u"Unknown"), qPrintable(textOf(nodes)));
    const auto *members = child<TableView>(nodes, u"nodes"_s);
    const QModelIndex first = members->model()->index(0, 0);
    QTRY_VERIFY(first.data(Qt::ToolTipRole).toString().contains(u"Client certificate"));
    QCOMPARE(members->header()->toolTip(), QString()); // it would name a column without room
    QCOMPARE(members->horizontalScrollBar()->maximum(), 0);
    QCOMPARE(members->verticalScrollBar()->maximum(), 0);

    constexpr int kratos = ReferenceCluster::instancesPerLayout;
    for (int i = kratos; i < kratos + ReferenceCluster::instancesPerService; ++i)
        QVERIFY(cluster.stopInstance(i));
    QVERIFY(cluster.restartInstance(0, 12s));
    cluster.crashInstance(0);
    const QString broken = u"/microservices/cart/broken"_s;
    QVERIFY(cluster.etcd().put(Api::V3, broken, "<b>"));
    TRY_SHOWS(view, u"1 late");
    TRY_SHOWS(view, u"account is down");
    TRY_SHOWS(view, u"cart is degraded");
    auto *table = child<TableView>(view, u"problems"_s);
    QTRY_COMPARE(view.counts().text(), u"3 alarms"_s);
    const auto openFirstOf = [table](const QString &title) {
        table->setCurrentIndex(rowWith(*table, title));
        QTest::keyClick(table, Qt::Key_Return);
    };
    QCOMPARE(rowWith(*table, u"account"_s).row(), 0);
    ServiceId service;
    QList<InstanceId> instances;
    connect(&view, &ProblemsView::serviceRequested, this,
            [&](const ServiceId &id) { service = id; });
    connect(&view, &ProblemsView::instancesRequested, this,
            [&](const QList<InstanceId> &ids) { instances = ids; });
    openFirstOf(u"account"_s);
    QCOMPARE(service.name, u"account"_s);
    QCOMPARE(service.registry.layout(), u"kratos"_s);
    openFirstOf(u"cart is degraded"_s);
    QCOMPARE(instances, (QList<InstanceId>{{service.registry, broken}}));

    const int killed = cluster.killLeader();
    QVERIFY(killed >= 0);
    QCOMPARE(cluster.etcd()
                 .post(u"/v3/maintenance/alarm"_s,
                       {{u"action"_s, u"ACTIVATE"_s}, {u"alarm"_s, u"NOSPACE"_s}})
                 .status,
             200);
    session.refresh();
    TRY_SHOWS(nodes, u"became the leader");
    TRY_SHOWS(nodes, u"NOSPACE");
    TRY_SHOWS(view, u"NOSPACE");
    TRY_SHOWS(view, u"is unreachable, One more failure would stop the cluster");
    const QSignalSpy toNodes(&view, &ProblemsView::nodesRequested);
    openFirstOf(u"is unreachable"_s);
    QCOMPARE(toNodes.size(), 1);
    QVERIFY(cluster.etcd().kill((killed + 1) % 3));
    QTRY_COMPARE(rowWith(*table, u"etcd has no leader"_s).row(), 0);
}

void TestProblems::connectionTestNamesAllRegistries()
{
    ReferenceCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    ConnectionTest test(connectionTo(cluster.connectionString()));
    QString read;
    connect(&test, &ConnectionTest::stepped, this, [&](const ConnectionTest::Outcome &outcome) {
        if (outcome.step == ConnectionTest::Step::Read)
            read = outcome.told;
    });
    QSignalSpy finished(&test, &ConnectionTest::finished);
    test.start();
    QVERIFY(finished.wait(hangLimit));
    QVERIFY(finished[0][0].toBool());
    for (const QString &part : {u"180 instances"_s, u"Kratos (60)"_s, u"go-zero (60)"_s})
        QVERIFY2(read.contains(part), qPrintable(read));
}

void TestProblems::unknownIsNotHealthy()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Session session(connectionTo(etcd.connectionString()));
    ProblemsView view(session);
    showPage(view);
    QVERIFY(!textOf(view).contains(u"No problems"));
    TRY_SHOWS(view, u"Not connected");
    session.start();
    TRY_SHOWS(view, u"No problems");
    session.setPaused(true);
    TRY_SHOWS(view, u"paused");
    QVERIFY(!textOf(view).contains(u"No problems"));
    session.setPaused(false);
    QVERIFY(etcd.kill(0));
    TRY_SHOWS(view, u"No updates since");
    TRY_SHOWS(view, u"Alarm, etcd cannot be read from this machine");
    QTRY_COMPARE(view.counts().text(), u"1 alarm"_s);
    QVERIFY(etcd.restart(0));
    session.refresh();
    TRY_SHOWS(view, u"No problems"); // although the node keeps its last error

    session.setLeaseBudget(1);
    for (int port = 1; port <= 50; ++port) {
        const auto record = recordOf(u"web"_s, port);
        QVERIFY(etcd.put(Api::V3, record.key, record.value, 600));
    }
    TRY_SHOWS(view, u"instances were not checked");
    QCOMPARE(view.counts().total(), 0);
}

void TestProblems::keepsSelectionAndPosition()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Session session(connectionTo(etcd.connectionString()));
    QList<Layout::Record> records;
    for (int i = 100; i < 700; ++i)
        records += recordOf(u"s%1"_s.arg(i));
    QVERIFY(fill(session.connection(), Api::V3, records));
    ProblemsView view(session);
    showPage(view);
    session.start();
    TRY_SHOWS(view, u"Warning, Missing or unsafe TTLs, 600 findings, collapsed");
    auto *table = child<ProblemList>(view, u"problems"_s);
    table->selectRow(0);
    QTest::keyClick(table, Qt::Key_Right);
    TRY_SHOWS(view, u"597 more findings");
    table->selectRow(4);
    QTest::keyClick(table, Qt::Key_Return);
    QCOMPARE(table->selectedText({1}), u"s103"_s);
    TRY_SHOWS(view, u"100 more are not listed");
    const TableModel &exported = table->findings();
    QCOMPARE(exported.match(exported.index(0, 0), Qt::DisplayRole, u"s"_s, -1).size(), 600);
    QCOMPARE(exported.headerData(0, Qt::Horizontal), u"Affected"_s);
    table->setCurrentIndex(rowWith(*table, u"s300"_s));
    const int place = table->visualRect(table->currentIndex()).top();
    QVERIFY(table->verticalScrollBar()->value() > 0);

    const QSignalSpy counted(&view, &ProblemsView::countsChanged);
    QVERIFY(fill(session.connection(), Api::V3,
                 {recordOf(u"a"_s), recordOf(u"s300"_s, 81), {recordOf(u"a"_s, 81).key, "["}}));
    TRY_SHOWS(view, u"Show 2 instances");
    QCOMPARE(view.counts().text(), u"1 alarm · 1 warning"_s);
    QCOMPARE(counted.size(), 1);
    QCOMPARE(table->selectedText({1}), u"s300"_s);
    QCOMPARE(table->visualRect(table->currentIndex()).top(), place);

    QTest::keyClick(table, Qt::Key_Left);
    QTest::keyClick(table, Qt::Key_Left);
    QVERIFY(!rowWith(*table, u"s300"_s).isValid());
    QTest::keyClick(table, Qt::Key_Right);
    QVERIFY(rowWith(*table, u"s300"_s).isValid());
}

void TestProblems::omitsAcceptedKeys()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.put(Api::V3, recordOf(u"db"_s).key, recordOf(u"db"_s).value));
    Session session(connectionTo(etcd.connectionString()));
    ProblemsView view(session);
    showPage(view);
    session.start();
    TRY_SHOWS(view, u"Missing or unsafe TTLs");
    session.health().acceptPermanent({session.rows().constFirst().instance->id()});
    TRY_SHOWS(view, u"No problems");
    QVERIFY(etcd.put(Api::V3, recordOf(u"db"_s, 81).key, recordOf(u"db"_s, 81).value));
    TRY_SHOWS(view, u"Missing or unsafe TTLs");
}

void TestProblems::restsWhenIdleOrHidden()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Session session(connectionTo(etcd.connectionString()));
    ProblemsView view(session), hidden(session);
    showPage(view);
    hidden.setActive(false);
    session.start();
    TRY_SHOWS(view, u"No problems");
    const QSignalSpy runs(view.findChild<ProblemMonitor *>(), &ProblemMonitor::found);
    const QSignalSpy polls(&session, &Session::nodesChanged);
    session.registry().setNodesInterval(100ms);
    QTRY_VERIFY(polls.size() > 20);
    QCOMPARE(runs.size(), 0);

    QVERIFY(fill(session.connection(), Api::V3, {recordOf(u"web"_s)}));
    QTRY_COMPARE(view.counts().total(), 1);
    QCOMPARE(hidden.counts().total(), 0);
    hidden.setActive(true);
    QTRY_COMPARE(hidden.counts().total(), 1);
}

void TestProblems::listsMembersBehindForwardedPort()
{
    const QString advertised = QString::fromLatin1(closedUrl());
    EtcdCluster etcd(
        {.members = 3, .v2 = false, .arguments = {u"--advertise-client-urls"_s, advertised}});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Session session(connectionTo(etcd.endpoints().constFirst().toString()));
    NodesPanel nodes(session);
    showPage(nodes);
    session.start();
    TRY_SHOWS(nodes, u"1 of 3 reachable from here");
    QCOMPARE(textOf(nodes).count(u"not reachable from here"), 2);
    QTRY_COMPARE(textOf(nodes).count(u"Follower"), 2);
    QVERIFY(!textOf(nodes).contains(u"Unreachable")); // no failure
}

void TestProblems::warnsBeforeTheQuota()
{
    EtcdCluster etcd({.v2 = false, .arguments = {u"--quota-backend-bytes=1048576"_s}});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.put(Api::V3, u"large"_s, QByteArray(880'000, 'x')));
    Session session(connectionTo(etcd.connectionString()));
    ProblemsView view(session);
    NodesPanel nodes(session);
    showPage(view);
    showPage(nodes);
    session.start();
    TRY_SHOWS(view, u"of its 1.0 MiB quota");
    TRY_SHOWS(nodes, u"Low space");
    QCOMPARE(session.nodes().first().raftLag, 0);
}

/// The connection names one member, as in the README.
void TestProblems::reportsALostSpare()
{
    EtcdCluster etcd({.members = 3, .v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const int follower = (etcd.leaderIndex() + 1) % 3;
    const TestWindow window;
    QVERIFY(window.open(etcd.endpoints().at(etcd.leaderIndex()).authority()));
    Session &session = *window->session();
    session.registry().setNodesInterval(200ms);
    QTRY_COMPARE(std::ranges::count(session.nodes(), true, &Node::reachable), 3);
    const auto name = [&] {
        return std::ranges::find(session.nodes(), etcd.endpoints().at(follower), &Node::endpoint)
            ->name;
    };
    QTRY_VERIFY(!name().isEmpty());
    QVERIFY(etcd.kill(follower));
    const Problems *found = nullptr;
    const auto isInHistory = [&] {
        found = &window->findChild<ProblemList *>()->problems();
        return !found->rows.empty() && !found->rows.front().historyRow.isEmpty();
    };
    QTRY_VERIFY(isInHistory());
    QCOMPARE(found->rows.front().title, u"etcd member %1 is unreachable"_s.arg(name()));
    QCOMPARE(found->counts.total(), 1);
    QVERIFY(child<QLabel>(window.page(), u"cause"_s)->text().startsWith(name()));
    QVERIFY(etcd.restart(follower));
    QTRY_COMPARE(window->findChild<ProblemsView *>()->counts().total(), 0);

    const Node neverReached{.asked = true, .lastError = Error(), .isSpare = true};
    QCOMPARE(findProblems({.nodes = {{.asked = true, .reachable = true}, neverReached}}).counts,
             ProblemCounts());
}

/// Two of three known members respond, but so do two more: the quorum is not at stake.
void TestProblems::countsMembersThatItCannotReach()
{
    const QString advertised = QString::fromLatin1(closedUrl());
    EtcdCluster etcd(
        {.members = 5, .v2 = false, .arguments = {u"--advertise-client-urls"_s, advertised}});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const int leader = etcd.leaderIndex();
    QStringList named;
    for (int i = 0; i < 3; ++i)
        named += etcd.endpoints().at((leader + i) % 5).authority();
    Session session(connectionTo(named.join(u',')));
    ProblemsView view(session);
    showPage(view);
    session.start();
    QTRY_COMPARE(std::ranges::count(session.nodes(), true, &Node::reachable), 3);
    session.registry().setNodesInterval(200ms);
    QVERIFY(etcd.kill((leader + 2) % 5));
    TRY_SHOWS(view, u"is unreachable, One member fewer for etcd's quorum");
}

void TestProblems::explainsARebuildWithTheSameId()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const auto put = [&etcd](const QString &name, int port) {
        const QString value =
            uR"({"name":"%1","hostname":"127.0.0.1","port":%2,"url":"http://127.0.0.1:%2"})"_s;
        return etcd.put(Api::V3, u"services/%1/%2"_s.arg(name).arg(port),
                        value.arg(name).arg(port).toUtf8(), 900);
    };
    QVERIFY(put(u"web"_s, 1) && put(u"web"_s, 2) && put(u"pay"_s, 3));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString()));
    window.trigger("showProblems");
    etcd.wipe(0, u"new"_s);
    QVERIFY(etcd.restart(0));
    QTRY_COMPARE(window->session()->counts().questions, 2);
    const QWidget &page = window.page();
    TRY_SHOWS(page, u"The cluster was rebuilt or restored");
    TRY_SHOWS(page, u"Missing since the cluster was rebuilt");
    QVERIFY2(!textOf(page).contains(u"Was this intended?"), qPrintable(textOf(page)));
}

QTEST_MAIN(TestProblems)

} // namespace ProblemsTests

#include "tst_problems.moc"
