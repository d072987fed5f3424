// SPDX-License-Identifier: MIT
#include "demo/recording.h"
#include "demowindow.h"
#include "gui/browser/commands.h"
#include "gui/connections/startpage.h"
#include "gui/demo/demopanel.h"
#include "gui/demo/missingetcd.h"
#include "gui/edit/editcommands.h"
#include "gui/page/sessionpage.h"
#include "gui/wall/wall.h"
#include "gui/wall/walltile.h"
#include "gui/widgets/noticebar.h"
#include "isolatedtest.h"
#include "model/session/session.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QLabel>
#include <QProcess>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DemoPanelTests {

using Light = DemoPanel::Light;
using enum DemoWindow::Place;

/// What a presenter does in a demo session. Each button is in tst_demobuttons.
class TestDemoPanel : public IsolatedTest
{
    Q_OBJECT

    static bool shows(const DemoWindow &demo, DemoWindow::Place place, const QString &text)
    {
        return eventually([&] { return demo.text(place).contains(text); });
    }

private Q_SLOTS:
    void lightsWhatWasSeen()
    {
        DemoWindow demo;
        QVERIFY(demo.start());
        QVERIFY(shows(demo, Nodes, u"Leader"_s));
        const DemoWindow::Registered first = demo.registered();
        QVERIFY(first.size() > 30);
        const Session &session = *demo.window().session();
        QCOMPARE(session.registries().shown().size(), 4);
        QSet<qint64> leases;
        for (const Row &row : session.rows())
            leases.insert(row.instance->lease);
        QCOMPARE(leases.size(), session.rows().size());

        const QStringList playable =
            DemoPlayer::effects(*demo.window().findChild<SessionPage *>()->demo());
        for (const QString &retired : {u"fight"_s, u"compaction"_s, u"hostile"_s})
            QVERIFY(playable.contains(retired) && !demo.panel().action(retired));

        demo.press(u"crash"_s);
        QCOMPARE(demo.panel().light(u"crash"_s), Light::Waiting);
        demo.press(u"leave"_s);
        QVERIFY(shows(demo, Tree, u"cart: 2 instances"_s));
        QTRY_COMPARE(demo.panel().light(u"leave"_s), Light::Seen);
        QCOMPARE(demo.panel().light(u"crash"_s), Light::Waiting); // it takes its time
        QVERIFY(shows(demo, Tree, u"payments: 3 instances · 1 expiring"_s));
        QVERIFY(shows(demo, Tree, u"payments: 2 up, was 3"_s));
        QTRY_COMPARE(demo.panel().light(u"crash"_s), Light::Seen);

        demo.press(u"no-majority"_s);
        QVERIFY(shows(demo, Banner, u"Quorum lost"_s));
        QTRY_COMPARE(demo.panel().light(u"no-majority"_s), Light::Seen);
        QVERIFY(shows(demo, Nodes, u"Unreachable"_s));
        demo.press(u"kill-node"_s); // which can't be
        QTRY_COMPARE(demo.panel().light(u"kill-node"_s), Light::Off);
        QVERIFY(child<QLabel>(demo.window(), u"demoWatch"_s)->text().contains(u"break quorum"_s));

        QCOMPARE(demo.putRight(), u"The demo has been reset."_s);
        for (const char *effect : {"crash", "leave", "no-majority"})
            QCOMPARE(demo.panel().light(QString::fromLatin1(effect)), Light::Off);
        QTRY_COMPARE(demo.registered(), first);
        QTRY_COMPARE(demo.text(Banner), QString());
    }

    void presentsAnIncidentOnTheWall()
    {
        DemoWindow demo;
        QVERIFY(demo.start({.nodes = 1}));
        QTRY_COMPARE(demo.troubles(), QStringList());
        child<QAction>(demo.window(), u"presentAction"_s)->trigger();
        auto *wall = demo.window().findChild<Wall *>();
        QTRY_COMPARE(QApplication::activeWindow(), wall);
        const auto *headline = child<QLabel>(*wall, u"wallHeadline"_s);
        const QString healthy = u"All services are healthy"_s;
        QTRY_COMPARE(headline->text(), healthy);

        QTest::keyClick(wall, Qt::Key_K);
        QTRY_VERIFY(headline->text().contains(u"All 5 instances on 127.0.2.12 "_s)
                    && headline->text().contains(u"recommendations is down"_s));
        const auto tiles = wall->findChildren<WallTile *>();
        const WallTile *first = *std::ranges::find(tiles, QPoint(), &QWidget::pos);
        QCOMPARE(first->content().name, u"recommendations"_s);
        QTest::keyClick(wall, Qt::Key_M);
        QVERIFY(wall->findChild<QCheckBox *>()->isChecked());
        QVERIFY(headline->text().contains(u"All 5 instances on ••• "_s));

        QTest::mouseClick(button(*wall, u"Reset demo"_s), Qt::LeftButton);
        QTRY_COMPARE(headline->text(), healthy);
        QTRY_COMPARE(demo.troubles(), QStringList());
    }

    void presentsEveryCommonFaultOnTheWall()
    {
        DemoWindow demo;
        QVERIFY(demo.start({.nodes = 3}));
        QVERIFY(shows(demo, Nodes, u"Leader"_s));
        Session &session = *demo.window().session();
        child<QAction>(demo.window(), u"presentAction"_s)->trigger();
        auto *wall = demo.window().findChild<Wall *>();
        QTRY_COMPARE(QApplication::activeWindow(), wall);
        const auto *headline = child<QLabel>(*wall, u"wallHeadline"_s);

        QTest::keyClick(wall, Qt::Key_K);
        QTRY_COMPARE(demo.panel().light(u"kill-host"_s), Light::Seen);
        const QString degraded = u"4 services are degraded"_s;
        QTRY_VERIFY2(headline->text().contains(degraded), qPrintable(headline->text()));
        QTest::keyClick(wall, Qt::Key_C);
        QTRY_COMPARE(demo.panel().light(u"crash-loop"_s), Light::Seen);
        QVERIFY2(headline->text().contains(degraded), qPrintable(headline->text()));

        session.registry().setNodesInterval(std::chrono::hours(1)); // the panel must poll
        QTest::keyClick(wall, Qt::Key_L);
        QTRY_COMPARE(demo.panel().light(u"kill-leader"_s), Light::Seen);
    }

    void drainsTheTutorialsHostWithoutAnError()
    {
        DemoWindow demo;
        QVERIFY(demo.start({.nodes = 1}));
        const auto *page = demo.window().findChild<SessionPage *>();
        QList<Instance> host = instancesOf(page->session()->rows());
        host.removeIf([](const Instance &each) { return each.hostname != u"127.0.2.11"; });
        page->commands()->edits()->run(Edit::Action::Drain, host);
        QTRY_VERIFY(page->findChild<QPushButton *>(u"confirmButton"_s));
        auto *confirm = page->findChild<QPushButton *>(u"confirmButton"_s);
        QTRY_VERIFY(confirm->isEnabled());
        confirm->click();
        QVERIFY(shows(demo, Banner, u"Drained 8 of 9"_s));
        const auto bars = page->findChildren<NoticeBar *>();
        for (const NoticeBar *bar : bars)
            QVERIFY(!bar->isVisible() || bar->property("tone").toString() != u"error");

        QCOMPARE(demo.putRight(), u"The demo has been reset."_s);
        QTRY_VERIFY2(demo.troubles().isEmpty(), qPrintable(demo.troubles().join(u'\n')));
    }

    void isReachedByTabWhereItStands()
    {
        DemoWindow demo;
        QVERIFY(demo.start({.nodes = 1}));
        auto *filter = child<QWidget>(demo.window(), u"filter"_s);
        demo.window().activateWindow();
        filter->setFocus();
        QStringList reached;
        do {
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            reached.append(QApplication::focusWidget()->objectName());
        } while (QApplication::focusWidget() != filter && reached.size() < 80);
        QCOMPARE(reached.last(), u"filter"_s);
        const auto crash = reached.indexOf(u"demo-kill-host"_s);
        const auto close = reached.indexOf(u"closeDemoPanel"_s);
        QVERIFY(crash >= 0 && crash < close && close < reached.indexOf(u"overview"_s));
    }

    void leavesNothingBehind()
    {
        DemoWindow demo;
        const QSet<QString> before = demo.settingsKeys();
        QVERIFY(demo.start({.nodes = 1}));
        demo.close();
        QCOMPARE(demo.settingsKeys() - before, QSet<QString>{u"window/geometry"_s}); // as ever
        QVERIFY(!demo.hasJournal());
    }

    void beginsAnewWhenItsEtcdHasDied()
    {
        DemoWindow demo;
        QVERIFY(demo.start({.nodes = 1}));
        const int port = demo.window().session()->connection().endpoints.first().port();
        QProcess list;
        list.start(u"pgrep"_s, {u"-f"_s, u"^[^ ]*etcd --name.*:%1"_s.arg(port)});
        QVERIFY(list.waitForFinished());
        const QString etcd = QString::fromUtf8(list.readAll()).trimmed();
        QVERIFY(!etcd.isEmpty() && !etcd.contains(u'\n'));
        QProcess::execute(u"kill"_s, {u"-9"_s, etcd});

        QVERIFY(shows(demo, Banner, u"has exited"_s));
        QVERIFY(!demo.window().findChild<DemoPanel *>()->isEnabled());
        QSignalSpy connected(&demo.window(), &MainWindow::connected);
        button(demo.window(), u"Start over"_s)->click();
        QVERIFY(connected.wait(hangLimit));
        QVERIFY(demo.window().findChild<DemoPanel *>()->isEnabled());
    }

    void asksForEtcd()
    {
        DemoWindow demo;
        demo.settings().demoNodes.set(1);
        auto *missing = demo.window().findChild<MissingEtcd *>();
        auto *path = child(*missing, u"etcdPath"_s);
        path->setText(u"/nowhere/etcd"_s);
        QCOMPARE(demo.settings().demoEtcd.value(), u"/nowhere/etcd"_s);
        QSignalSpy failed(&demo.window(), &MainWindow::connectingFailed);
        child<QPushButton>(demo.window(), u"demoButton"_s)->click();
        QVERIFY(failed.wait(hangLimit));
        QVERIFY(missing->isVisible());
        const QString message = missing->findChild<QLabel *>()->text();
        if (QPushButton *copy = button(*missing, u"Copy"_s); copy->isVisible()) {
            copy->click();
            QVERIFY(message.endsWith(QGuiApplication::clipboard()->text()));
        }

        path->clear(); // the one that is installed
        QSignalSpy connected(&demo.window(), &MainWindow::connected);
        QTest::keyClick(path, Qt::Key_Return);
        QVERIFY(connected.wait(hangLimit));
        QCOMPARE(demo.settings().demoEtcd.value(), QString());
        QCOMPARE(demo.window().session()->nodes().size(), 1);
    }
};

QTEST_MAIN(TestDemoPanel)

} // namespace DemoPanelTests

#include "tst_demopanel.moc"
