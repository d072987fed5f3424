// SPDX-License-Identifier: MIT
#include "gui/browser/browser.h"
#include "gui/browser/heldpanel.h"
#include "gui/browser/instancecolumns.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/nodespanel.h"
#include "gui/browser/panels.h"
#include "gui/browser/servicetree.h"
#include "gui/browser/statechips.h"
#include "gui/document/detailspanel.h"
#include "gui/journal/journalpanel.h"
#include "gui/settings/appearance.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/style/motion.h"
#include "gui/style/motion_dbus.h"
#include "gui/style/theme.h"
#include "gui/widgets/factsview.h"
#include "gui/widgets/tableview.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include "../unit/modelfixture.h"
#include "isolatedtest.h"
#include "testclock.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QDBusMetaType>
#include <QHeaderView>
#include <QLabel>
#include <QProcess>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QStackedLayout>
#include <QStandardItemModel>
#include <QStandardPaths>
#include <QTabWidget>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace BrowserTests {

namespace {

QStringList pathsOf(int count)
{
    QStringList paths;
    for (int i = 0; i < count; ++i)
        paths.append(u"n%1/s%2/%3"_s.arg(i % 3).arg(i % 4).arg(i));
    return paths;
}

/// Counts what is painted in a widget.
class PaintWatch : public QObject
{
public:
    explicit PaintWatch(QWidget *widget)
    {
        // What waits to be painted, with all that painting lays out and asks for anew. On a busy
        // machine a wait may end before the timers that are due by then have been looked at.
        widget->installEventFilter(this);
        widget->update();
        do {
            paints = 0;
            QTest::qWait(50);
            QCoreApplication::processEvents();
        } while (paints > 0);
        painted = {};
    }

    int paints = 0;
    QRect painted;

protected:
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Paint) {
            ++paints;
            painted |= static_cast<QPaintEvent *>(event)->rect();
        }
        return false;
    }
};

/// What a desktop's portal answers.
class Portal : public QObject
{
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.portal.Settings")
public Q_SLOTS:
    EtcdRegistry::Motion::Settings ReadAll(const QStringList &)
    {
        return {{u"org.gnome.desktop.interface"_s, {{u"enable-animations"_s, false}}}};
    }
};

} // namespace

/// The browser of a session that never starts: its rows are made up.
class TestBrowser : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { Theme::apply(*qApp, Theme::Scheme::Light); }
    void init();
    void cleanup();

    void keepsEverythingInPlace_data();
    void keepsEverythingInPlace();
    void startsWithTheFirst();
    void holdsStillUnderThePointer();
    void opensServicesWhileSortedByTime();
    void feedsTheTreeWithoutTheTable();
    void putsTheWorstFirst();
    void paintsOnlyWhatChanged();
    void flashes();
    void readsTheDesktopsSettings();
    void asksTheDesktop();
    void keepsRowsChosenWhenColumnsCome();
    void remembersFieldColumns();
    void hidesColumns();
    void paintsColumnsWhereTheyAre();
    void hasTheColumnsOfALayout();
    void choosesAgainWhatComesBack();
    void selectsAJoinedInstanceOnceItIsShown();
    void leadsBack();
    void copiesRowsAsTheyAreShown();
    void saysThatItIsFiltering();
    void narrowsTheTree();
    void showsNewServicesWhenAsked();
    void goesFromPaneToPane();
    void hasPanelsWhereTheUserWants();
    void fitsItsColumns();
    void restoresALayoutWithoutTheRegistryColumn();
    void widthsFollowTheZoom();
    void leavesItsHeading();
    void updatesAnOutageInItsHeading();
    void hasRoomForWhatIsAskedFor();
    void fitsTheTablesBelow();
    void isPaleInSilence();
    void elidesItsHeading();
    void hasButtonsForWhatIsHeld();
    void explainsItsWords();
    void copiesNodes();

private:
    void show(const Rows &rows)
    {
        m_session->model().apply(
            std::make_shared<const RowsUpdate>(updateOf(std::exchange(m_rows, rows), rows)));
    }
    bool settles() const
    {
        const auto *model = static_cast<const InstanceModel *>(m_table->model());
        return eventually([model] { return !model->isWorking(); });
    }
    QString keyAt(const QModelIndex &index) const
    {
        return index.data(InstanceModel::KeyRole).toString();
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<Browser> m_browser;
    TableView *m_table = nullptr;
    ServiceTree *m_tree = nullptr;
    Rows m_rows;
    int m_resets = 0;
};

void TestBrowser::init()
{
    IsolatedTest::init();
    m_folder = std::make_unique<QTemporaryDir>();
    m_settings = std::make_unique<Settings>(m_folder->filePath(u"settings"_s));
    startWithInstances(*m_settings);
    m_settings->lastView.hiddenColumns.set(HiddenColumns::chosen); // all are shown
    m_session = std::make_unique<Session>(ConnectionString::parse(u"http://127.0.0.1:1"_s).value());
    m_browser = std::make_unique<Browser>(*m_session, *m_settings, u"127.0.0.1:1"_s);
    m_table = m_browser->instances()->table();
    m_tree = m_browser->findChild<ServiceTree *>();
    m_rows.clear();
    m_resets = 0;
    for (QAbstractItemModel *model : {m_table->model(), m_tree->model()})
        connect(model, &QAbstractItemModel::modelReset, this, [this] { ++m_resets; });
    m_browser->resize(1200, 700);
    m_browser->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_browser.get()));
    for (QWidget *viewport : {m_tree->viewport(), m_table->viewport()}) {
        QEvent leave(QEvent::Leave); // the pointer may be anywhere
        QCoreApplication::sendEvent(viewport, &leave);
    }
}

void TestBrowser::cleanup()
{
    m_browser.reset();
    m_session.reset();
    QCOMPARE(m_resets, 0);
}

void TestBrowser::keepsEverythingInPlace_data()
{
    QTest::addColumn<int>("count");
    QTest::newRow("few") << 300;
    QTest::newRow("many, sorted and filtered in other threads") << 6000;
}

void TestBrowser::keepsEverythingInPlace()
{
    QFETCH(int, count);
    const Rows all = makeRows(pathsOf(count));
    Rows rows = all;
    rows.removeIf([i = 0](const Row &) mutable { return i++ % 5 == 0; }); // they will come
    show(rows);
    m_table->sortByColumn(InstanceModel::Host, Qt::AscendingOrder);
    m_browser->setFilter(InstanceFilter::parse(u"!zone:z7"_s).value());
    QVERIFY(settles());
    m_tree->collapse(m_tree->model()->index(2, 0));
    const QAbstractItemModel *model = m_table->model();
    const int middle = model->rowCount() / 2;
    for (int row : {middle + 1, middle + 2, middle + 5})
        m_table->selectionModel()->select(model->index(row, 0),
                                          QItemSelectionModel::Select | QItemSelectionModel::Rows);
    m_table->selectionModel()->setCurrentIndex(model->index(middle + 2, 0),
                                               QItemSelectionModel::NoUpdate);
    m_table->scrollTo(model->index(middle, 0), QAbstractItemView::PositionAtTop);
    m_table->verticalScrollBar()->setValue(m_table->verticalScrollBar()->value() + 5);
    const QString top = keyAt(m_table->indexAt({0, 0}));
    const int offset = m_table->visualRect(m_table->indexAt({0, 0})).top();
    const QString current = keyAt(m_table->currentIndex());
    const int currentTop = m_table->visualRect(m_table->currentIndex()).top();
    QSet<QString> selected;
    for (const Row &row : m_browser->instances()->selectedRows())
        selected.insert(row.instance->key());
    QCOMPARE(selected.size(), 3);

    for (int round = 0; round < 6; ++round) {
        Rows next;
        for (int i = 0; i < all.size(); ++i) { // some come, some go, some change
            const QString &key = all[i].instance->key();
            const bool held = selected.contains(key) || key == top;
            if (!held && (i + round) % 5 == 0)
                continue;
            next.append(all[i]);
            if (!held && (i + round) % 7 == 0) {
                edit(next.last(), [round](Instance &instance) {
                    instance.hostname = u"10.9.9.%1"_s.arg(round);
                    instance.document = "{\"round\":" + QByteArray::number(round) + '}';
                });
            }
        }
        show(next);
        if (round % 2)
            m_table->sortByColumn(InstanceModel::Port, Qt::AscendingOrder);
        QVERIFY(settles());
        m_browser->setFilter(InstanceFilter::parse(round % 2 ? u""_s : u"!zone:z7"_s).value());
        QVERIFY(settles());
        QSet<QString> still;
        for (const Row &row : m_browser->instances()->selectedRows())
            still.insert(row.instance->key());
        QCOMPARE(still, selected);
        QCOMPARE(keyAt(m_table->currentIndex()), current);
        QVERIFY(!m_tree->isExpanded(m_tree->model()->index(2, 0)));
        QVERIFY(m_tree->isExpanded(m_tree->model()->index(1, 0)));
        if (round == 0) { // until the user sorts, the rows in sight stay where they are
            QCOMPARE(m_table->visualRect(m_table->currentIndex()).top(), currentTop);
            QCOMPARE(m_table->visualRect(m_table->indexAt({0, 0})).top(), offset);
            // The periodic sort may already have put new rows between the top and the current one.
            const int topRow = m_browser->instances()->model().find({.key = top});
            if (topRow == m_table->currentIndex().row() - 2)
                QCOMPARE(keyAt(m_table->indexAt({0, 0})), top);
        }
    }
}

void TestBrowser::startsWithTheFirst()
{
    show(makeRows(pathsOf(200)));
    m_table->verticalScrollBar()->setValue(1000);
    m_table->sortByColumn(InstanceModel::State, Qt::DescendingOrder);
    QCOMPARE(m_table->verticalScrollBar()->value(), 0);
}

void TestBrowser::holdsStillUnderThePointer()
{
    Rows rows = makeRows({u"a/x/1"_s, u"a/x/2"_s});
    m_table->sortByColumn(InstanceModel::LivesOn, Qt::AscendingOrder);
    show(rows);
    const auto first = [this] { return keyAt(m_table->model()->index(0, 0)); };
    const auto beat = [&](int i) {
        edit(rows[i], [](Instance &instance) { *instance.expires += 60s; });
        show(rows);
    };
    Q_EMIT m_table->hovered(true);
    beat(0);
    advanceClock(1200ms);
    QCOMPARE(first(), u"services/a/x/1"_s);
    Q_EMIT m_table->hovered(false);
    QCOMPARE(first(), u"services/a/x/2"_s);

    m_table->setCurrentIndex(m_table->model()->index(0, 0)); // chosen: it does not jump either
    beat(1);
    beat(1);
    advanceClock(1200ms);
    QCOMPARE(first(), u"services/a/x/2"_s);
    m_table->clearSelection();
    QCOMPARE(first(), u"services/a/x/1"_s);

    Q_EMIT m_table->hovered(true);
    show({rows[1]});
    QCOMPARE(first(), u"services/a/x/1"_s); // it has gone, and its row stays for now
    m_table->setCurrentIndex(m_table->model()->index(0, 0));
    QVERIFY(m_browser->instances()->selectedRows().isEmpty());
    QCOMPARE(m_browser->instances()->shown().rows.size(), 1);
    Q_EMIT m_table->hovered(false);
    QCOMPARE(m_table->model()->rowCount(), 1);
}

/// Removing the selected row releases the held order, in the middle of the model's change.
void TestBrowser::opensServicesWhileSortedByTime()
{
    Rows rows = makeRows(pathsOf(60));
    const ModelWatch watch(*m_table->model());
    show(rows);
    m_table->sortByColumn(InstanceModel::LivesOn, Qt::AscendingOrder);
    for (int round = 0; round < 12; ++round) {
        const Scope scope{u"n%1"_s.arg(round % 3), u"s%1"_s.arg(round % 4)};
        m_browser->setScope(scope);
        QCOMPARE(m_table->model()->rowCount(), 5);
        for (int row = 0; row < 5; ++row)
            QVERIFY(keyAt(m_table->model()->index(row, 0))
                        .startsWith(u"services/%1/%2/"_s.arg(*scope.nameSpace, scope.service)));
        QCOMPARE(m_browser->instances()->selectedRows().size(), 1);
        for (int i = round % 2; i < rows.size(); i += 2) // heartbeats make the order stale
            edit(rows[i], [](Instance &instance) { *instance.expires += 7s; });
        show(rows);
    }
}

void TestBrowser::feedsTheTreeWithoutTheTable()
{
    m_browser.reset();
    RegistryModel &model = m_session->model();
    ServiceTree tree(model);
    tree.populate();
    QCOMPARE(tree.model(), &model);
    show(makeRows(pathsOf(12)));
    QCOMPARE(model.rowCount(), 4); // all services, and three namespaces
    QVERIFY(tree.isExpanded(model.index(1, 0)));
    model.filteredRows().setFilter(InstanceFilter::parse(u"namespace:n1"_s).value());
    QCOMPARE(model.index(0, 0).data(RegistryModel::MatchingRole), 4);
}

void TestBrowser::putsTheWorstFirst()
{
    Rows rows = makeRows(pathsOf(60));
    m_settings->worstFirst.set(true);
    show(rows);
    QAbstractItemModel *model = m_tree->model();
    m_tree->collapseAll();
    m_browser->setScope({u"n1"_s, u"s2"_s});
    QVERIFY(m_tree->isExpanded(model->index(2, 0))); // to show the selected service
    m_tree->expand(model->index(3, 0));
    rows.last().state = InstanceState::Broken; // of n2
    show(rows);
    QTRY_COMPARE(model->index(1, 0).data().toString(), u"n2"_s);
    QVERIFY(m_tree->isExpanded(model->index(1, 0)));
    QVERIFY(!m_tree->isExpanded(model->index(2, 0)));
    QCOMPARE(m_tree->currentIndex().data().toString(), u"s2"_s);
    QVERIFY(m_tree->selectionModel()->isSelected(m_tree->currentIndex()));
    m_settings->worstFirst.set(false);
    QCOMPARE(model->index(1, 0).data().toString(), u"n0"_s);
    QVERIFY(!m_tree->isExpanded(model->index(1, 0)));
}

void TestBrowser::paintsOnlyWhatChanged()
{
    Rows rows = makeRows(pathsOf(200));
    m_settings->flash.set(false);
    rows[rows.size() - 2].state = InstanceState::Late; // so that the banner is there already
    show(rows);
    Q_EMIT m_session->ticked();
    drainEvents(); // the columns are fitted
    PaintWatch watch(m_table->viewport());
    Q_EMIT m_session->ticked();              // no time has passed
    show(rows);                              // and nothing has changed
    rows.last().state = InstanceState::Late; // out of sight
    show(rows);
    drainEvents();
    QCOMPARE(watch.paints, 0);

    const QModelIndex third = m_table->model()->index(3, 0);
    const QString key = keyAt(third);
    for (Row &row : rows) {
        if (row.instance->key() == key)
            row.state = InstanceState::Late;
    }
    show(rows);
    QTRY_COMPARE(watch.paints, 1);
    QCOMPARE(watch.painted.top(), m_table->visualRect(third).top());
    QCOMPARE(watch.painted.height(), m_table->visualRect(third).height());

    watch.painted = {};
    for (Row &row : rows) {
        if (row.instance->key() == key) // a beat: its times read otherwise
            edit(row, [](Instance &instance) { *instance.expires += 5min; });
    }
    show(rows);
    QTRY_COMPARE(watch.paints, 2);
    QCOMPARE(watch.painted.height(), m_table->visualRect(third).height());
    QVERIFY(watch.painted.left()
            >= m_table->visualRect(third.siblingAtColumn(InstanceModel::UpFor)).left());
}

void TestBrowser::flashes()
{
    Rows rows = makeRows({u"a/x/1"_s, u"a/x/2"_s});
    show(rows);
    rows[1].changed = m_session->now(); // its ground is at its brightest
    show(rows);
    const auto groundOf = [this](int row) {
        const QPoint corner = m_table->visualRect(m_table->model()->index(row, 0)).topLeft();
        return m_table->viewport()->grab().toImage().pixelColor(corner + QPoint(1, 1));
    };
    QVERIFY(groundOf(0) != groundOf(1));
    m_settings->flash.set(false);
    QCOMPARE(groundOf(0), groundOf(1));
}

void TestBrowser::readsTheDesktopsSettings()
{
    const auto reduced = [](const QString &group, const QString &name, const QVariant &value) {
        return Motion::isReduced({{group, {{name, value}}}});
    };
    QVERIFY(!Motion::isReduced({}));
    QVERIFY(reduced(u"org.freedesktop.appearance"_s, u"reduced-motion"_s, 1u));
    QVERIFY(!reduced(u"org.freedesktop.appearance"_s, u"reduced-motion"_s, 0u));
    QVERIFY(reduced(u"org.gnome.desktop.interface"_s, u"enable-animations"_s, false));
    QVERIFY(!reduced(u"org.gnome.desktop.interface"_s, u"enable-animations"_s, true));
    QVERIFY(reduced(u"org.kde.kdeglobals.KDE"_s, u"AnimationDurationFactor"_s, u"0"_s));
    QVERIFY(!reduced(u"org.kde.kdeglobals.KDE"_s, u"AnimationDurationFactor"_s, u"1.0"_s));
}

void TestBrowser::asksTheDesktop()
{
    const QString program = QStandardPaths::findExecutable(u"dbus-daemon"_s);
    if (program.isEmpty())
        QSKIP("There is no dbus-daemon");
    QProcess daemon;
    daemon.start(program, {u"--session"_s, u"--nofork"_s, u"--print-address"_s});
    QVERIFY(daemon.waitForReadyRead());
    const QString address = QString::fromLatin1(daemon.readLine()).trimmed();
    auto desktop = QDBusConnection::connectToBus(address, u"desktop"_s);
    QVERIFY(desktop.registerService(u"org.freedesktop.portal.Desktop"_s));
    Portal portal;
    qDBusRegisterMetaType<Motion::Settings>();
    QVERIFY(desktop.registerObject(u"/org/freedesktop/portal/desktop"_s, &portal,
                                   QDBusConnection::ExportAllSlots));
    std::optional<bool> answer;
    Motion::ask(QDBusConnection::connectToBus(address, u"program"_s), this,
                [&](bool isReduced) { answer = isReduced; });
    QTRY_VERIFY(answer);
    QVERIFY(*answer);
    for (const QString &name : {u"desktop"_s, u"program"_s})
        QDBusConnection::disconnectFromBus(name);
    daemon.kill();
    QVERIFY(daemon.waitForFinished());
}

void TestBrowser::keepsRowsChosenWhenColumnsCome()
{
    show(makeRows(pathsOf(20)));
    QVERIFY(settles());
    auto *model = static_cast<InstanceModel *>(m_table->model());
    const auto *panel = m_browser->instances();
    m_table->setCurrentIndex(model->index(3, InstanceModel::Host));
    m_table->selectionModel()->select(model->index(7, 0),
                                      QItemSelectionModel::Select | QItemSelectionModel::Rows);
    const QString current = keyAt(m_table->currentIndex());
    for (const QStringList &fields :
         {QStringList{u"a"_s}, {u"a"_s, u"b"_s}, {u"b"_s}, {u"b"_s, u"c"_s}, QStringList()}) {
        model->setFields(fields);
        QCOMPARE(model->fields(), fields);
        QCOMPARE(panel->selectedRows().size(), 2);
        QCOMPARE(keyAt(m_table->currentIndex()), current);
        QVERIFY(panel->currentRow());
    }
}

/// Widths and order of columns from documents are there again in the next window, and stay while
/// other columns come and go.
static Rows rowsWithFields(const QStringList &paths)
{
    Rows rows = makeRows(paths);
    for (Row &row : rows)
        edit(row,
             [](Instance &each) { each.document = R"({"zone":"a","weight":1,"version":"2"})"; });
    return rows;
}

void TestBrowser::remembersFieldColumns()
{
    m_browser->resize(1900, 700);
    show(rowsWithFields(pathsOf(20)));
    auto *model = static_cast<InstanceModel *>(m_table->model());
    m_browser->instances()->columns()->setFields({u"zone"_s, u"weight"_s});
    const int weight = InstanceColumn::count() + 1;
    m_table->header()->resizeSection(weight, 177);
    m_table->header()->resizeSection(InstanceColumn::count(), 133);
    m_table->sortByColumn(weight, Qt::DescendingOrder);
    m_browser->instances()->columns()->setFields({u"zone"_s, u"weight"_s, u"version"_s});
    QCOMPARE(m_table->columnWidth(weight), 177);
    QCOMPARE(model->order().field, u"weight"_s);

    m_browser = nullptr;
    m_browser = std::make_unique<Browser>(*m_session, *m_settings, u"127.0.0.1:1"_s);
    show(rowsWithFields(pathsOf(20)));
    m_browser->resize(1900, 700);
    m_browser->show();
    drainEvents();
    const auto *table = m_browser->instances()->table();
    QCOMPARE(table->model()->columnCount(), InstanceColumn::count() + 4);
    QCOMPARE(table->columnWidth(weight), 177);
    QCOMPARE(table->columnWidth(InstanceColumn::count()), 133);
    QCOMPARE(table->header()->sortIndicatorSection(), weight);
    const auto &order = static_cast<const InstanceModel *>(table->model())->order();
    QCOMPARE(order.field, u"weight"_s);
    QCOMPARE(order.order, Qt::DescendingOrder);
}

/// What is hidden stays so. The rows can be walked, though the chosen cell was in such a column.
void TestBrowser::hidesColumns()
{
    m_browser->resize(1900, 700);
    const int rows = 100, host = InstanceModel::Host;
    show(makeRows(pathsOf(rows)));
    QVERIFY(settles());
    auto *columns = m_browser->instances()->columns();
    const int width = m_table->columnWidth(host);
    m_table->setCurrentIndex(m_table->model()->index(0, InstanceModel::Port));
    for (int column = host; column < InstanceColumn::count(); ++column)
        columns->toggle(column);
    const std::vector<int> least{InstanceModel::State, InstanceModel::Service};
    QCOMPARE(m_table->visibleColumns(), least);
    columns->setFields({u"zone"_s, u"weight"_s});
    columns->setFields({});
    QCOMPARE(m_table->visibleColumns(), least);
    for (int i = 1; i < rows; ++i)
        QTest::keyClick(m_table, Qt::Key_Down);
    QCOMPARE(m_table->currentIndex().row(), rows - 1);
    QCOMPARE(m_table->visibleRows().second, rows - 1);

    columns->toggle(host);
    columns->toggle(InstanceModel::Store);
    const std::vector<int> some{InstanceModel::State, InstanceModel::Service, host,
                                InstanceModel::Store};
    m_browser.reset();
    m_browser = std::make_unique<Browser>(*m_session, *m_settings, u"127.0.0.1:1"_s);
    const TableView *table = m_browser->instances()->table();
    QCOMPARE(table->visibleColumns(), some);
    QCOMPARE(table->columnWidth(host), width);
    const Browser other(*m_session, *m_settings, u"127.0.0.1:2"_s); // looks as the last one did
    QCOMPARE(other.instances()->table()->visibleColumns(), some);
}

/// Times are painted anew where the user has moved them to.
void TestBrowser::paintsColumnsWhereTheyAre()
{
    show(makeRows({u"a/x/1"_s}));
    m_table->header()->moveSection(InstanceModel::LivesOn, 0);
    PaintWatch watch(m_table->viewport());
    const auto *model = m_table->model();
    m_table->updateCells(model->index(0, InstanceModel::UpFor),
                         model->index(0, InstanceModel::LastBeat));
    QTRY_COMPARE(watch.paints, 1);
    QVERIFY(watch.painted.contains(
        m_table->visualRect(model->index(0, InstanceModel::LivesOn)).center()));
}

/// Registries of other frameworks begin with what their documents tell, and have columns apart.
void TestBrowser::hasTheColumnsOfALayout()
{
    const auto fieldsOf = [this](const QString &layout, const QStringList &chosen = {}) {
        Session session(ConnectionString::parse(u"http://127.0.0.1:1?layout="_s + layout).value());
        const Browser browser(session, *m_settings, session.connection().toString());
        Rows rows = makeRows({u"web/1"_s});
        edit(rows[0], [&](Instance &instance) {
            instance.registry = {Api::V3, layout};
            instance.document = R"({"version":"1","weight":5,"metadata":{"zone":"a"}})";
        });
        session.model().apply(std::make_shared<const RowsUpdate>(updateOf({}, rows)));
        const QStringList fields = browser.instances()->model().fields();
        if (!chosen.isEmpty())
            browser.instances()->columns()->setFields(chosen);
        return fields;
    };
    QCOMPARE(fieldsOf(u"native"_s), QStringList{u"version"_s});
    QCOMPARE(fieldsOf(u"kratos"_s, {u"version"_s}),
             QStringList({u"version"_s, u"metadata.zone"_s}));
    QCOMPARE(fieldsOf(u"kratos"_s), QStringList({u"version"_s}));
    QCOMPARE(fieldsOf(u"kitex"_s), QStringList({u"weight"_s}));
    QCOMPARE(fieldsOf(u"native"_s), QStringList{u"version"_s});
}

void TestBrowser::selectsAJoinedInstanceOnceItIsShown()
{
    const Rows rows = makeRows({u"a/x/1"_s, u"a/x/2"_s});
    show(rows);
    m_browser->setFilter(InstanceFilter::parse(u"nowhere"_s).value());
    m_browser->setScope({u"a"_s, u"x"_s});
    m_browser->chooseJoined(*rows[1].instance);
    m_browser->setFilter({});
    QCOMPARE(keyAt(m_table->currentIndex()), u"services/a/x/2"_s);
}

void TestBrowser::choosesAgainWhatComesBack()
{
    const Rows rows = makeRows(pathsOf(20));
    show(rows);
    QVERIFY(settles());
    const auto *panel = m_browser->instances();
    m_table->setCurrentIndex(m_table->model()->index(3, 0));
    const QString key = keyAt(m_table->currentIndex());
    Rows without = rows;
    without.removeIf([&](const Row &row) { return row.instance->key() == key; });
    show(without);
    QVERIFY(panel->selectedRows().isEmpty()); // no other in its place
    show(rows);
    QCOMPARE(panel->selectedRows().size(), 1);
    QCOMPARE(keyAt(m_table->currentIndex()), key);

    // but not when another one was chosen meanwhile
    show(without);
    m_table->setCurrentIndex(m_table->model()->index(8, 0));
    const QString other = keyAt(m_table->currentIndex());
    show(rows);
    QCOMPARE(keyAt(m_table->currentIndex()), other);
    QCOMPARE(panel->selectedRows().size(), 1);
}

/// By the heading, by keys, and through what was shown before.
void TestBrowser::leadsBack()
{
    show(makeRows(pathsOf(20)));
    const Scope nameSpace{u"n1"_s, {}}, service{u"n1"_s, u"s2"_s};
    m_browser->setScope(service);
    auto *heading = m_browser->findChild<QLabel *>(u"heading"_s);
    Q_EMIT heading->linkActivated(u"#1"_s);
    QTRY_COMPARE(m_tree->scope(), nameSpace);
    Q_EMIT heading->linkActivated(u"#0"_s);
    QTRY_COMPARE(m_tree->scope(), Scope());
    QVERIFY(!heading->text().contains(u"<a"_s)); // there is nowhere to go back to

    for (const Scope &before : {nameSpace, service, Scope(), Scope()}) {
        m_browser->travel(-1);
        QCOMPARE(m_tree->scope(), before);
    }
    m_browser->travel(1);
    QCOMPARE(m_tree->scope(), service);
    for (const Scope &wider : {nameSpace, Scope(), Scope()}) {
        QTest::keyClick(m_table, Qt::Key_Escape);
        QCOMPARE(m_tree->scope(), wider);
    }
    m_browser->travel(1); // another way was taken meanwhile
    QCOMPARE(m_tree->scope(), Scope());
}

void TestBrowser::copiesRowsAsTheyAreShown()
{
    show(makeRows(pathsOf(20)));
    QVERIFY(settles());
    m_browser->instances()->columns()->toggle(InstanceModel::Url);
    m_table->header()->moveSection(m_table->header()->visualIndex(InstanceModel::Port), 0);
    const auto *model = m_table->model();
    auto *selection = m_table->selectionModel();
    for (const int row : {5, 2})
        selection->select(model->index(row, 0),
                          QItemSelectionModel::Select | QItemSelectionModel::Rows);
    const QStringList lines = m_browser->instances()->selectedText().split(u'\n');
    QCOMPARE(lines.size(), 3);
    QVERIFY(lines.first().startsWith("Port\tState\tService\t"_L1));
    const QStringList cells = lines.at(1).split(u'\t');
    QCOMPARE(cells.size(), m_table->header()->count() - m_table->header()->hiddenSectionCount());
    QCOMPARE(cells.first(), model->index(2, InstanceModel::Port).data().toString());
    const Instance &copied = *m_browser->instances()->model().row(2).instance;
    QVERIFY(cells.contains(copied.nameSpace + " / "_L1 + copied.service));
    QVERIFY(!lines.at(1).contains(u"://"_s));
}

/// The tree says where a filter finds something, also when rows come and go meanwhile.
void TestBrowser::saysThatItIsFiltering()
{
    show(makeRows(pathsOf(2000)));
    auto *panel = m_browser->findChild<InstancePanel *>();
    const auto says = [panel](QLatin1StringView text) {
        return std::ranges::any_of(panel->findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisibleTo(panel) && label->text().contains(text, Qt::CaseInsensitive);
        });
    };
    m_browser->setFilter(*InstanceFilter::parse(u"/absent/"_s));
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest); // the heading widens
    QVERIFY(says("filtering"_L1));
    QVERIFY(settles() && !says("filtering"_L1));
    m_browser->setFilter(*InstanceFilter::parse(u"/absent|s1/"_s));
    QVERIFY(says("to cancel"_L1)); // instead of the former filter's empty result
    QVERIFY(settles() && !says("filtering"_L1));
}

void TestBrowser::narrowsTheTree()
{
    show(makeRows(pathsOf(12))); // each of 12 services has one instance
    const auto matching = [this](int row) {
        return m_tree->model()->index(row, 0).data(ServiceModel::MatchingRole);
    };
    QVERIFY(!matching(0).isValid());
    m_browser->setFilter(InstanceFilter::parse(u"namespace:n1"_s).value());
    QCOMPARE(matching(0), 4);
    QCOMPARE(matching(1), 4);
    QCOMPARE(m_tree->model()->rowCount(), 2);
    show(makeRows(pathsOf(24)));
    QCOMPARE(matching(0), 8);
    m_browser->setScope({u"n1"_s, {}}); // whatever is chosen
    QCOMPARE(matching(0), 8);
    m_browser->setFilter({});
    m_session->model().filteredRows().setStateFilter(InstanceState::Broken);
    QCOMPARE(matching(0), 0);
    m_session->model().filteredRows().setStateFilter(std::nullopt);
    QVERIFY(!matching(0).isValid());
}

/// Under the pointer no service comes or goes; a button and the pointer's leave show the new ones.
void TestBrowser::showsNewServicesWhenAsked()
{
    const auto names = [this] {
        QStringList names;
        for (int row = 1; row < m_tree->model()->rowCount(); ++row)
            names.append(m_tree->model()->index(row, 0).data().toString());
        return names.join(u' ');
    };
    const auto *button = m_tree->findChild<QPushButton *>();
    show(makeRows({u"m/x/1"_s, u"o/x/1"_s}));
    QEnterEvent enter({}, {}, {});
    QCoreApplication::sendEvent(m_tree->viewport(), &enter);
    show(makeRows({u"a/x/1"_s, u"a/y/1"_s, u"o/x/1"_s}));
    QCOMPARE(names(), u"m o"_s);
    QVERIFY(button->isVisible());
    QCOMPARE(button->text(), u"2 new"_s);
    QTest::keyClick(m_tree->findChild<QPushButton *>(), Qt::Key_Space);
    QCOMPARE(names(), u"a m o"_s); // m will go in a few seconds
    QVERIFY(!button->isVisible());

    show(makeRows({u"a/x/1"_s, u"b/x/1"_s, u"o/x/1"_s}));
    QCOMPARE(names(), u"a m o"_s);
    m_browser->setScope({u"b"_s, u"x"_s}); // what is chosen elsewhere is shown
    QCOMPARE(names(), u"a b m o"_s);
    QCOMPARE(m_tree->currentIndex().data().toString(), u"x"_s);

    show(makeRows({u"a/x/1"_s, u"b/x/1"_s, u"c/x/1"_s, u"o/x/1"_s}));
    QCOMPARE(names(), u"a b m o"_s);
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(m_tree->viewport(), &leave);
    QCOMPARE(names(), u"a b c m o"_s);
}

void TestBrowser::goesFromPaneToPane()
{
    show(makeRows(pathsOf(12)));
    m_browser->activateWindow();
    QTRY_COMPARE(QApplication::activeWindow(), m_browser.get());
    m_session->journal().append({JournalEntry()});
    m_browser->showJournal();
    m_tree->setFocus();
    QList<QWidget *> panes;
    for (int i = 0; i < 3; ++i) { // nothing is chosen: there are no details
        panes.append(QApplication::focusWidget());
        m_browser->changePane(1);
    }
    QCOMPARE(QApplication::focusWidget(), m_tree);
    QCOMPARE(panes[1], m_table);
    QCOMPARE(QSet(panes.begin(), panes.end()).size(), 3);
    m_table->setCurrentIndex(m_table->model()->index(0, 0));
    m_table->setFocus();
    m_browser->changePane(1);
    QVERIFY(!panes.contains(QApplication::focusWidget()));
    m_browser->changePane(-1);
    QCOMPARE(QApplication::focusWidget(), m_table);
}

/// The details take room only for a selection; a new window has the panels as they were.
void TestBrowser::hasPanelsWhereTheUserWants()
{
    const auto place = [this](const QWidget *panel) {
        return panel->mapTo(m_browser.get(), QPoint());
    };
    const auto details = [this] { return m_browser->findChild<DetailsPanel *>(); };
    const auto isBeside = [&] { return place(details()).x() > place(m_browser->instances()).x(); };
    show(makeRows(pathsOf(12)));
    QVERIFY(!details()->isVisible());
    m_table->setCurrentIndex(m_table->model()->index(0, 0));
    QTRY_VERIFY(details()->isVisible() && isBeside());
    m_browser->resize(850, 700);
    QTRY_VERIFY(!isBeside());
    m_browser->resize(1200, 350);
    QTRY_VERIFY(isBeside() && m_table->height() > m_browser->height() / 2);
    child<QAbstractButton>(*m_browser, u"closeDetails"_s)->click();
    QVERIFY(!details()->isVisible() && m_browser->instances()->selectedRows().isEmpty());

    for (const QString &name : {u"services"_s, u"detailsBelow"_s})
        m_browser->panels()->findChild<QAction *>(name)->trigger();
    m_browser.reset();
    m_browser = std::make_unique<Browser>(*m_session, *m_settings, u"127.0.0.1:1"_s);
    m_browser->resize(1200, 700);
    m_browser->show();
    show(makeRows(pathsOf(12)));
    m_browser->instances()->enter();
    QVERIFY(!m_browser->findChild<ServiceTree *>()->isVisible());
    QTRY_VERIFY(place(details()).y() > 0);
    QVERIFY(!isBeside());
    QCOMPARE(place(m_browser->panels()->tabs()).x(), place(m_browser->panels()).x());
    m_browser->showJournal();
    QVERIFY(m_browser->findChild<JournalPanel *>()->isVisible());
}

/// In a narrow window columns are narrower, but what is remembered is how wide the user wants them.
void TestBrowser::fitsItsColumns()
{
    const auto resize = [this](int width) {
        m_browser->resize(width, 700);
        m_browser->show();
        drainEvents();
        const TableView *table = m_browser->instances()->table();
        QList<int> widths;
        for (int column = 0; column < InstanceColumn::count(); ++column)
            widths.append(table->columnWidth(column));
        return widths;
    };
    show(makeRows(pathsOf(12)));
    const QList<int> wide = resize(1500);
    QVERIFY(resize(700).at(InstanceModel::Url) > Measures::characters(10)); // it is to be read
    QCOMPARE(m_table->horizontalScrollBar()->maximum(), 0);
    QVERIFY(m_table->isColumnHidden(InstanceModel::Store));                // it is wanted least
    QCOMPARE(m_browser->instances()->shown().columns.size(), wide.size()); // for a file
    const QList<int> narrow = resize(1250);
    QCOMPARE(narrow.count(0), wide.count(0)); // only the empty ones
    QCOMPARE(m_table->horizontalScrollBar()->maximum(), 0);
    m_browser.reset();
    m_browser = std::make_unique<Browser>(*m_session, *m_settings, u"127.0.0.1:1"_s);
    show(makeRows(pathsOf(12)));
    QCOMPARE(resize(1500), wide);

    resize(800);
    for (const int percent : {200, 100}) { // hidden columns follow the zoom, too
        m_settings->zoom.set(percent);
        applyAppearance(*m_settings);
    }
    const QList<int> again = resize(1500);
    for (int column = 0; column < InstanceModel::Store; ++column)
        QVERIFY(std::abs(again[column] - wide[column]) <= 2); // rounded
}

/// What was saved at another zoom is as wide as it was then, in characters.
void TestBrowser::widthsFollowTheZoom()
{
    show(makeRows(pathsOf(2)));
    m_browser->resize(1500, 700);
    m_table->header()->resizeSection(InstanceModel::Host, 150);
    m_browser.reset();
    m_settings->zoom.set(200);
    applyAppearance(*m_settings);
    m_browser = std::make_unique<Browser>(*m_session, *m_settings, u"127.0.0.1:1"_s);
    show(makeRows(pathsOf(2)));
    m_browser->resize(3000, 700);
    m_browser->show();
    drainEvents();
    const int width = m_browser->instances()->table()->columnWidth(InstanceModel::Host);
    m_settings->zoom.set(100);
    applyAppearance(*m_settings);
    QVERIFY2(std::abs(width - 300) < 15, qPrintable(QString::number(width)));
}

/// Its parts are links, each a stop for the keyboard. Qt's own way back ends at the first of them.
void TestBrowser::leavesItsHeading()
{
    show(makeRows({u"a/b/x/1"_s}));
    QVERIFY(settles());
    m_browser->setScope({u"a/b"_s, u"x"_s});
    const auto *heading = m_browser->findChild<QLabel *>(u"heading"_s);
    QTRY_VERIFY(heading->focusPolicy() != Qt::NoFocus);
    m_browser->activateWindow();
    m_tree->setFocus();
    for (const Qt::Key key : {Qt::Key_Tab, Qt::Key_Backtab}) {
        QList<const QWidget *> stops;
        for (int i = 0; i < 4; ++i) {
            QTest::keyClick(QApplication::focusWidget(), key);
            stops.append(QApplication::focusWidget());
        }
        QCOMPARE(stops.count(heading), 2); // the two namespaces
        QVERIFY(stops.last() != heading);
        m_table->setFocus();
    }
}

void TestBrowser::updatesAnOutageInItsHeading()
{
    RowsUpdate update = updateOf({}, makeRows({u"a/x/1"_s}));
    update.services.first().counts.downServices = 1;
    update.services.first().downSince = QDateTime::currentDateTimeUtc();
    m_session->model().apply(std::make_shared<const RowsUpdate>(update));
    m_browser->setScope({u"a"_s, u"x"_s});
    QVERIFY(settles());
    const auto *heading = m_browser->findChild<QLabel *>(u"heading"_s);
    QTRY_VERIFY(heading->text().contains(u"Down for"));
    QVERIFY(eventually([this, heading, before = heading->text()] {
        Q_EMIT m_session->ticked();
        return heading->text() != before;
    }));
}

/// A column that is switched on is seen; another one goes for it. Copies have all of them.
void TestBrowser::hasRoomForWhatIsAskedFor()
{
    show(makeRows(pathsOf(2)));
    QVERIFY(settles());
    auto *columns = m_browser->instances()->columns();
    const int store = InstanceModel::Store, upFor = InstanceModel::UpFor;
    // The width at which the column no longer fits depends on the system's fonts.
    for (int width = 900; width > 500 && columns->hasRoom(store); width -= 10) {
        m_browser->resize(width, 700);
        drainEvents();
    }
    QTRY_VERIFY(!columns->hasRoom(store) && m_table->isColumnHidden(store));
    QVERIFY(m_table->header()->toolTip().contains(u"API"_s));
    columns->toggle(store);
    QVERIFY(!m_table->isColumnHidden(store) && m_table->isColumnHidden(upFor));
    QCOMPARE(m_table->horizontalScrollBar()->maximum(), 0);
    m_table->selectAll();
    const QString line = m_browser->instances()->selectedText().section(u'\n', 0, 0);
    QCOMPARE(line.count(u'\t') + 1, std::ssize(m_table->visibleColumns()));
}

void TestBrowser::fitsTheTablesBelow()
{
    m_browser->resize(800, 700);
    m_browser->showNodes();
    auto *stack = m_browser->findChild<HeldPanel *>()->findChild<QStackedLayout *>();
    stack->setCurrentIndex(1); // as if something were held
    for (const QWidget *panel : std::initializer_list<QWidget *>{
             m_browser->findChild<NodesPanel *>(), m_browser->findChild<HeldPanel *>()}) {
        auto *tabs = m_browser->findChild<QTabWidget *>();
        if (tabs->indexOf(panel) >= 0)
            m_browser->setPage(Browser::Page::Services);
        tabs->setCurrentIndex(tabs->indexOf(panel));
        const auto *table = panel->findChild<TableView *>();
        m_browser->panels()->setTabsOpen(true);
        for (const int width : {800, 900, 1024, 1200}) {
            m_browser->resize(width, 700);
            QTRY_VERIFY(table->isVisible() && table->width() > Measures::characters(40));
            QTRY_COMPARE(table->horizontalScrollBar()->maximum(), 0);
        }
    }
}

/// What was so once and is not known now has no colours.
void TestBrowser::isPaleInSilence()
{
    Rows rows = makeRows({u"a/x/1"_s, u"a/y/2"_s});
    for (Row &row : rows)
        row.state = InstanceState::Broken;
    show(rows);
    QVERIFY(settles());
    auto *chips = m_browser->findChild<StateChips *>();
    const auto isColored = [this](QWidget *widget) {
        const QImage image = widget->grab().toImage();
        const auto sign = widget == m_tree ? InstanceState::Late : InstanceState::Broken;
        const QRgb ink = Theme::color(sign, widget->palette()).rgb();
        for (int y = 0; y < image.height(); ++y) {
            for (int x = 0; x < image.width(); ++x) {
                if (image.pixel(x, y) == ink)
                    return true;
            }
        }
        return false;
    };
    for (QWidget *widget : std::initializer_list<QWidget *>{m_table, m_tree, chips}) {
        QTRY_VERIFY(isColored(widget));
        Q_EMIT m_session->silenceChanged(true);
        QTRY_VERIFY(!isColored(widget));
        Q_EMIT m_session->silenceChanged(false);
    }
}

/// The table beside the button keeps its width.
void TestBrowser::elidesItsHeading()
{
    const QString name =
        u"with-a-service-whose-name-is-too-long-for-the-narrowest-window-even-if-not-bold"_s;
    show(makeRows({u"a-long-namespace/%1/1"_s.arg(name)}));
    m_browser->resize(2600, 700);
    m_browser->setScope({u"a-long-namespace"_s, name});
    const auto *heading = m_browser->findChild<QLabel *>(u"heading"_s);
    QTRY_VERIFY(heading->text().contains(u"1 instance"_s));
    QTRY_COMPARE(heading->toolTip(), QString());
    m_browser->panels()->findChild<QAction *>(u"tabs"_s)->trigger(); // the journal needs more width
    drainEvents();
    for (const int width : {650, 550, 450}) {
        m_browser->resize(width, 700);
        drainEvents();
        QVERIFY(heading->sizeHint().width() <= heading->width());
        QVERIFY(heading->text().contains(u"with-a-")); // the counts go first
    }
    QVERIFY(heading->toolTip().contains(name));
    QVERIFY(heading->toolTip().contains(u"1 instance"_s));
}

void TestBrowser::hasButtonsForWhatIsHeld()
{
    Rows rows = makeRows({u"a/x/1"_s, u"a/x/2"_s, u"a/x/3"_s});
    rows[1].ours = rows[2].ours = true;
    rows[2].state = InstanceState::Paused;
    show(rows);
    QVERIFY(settles());
    const auto *details = m_browser->findChild<DetailsPanel *>();
    const auto choose = [this](int row) {
        m_table->setCurrentIndex(m_table->model()->index(row, 0));
    };
    choose(1);
    QVERIFY(button(*details, u"Pause heartbeat"_s)->isVisible());
    choose(2);
    QVERIFY(button(*details, u"Resume heartbeat"_s)->isVisible());
    choose(0);
    QVERIFY(!child<QPushButton>(*details, u"heartbeatButton"_s)->isVisible());
}

void TestBrowser::explainsItsWords()
{
    show(makeRows({u"a/x/1"_s}));
    QVERIFY(settles());
    m_table->setCurrentIndex(m_table->model()->index(0, 0));
    child<QAbstractButton>(*m_browser, u"more"_s)->click();
    const auto *facts = m_browser->findChild<DetailsPanel *>()->findChild<FactsView *>();
    const auto tipOf = [facts](const QString &text) {
        return facts->document()->find(text).charFormat().toolTip();
    };
    QVERIFY(tipOf(u"Heartbeats"_s).contains(u"TTL renewals"_s));
    QVERIFY(std::ranges::any_of(m_browser->findChildren<QLabel *>(), [](const QLabel *label) {
        return label->text() == "TTL"_L1 && label->toolTip().contains(u"Time to live"_s);
    }));
    QCOMPARE(tipOf(u"external client"_s), QString());
}

void TestBrowser::restoresALayoutWithoutTheRegistryColumn()
{
    using enum InstanceColumn::Column;
    constexpr int formerCount = Store + 1; // the fixed columns of the releases that saved this
    QStandardItemModel former(0, formerCount + 1);
    QTreeView saved;
    saved.setModel(&former);
    saved.header()->moveSection(formerCount, UpFor);
    saved.setColumnWidth(formerCount, 133);
    ViewSettings view = m_settings->view(u"former"_s);
    view.instanceFields.set({u"zone"_s});
    view.hasDefaultFields.set(false);
    view.hiddenColumns.set(HiddenColumns().effective());
    view.instanceColumns.set(saved.header()->saveState());
    m_browser.reset();
    m_browser = std::make_unique<Browser>(*m_session, *m_settings, u"former"_s);
    m_browser->resize(1500, 700);
    m_browser->show();
    show(rowsWithFields({u"a/x/1"_s, u"b/x/1"_s}));
    const TableView *table = m_browser->instances()->table();
    QTRY_VERIFY(!table->isColumnHidden(InstanceColumn::count()));
    QCOMPARE_LT(table->header()->visualIndex(InstanceColumn::count()),
                table->header()->visualIndex(UpFor));
    QCOMPARE(table->columnWidth(InstanceColumn::count()), 133);
}

void TestBrowser::copiesNodes()
{
    m_browser->resize(800, 700);
    m_browser->showNodes();
    auto *table = m_browser->findChild<NodesPanel *>()->findChild<TableView *>();
    table->selectAll();
    m_browser->activateWindow();
    table->setFocus();
    QTRY_VERIFY(table->hasFocus());
    QCOMPARE(table->contextMenuPolicy(), Qt::ActionsContextMenu);
    table->actions().first()->trigger();
    QCOMPARE(QGuiApplication::clipboard()->text(), u"http://127.0.0.1:1"_s);
    QTest::keyClick(table, Qt::Key_C, Qt::ControlModifier);
    const QStringList cells = QGuiApplication::clipboard()->text().split(u'\t');
    QCOMPARE(cells.size(), std::ssize(table->visibleColumns()));
    QCOMPARE(cells.first(), u"http://127.0.0.1:1"_s);
}

QTEST_MAIN(TestBrowser)

} // namespace BrowserTests

#include "tst_browser.moc"
