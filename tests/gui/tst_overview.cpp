// SPDX-License-Identifier: MIT
#include "gui/browser/browser.h"
#include "gui/browser/instancecolumns.h"
#include "gui/browser/servicetree.h"
#include "gui/document/detailspanel.h"
#include "gui/history/servicehistory.h"
#include "gui/overview/summaryview.h"
#include "gui/problems/problemsview.h"
#include "layout/nativelayout.h"
#include "referencecluster.h"
#include "testmain.h"
#include "testwindow.h"

#include <QAbstractItemModelTester>
#include <QLabel>
#include <QMenu>
#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace OverviewTests {

class TestOverview : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void answersWithoutAClick();
    void showsWhatRanOnADeadHost();
    void explainsAHostWithoutRows();
};

static QString cell(const SummaryView &view, int row, Summary::Column column)
{
    return view.model()->index(row, column).data().toString();
}

static void clickRow(SummaryView &view, int row)
{
    QTest::mouseClick(view.viewport(), Qt::LeftButton, {},
                      view.visualRect(view.model()->index(row, Summary::Name)).center());
}

void TestOverview::answersWithoutAClick()
{
    constexpr int size = ReferenceCluster::instancesPerService,
                  kratos = ReferenceCluster::instancesPerLayout;
    constexpr int cart = kratos + size, orders = kratos + 4 * size, payment = kratos + 5 * size;
    ReferenceCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    const TestWindow window;
    window->resize(1440, 900);
    QVERIFY(window.open(cluster.connectionString()));
    window->session()->health().setDevelopment(false); // although its instances are on this machine
    InstancePanel &panel = *window.page().browser()->instances();
    SummaryView &overview = *panel.overview();
    const QAbstractItemModelTester tester(overview.model());
    QVERIFY(overview.isVisible());
    QTRY_COMPARE(overview.model()->rowCount(), 18);

    for (int i = 0; i < size; ++i)
        QVERIFY(cluster.stopInstance(payment + i));
    for (int i = 0; i < 4; ++i) {
        ReferenceCluster::Instance instance = cluster.instances().at(orders + i);
        QVERIFY(cluster.etcd().put(Api::V3, instance.key,
                                   instance.value.replace("v1.4.2", "v1.10.0"), 600));
    }
    QVERIFY(cluster.restartInstance(cart, 15s));
    cluster.crashInstance(cart);
    QTRY_COMPARE(cell(overview, 1, Summary::Status), u"Degraded: 9 up, was 10"_s);
    QCOMPARE(cell(overview, 1, Summary::Name), u"cart"_s);
    QCOMPARE(cell(overview, 0, Summary::Name), u"payment"_s);
    QCOMPARE(cell(overview, 0, Summary::Registry), u"Kratos"_s);
    QVERIFY(cell(overview, 0, Summary::Status).endsWith(u", was 10"));
    QCOMPARE(overview.summaries().lastHour(overview.summaries().at(0)).constLast(), 0);
    QTRY_COMPARE(cell(overview, 2, Summary::Versions), u"v1.10.0 × 4, v1.4.2 × 6"_s);
    QCOMPARE(cell(overview, 3, Summary::LastChange), QString());

    // A context menu acts on its row, and does not navigate.
    overview.setCurrentIndex(overview.model()->index(3, 0));
    const ServiceId pointed = overview.summaries().at(3).totals.id();
    Q_EMIT overview.customContextMenuRequested(
        overview.visualRect(overview.currentIndex()).center());
    window.trigger("optional");
    button(*QApplication::activeModalWidget(), u"Save"_s)->click();
    QTRY_VERIFY(findService(window->session()->services(), pointed)->expectation.isOptional);
    QVERIFY(overview.isVisible());

    clickRow(overview, 2);
    QCOMPARE(panel.model().scope().service, u"orders"_s);
    panel.enter();
    const auto *details = window->findChild<DetailsPanel *>();
    const TableView &table = *panel.table();
    const auto rowsThatFit = [&] { // a service's past yields all but its title to further rows
        drainEvents();
        const ServiceHistory &past = *panel.past();
        const int spare = past.isVisible() ? past.height() - past.sizeHint().height() : 0;
        return (table.viewport()->height() + spare) / table.sizeHintForRow(0);
    };
    QVERIFY(details->isVisible());
    QCOMPARE_GE(rowsThatFit(), 18);
    QTest::keyPress(window->windowHandle(), Qt::Key_Control, Qt::ControlModifier);
    panel.select(panel.model().row(3).instance->id());
    QTest::keyRelease(window->windowHandle(), Qt::Key_Control);
    QCOMPARE(panel.selectedRows().size(), 1);
    using enum InstanceColumn::Column;
    QCOMPARE(table.visibleColumns(),
             (std::vector<int>{State, Url, InstanceColumn::count(), InstanceColumn::count() + 1,
                               UpFor, LivesOn}));
    QCOMPARE(panel.columns()->wanted(),
             (std::vector<int>{State, Host, Port, Url, InstanceColumn::count(),
                               InstanceColumn::count() + 1, UpFor, LivesOn, LastBeat, Store}));

    // No action applies to a row that is out of sight.
    const auto *leave = window->findChild<QAction *>(u"leaveAction"_s);
    QVERIFY(leave->isEnabled());
    window.trigger("showNodes");
    QVERIFY(!leave->isEnabled() && !leave->toolTip().isEmpty());
    overview.clearSelection();
    window.trigger("showServices");
    QVERIFY(!leave->isEnabled() && !details->isVisible());

    window->resize(1024, 700);
    window.trigger("showInstances");
    QCOMPARE_GE(rowsThatFit(), 12);
    window.page().browser()->choose(Scope::of(pointed));
    QVERIFY(details->isVisible());
    QCOMPARE_GE(rowsThatFit(), 10);

    window.trigger("showProblems");
    const InstanceId id = window->session()->rows().last().instance->id();
    Q_EMIT window->findChild<ProblemsView *>()->instancesRequested({id});
    QVERIFY(table.isVisible());
    QCOMPARE(panel.selectedRows().value(0).instance->id(), id);

    window.trigger("showServices");
    QVERIFY(cluster.etcd().kill(0) && cluster.etcd().kill(1));
    QTRY_VERIFY(cell(overview, 5, Summary::Status).startsWith(u"Unknown"));
}

void TestOverview::showsWhatRanOnADeadHost()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString(u"?api=v3"_s)));
    // The window must see the leases late before they expire, or it only asks about the loss.
    for (const QString &name : {u"api"_s, u"web"_s}) {
        for (const auto &[host, ttl] :
             {std::pair(u"10.0.0.1"_s, 600), {u"10.0.0.10"_s, 600}, {u"10.0.0.7"_s, 15}}) {
            const auto record = nativeLayout().encode({.name = name, .hostname = host, .port = 80});
            QVERIFY(etcd.put(Api::V3, record->key, record->value, ttl));
        }
    }
    window.trigger("showHosts");
    auto &hosts = *child<SummaryView>(window.page(), u"hosts"_s);
    QTRY_COMPARE(cell(hosts, 0, Summary::Status), u"No instances, was 2"_s);
    QCOMPARE(cell(hosts, 0, Summary::Name), u"10.0.0.7"_s);
    QCOMPARE(cell(hosts, 0, Summary::Lost), u"api, web"_s);
    QTRY_COMPARE(cell(hosts, 1, Summary::Name), u"10.0.0.1"_s);
    clickRow(hosts, 0);
    QCOMPARE(window->findChild<QLineEdit *>(u"filter"_s)->text(), u"host:\"10.0.0.7\""_s);
    const InstanceModel &instances = window.page().browser()->instances()->model();
    QTRY_COMPARE(instances.rowCount(), 2);
    QCOMPARE(instances.row(0).state, InstanceState::Down);
    window.trigger("showHosts");
    QCOMPARE(instances.rowCount(), 6);
    QTRY_COMPARE(hosts.model()->rowCount(), 3);
    clickRow(hosts, 1);
    QTRY_COMPARE(window.page().browser()->instances()->model().rowCount(), 2);
    QCOMPARE(window.page().selection().registered().size(),
             2); // the tool bar acts on the opened host
    QCOMPARE(window.page().selection().registered().constFirst().instance->hostname(),
             u"10.0.0.1"_s);
    QVERIFY(window->findChild<QAction *>(u"probeAction"_s)->isEnabled());
    QCOMPARE(window.page().browser()->instances()->selectedRows().size(),
             2); // they are highlighted
    window.trigger("showServices");
    QTRY_COMPARE(window.page().browser()->instances()->model().rowCount(), 6);

    // The one unnamed namespace takes no level of the tree.
    const auto *tree = window->findChild<ServiceTree *>();
    const QModelIndex top = tree->indexAt({5, 5});
    QCOMPARE(top.data().toString(), u"All services"_s);
    QCOMPARE(tree->currentIndex(), top);
    QCOMPARE(tree->indexBelow(top).data().toString(), u"api"_s);
}

void TestOverview::explainsAHostWithoutRows()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString(u"?api=v3"_s)));
    window->session()->health().setDevelopment(true); // losses are questions, which have no rows
    for (const auto &[name, host, ttl] : {std::tuple(u"db"_s, u"10.0.0.1"_s, 600),
                                          {u"api"_s, u"10.0.0.7"_s, 15},
                                          {u"web"_s, u"10.0.0.7"_s, 15}}) {
        const auto record = nativeLayout().encode({.name = name, .hostname = host, .port = 80});
        QVERIFY(etcd.put(Api::V3, record->key, record->value, ttl));
    }
    window.trigger("showHosts");
    auto &hosts = *child<SummaryView>(window.page(), u"hosts"_s);
    QTRY_COMPARE(cell(hosts, 0, Summary::Lost), u"api, web"_s);
    clickRow(hosts, 0);
    const auto shows = [&](const QString &text) {
        return std::ranges::any_of(window->findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    };
    QTRY_VERIFY(shows(u"No instances on this host"_s));
    QVERIFY(shows(u"It had instances of api, web."_s));
}

QTEST_MAIN(TestOverview)

} // namespace OverviewTests

#include "tst_overview.moc"
