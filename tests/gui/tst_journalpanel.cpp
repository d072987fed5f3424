// SPDX-License-Identifier: MIT
#include "gui/browser/browser.h"
#include "gui/document/detailspanel.h"
#include "gui/journal/journalpanel.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/signlabel.h"
#include "gui/widgets/tableview.h"
#include "isolatedtest.h"
#include "model/journal/journalmodel.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QCheckBox>
#include <QClipboard>
#include <QHeaderView>
#include <QMenu>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTextEdit>
#include <QToolButton>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace JournalPanelTests {

using Kind = JournalEntry::Kind;

namespace {

JournalEntry entry(int number, Kind kind = Kind::Joined)
{
    return {.time = QDateTime::fromMSecsSinceEpoch(1'790'000'000'000 + number * 100).toUTC(),
            .kind = kind,
            .nameSpace = u"shop"_s,
            .service = u"orders"_s,
            .key = u"services/shop/orders/%1"_s.arg(number),
            .instance = u"h%1:80"_s.arg(number)};
}

QList<JournalEntry> entries(int first, int count)
{
    QList<JournalEntry> list;
    for (int i = first; i < first + count; ++i)
        list.append(entry(i));
    return list;
}

/// A panel of five rows and a half.
struct Fixture
{
    Fixture()
    {
        panel.resize(700, 5 * Measures::rowHeight() + 13);
        panel.show();
        panel.activateWindow();
        if (!QTest::qWaitForWindowActive(&panel))
            qFatal("no active window");
        table().setFocus();
    }

    TableView &table() { return *panel.findChild<TableView *>(); }
    QScrollBar &bar() { return *table().verticalScrollBar(); }
    /// The one at the top of what is in sight, and how far it is scrolled out.
    std::pair<QString, int> top()
    {
        const QModelIndex index = table().indexAt({0, 0});
        return {model.entry(index.row()).instance, table().visualRect(index).top()};
    }
    /// The button that leads to new entries; empty: it is not there.
    QString newButton()
    {
        for (const QPushButton *each : table().findChildren<QPushButton *>())
            return each->isVisible() ? each->text() : QString();
        return {};
    }
    void click(int row)
    {
        QTest::mouseClick(table().viewport(), Qt::LeftButton, {},
                          table().visualRect(model.index(row, 1)).center());
    }

    JournalModel model;
    JournalPanel panel{model};
};

} // namespace

class TestJournalPanel : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void followsTheNewest();
    void keepsItsPlaceWhileOneReads();
    void keepsItsPlaceUnderThePointer();
    void keepsWhatIsChosenInItsPlace();
    void fitsItsColumns();
    void filters();
    void followsTheScope();
    void foldsNoRowThatIsRead();
    void choosesWhatAnEntrySpeaksOf();
    void choosesOnlyForTheUser();
    void copies();
    void exports();
    void saysWhyThereIsNothing();
    void browserSaysThatItHasGone();
    void detailsShowMoreFacts();
};

void TestJournalPanel::followsTheNewest()
{
    Fixture fixture;
    fixture.model.append(entries(0, 50));
    fixture.model.append(entries(50, 3));
    QCOMPARE(fixture.top(), std::pair(u"h52:80"_s, 0));
    QCOMPARE(fixture.newButton(), QString());
}

void TestJournalPanel::keepsItsPlaceWhileOneReads()
{
    Fixture fixture;
    fixture.model.append(entries(0, 100));
    fixture.table().doItemsLayout();
    fixture.bar().setValue(10 * Measures::rowHeight() + 7);
    const auto top = fixture.top();
    QCOMPARE(top, std::pair(u"h89:80"_s, -7));
    fixture.model.append(entries(100, 400));
    QCOMPARE(fixture.top(), top);
    QCOMPARE(fixture.newButton(), u"↑ 400 new"_s);
    fixture.model.append(entries(500, 12));
    QCOMPARE(fixture.top(), top);
    QCOMPARE(fixture.newButton(), u"↑ 412 new"_s);
    QCoreApplication::processEvents(); // whatever layout was put off
    QCOMPARE(fixture.top(), top);

    QTest::mouseClick(fixture.table().findChild<QPushButton *>(), Qt::LeftButton);
    QCOMPARE(fixture.top(), std::pair(u"h511:80"_s, 0));
    QCOMPARE(fixture.newButton(), QString());
    fixture.model.append(entries(512, 1));
    QCOMPARE(fixture.top(), std::pair(u"h512:80"_s, 0));

    // Scrolling back does it too.
    fixture.bar().setValue(200);
    fixture.model.append(entries(513, 1));
    QCOMPARE(fixture.newButton(), u"↑ 1 new"_s);
    fixture.bar().setValue(0);
    QCOMPARE(fixture.newButton(), QString());
}

void TestJournalPanel::keepsItsPlaceUnderThePointer()
{
    Fixture fixture;
    fixture.model.append(entries(0, 100));
    QTest::mouseMove(fixture.table().viewport(), {50, 50});
    QTest::mouseMove(fixture.table().viewport(), {50, 51});
    QCoreApplication::processEvents();
    fixture.model.append(entries(100, 2));
    QCOMPARE(fixture.top(), std::pair(u"h99:80"_s, 0));
    QCOMPARE(fixture.newButton(), u"↑ 2 new"_s);
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(fixture.table().viewport(), &leave);
    QCOMPARE(fixture.top(), std::pair(u"h101:80"_s, 0));
    QCOMPARE(fixture.newButton(), QString());
}

void TestJournalPanel::keepsWhatIsChosenInItsPlace()
{
    Fixture fixture;
    fixture.model.append(entries(0, 100));
    fixture.click(1);
    fixture.model.append(entries(100, 2));
    QCOMPARE(fixture.top(), std::pair(u"h99:80"_s, 0));
    QCOMPARE(fixture.table().currentIndex().row(), 3);
    QTest::keyClick(&fixture.table(), Qt::Key_Escape);
    QCOMPARE(fixture.top(), std::pair(u"h101:80"_s, 0));
    QVERIFY(!fixture.table().selectionModel()->hasSelection());
}

/// What happened is elided where there is no room, not out of sight.
void TestJournalPanel::fitsItsColumns()
{
    Fixture journal;
    QList<JournalEntry> list = entries(0, 20);
    list.last().service = list.last().nameSpace = QString(200, u'w');
    journal.model.append(list);
    drainEvents();
    for (const int width : {900, 600}) {
        journal.panel.resize(width, journal.panel.height());
        QTRY_COMPARE(journal.table().header()->length(), journal.table().viewport()->width());
        QTRY_VERIFY(journal.table().columnWidth(JournalModel::Subject) > Measures::characters(36));
        const QAbstractItemView &view = journal.table();
        QCOMPARE_GE(journal.table().columnWidth(JournalModel::Text),
                    view.sizeHintForColumn(JournalModel::Text));
    }
}

void TestJournalPanel::followsTheScope()
{
    Fixture fixture;
    QList<JournalEntry> list = entries(0, 3);
    list[0].service = u"cart"_s;
    list.append({.time = list[2].time, .kind = Kind::Watch, .what = JournalEntry::What::NoLeader});
    fixture.model.append(list);
    fixture.panel.setScope({u"shop"_s, u"cart"_s});
    QCOMPARE(fixture.model.shown(), (QList{list[0], list[3]}));
    auto *only = fixture.panel.findChild<QCheckBox *>();
    QCOMPARE(only->text(), u"Only cart"_s);
    only->click();
    QCOMPARE(fixture.model.shown(), list);
}

void TestJournalPanel::foldsNoRowThatIsRead()
{
    Fixture fixture;
    fixture.model.append(entries(0, 20));
    fixture.click(1);
    for (int i = 0; i < 5; ++i)
        fixture.model.append({entry(18)});
    QCOMPARE(fixture.top(), std::pair(u"h19:80"_s, 0));
    QCOMPARE(fixture.table().currentIndex().row(), 2);
    fixture.panel.showNewest();
    fixture.model.append({entry(18)});
    QCOMPARE(fixture.model.at(0).repeats, 6);
}

void TestJournalPanel::filters()
{
    Fixture fixture;
    QList<JournalEntry> list = entries(0, 30);
    list[3].kind = Kind::Late;
    list[4].kind = Kind::Left;
    fixture.model.append(list);
    auto *kinds = fixture.panel.tools()->findChild<QToolButton *>();
    auto *text = fixture.panel.tools()->findChild<QLineEdit *>();
    const auto toggle = [&](Kind kind) {
        for (QAction *action : kinds->menu()->actions()) {
            if (action->isCheckable() && action->data().toInt() == int(kind))
                action->trigger();
        }
    };
    toggle(Kind::Late);
    QTRY_COMPARE(fixture.model.rowCount(), 1);
    QCOMPARE(kinds->text(), u"late"_s);
    toggle(Kind::Left);
    QTRY_COMPARE(fixture.model.rowCount(), 2);
    text->setText(u"missed"_s);
    QTRY_COMPARE(fixture.model.rowCount(), 1);
    text->setText(u"nothing of this"_s);
    QTRY_COMPARE(fixture.model.rowCount(), 0);
    QPushButton *all = button(fixture.panel, u"Show all"_s);
    QVERIFY(all->isVisible());
    all->click();
    QCOMPARE(fixture.model.rowCount(), 30);
    QCOMPARE(kinds->text(), u"All kinds"_s);
    QVERIFY(fixture.table().isVisible());
}

void TestJournalPanel::choosesWhatAnEntrySpeaksOf()
{
    Fixture fixture;
    QSignalSpy chosen(&fixture.panel, &JournalPanel::chosen);
    fixture.model.append(entries(0, 10));
    fixture.model.append({{.time = entry(0).time, .kind = Kind::Watch}});
    fixture.click(1);
    QCOMPARE(chosen.takeFirst(), (QVariantList{u"services/shop/orders/9"_s, u"shop"_s, u"orders"_s,
                                               QVariant::fromValue(RegistryId())}));
    QTest::keyClick(&fixture.table(), Qt::Key_Down);
    QCOMPARE(chosen.takeFirst().first().toString(), u"services/shop/orders/8"_s);
    fixture.click(0); // of no instance
    QCOMPARE(chosen.size(), 0);
    fixture.model.append(entries(10, 5)); // nor is another chosen because it moves
    QCOMPARE(chosen.size(), 0);
}

/// The chosen entry leads somewhere once, and not each time something happens around it.
void TestJournalPanel::choosesOnlyForTheUser()
{
    Fixture fixture;
    fixture.model.append(entries(0, 50));
    fixture.click(1);
    QSignalSpy chosen(&fixture.panel, &JournalPanel::chosen);
    for (int i = 0; i < 20; ++i)
        fixture.model.append(entries(50 + 3 * i, 3));
    fixture.model.setFilter(JournalFilter(u"h4"_s, 0));
    fixture.model.setFilter(JournalFilter({}, 0));
    fixture.model.setFilter(JournalFilter(u"h48"_s, 0));
    fixture.panel.findChild<QLineEdit *>()->setFocus();
    fixture.table().setFocus();
    drainEvents();
    QCOMPARE(chosen.size(), 0);

    QTest::keyClick(&fixture.table(), Qt::Key_Escape);
    fixture.model.setFilter(JournalFilter({}, 0));
    fixture.click(2);
    QCOMPARE(chosen.size(), 1);
    fixture.click(2); // again: there
    QCOMPARE(chosen.size(), 2);
    QTest::keyClick(&fixture.table(), Qt::Key_Down);
    QCOMPARE(chosen.size(), 3);
}

void TestJournalPanel::copies()
{
    Fixture fixture;
    fixture.model.append(entries(0, 3));
    fixture.table().selectAll();
    QTest::keyClick(&fixture.table(), Qt::Key_C, Qt::ControlModifier);
    const QStringList lines = QGuiApplication::clipboard()->text().split(u'\n');
    QCOMPARE(lines.size(), 4);
    QCOMPARE(lines[0], u"Time\tService\tWhat happened"_s);
    QVERIFY(lines[1].endsWith(u"h2:80 joined"));
    QVERIFY(lines[3].endsWith(u"h0:80 joined"));
}

void TestJournalPanel::exports()
{
    const QTemporaryDir folder;
    Fixture fixture;
    fixture.model.append(entries(0, 3));
    fixture.model.setFilter(JournalFilter(u"!h1"_s));
    const auto *message = fixture.panel.findChild<FieldMessage *>();
    QVERIFY(!message->isVisible());
    fixture.panel.exportTo(folder.filePath(u"no/where.csv"_s));
    QTRY_VERIFY(message->isVisible());
    QCOMPARE(message->kind(), FieldMessage::Kind::Error);
    fixture.panel.exportTo(folder.filePath(u"out.jsonl"_s));
    QTRY_COMPARE(message->kind(), FieldMessage::Kind::Help);
    QVERIFY2(message->text().startsWith(u"Exported 2 entries"), qPrintable(message->text()));
    QFile file(folder.filePath(u"out.jsonl"_s));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), entry(0).toJson() + '\n' + entry(2).toJson() + '\n');
}

void TestJournalPanel::saysWhyThereIsNothing()
{
    Fixture fixture;
    QVERIFY(!fixture.table().isVisible());
    QVERIFY(!button(*fixture.panel.tools(), u"Export..."_s)->isEnabled());
    fixture.model.append(entries(0, 1));
    QVERIFY(fixture.table().isVisible());
    QVERIFY(button(*fixture.panel.tools(), u"Export..."_s)->isEnabled());
}

void TestJournalPanel::browserSaysThatItHasGone()
{
    const QTemporaryDir folder;
    Settings settings(folder.filePath(u"settings"_s));
    Session session(connectionTo(u"http://127.0.0.1:1"_s));
    startWithInstances(settings);
    Browser browser(session, settings, {});
    browser.resize(1000, 700);
    browser.show();
    browser.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&browser));
    session.journal().append({entry(7, Kind::Left)});
    auto *panel = browser.findChild<JournalPanel *>();
    QVERIFY(panel->isVisible());
    auto *table = panel->findChild<TableView *>();
    table->setFocus();
    table->setCurrentIndex(session.journal().index(0, 0));
    const auto *details = browser.findChild<DetailsPanel *>();
    QVERIFY(details->findChild<SignLabel *>()->text().startsWith(u"Left or expired."));
    QVERIFY(child<QPushButton>(*details, u"keyLink"_s)->text() == u"services/shop/orders/7");
    QCOMPARE(browser.joinTemplate().name, QString()); // the scope is what it was
    QCOMPARE(QApplication::focusWidget(), table);
}

void TestJournalPanel::detailsShowMoreFacts()
{
    Session session(connectionTo(u"http://127.0.0.1:1"_s));
    DetailsPanel details(session);
    details.resize(900, 300);
    details.show();
    const auto facts = [&] { return details.findChild<QTextEdit *>()->toPlainText(); };
    Row row;
    row.instance = std::make_shared<const Instance>(
        Instance{.key = u"k"_s, .document = "{}", .api = Api::V2, .hasTtl = true, .ttl = 10s});
    row.firstSeen = Instance::Clock::now() - 10min;
    row.older = true;
    details.setRow(row);
    child<QAbstractButton>(details, u"more"_s)->click();
    QVERIFY(facts().contains(u"not known yet"));
    QVERIFY(facts().contains(u"not since this app connected"));
    row.cadence = 5s;
    row.beats = 3;
    row.changed = Instance::Clock::now();
    details.setRow(row);
    QVERIFY2(facts().contains(u"12 per minute, every 5.0 s"), qPrintable(facts()));
    QVERIFY(!facts().contains(u"not since"));
}

QTEST_MAIN(TestJournalPanel)

} // namespace JournalPanelTests

#include "tst_journalpanel.moc"
