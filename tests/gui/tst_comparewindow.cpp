// SPDX-License-Identifier: MIT
#include "crowdedwindow.h"
#include "files.h"
#include "gui/browser/commands.h"
#include "gui/compare/comparewindow.h"
#include "gui/history/historyview.h"
#include "gui/history/incidentlist.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/tableview.h"
#include "isolatedtest.h"
#include "layout/nativelayout.h"
#include "model/history/history.h"
#include "paths.h"
#include "rawkeys.h"
#include "referencecluster.h"
#include "testmain.h"
#include "testwindow.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QFileDialog>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CompareWindowTests {

class TestCompareWindow : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void comparesTwoTabs();
    void comparesNameSpacesAndFiles();
    void reportsAStaleTab();
    void comparesAMomentWithNow();
    void showsNoIndexOfV2();
    void savesWhatTheCommandExports();
    void savesASnapshotAndComparesLater();
};

static CompareWindow &openCompare(const TestWindow &window)
{
    window.trigger("compare");
    return *window->findChild<CompareWindow *>();
}

static SourcePicker &side(const CompareWindow &compare, const QString &letter)
{
    return *child<SourcePicker>(compare, u"side"_s + letter);
}

/// Selects the first item of a list that ends with the text, as soon as there is one.
[[nodiscard]] static bool pick(const SourcePicker &picker, const QString &list, const QString &text)
{
    auto *box = child<QComboBox>(picker, list);
    if (!eventually([&] { return box->findText(text, Qt::MatchEndsWith) >= 0; }))
        return false;
    box->setCurrentIndex(box->findText(text, Qt::MatchEndsWith));
    Q_EMIT box->activated(box->currentIndex());
    return true;
}

static void enter(const SourcePicker &picker, const QString &text)
{
    QLineEdit *field = child(picker, u"sourceText"_s);
    field->setText(text);
    QTest::keyClick(field, Qt::Key_Return);
}

/// Empty while there is no comparison.
static QString summary(const CompareWindow &compare)
{
    const auto *label = child<QLabel>(compare, u"summary"_s);
    return label->isVisible() ? label->text() : QString();
}

static QString cells(const CompareWindow &compare, const QString &table, int row)
{
    const QAbstractItemModel &model = *child<TableView>(compare, table)->model();
    QStringList texts;
    for (int column = 0; column < model.columnCount(); ++column)
        texts += model.index(row, column).data().toString();
    return texts.join(u'|');
}

static bool join(EtcdCluster &etcd, const QString &nameSpace, int port, const QByteArray &fields)
{
    const auto record = nativeLayout().encode({.name = u"orders"_s,
                                               .nameSpace = nameSpace,
                                               .document = fields,
                                               .hostname = u"192.0.2.1"_s,
                                               .port = port});
    return etcd.put(Api::V3, record->key, record->value);
}

void TestCompareWindow::comparesTwoTabs()
{
    ReferenceCluster reference;
    QVERIFY2(reference.start(), qPrintable(reference.error()));
    EtcdCluster staging({.v2 = false});
    QVERIFY2(staging.start(), qPrintable(staging.error()));
    for (const ReferenceCluster::Instance &each : reference.instances()) {
        QByteArray value = each.value;
        if (each.layout == "kratos"_L1)
            value.replace("127.0.0.1", "192.0.2.7");
        if (each.layout == "kratos"_L1 && each.service == "cart"_L1)
            value.replace("v1.4.2", "v1.5.0").replace("eu-2", "us-1");
        if (each.service != "mail.rpc"_L1)
            QVERIFY(staging.put(Api::V3, each.key, value, 3600));
    }
    QVERIFY(reference.stopInstance(0));
    const TestWindow window;
    QVERIFY(window.open(staging.connectionString(), {.name = u"staging"_s}));
    QVERIFY(window.open(reference.connectionString(), {.name = u"prod"_s}));
    CompareWindow &compare = openCompare(window);
    QVERIFY(!compare.isModal());
    // Only Kratos's services have other addresses, so addresses count at first.
    QTRY_COMPARE(summary(compare), u"8 of 18 services differ."_s);
    child<QCheckBox>(compare, u"ignoresAddresses"_s)->click();
    QTRY_COMPARE(summary(compare), u"3 of 18 services differ."_s);
    const QString services = u"differingServices"_s;
    QCOMPARE(cells(compare, services, 0), u"mail.rpc|go-zero|only in A|10|0||"_s);
    QCOMPARE(cells(compare, services, 1),
             u"cart|Kratos|versions, fields|10|10|v1.4.2 (10)|v1.5.0 (10)"_s);
    QCOMPARE(cells(compare, services, 2),
             u"account|etcd-registry|count|9|10|v1.4.2 (9)|v1.4.2 (10)"_s);
    QTest::keyClick(child<TableView>(compare, services), Qt::Key_Down);
    QCOMPARE(cells(compare, u"differences"_s, 1),
             uR"(metadata.zone|"eu-2" (5), "eu-1" (5)|"us-1" (5), "eu-1" (5))"_s);

    child<QPushButton>(compare, u"swapButton"_s)->click();
    QTRY_VERIFY(compare.comparison());
    QCOMPARE(cells(compare, services, 0), u"mail.rpc|go-zero|only in B|0|10||"_s);
    QVERIFY(cells(compare, u"differences"_s, 0).startsWith("version|\"v1.5.0\""_L1));
    child<QPushButton>(compare, u"copyButton"_s)->click();
    QVERIFY(QGuiApplication::clipboard()->text().startsWith("- A: staging\n- B: prod\n"_L1));

    child<QCheckBox>(compare, u"ignoresAddresses"_s)->click();
    QTRY_COMPARE(summary(compare), u"8 of 18 services differ."_s);
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"result.json"_s);
    child<QPushButton>(compare, u"exportButton"_s)->click();
    Q_EMIT compare.findChild<QFileDialog *>()->fileSelected(path);
    compare.findChild<QFileDialog *>()->close();
    QTRY_COMPARE(QJsonDocument::fromJson(bytesInFile(path))[u"services"].toArray().size(), 8);

    window.settings().confirmClosing.set(false);
    window.trigger("disconnect");
    QTRY_VERIFY(!compare.comparison());
    QCOMPARE(side(compare, u"B"_s).choice().kind, SourcePicker::Kind::File);
    window.trigger("compare");
    QCOMPARE(window->findChildren<CompareWindow *>().size(), 1);
}

void TestCompareWindow::comparesNameSpacesAndFiles()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(join(etcd, u"staging"_s, 1, R"({"version":"2"})"));
    QVERIFY(join(etcd, u"prod"_s, 2, R"({"version":"2"})"));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString()));
    const CompareWindow &compare = openCompare(window);
    const SourcePicker &a = side(compare, u"A"_s), &b = side(compare, u"B"_s);
    QVERIFY(pick(a, u"scope"_s, u"staging"_s));
    QVERIFY(pick(b, u"source"_s, u"now"_s));
    QVERIFY(pick(b, u"scope"_s, u"prod"_s));
    QTRY_COMPARE(summary(compare), u"The only service is the same on both sides."_s);

    QVERIFY(pick(b, u"source"_s, u"file"_s));
    enter(b, sourcePath("tests/compat/056c473/export.jsonl"));
    QTRY_COMPARE(summary(compare), u"2 of 2 services differ."_s);
    QCOMPARE(cells(compare, u"differingServices"_s, 1),
             u"orders|etcd-registry|count, versions, fields|1|2|2 (1)|2.14.1 (2)"_s);
    for (const char *table :
         {"tests/compat/056c473/table.csv", "tests/compat/056c473/table.json"}) {
        enter(b, sourcePath(table));
        QTRY_VERIFY(
            child<QLabel>(b, u"sourceMessage"_s)->text().contains("Choose a JSON Lines"_L1));
        QVERIFY(!compare.comparison());
        QVERIFY(!child<QPushButton>(compare, u"copyButton"_s)->isEnabled());
    }
}

void TestCompareWindow::reportsAStaleTab()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(join(etcd, {}, 1, "{}"));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString()));
    const CompareWindow &compare = openCompare(window);
    QVERIFY(pick(side(compare, u"B"_s), u"source"_s, u"now"_s));
    QTRY_VERIFY(summary(compare).endsWith("the same on both sides."_L1));
    QVERIFY(!child<QCheckBox>(compare, u"ignoresAddresses"_s)->isChecked());
    const auto *remarks = child<FieldMessage>(compare, u"remarks"_s);

    window->session()->setPaused(true);
    child<QPushButton>(compare, u"refreshButton"_s)->click();
    QTRY_VERIFY(summary(compare).startsWith("The comparison is incomplete"_L1));
    QVERIFY(remarks->text().contains("paused"_L1));

    window->session()->setPaused(false);
    QVERIFY(etcd.kill(0));
    QTRY_VERIFY(window->session()->status().error);
    child<QPushButton>(compare, u"refreshButton"_s)->click();
    QTRY_VERIFY(summary(compare).startsWith("The comparison is incomplete"_L1));
    QVERIFY(remarks->text().contains("out of date"_L1));
}

void TestCompareWindow::comparesAMomentWithNow()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString()));
    QTRY_VERIFY(window->session()->history().isSettled());
    QVERIFY(join(etcd, {}, 1, R"({"version":"1"})"));
    const qint64 first = RawKeys::revision(etcd);
    QVERIFY(join(etcd, {}, 2, R"({"version":"2"})"));
    QTRY_COMPARE(window->session()->rows().size(), 2);

    window.trigger("showHistory");
    auto *history = window->findChild<HistoryView *>();
    history->setPage(HistoryView::Page::Events);
    const auto selectFirstEvent = [&] {
        for (TableView *table : history->findChildren<TableView *>(u"historyEvents"_s)) {
            for (int row = 0; table->isVisible() && row < table->model()->rowCount(); ++row) {
                table->setCurrentIndex(table->model()->index(row, 0));
                if (history->momentToCompare().revision == first)
                    return true;
            }
        }
        return false;
    };
    QTRY_VERIFY(selectFirstEvent());
    window.trigger("compare");
    const CompareWindow &compare = *window->findChild<CompareWindow *>();
    QTRY_COMPARE(summary(compare), u"The only service differs."_s);
    QCOMPARE(cells(compare, u"differences"_s, 2), u"http://192.0.2.1:2|(absent)|registered"_s);

    const SourcePicker &a = side(compare, u"A"_s);
    enter(a, u"rev:%1"_s.arg(RawKeys::revision(etcd)));
    QTRY_VERIFY(summary(compare).endsWith("the same on both sides."_L1));
    enter(a, u"1s"_s);
    QTRY_VERIFY(compare.comparison());
    const QString title = child<TableView>(compare, u"differences"_s)
                              ->model()
                              ->headerData(1, Qt::Horizontal)
                              .toString();
    QVERIFY2(!title.contains(QDate::currentDate().toString(Qt::ISODate)), qPrintable(title));
    enter(a, u"2001-01-01"_s);
    QTRY_VERIFY(summary(compare).startsWith("The comparison is incomplete"_L1));
    enter(a, u"soon"_s);
    QTRY_VERIFY(child<QLabel>(a, u"sourceMessage"_s)->text().contains("is not a time"_L1));
}

void TestCompareWindow::showsNoIndexOfV2()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString(u"?api=v2"_s)));
    QTRY_VERIFY(window->session()->history().isSettled());
    window->session()->health().setDevelopment(false);
    const auto record = nativeLayout().encode({.name = u"orders"_s, .port = 80});
    QVERIFY(etcd.put(Api::V2, record->key, record->value, 2));
    QTRY_COMPARE(window->session()->update()->rows.size(), 1);
    QTRY_COMPARE(window->session()->rows().size(), 0);
    window.trigger("showHistory");
    const auto *history = window->findChild<HistoryView *>();
    auto *incidents = history->findChild<IncidentList *>();
    QVERIFY(eventually([&] {
        incidents->setCurrentIndex(incidents->model()->index(0, 1));
        return incidents->selected() && incidents->selected()->isIncident;
    }));
    QVERIFY(history->momentToCompare().revision > 0);
    const CompareWindow &compare = openCompare(window);
    QTRY_COMPARE(summary(compare), u"The only service differs."_s);
    const QString shown = child(side(compare, u"A"_s), u"sourceText"_s)->text();
    QVERIFY2(Moment::parse(shown) && Moment::parse(shown)->revision == 0, qPrintable(shown));
    QVERIFY(!compare.comparison()->titles[0].contains(u"revision"));
}

/// Accepts the open file dialog.
static void saveAs(const TestWindow &window, const QString &path)
{
    const std::unique_ptr<QFileDialog> dialog(window->findChild<QFileDialog *>());
    Q_EMIT dialog->fileSelected(path);
}

void TestCompareWindow::savesWhatTheCommandExports()
{
    CrowdedCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    const CrowdedWindow window;
    QVERIFY(window.open(cluster));
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"all.jsonl"_s);
    window.trigger("saveSnapshot");
    saveAs(window, path);
    QTRY_VERIFY(textIn(&window.page().notice()).startsWith(u"Saved "));
    QCOMPARE(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther),
             QFile::Permissions());

    QProcess command;
    command.start(programPath("etcd-registry"), {u"-e"_s, cluster.connectionString(), u"export"_s});
    QTRY_COMPARE(command.state(), QProcess::NotRunning);
    // Some documents change at every heartbeat, and v2 reports only the remaining TTL.
    const auto steady = [](const QByteArray &lines) {
        static const QRegularExpression number(uR"((?<=":)\d{5,}|\d{4}-\d\d-\d\dT[^"]*)"_s);
        static const QRegularExpression ttl(uR"("ttl":\d+(?=.*"api":"v2"\}$))"_s,
                                            QRegularExpression::MultilineOption);
        return QString::fromUtf8(lines).remove(number).remove(ttl).split(u'\n');
    };
    QCOMPARE(steady(bytesInFile(path)), steady(command.readAllStandardOutput()));

    window.browser().choose(Scope::of(window.idOf(u"shop/search"_s)));
    QTRY_COMPARE(window.panel().shown().rows.size(), 1);
    const QString part = folder.filePath(u"search.jsonl"_s);
    window.trigger("export");
    saveAs(window, part);
    QTRY_COMPARE(bytesInFile(part).count('\n'), 1);
    QVERIFY(bytesInFile(path).contains(bytesInFile(part)));
}

void TestCompareWindow::savesASnapshotAndComparesLater()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString()));
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"before.jsonl"_s);
    CompareWindow *compare = &openCompare(window);
    auto *save = child<QPushButton>(*compare, u"snapshotButton"_s);
    QVERIFY(save->isVisible());
    save->click();
    saveAs(window, path);
    QTRY_COMPARE(child<QLabel>(*compare, u"outcome"_s)->text(),
                 u"There are no instances to save."_s);
    QVERIFY(!QFile::exists(path));

    QVERIFY(join(etcd, {}, 1, R"({"version":"1","password":"hunter2"})"));
    QTRY_COMPARE(window->session()->rows().size(), 1);
    save->click();
    saveAs(window, path);
    QTRY_COMPARE(summary(*compare), u"The only service is the same on both sides."_s);
    QVERIFY(bytesInFile(path).contains("hunter2")); // a mask could not be imported
    delete compare;

    QVERIFY(join(etcd, {}, 2, R"({"version":"2"})"));
    QTRY_COMPARE(window->session()->rows().size(), 2);
    compare = &openCompare(window);
    QTRY_COMPARE(summary(*compare), u"The only service differs."_s);
    QVERIFY(join(etcd, {}, 3, R"({"version":"2"})"));
    QTRY_VERIFY(child<QLabel>(*compare, u"outcome"_s)->text().endsWith(u"Press Refresh."));

    window->session()->setPaused(true);
    window.trigger("saveSnapshot");
    saveAs(window, path);
    QTRY_VERIFY(textIn(&window.page().notice()).contains(u"incomplete"));
}

QTEST_MAIN(TestCompareWindow)

} // namespace CompareWindowTests

#include "tst_comparewindow.moc"
