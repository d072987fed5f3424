// SPDX-License-Identifier: MIT
#include "cli.h"
#include "crowdedpast.h"
#include "crowdedwindow.h"
#include "files.h"
#include "gui/history/historyview.h"
#include "gui/history/incidentlist.h"
#include "gui/history/timelineview.h"
#include "gui/overview/banner.h"
#include "isolatedtest.h"
#include "model/rows/servicestate.h"
#include "testmain.h"

#include <QLabel>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CrowdedPastTests {

/// A host with TTLs of 10, 15 and 60 s in v2 and v3 dies and returns, while a window watches.
class TestCrowdedPast : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void tellsOneStory()
    {
        if (const QString why = NpmPeer::whyNot(); !why.isEmpty())
            QSKIP(qPrintable(why));
        CrowdedPast past;
        const bool hasStarted = past.start();
        if (past.cluster().error().isEmpty() && !past.cluster().etcd().servesV2())
            QSKIP("This etcd does not serve the v2 API");
        QVERIFY2(hasStarted, qPrintable(past.cluster().error()));
        const CrowdedWindow window;
        QVERIFY(window.open(past.cluster()));
        QVERIFY(past.deploy() && past.killHost());
        const QString title = u"All %1 instances on %2 expired"_s.arg(CrowdedPast::hostInstances)
                                  .arg(CrowdedPast::host());
        const Banner &banner = *window->findChild<Banner *>();
        const auto *sentence = child<QLabel>(banner, u"cause"_s);
        QTRY_VERIFY2(sentence->text().startsWith(title), qPrintable(sentence->text()));

        button(banner, u"Show"_s)->click();
        QCOMPARE(window.browser().page(), Browser::Page::History);
        HistoryView &view = window.browser().historyView();
        auto &list = *view.findChild<IncidentList *>();
        const auto selected = [&list] {
            return list.selected() ? *list.selected() : HistorySummary();
        };
        QTRY_COMPARE(selected().title, title);
        QCOMPARE(selected().effect, u"settlement is down; 16 services are degraded"_s);

        QVERIFY(past.returnHost());
        QTRY_COMPARE(selected().effect, u"settlement was down; 16 services were degraded"_s);
        QCOMPARE(selected().title, title);
        QVERIFY(!selected().isOngoing && selected().ended.isExact());
        QCOMPARE(list.model()->index(0, 3).data().toString(), title);
        list.clearSelection();

        window.browser().setScope({});
        QVERIFY(window.highlight(u"settlement"_s));
        TableView &table = *window.panel().currentTable();
        const QModelIndex change = table.currentIndex().siblingAtColumn(Summary::LastChange);
        table.scrollTo(change);
        QTRY_VERIFY(!table.visualRect(change).isEmpty());
        QTest::mouseClick(table.viewport(), Qt::LeftButton, {}, table.visualRect(change).center());
        QCOMPARE(window.browser().page(), Browser::Page::History);
        QTRY_COMPARE(selected().title, title);

        auto &timeline = *view.findChild<TimelineView *>();
        QTRY_COMPARE(timeline.rowTexts().value(0), u"Kratos / settlement"_s);
        QVERIFY(timeline.rowTexts().constLast().endsWith("unaffected services"_L1));
        QVERIFY(timeline.barRect(0).left() <= timeline.width() / 4);
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"incident.md"_s);
        view.exportTo(path);
        QTRY_VERIFY(bytesInFile(path).split('\n').value(8).contains(title.toUtf8()));

        QTest::mouseClick(timeline.viewport(), Qt::LeftButton, {}, timeline.barRect(1).center());
        const QTreeView &instances = *child<QTreeView>(view, u"pastInstances"_s);
        QTRY_COMPARE(instances.model()->rowCount(), 1);
        QVERIFY(instances.isVisible());

        // A dead node must not make the present unknown.
        QTest::keyClick(&view, Qt::Key_Escape);
        QTest::keyClick(&view, Qt::Key_Escape);
        EtcdCluster &etcd = past.cluster().etcd();
        QVERIFY(etcd.kill((etcd.leaderIndex() + 1) % 3));
        view.setPage(HistoryView::Page::Instances);
        QTRY_COMPARE(instances.model()->rowCount(), window.session().services().size());
        const QString notice = child<QWidget>(view, u"pastBanner"_s)->findChild<QLabel *>()->text();
        QVERIFY2(!notice.contains("unknown"_L1), qPrintable(notice));

        Settings().journalFolder.set(window.settings().journalFolder.value());
        for (const QStringList &names : {QStringList(), {u"settlement"_s}}) {
            Cli history(QStringList{u"-e"_s, past.cluster().connectionString(), u"history"_s}
                        + names);
            QVERIFY2(history.runAside().error.count(title.toUtf8()) == 1, history.error);
        }
    }
};

QTEST_MAIN(TestCrowdedPast)

} // namespace CrowdedPastTests

#include "tst_crowdedpast.moc"
