// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#include "files.h"
#include "fill.h"
#include "gui/browser/browser.h"
#include "gui/document/documentview.h"
#include "gui/history/historyview.h"
#include "gui/history/momentpanel.h"
#include "gui/history/timelineview.h"
#include "historyrecords.h"
#include "isolatedtest.h"
#include "model/edit/edittexts.h"
#include "model/items/instanceexport.h"
#include "model/rows/instancecolumn.h"
#include "rawkeys.h"
#include "teamfixture.h"
#include "testmain.h"
#include "testwindow.h"

#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScopeGuard>
#include <QTreeView>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace HistoryViewTests {

using HistoryRecords::record;

QStringList columnOf(const QTreeView *view, int column)
{
    const QAbstractItemModel &model = *view->model();
    QStringList texts;
    for (int row = 0; row < model.rowCount(); ++row)
        texts += model.index(row, column).data().toString();
    return texts;
}

QStringList lastColumnOf(const QTreeView *view)
{
    return columnOf(view, view->model()->columnCount() - 1);
}

/// The History view, for an incident that nobody watched.
class TestHistoryView : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void replaysEverythingOnlyWhenConfirmed()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const Layout::Record job = record(u"job"_s, u"a"_s);
        QVERIFY(etcd.put(Api::V3, job.key, job.value) && etcd.remove(Api::V3, job.key));
        QVERIFY(fill(*ConnectionString::parse(etcd.connectionString()), Api::V3,
                     QList<Layout::Record>(120, {u"/registry/blob"_s, QByteArray(500'000, 'x')}), 0,
                     1));
        const TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        window.trigger("showHistory");
        HistoryView &view = window.page().browser()->historyView();
        view.setPage(HistoryView::Page::Events);
        const auto buttonOf = [](const QWidget &parent, const QString &text) {
            QList<QPushButton *> all = parent.findChildren<QPushButton *>();
            all.removeIf([&](const QPushButton *each) {
                return !each->isVisible() || each->text() != text;
            });
            return all.value(0);
        };
        const QString offer = u"Replay all events..."_s;
        QTRY_VERIFY(buttonOf(view, offer));
        buttonOf(view, offer)->click();
        const auto *box = view.findChild<QMessageBox *>();
        QVERIFY2(box->informativeText().contains(u" MB"), qPrintable(box->informativeText()));
        QCOMPARE(box->defaultButton()->text(), u"&Cancel"_s);
        buttonOf(*box, u"&Replay all events"_s)->click();
        QTRY_COMPARE(
            lastColumnOf(view.findChild<QTreeView *>(u"historyEvents"_s)).filter(u"a:80"_s).size(),
            2);
        QVERIFY(!buttonOf(view, offer));
    }

    void showsWhatARecorderSaw()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        TeamMachine server(etcd.connectionString());
        server.startRecorder();
        QVERIFY(server.awaitLog("Sharing") && joinElsewhere(etcd, u"mail"_s, 2, 4));
        QTRY_COMPARE(sharedEndsIn(etcd), 1);
        QVERIFY(RawKeys::compact(etcd));

        const QTemporaryDir cache;
        const auto restore = qScopeGuard(
            [before = qgetenv("XDG_CACHE_HOME")] { qputenv("XDG_CACHE_HOME", before); });
        qputenv("XDG_CACHE_HOME", QFile::encodeName(cache.path()));
        const TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        QTRY_COMPARE(window->session()->counts().downServices, 1);
        window.trigger("showHistory");
        HistoryView &view = window.page().browser()->historyView();
        auto *incidents = child<QTreeView>(view, u"historyIncidents"_s);
        QTRY_COMPARE(columnOf(incidents, 3).value(0), u"1 instance of mail expired on 10.4.7.2"_s);
        const auto *recorder = child<QLabel>(view, u"historyRecorder"_s);
        QVERIFY(recorder->isVisible() && recorder->text().contains(u" since "));
        incidents->setCurrentIndex(incidents->model()->index(0, 0));
        view.setPage(HistoryView::Page::Instances);
        QTRY_COMPARE(child<QTreeView>(view, u"pastInstances"_s)->model()->rowCount(), 1);

        // The password is not shared.
        const Rows lost = window->session()->update()->rows;
        QCOMPARE(instancesAs(u"json"_s, {.rows = lost,
                                         .columns = {InstanceColumn::Host, InstanceColumn::count()},
                                         .fields = {u"password"_s}}),
                 "[\n{\"hostname\":\"10.4.7.2\",\"password\":null}\n]\n");
        QVERIFY(lost.constFirst().instance->isStripped);

        // The open window follows a shared answer, and the end of the recorder.
        QCOMPARE(server.run(u"dismiss mail --share"_s), 0);
        QTRY_COMPARE(window->session()->counts().downServices, 0);
        server.recorder->terminate();
        QTRY_VERIFY(recorder->text().contains(u" until "));
    }

    void showsAnUnwatchedIncident()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const Layout::Record mail = record(u"<b>mail"_s, u"a"_s);
        const Layout::Record former = record(u"checkout"_s, u"b"_s, "v1");
        for (const Layout::Record &each : {mail, former, record(u"checkout"_s, u"c"_s, "v2")})
            QVERIFY(etcd.put(Api::V3, each.key, each.value));
        QVERIFY(etcd.remove(Api::V3, former.key) && etcd.remove(Api::V3, mail.key));

        const TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        QTRY_COMPARE(window->session()->counts().questions, 1);
        window.trigger("showHistory");
        HistoryView &view = window.page().browser()->historyView();
        const auto *events = child<QTreeView>(view, u"historyEvents"_s);
        auto *incidents = child<QTreeView>(view, u"historyIncidents"_s);
        const QString loss = u"1 instance of <b>mail left or expired on a"_s;
        QTRY_COMPARE(columnOf(incidents, 3),
                     (QStringList{loss, u"1 deploy and 2 other ordinary changes"_s}));
        QCOMPARE(lastColumnOf(incidents).constFirst(), u"<b>mail is gone"_s);
        incidents->setCurrentIndex(incidents->model()->index(1, 0));
        QTest::keyClick(incidents, Qt::Key_Right);
        QVERIFY2(columnOf(incidents, 3).contains(u"checkout went from v1 to v2, on 1 instance"_s),
                 qPrintable(columnOf(incidents, 3).join(u'\n')));
        view.setPage(HistoryView::Page::Events);
        QTRY_COMPARE(events->model()->rowCount(), 5);
        QVERIFY(events->model()->index(0, 0).data().toString().startsWith(u"before "));

        // The loss of mail is revision 6, so a comparison from revision 5 shows it.
        incidents->setCurrentIndex(incidents->model()->index(0, 0));
        QCOMPARE(events->model()->rowCount(), 0); // those of the whole period are gone at once
        QCOMPARE(view.momentToCompare().revision, 5);
        QTRY_COMPARE(lastColumnOf(events), QStringList{u"a:80 left or expired"_s});
        QTest::keyClick(incidents, Qt::Key_Escape);
        view.setPage(HistoryView::Page::Timeline);

        // One column for each of the revisions 2 to 6
        auto *timeline = view.findChild<TimelineView *>();
        QTRY_COMPARE(timeline->rowTexts(), (QStringList{u"<b>mail"_s, u"1 unaffected service"_s}));
        QCOMPARE(timeline->timeline().series.first().counts.first(5), (QList{1, 1, 1, 1, 0}));
        for (const Qt::Key key : {Qt::Key_Home, Qt::Key_Right, Qt::Key_Return})
            QTest::keyClick(timeline, key);
        auto *past = child<QTreeView>(view, u"pastInstances"_s);
        QTRY_COMPARE(past->model()->rowCount(), 2);
        QVERIFY(past->isVisible());
        past->setCurrentIndex(past->model()->index(0, 0, past->model()->index(0, 0)));
        QVERIFY(child<DocumentView>(view, u"pastDocument"_s)->toPlainText().contains(u"<b>mail"));
        QVERIFY(!window.page().offers().testFlag(SessionPage::Offer::Registered));

        QTest::keyClick(timeline, Qt::Key_Right, Qt::ShiftModifier);
        QTest::keyClick(timeline, Qt::Key_Return);
        QTRY_COMPARE(lastColumnOf(events), (QStringList{u"c:80 joined with version v2"_s,
                                                        u"b:80 joined with version v1"_s}));
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"incident.md"_s);
        view.exportTo(path);
        QTRY_COMPARE(bytesInFile(path).count("joined with version"), 2);
        const QString csv = folder.filePath(u"incident.csv"_s);
        view.exportTo(csv);
        QTRY_COMPARE(bytesInFile(csv).count("\"joined\",\"\",\"checkout\""), 2);
        QCOMPARE(bytesInFile(csv).count("\n\"before "), 2);

        QTest::keyClick(timeline, Qt::Key_Escape);
        view.setPage(HistoryView::Page::Events);
        QVERIFY(etcd.put(Api::V3, mail.key, mail.value));
        QTRY_COMPARE(events->model()->rowCount(), 6);
        QLineEdit *filter = child(*window.operator->(), u"historySearch"_s);
        filter->setText(u"check"_s);
        QTRY_COMPARE(events->model()->rowCount(), 3);
        filter->setText(u"b:80"_s);
        QTRY_COMPARE(events->model()->rowCount(), 2);
    }

    void keepsTheBannerShort()
    {
        MomentPanel panel;
        panel.setState({.unknown = {u"Kratos: gap."_s, u"go-zero: gap."_s},
                        .known = {RegistryId(Api::V3, u"native"_s)}},
                       u"rev:7"_s, {});
        QCOMPARE(panel.findChild<QLabel *>()->text(),
                 u"Past state, read-only: 0 instances at rev:7. "
                 "State unknown for 2 of 3 registries."_s);
        QCOMPARE(child<DocumentView>(panel, u"pastDocument"_s)->edit().placeholderText(),
                 u"Kratos: gap.\n\ngo-zero: gap."_s);
    }
};

QTEST_MAIN(TestHistoryView)

} // namespace HistoryViewTests

#include "tst_historyview.moc"
