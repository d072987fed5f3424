// SPDX-License-Identifier: MIT
#include "gui/browser/instancepanel.h"
#include "gui/browser/joindialog.h"
#include "gui/browser/leavedialog.h"
#include "gui/connections/startpage.h"
#include "gui/document/detailspanel.h"
#include "gui/document/inspectdialog.h"
#include "gui/style/theme.h"
#include "gui/widgets/tableview.h"
#include "gui/window/mainwindow.h"
#include "isolatedtest.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "referencecluster.h"
#include "testmain.h"
#include "widgets.h"

#include <QApplication>
#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ReferenceWindowTests {

/// The main job in the window, against the reference cluster.
class TestReferenceWindow : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void mainJob_data();
    void mainJob();
};

constexpr int patience = 30000; ///< in ms

static bool clickButton(const QWidget &dialog, const QString &pattern)
{
    const QRegularExpression text(pattern);
    const auto buttons = dialog.findChildren<QPushButton *>();
    for (QPushButton *each : buttons) {
        if (each->isVisible() && each->isEnabled()
            && withoutMnemonic(each->text()).contains(text)) {
            QTest::mouseClick(each, Qt::LeftButton);
            return true;
        }
    }
    return false;
}

/// Selects the instance with this port and returns its key; empty: the table has none.
static QString selectPort(const InstancePanel &panel, int port)
{
    const QAbstractItemModel *model = panel.table()->model();
    for (int row = 0; row < model->rowCount(); ++row) {
        panel.table()->setCurrentIndex(model->index(row, 0));
        const auto instance = panel.selectedRows().constFirst().instance;
        if (instance->url().endsWith(u":%1"_s.arg(port)))
            return instance->key();
    }
    return {};
}

void TestReferenceWindow::mainJob_data()
{
    QTest::addColumn<int>("first"); // index of the layout's first instance
    QTest::newRow("native") << 0;
    QTest::newRow("kratos") << ReferenceCluster::instancesPerLayout;
    QTest::newRow("go-zero") << 2 * ReferenceCluster::instancesPerLayout;
}

void TestReferenceWindow::mainJob()
{
    QFETCH(int, first);
    constexpr int usual = ReferenceCluster::instancesPerLayout;
    ReferenceCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    const auto other = cluster.instances().at(first);
    Theme::apply(*qApp, Theme::Scheme::Light);
    const QTemporaryDir folder;
    Settings settings(folder.filePath(u"settings.ini"_s));
    settings.journalFolder.set(folder.filePath(u"journal"_s));
    startWithInstances(settings);
    MainWindow window(settings);
    window.show();

    // List
    QSignalSpy connected(&window, &MainWindow::connected);
    Q_EMIT child<StartPage>(window, {})
        ->connectRequested(cluster.connectionString("?ttl=6&layout="_L1 + other.layout));
    QVERIFY(connected.wait(patience));
    const auto &panel = *child<InstancePanel>(window, {});
    const auto rows = [&] { return panel.table()->model()->rowCount(); };
    const auto nodesThatAre = [&](bool Node::*state) {
        return std::ranges::count(window.session()->nodes(), true, state);
    };
    const auto press = [&](Qt::Key key) {
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        panel.table()->setFocus();
        QTest::keyClick(panel.table(), key);
    };
    QTRY_COMPARE(rows(), usual);
    QTRY_COMPARE(nodesThatAre(&Node::reachable), 3);

    // Inspect
    QCOMPARE(selectPort(panel, other.port), other.key);
    press(Qt::Key_Return);
    auto *inspector = child<InspectDialog>(window, {});
    QCOMPARE(inspector->details()->row()->instance->id().key, other.key);
    QVERIFY(child<QPlainTextEdit>(*inspector, {})
                ->toPlainText()
                .contains(u"127.0.0.1:%1"_s.arg(other.port)));
    inspector->close();

    // Join
    child<QAction>(window, u"joinAction"_s)->trigger();
    const QPointer<JoinDialog> dialog = child<JoinDialog>(window, {});
    for (const auto &[field, text] :
         {std::pair(u"name"_s, other.service), std::pair(u"hostname"_s, u"127.0.0.1"_s),
          std::pair(u"port"_s, u"8080"_s)}) {
        child(*dialog, field)->clear();
        QTest::keyClicks(child(*dialog, field), text);
    }
    QVERIFY(clickButton(*dialog, u"^Join"_s));
    QTRY_VERIFY(!dialog || !dialog->isVisible());
    QTRY_COMPARE(rows(), usual + 1);
    const QString ours = selectPort(panel, 8080);

    window.session()->health().setDevelopment(false); // although its instances are on this machine
    // The leader dies. Then another instance crashes, whose lease would outlast ours.
    QVERIFY(cluster.killLeader() >= 0);
    QVERIFY(cluster.stopInstance(first));
    QTRY_COMPARE(rows(), usual);
    QVERIFY(cluster.restartInstance(first, std::chrono::seconds(8)));
    cluster.crashInstance(first);
    QTRY_COMPARE(rows(), usual + 1);
    QTRY_COMPARE(window.session()->counts()[InstanceState::Down], 1);
    QCOMPARE(rows(), usual + 1); // the lost instance stays
    QTRY_COMPARE(nodesThatAre(&Node::reachable), 2);
    QTRY_COMPARE(nodesThatAre(&Node::leader), 1);
    QVERIFY(cluster.etcd().get(Api::V3, ours));

    // Leave
    QCOMPARE(selectPort(panel, 8080), ours);
    press(Qt::Key_Delete);
    if (const auto *confirmation = window.findChild<LeaveDialog *>())
        QVERIFY(clickButton(*confirmation, u"^(Leave|Deregister)"_s));
    QTRY_COMPARE(rows(), usual);
    QVERIFY(!cluster.etcd().get(Api::V3, ours));
}

QTEST_MAIN(TestReferenceWindow)

} // namespace ReferenceWindowTests

#include "tst_referencewindow.moc"
