// SPDX-License-Identifier: MIT
#include "closedport.h"
#include "doctor/connectiontest.h"
#include "fill.h"
#include "gui/browser/nodespanel.h"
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
        ->match(table.model()->index(0, 0), Qt::DisplayRole, text, 1, Qt::MatchContains)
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
    TRY_SHOWS(view, u"Late heartbeats (1)");
    TRY_SHOWS(view, u"9 up, was 10");
    TRY_SHOWS(view, u"Services down (1)");
    TRY_SHOWS(view, u"Broken documents (1)");
    auto *table = child<TableView>(view, u"problems"_s);
    QCOMPARE(rowWith(*table, u"Services down"_s).row(), 0);
    const auto openFirstOf = [table](const QString &group) {
        table->setCurrentIndex(rowWith(*table, group));
        QTest::keyClick(table, Qt::Key_Down);
        QTest::keyClick(table, Qt::Key_Return);
    };
    ServiceId service;
    QList<InstanceId> instances;
    connect(&view, &ProblemsView::serviceRequested, this,
            [&](const ServiceId &id) { service = id; });
    connect(&view, &ProblemsView::instancesRequested, this,
            [&](const QList<InstanceId> &ids) { instances = ids; });
    openFirstOf(u"Services down"_s);
    QCOMPARE(service.name, u"account"_s);
    QCOMPARE(service.registry.layout(), u"kratos"_s);
    openFirstOf(u"Broken documents"_s);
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
    TRY_SHOWS(view, u"Unreachable nodes (1)");
    const QSignalSpy toNodes(&view, &ProblemsView::nodesRequested);
    openFirstOf(u"Unreachable nodes"_s);
    QCOMPARE(toNodes.size(), 1);
    QVERIFY(cluster.etcd().kill((killed + 1) % 3));
    TRY_SHOWS(view, u"Quorum lost");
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
    TRY_SHOWS(view, u"Unreachable nodes");
    QVERIFY(etcd.restart(0));
    session.refresh();
    TRY_SHOWS(view, u"No problems"); // although the node keeps its last error

    session.setLeaseBudget(1);
    for (int port = 1; port <= 50; ++port) {
        const auto record = recordOf(u"web"_s, port);
        QVERIFY(etcd.put(Api::V3, record.key, record.value, 600));
    }
    TRY_SHOWS(view, u"instances were not checked");
    QCOMPARE(view.count(), 0);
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
    TRY_SHOWS(view, u"first 500 of 600");
    auto *table = child<TableView>(view, u"problems"_s);
    table->setCurrentIndex(rowWith(*table, u"s300"_s));
    const QRect place = table->visualRect(table->currentIndex());
    QVERIFY(table->verticalScrollBar()->value() > 0);

    const QSignalSpy counted(&view, &ProblemsView::countChanged);
    QVERIFY(fill(session.connection(), Api::V3,
                 {recordOf(u"a"_s), recordOf(u"s300"_s, 81), {recordOf(u"a"_s, 81).key, "["}}));
    TRY_SHOWS(view, u"Show 2 instances");
    QCOMPARE(view.count(), 602);
    QCOMPARE(counted.size(), 1);
    QCOMPARE(table->selectedText({0}), u"s300"_s);
    QCOMPARE(table->visualRect(table->currentIndex()), place);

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
    QTRY_COMPARE(view.count(), 1);
    QCOMPARE(hidden.count(), 0);
    hidden.setActive(true);
    QTRY_COMPARE(hidden.count(), 1);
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
