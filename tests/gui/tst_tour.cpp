// SPDX-License-Identifier: MIT
#include "cli.h"
#include "etcdcluster.h"
#include "gui/browser/filterfield.h"
#include "gui/style/theme.h"
#include "gui/tour/tour.h"
#include "gui/tour/tourbubble.h"
#include "gui/tour/tourpointer.h"
#include "gui/widgets/tableview.h"
#include "gui/window/mainwindow.h"
#include "isolatedtest.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QFile>
#include <QHeaderView>
#include <QMenu>
#include <QMenuBar>
#include <QSignalSpy>
#include <QTabBar>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeView>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace TourTests {

namespace {

/// What can be read on menus, buttons and tabs.
QStringList controlsOf(const QWidget &window)
{
    QStringList texts;
    for (const QAction *action : window.findChildren<QAction *>())
        texts.append(action->text().remove(u"..."_s));
    for (const QAbstractButton *button : window.findChildren<QAbstractButton *>())
        texts.append(button->text());
    for (const QTabBar *tabs : window.findChildren<QTabBar *>()) {
        for (int tab = 0; tab < tabs->count(); ++tab)
            texts.append(tabs->tabText(tab).section(u"  "_s, 0, 0)); // without the count
    }
    for (const QHeaderView *header : window.findChildren<QHeaderView *>()) {
        for (int section = 0; section < header->count(); ++section)
            texts.append(header->model()->headerData(section, header->orientation()).toString());
    }
    return texts.replaceInStrings(u"&"_s, QString());
}

/// Names of controls in the tour that the window does not have.
QStringList unknownIn(const Tour &tour, const QWidget &window)
{
    static const QRegularExpression control(u"\\*([^*]+)\\*"_s);
    const QStringList known = controlsOf(window);
    QStringList unknown;
    for (const TourStep &step : tour.steps()) {
        for (const TourStep::Place &place : step.places + QList{step.done}) {
            for (const auto &match : control.globalMatch(place.text)) {
                if (!known.contains(match.captured(1)))
                    unknown.append(match.captured(1));
            }
            if (!place.text.contains(place.type))
                unknown.append(place.type);
        }
    }
    return unknown;
}

/// Does what a place says, as a user would.
using Hand = void (*)(MainWindow &window, const Tour &tour);

/// Opens the menu that has the action, and chooses it.
void chooseInMenu(MainWindow &window, const QAction &action, bool byKey)
{
    const auto menus = window.findChild<QMenuBar *>()->findChildren<QMenu *>();
    const auto holds = [&](const QMenu *menu) { return menu->actions().contains(&action); };
    QMenu *menu = *std::ranges::find_if(menus, holds);
    if (byKey) {
        const auto letter = [](const QString &text) { return text[text.indexOf(u'&') + 1]; };
        QTest::keyClick(&window, letter(menu->title()).toLatin1(), Qt::AltModifier);
        QTRY_VERIFY(menu->isVisible());
        QTest::keyClick(menu, letter(action.text()).toLower().toLatin1());
    } else {
        auto *bar = window.menuBar();
        QTest::mouseClick(bar, Qt::LeftButton, {},
                          bar->actionGeometry(menu->menuAction()).center());
        QTRY_VERIFY(menu->isVisible());
        QTest::mouseClick(menu, Qt::LeftButton, {},
                          menu->actionGeometry(const_cast<QAction *>(&action)).center());
    }
}

void useMouse(MainWindow &window, const Tour &tour)
{
    const TourStep::Place place = tour.place();
    const TourTarget target = tour.target();
    if (const auto *action = window.findChild<QAction *>(place.object);
        action && qobject_cast<QMenuBar *>(target.widget))
        return chooseInMenu(window, *action, false);
    const auto *table = qobject_cast<QTreeView *>(target.widget);
    const QPoint at = table ? table->viewport()->mapToParent(
                          table->visualRect(table->model()->index(0, 0)).center())
                            : target.rect.center();
    QWidget *part = target.widget->childAt(at);
    QTest::mouseClick(part ? part : target.widget, Qt::LeftButton, {},
                      part ? part->mapFrom(target.widget, at) : at);
    if (!place.type.isEmpty()) {
        QTest::keyClicks(target.widget, place.type);
        QTest::keyClick(target.widget, Qt::Key_Return);
    }
}

void useKeyboard(MainWindow &window, const Tour &tour)
{
    const TourStep::Place place = tour.place();
    if (const auto *action = window.findChild<QAction *>(place.object)) {
        if (action->shortcut().isEmpty())
            return chooseInMenu(window, *action, true);
        if (action->shortcutContext() == Qt::WidgetShortcut) // the tour has focused its button
            return QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        return QTest::keySequence(&window, action->shortcut());
    }
    const TourTarget target = tour.target();
    QWidget *wanted = target.widget;
    while (wanted->focusProxy())
        wanted = wanted->focusProxy();
    for (int i = 0; i < 200 && QApplication::focusWidget() != wanted; ++i)
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
    QCOMPARE(QApplication::focusWidget(), wanted);
    if (auto *table = qobject_cast<QTreeView *>(wanted)) {
        const int row = table->indexAt(target.rect.center()).row();
        QTest::keyClick(table, Qt::Key_Home);
        while (table->currentIndex().row() < row)
            QTest::keyClick(table, Qt::Key_Down);
        QTest::keyClick(table, Qt::Key_Space);
    } else if (place.type.isEmpty()) {
        QTest::keyClick(wanted, Qt::Key_Space);
    } else {
        QTest::keyClicks(wanted, place.type);
        QTest::keyClick(wanted, Qt::Key_Return);
    }
}

/// Each line that the tutorial quotes is printed during the tour's incident, apart from times.
void checkTutorial(const Session &session)
{
    QFile page(sourcePath("docs/start/tutorial.md"));
    QVERIFY(page.open(QFile::ReadOnly));
    static const QRegularExpression block(
        uR"((?s)```text\n\$ etcd-registry -e \S+ ([^\n]+)\n(.*?)```)"_s);
    static const QRegularExpression time(uR"(([\d-]{10} )?\d\d:\d\d:\d\d)"_s);
    QStringList commands;
    for (const auto &match : block.globalMatch(QString::fromUtf8(page.readAll()))) {
        commands += match.captured(1);
        Cli cli(QStringList{u"-e"_s, session.connection().toString()}
                + commands.constLast().split(u' '));
        QCOMPARE(cli.runAside().status(), 1);
        const QByteArray printed = cli.output + cli.error;
        for (const QStringList lines =
                 match.captured(2).remove(time).remove(u"...\n"_s).split(u'\n');
             const QString &line : lines)
            QVERIFY2(
                QString::fromUtf8(printed).remove(time).simplified().contains(line.simplified()),
                QByteArray(line.toUtf8() + '\n' + printed));
    }
    QCOMPARE(commands, QStringList({u"status"_s, u"doctor"_s}));
}

/// In the window or one of its dialogs; null: none is shown.
TourBubble *bubbleOf(const MainWindow &window)
{
    const auto bubbles = window.findChildren<TourBubble *>();
    const auto shown = std::ranges::find_if(bubbles, &QWidget::isVisible);
    return shown == bubbles.end() ? nullptr : *shown;
}

/// What is wrong with where frame and bubble are; empty: nothing.
QString misplaced(const MainWindow &main, const Tour &tour)
{
    const auto *bubble = bubbleOf(main);
    const TourTarget target = tour.target();
    if (!bubble || !target || target.widget->window() != bubble->window())
        return {};
    const QWidget &window = *bubble->window();
    const QRect place(bubble->mapTo(&window, QPoint()), bubble->size());
    const QRect pointed(target.widget->mapTo(&window, target.rect.topLeft()), target.rect.size());
    if (!window.rect().contains(place))
        return u"the bubble is partly outside"_s;
    return place.intersects(pointed) ? u"the bubble hides what it is about"_s : QString();
}

} // namespace

/// Somebody who never saw the program learns it by doing what the tour says.
class TestTour : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void tellsWhatIsWrong_data();
    void tellsWhatIsWrong();
    void isWalked_data();
    void isWalked();
    void changesNothingOnARealCluster();

private:
    /// Follows the present step until it is done.
    void doStep(MainWindow &window, Tour &tour, Hand hand);

    QTemporaryDir m_folder;
    std::unique_ptr<Settings> m_settings;
};

void TestTour::initTestCase()
{
    Theme::apply(*qApp, Theme::Scheme::Light);
    m_settings = std::make_unique<Settings>(m_folder.filePath(u"settings.ini"_s));
    m_settings->journalFolder.set(m_folder.filePath(u"journal"_s));
}

void TestTour::tellsWhatIsWrong_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("reason");
    const auto step = [](const QByteArray &fields) { return R"({"steps": [{)" + fields + "}]}"; };
    const QByteArray place(R"({"object": "x", "text": "y"})");
    QTest::newRow("no JSON") << QByteArray("{") << u"byte"_s;
    QTest::newRow("misspelt") << step(R"("nam": "a")") << u"\"nam\""_s;
    QTest::newRow("condition") << step(R"("name": "a", "places": [)" + place
                                       + R"(], "until": {"moon": "full"}, "done": )" + place)
                               << u"\"moon\""_s;
    QTest::newRow("no text") << step(R"("name": "a", "done": {"object": "x"})") << u"a text"_s;
    QTest::newRow("no places") << step(R"("name": "a", "done": )" + place) << u"places"_s;
}

void TestTour::tellsWhatIsWrong()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, reason);
    const auto steps = TourStep::read(text);
    QVERIFY(!steps);
    QVERIFY2(steps.error().detail.contains(reason), qPrintable(steps.error().detail));
}

void TestTour::doStep(MainWindow &window, Tour &tour, Hand hand)
{
    QString acted; // what the tour has said, and was done
    const auto follow = [&] {
        // The bubble follows a moment after a banner has moved all else
        QString fault;
        if (!eventually([&] { return (fault = misplaced(window, tour)).isEmpty(); }))
            qFatal("%s: %s", qPrintable(tour.place().text), qPrintable(fault));
        if (!tour.isDone() && tour.target() && !tour.place().isWaiting
            && tour.place().text != acted) {
            QWidget *top = tour.target().widget->window();
            if (const QWidget *modal = QApplication::activeModalWidget(); modal && modal != top)
                return false; // it is about to close
            // Not isActiveWindow(), which is true while a closed dialog still has the focus
            if (QApplication::activeWindow() != top) {
                top->activateWindow(); // as a window manager would
                return false;
            }
            acted = tour.place().text;
            hand(window, tour);
        }
        return tour.isDone();
    };
    const bool isDone = eventually(follow);
    QStringList shown{tour.place().text};
    if (const QWidget *dialog = QApplication::activeModalWidget()) {
        for (const QWidget *each : dialog->findChildren<QWidget *>())
            shown.append(each->property("text").toString());
    }
    QVERIFY2(isDone, qPrintable(shown.join(u' ').simplified()));
}

void TestTour::isWalked_data()
{
    QTest::addColumn<Hand>("hand");
    QTest::newRow("mouse") << &useMouse;
    QTest::newRow("keyboard") << &useKeyboard;
}

void TestTour::isWalked()
{
    QFETCH(Hand, hand);
    MainWindow window(*m_settings);
    window.resize(1024, 700);
    window.show();
    QSignalSpy connected(&window, &MainWindow::connected);
    child<QAction>(window, u"tourAction"_s)->trigger(); // starts a demo session first
    QVERIFY(connected.wait(hangLimit));
    auto *tour = window.findChild<Tour *>();
    QVERIFY(tour && tour->isRunning());
    QCOMPARE(tour->steps().size(), 10);
    QCOMPARE(unknownIn(*tour, window), QStringList());
    for (int i = 0; i < 10; ++i) {
        QCOMPARE(tour->at(), i);
        if (i == 4) { // left, and taken up again
            QTest::keyClick(bubbleOf(window), Qt::Key_Escape);
            QVERIFY(!tour->isRunning());
            QVERIFY(!bubbleOf(window));
            child<QAction>(window, u"tourAction"_s)->trigger();
            QCOMPARE(tour->at(), i);
        }
        // Under the pointer, the instance that leaves keeps its row.
        auto *table = child<TableView>(window, u"instances"_s);
        const bool leaves = tour->steps().at(i).name == u"join";
        if (leaves)
            Q_EMIT table->hovered(true);
        doStep(window, *tour, hand);
        if (QTest::currentTestFailed())
            return;
        if (leaves && hand == &useMouse) { // on its way to Next; otherwise the pointer stays
            QTRY_VERIFY(window.session()->model().registrations().isEmpty());
            window.repaint();
            drainEvents();
            const QRect place = bubbleOf(window)->geometry();
            Q_EMIT table->hovered(false);
            drainEvents();
            window.repaint();
            drainEvents();
            QCOMPARE(bubbleOf(window)->geometry(), place);
        }
        if (tour->steps().at(i).name == u"crash") // without a port, Problems would warn
            QCOMPARE(window.session()->model().registrations().value(0).service.port, 8080);
        if (tour->steps().at(i).name == u"host" && hand == &useKeyboard)
            checkTutorial(*window.session());
        QPushButton *next = button(*bubbleOf(window), i < 9 ? u"Next"_s : u"Finish"_s);
        QVERIFY(next->property("primary").toBool());
        if (hand == &useMouse)
            next->click();
        else
            QTest::keyClick(next->window()->focusWidget(), Qt::Key_Return);
    }
    QVERIFY(!tour->isRunning());
    QCOMPARE(tour->at(), 0);
}

void TestTour::changesNothingOnARealCluster()
{
    EtcdCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    QVERIFY(cluster.put(Api::V3, u"services/orders/1"_s, R"({"name":"orders"})"));
    QVERIFY(cluster.put(Api::V3, u"services/cart/1"_s, R"({"name":"cart"})"));
    MainWindow window(*m_settings);
    window.resize(1024, 700);
    window.show();
    QSignalSpy connected(&window, &MainWindow::connected);
    window.connectTo(cluster.connectionString(u"?api=v3"_s));
    QVERIFY(connected.wait(hangLimit));
    window.startTour();
    auto *tour = window.findChild<Tour *>();
    QStringList names;
    for (const TourStep &step : tour->steps())
        names.append(step.name);
    QCOMPARE(names, QStringList({u"tree"_s, u"inspect"_s, u"problems"_s, u"history"_s}));
    const auto *bubble = bubbleOf(window);
    QVERIFY(bubble->accessibleDescription().contains(u"real cluster"_s));
    for (int i = 0; i < names.size(); ++i) {
        doStep(window, *tour, &useMouse);
        if (QTest::currentTestFailed())
            return;
        tour->go(1);
    }
    QVERIFY(!tour->isRunning());
}

QTEST_MAIN(TestTour)

} // namespace TourTests

#include "tst_tour.moc"
