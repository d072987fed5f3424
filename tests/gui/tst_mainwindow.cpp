// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "files.h"
#include "gui/window/mainwindow.h"

#include "await.h"
#include "cli.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "fill.h"
#include "gui/app/leaveandexit.h"
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/filterfield.h"
#include "gui/browser/heldpanel.h"
#include "gui/browser/instancecolumns.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/joindialog.h"
#include "gui/browser/leavedialog.h"
#include "gui/browser/nodespanel.h"
#include "gui/browser/otherstorenotice.h"
#include "gui/browser/servicetree.h"
#include "gui/browser/statechips.h"
#include "gui/connections/startpage.h"
#include "gui/document/detailspanel.h"
#include "gui/document/documentview.h"
#include "gui/document/inspectdialog.h"
#include "gui/journal/journalpanel.h"
#include "gui/overview/banner.h"
#include "gui/page/closedialog.h"
#include "gui/page/sessionpage.h"
#include "gui/scenario/scenariodialog.h"
#include "gui/settings/settingsdialog.h"
#include "gui/style/theme.h"
#include "gui/widgets/chip.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/tableview.h"
#include "gui/window/clustertabbar.h"
#include "gui/window/pagetabs.h"
#include "gui/window/statusline.h"
#include "layout/nativelayout.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QAccessible>
#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QFileDialog>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>
#include <QToolBar>
#include <QTreeWidget>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace MainWindowTests {

namespace {

QPushButton *buttonIn(const QWidget *widget, const QString &text)
{
    const auto buttons = widget->findChildren<QPushButton *>();
    for (QPushButton *button : buttons) {
        if (button->text().remove(u'&').startsWith(text))
            return button;
    }
    return nullptr;
}

qsizetype retryButtonsIn(const QWidget &window)
{
    return std::ranges::count_if(window.findChildren<QPushButton *>(), [](const QPushButton *each) {
        return each->isVisible() && withoutMnemonic(each->text()).startsWith(u"Retry");
    });
}

} // namespace

class TestMainWindow : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void cleanupTestCase();

    void saysThatNobodyAnswers();
    void livesALife_data() { stores(); }
    void livesALife();
    void followsTheUserOnly();
    void keepsItsPlace();
    void filtersAndCounts();
    void showsWhatIsOurs();
    void copiesAs();
    void copiesWhatIsTooLongToEdit();
    void exportsTheTable();
    void goesStaleAndRecovers_data();
    void goesStaleAndRecovers();
    void pausesWithABacklog();
    void comesBackAsItWas();
    void followsTheJournal();
    void asksBeforeClosing();
    void remembersWithoutPasswords();
    void asksBeforeItTakesAKey_data();
    void asksBeforeItTakesAKey();
    void disconnectsWithoutAsking();
    void cancelsConnecting();
    void choosesOnce();
    void hasRoomForLongNames();
    void namesEveryControl();
    void takesNoKeysFromTextFields();
    void findsAnything();
    void enablesWhatThereIsToActOn();
    void namesANodeOfAnotherCluster();
    void saysWhereElseSomethingIs_data() { onlyV2(); }
    void saysWhereElseSomethingIs();
    void saysWhatTheOtherStoreHas_data() { stores(); }
    void saysWhatTheOtherStoreHas();
    void tellsAnAlarm();
    void tellsOfTwoOwners();
    void endsWhateverIsHeld_data();
    void endsWhateverIsHeld();

private:
    static void stores()
    {
        QTest::addColumn<QString>("api");
        QTest::newRow("v2") << u"v2"_s;
        QTest::newRow("v3") << u"v3"_s;
    }
    template <typename Widget>
    Widget *the(const QString &name = {}) const
    {
        auto *found = m_window->tabs()->currentTab()->findChild<Widget *>(name);
        if (const SessionPage *page = m_window->tabs()->currentPage(); page && !found)
            found = page->tools()->findChild<Widget *>(name);
        return found ? found : m_window->findChild<Widget *>(name);
    }
    TableView *table() const { return the<InstancePanel>()->table(); }
    QAction *action(const char *name) const
    {
        return m_window->findChild<QAction *>(QString::fromLatin1(name));
    }
    /// Connects, and counts from then on the resets of every model that is shown.
    void connectTo(const QString &connection);
    QString textAt(int row, int column) const
    {
        return table()->model()->index(row, column).data().toString();
    }
    /// Until the table has so many rows.
    bool shows(const QString &key) const
    {
        return std::ranges::any_of(m_window->session()->rows(),
                                   [&](const Row &row) { return row.instance->key() == key; });
    }
    bool waitForRows(int rows)
    {
        return eventually([=, this] { return table()->model()->rowCount() == rows; });
    }
    void choose(const QString &nameSpace, const QString &service)
    {
        the<ServiceTree>()->setScope({nameSpace, service});
    }
    void focusTable();
    void join(const QString &nameSpace, const QString &name, int port, const QString &ttl);

    EtcdCluster m_cluster;
    QTemporaryDir m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<MainWindow> m_window;
    int m_resets = 0;
};

void TestMainWindow::initTestCase()
{
    Theme::apply(*qApp, Theme::Scheme::Light);
    QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
}

void TestMainWindow::init()
{
    ApiTest::init();
    const QString file = m_folder.filePath(u"settings.ini"_s);
    m_settings.reset();
    QFile::remove(file);
    m_settings = std::make_unique<Settings>(file);
    startWithInstances(*m_settings);
    m_settings->journalFolder.set(m_folder.filePath(u"journal"_s));
    m_window = std::make_unique<MainWindow>(*m_settings);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    m_resets = 0;
}

void TestMainWindow::cleanup()
{
    m_window.reset();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
}

void TestMainWindow::cleanupTestCase()
{
    QVERIFY(m_folder.remove());
}

void TestMainWindow::connectTo(const QString &connection)
{
    QSignalSpy connected(m_window.get(), &MainWindow::connected);
    Q_EMIT the<StartPage>()->connectRequested(connection);
    QVERIFY(connected.wait(hangLimit));
    const auto views = m_window->findChildren<QTreeView *>();
    for (const QTreeView *view : views) {
        if (view->model() && view->isVisible())
            connect(view->model(), &QAbstractItemModel::modelReset, this, [this] { ++m_resets; });
    }
}

void TestMainWindow::focusTable()
{
    m_window->activateWindow();
    QTRY_COMPARE(QApplication::activeWindow(), m_window.get());
    table()->setFocus();
}

void TestMainWindow::join(const QString &nameSpace, const QString &name, int port,
                          const QString &ttl)
{
    action("joinAction")->trigger();
    auto *dialog = the<JoinDialog>();
    QVERIFY(dialog);
    const QPointer<JoinDialog> open = dialog;
    const auto type = [&](const QString &field, const QString &text) {
        auto *edit = dialog->findChild<QLineEdit *>(field);
        QVERIFY2(edit, qPrintable(field));
        edit->clear();
        QTest::keyClicks(edit, text);
    };
    type(u"name"_s, name);
    type(u"nameSpace"_s, nameSpace);
    type(u"hostname"_s, u"10.9.8.7"_s);
    type(u"port"_s, QString::number(port));
    type(u"ttl"_s, ttl);
    QPushButton *button = buttonIn(dialog, u"Join"_s);
    QVERIFY(button && button->isEnabled());
    QTest::mouseClick(button, Qt::LeftButton);
    QVERIFY2(eventually([&] { return !open || !open->isVisible(); }),
             qPrintable(open ? textIn(open) : QString()));
}

void TestMainWindow::saysThatNobodyAnswers()
{
    QSignalSpy failed(m_window.get(), &MainWindow::connectingFailed);
    Q_EMIT the<StartPage>()->connectRequested(u"http://127.0.0.1:1"_s);
    QVERIFY(failed.wait(hangLimit));
    QVERIFY(!m_window->session());
    QVERIFY2(textIn(the<StartPage>()).contains(u"127.0.0.1:1"_s),
             qPrintable(textIn(the<StartPage>())));

    QVERIFY(!QFileInfo::exists(m_folder.filePath(u"journal"_s))); // nothing was seen

    // and again
    auto *retry = the<StartPage>()->findChild<QPushButton *>(u"connectButton"_s);
    QVERIFY(retry && retry->isVisible() && retry->isEnabled());
    QCOMPARE(textIn(m_window.get()).count(failed.constFirst().at(0).toString()), 1);
}

void TestMainWindow::livesALife()
{
    QFETCH(QString, api);
    connectTo(m_cluster.connectionString(u"/life?api="_s + api));
    QVERIFY(buttonIn(the<InstancePanel>(), u"Join"_s)->isVisible());
    join(u"life/eu"_s, u"web"_s, 8080, u"4"_s);
    join(u"life/eu"_s, u"web"_s, 8081, u"4"_s);

    // In the tree, and in the table
    QVERIFY(waitForRows(2));
    choose(u"life/eu"_s, u"web"_s);
    QCOMPARE(the<ServiceTree>()->currentIndex().data().toString(), u"web"_s);
    QCOMPARE(table()->model()->rowCount(), 2);
    QTRY_COMPARE(the<HeldPanel>()->findChild<TableView *>()->model()->rowCount(), 2);

    // Listings of v3 don't tell the time that is left, so it is asked for
    QTRY_VERIFY(textAt(0, InstanceModel::LivesOn).endsWith(u" s"_s));
    QTRY_VERIFY(textAt(0, InstanceModel::LastBeat).endsWith(u" s"_s));

    // Its heartbeat keeps it for longer than its TTL
    QVERIFY(waitForTtl(m_cluster, api == "v2"_L1 ? Api::V2 : Api::V3, 4s));
    QCOMPARE(table()->model()->rowCount(), 2);

    // Inspect it
    focusTable();
    table()->setCurrentIndex(table()->model()->index(0, 0));
    const QString first = the<InstancePanel>()->selectedRows().first().instance->key();
    QTest::keyClick(table(), Qt::Key_Return);
    const QPointer<InspectDialog> inspector = the<InspectDialog>();
    QVERIFY(inspector);
    QCOMPARE(inspector->details()->row()->instance->id().key, first);
    QVERIFY(inspector->findChild<QPlainTextEdit *>()->toPlainText().contains(u"\"port\": 8080"_s));

    // Pause its beat, and see it expire
    the<Browser>()->showJournal();
    the<QTabWidget>()->setCurrentIndex(1);
    auto *held = the<HeldPanel>();
    auto *heldTable = held->findChild<TableView *>();
    drainEvents(); // the panel unfolds
    heldTable->setCurrentIndex(heldTable->model()->index(0, 0));
    heldTable->actions().constFirst()->trigger();
    QTRY_COMPARE(heldTable->model()->index(0, 0).data().toString(), u"Paused, expired"_s);
    QTRY_COMPARE(the<InstancePanel>()->model().expiredCount(), 1);
    QTRY_VERIFY(textIn(inspector).contains(u"Expired."_s, Qt::CaseInsensitive));
    QCOMPARE(the<InstancePanel>()->selectedRows().constFirst().instance->key(), first);
    QCOMPARE(heldTable->model()->rowCount(), 2);

    // It comes back with its beat
    QVERIFY(buttonIn(the<DetailsPanel>(), u"Resume heartbeat"_s)->isVisible());
    action("beatAction")->trigger();
    QTRY_COMPARE(m_window->session()->rows().size(), 2);
    QVERIFY(waitForRows(2));

    // Leave
    delete inspector;
    focusTable();
    table()->selectAll();
    QTest::keyClick(table(), Qt::Key_Delete);
    auto *leaving = the<LeaveDialog>();
    QVERIFY(leaving);
    QTest::mouseClick(buttonIn(leaving, u"Leave"_s), Qt::LeftButton);
    QVERIFY(waitForRows(0));
    QTRY_COMPARE(heldTable->model()->rowCount(), 0);
    QCOMPARE(m_resets, 0);
}

/// What the tree shows as chosen is what the user chose, even if it goes and comes back.
void TestMainWindow::followsTheUserOnly()
{
    for (const QString &key : {u"services/a/one/1"_s, u"services/a/two/2"_s})
        QVERIFY(m_cluster.put(Api::V3, key, "{}"));
    connectTo(m_cluster.connectionString(u"/a?api=v3"_s));
    auto *tree = the<ServiceTree>();
    tree->setFocus(); // chooses nothing by itself
    QVERIFY(!tree->scope().nameSpace);
    QCOMPARE(table()->model()->rowCount(), 2);

    const QModelIndex one = tree->model()->index(0, 0, tree->model()->index(1, 0));
    tree->expand(one.parent());
    QTest::mouseClick(tree->viewport(), Qt::LeftButton, {}, tree->visualRect(one).center());
    QCOMPARE(tree->scope(), (Scope{u"a"_s, u"one"_s, m_window->session()->registries().own()}));
    QCOMPARE(table()->model()->rowCount(), 1);

    QVERIFY(m_cluster.remove(Api::V3, u"services/a/one/1"_s));
    QVERIFY(waitForRows(0));
    QCOMPARE(tree->scope(), (Scope{u"a"_s, u"one"_s, m_window->session()->registries().own()}));
    QVERIFY(textIn(the<InstancePanel>()).contains(u"No instance of a / one"_s));
    m_window->session()->health().answer({tree->scope().serviceId()});
    QTRY_VERIFY(!tree->selectionModel()->hasSelection());

    QVERIFY(m_cluster.put(Api::V3, u"services/a/one/1"_s, "{}"));
    QVERIFY(waitForRows(1));
    QCOMPARE(tree->currentIndex().data().toString(), u"one"_s);
    QVERIFY(tree->selectionModel()->hasSelection());
    QCOMPARE(m_resets, 0);
}

void TestMainWindow::keepsItsPlace()
{
    const QString connection = m_cluster.connectionString(u"/load?api=v3"_s);
    QVERIFY(fill(ConnectionString::parse(connection).value(), Api::V3, 400));
    connectTo(connection);
    QVERIFY(waitForRows(400));
    auto *tree = the<ServiceTree>();
    tree->collapse(tree->model()->index(1, 0));
    table()->sortByColumn(3, Qt::AscendingOrder); // by port
    table()->setCurrentIndex(table()->model()->index(200, 0));
    table()->scrollTo(table()->model()->index(210, 0), QAbstractItemView::PositionAtTop);
    const auto keyAt = [](const QModelIndex &index) {
        return index.data(InstanceModel::KeyRole).toString();
    };
    const QString selected = keyAt(table()->currentIndex());
    const QString top = keyAt(table()->indexAt({0, 0}));
    QVERIFY(!top.isEmpty());

    for (int round = 0; round < 5; ++round) {
        // Others come and go above and below
        const Service service{
            .name = u"new"_s, .nameSpace = u"load"_s, .hostname = u"h"_s, .port = round + 1};
        const Layout::Record record = nativeLayout().encode(service).value();
        const QString gone = keyAt(table()->model()->index(round, 0));
        QVERIFY(m_cluster.put(Api::V3, record.key, record.value));
        QVERIFY(m_cluster.remove(Api::V3, gone));
        QTRY_VERIFY(shows(record.key) && !shows(gone));
        QCOMPARE(keyAt(table()->currentIndex()), selected);
        QCOMPARE(the<InstancePanel>()->selectedRows().size(), 1);
        QCOMPARE(keyAt(table()->indexAt({0, 0})), top);
        QVERIFY(!tree->isExpanded(tree->model()->index(1, 0)));
    }
    QCOMPARE(m_resets, 0);
}

void TestMainWindow::filtersAndCounts()
{
    const QString connection = m_cluster.connectionString(u"/load?api=v3"_s);
    QVERIFY(fill(ConnectionString::parse(connection).value(), Api::V3, 120));
    connectTo(connection);
    auto *filter = m_window->findChild<FilterField *>();
    const auto *document = the<DetailsPanel>()->findChild<DocumentView *>();
    QTRY_VERIFY(table()->model()->rowCount() > 100);
    table()->setCurrentIndex(table()->model()->index(0, 0));
    QVERIFY(document->isVisible());
    QTest::keyClick(m_window.get(), Qt::Key_Slash);
    QVERIFY(filter->hasFocus());
    QTest::keyClicks(filter, u"nothing like this"_s);
    QVERIFY(waitForRows(0));
    QVERIFY(!document->isVisible());
    auto *clear = buttonIn(the<InstancePanel>(), u"Clear the filter"_s);
    QVERIFY(clear->isVisible());
    QTest::mouseClick(clear, Qt::LeftButton);
    QVERIFY(filter->text().isEmpty());
    QTRY_VERIFY(table()->model()->rowCount() > 100);
    QVERIFY(document->isVisible()); // as it is chosen again
    QTest::keyClicks(filter, u"/(/"_s);
    QTRY_VERIFY(filter->property("invalid").toBool());
    QVERIFY(table()->model()->rowCount() > 100);
    QCOMPARE(m_resets, 0);
}

/// What was joined is chosen, the filter and the menu know it as ours, and a chip filters where the
/// user is.
void TestMainWindow::showsWhatIsOurs()
{
    QVERIFY(m_cluster.put(Api::V3, u"services/ours/web/x"_s, R"({"hostname":"h","port":1})"));
    QVERIFY(m_cluster.put(Api::V3, u"services/ours/api/x"_s, "not JSON"));
    connectTo(m_cluster.connectionString(u"/ours?api=v3"_s));
    QVERIFY(waitForRows(2));
    choose(u"ours"_s, u"web"_s);
    join(u"ours"_s, u"mine"_s, 8080, u"60"_s);
    // The instance of web stays selected until the new one is seen.
    QTRY_COMPARE(the<ServiceTree>()->scope(),
                 (Scope{u"ours"_s, u"mine"_s, m_window->session()->registries().own()}));
    QTRY_COMPARE(the<InstancePanel>()->selectedRows().size(), 1);
    const Row mine = the<InstancePanel>()->selectedRows().first();
    QCOMPARE(mine.instance->service, u"mine"_s);

    QTRY_VERIFY(action("beatAction")->isEnabled());
    action("beatAction")->trigger();
    QTRY_COMPARE(action("beatAction")->text(), u"Resume heart&beat"_s);
    action("beatAction")->trigger();
    QTRY_COMPARE(action("beatAction")->text(), u"Pause heart&beat"_s);
    for (const QString &text : {u"Pause heartbeat"_s, u"Resume heartbeat"_s}) {
        const QString before = action("beatAction")->text();
        QTRY_VERIFY(buttonIn(the<DetailsPanel>(), text));
        QTest::mouseClick(buttonIn(the<DetailsPanel>(), text), Qt::LeftButton);
        QTRY_VERIFY(action("beatAction")->text() != before);
    }

    choose(u"ours"_s, u"web"_s);
    auto *filter = m_window->findChild<FilterField *>();
    action("showHeldAction")->trigger();
    QCOMPARE(the<ServiceTree>()->scope(), Scope());
    QVERIFY(waitForRows(1));
    QCOMPARE(filter->text(), u"held:yes"_s);
    focusTable();
    table()->selectAll();
    QTest::keyClick(table(), Qt::Key_C, Qt::ControlModifier);
    QVERIFY(QGuiApplication::clipboard()->text().contains(u'\t'));
    filter->setText(u"/nobody"_s);
    QVERIFY(waitForRows(0));
    filter->setText(u"/nobody[/"_s);
    const auto isExplained = [this](const QString &title) {
        const auto labels = the<InstancePanel>()->findChildren<QLabel *>();
        return std::ranges::any_of(labels, [&title](const QLabel *label) {
            return label->isVisible() && label->text() == title;
        });
    };
    QTRY_VERIFY(isExplained(u"Invalid filter"_s));
    filter->setText(u"/(.*)*[#~]/"_s);
    QTRY_VERIFY(isExplained(u"Filter stopped"_s));
    filter->clear();
    QVERIFY(waitForRows(3));

    const auto chips = the<StateChips>()->findChildren<Chip *>();
    Chip *broken =
        *std::ranges::find(chips, StateFilter::value_type(InstanceState::Broken), &Chip::state);
    QTest::mouseClick(broken, Qt::LeftButton);
    QCOMPARE(table()->model()->rowCount(),
             2); // those of others have keys that clients don't look for
    choose(u"ours"_s, u"mine"_s);
    QCOMPARE(table()->model()->rowCount(), 0);
    QCOMPARE(the<ServiceTree>()->scope(),
             (Scope{u"ours"_s, u"mine"_s, m_window->session()->registries().own()}));
    QVERIFY(broken->accessibleName().startsWith(u"0 "_s));
    QTest::mouseClick(broken, Qt::LeftButton); // releases it
    QCOMPARE(table()->model()->rowCount(), 1);

    focusTable();
    the<ServiceTree>()->setFocus();
    QTest::keyClick(the<ServiceTree>(), Qt::Key_Delete);
    QVERIFY(the<LeaveDialog>());
    the<LeaveDialog>()->reject();
    QCOMPARE(m_resets, 0);
}

void TestMainWindow::copiesAs()
{
    QVERIFY(m_cluster.put(Api::V3, u"services/copy/web/x"_s, R"({"name":"web"})"));
    connectTo(m_cluster.connectionString(u"/copy?api=v3"_s));
    QVERIFY(waitForRows(1));
    auto *menu = m_window->findChild<QMenu *>(u"copyAsMenu"_s);
    QVERIFY(!menu->menuAction()->isEnabled());
    table()->setCurrentIndex(table()->model()->index(0, 0));
    QVERIFY(menu->menuAction()->isEnabled());
    QStringList copied;
    for (QAction *format : menu->actions()) {
        format->trigger();
        copied += QGuiApplication::clipboard()->text();
    }
    QCOMPARE(copied.size(), 5);
    QVERIFY(copied[2].contains("etcdctl"_L1) && copied[2].contains("'services/copy/web/x'"_L1));
    copied.removeDuplicates();
    QCOMPARE(copied.size(), 5);
}

/// Like every other document: with nothing in it that a terminal would obey or hide.
void TestMainWindow::copiesWhatIsTooLongToEdit()
{
    const QString text = u"\u202e"_s + QString(100'000, u'x');
    const QByteArray document = R"({"name":"web","text":")" + text.toUtf8() + R"("})";
    QVERIFY(m_cluster.put(Api::V3, u"services/long/web/x"_s, document));
    connectTo(m_cluster.connectionString(u"/long?api=v3"_s));
    QVERIFY(waitForRows(1));
    table()->setCurrentIndex(table()->model()->index(0, 0));
    action("joinLikeAction")->trigger();
    const auto notices = m_window->findChildren<NoticeBar *>();
    const auto notice = std::ranges::find_if(notices, [](const NoticeBar *each) {
        return each->isVisible() && each->findChild<QLabel *>()->text().contains(u"too long");
    });
    QVERIFY(notice != notices.end());
    QTest::mouseClick(buttonIn(*notice, u"Copy document"_s), Qt::LeftButton);
    const QString copied = QGuiApplication::clipboard()->text();
    QVERIFY(copied.contains(u"xxx"_s) && copied.contains(u"\\u202e"_s));
    QVERIFY(!copied.contains(u'\u202e'));
}

/// What the filter leaves of the table goes to the file; a file that can't be written is told.
void TestMainWindow::exportsTheTable()
{
    for (const QString &name : {u"orders"_s, u"cart"_s})
        QVERIFY(m_cluster.put(Api::V3, u"services/shop/%1/1"_s.arg(name), "{\"port\":80}"));
    connectTo(m_cluster.connectionString(u"/shop?api=v3"_s));
    QVERIFY(waitForRows(2));
    the<FilterField>()->setText(u"orders"_s);
    QVERIFY(waitForRows(1));
    action("exportAction")->trigger();
    auto *dialog = the<QFileDialog>();
    QVERIFY(dialog);
    QCOMPARE(QFileInfo(dialog->selectedFiles().value(0)).fileName(), u"instances.csv"_s);
    const QString path = m_folder.filePath(u"shown.json"_s);
    dialog->selectFile(path);
    static_cast<QDialog *>(dialog)->accept();
    QTRY_VERIFY(child<QLabel>(*the<StatusLine>(), u"statusMessage"_s)
                    ->text()
                    .startsWith(u"Exported 1 instance"_s));
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const auto shown = QJsonDocument::fromJson(file.readAll()).array();
    QCOMPARE(shown.size(), 1);
    QCOMPARE(shown[0][u"service"_s], u"orders"_s);

    InstanceTable degraded = the<InstancePanel>()->shown();
    degraded.rows.append({degraded.rows.constFirst(), InstanceState::Down});
    for (const int rows : {1, 2}) {
        QTRY_VERIFY(!m_window->findChild<QFileDialog *>());
        the<SessionPage>()->commands()->exportTable(degraded, u"degraded"_s);
        dialog = the<QFileDialog>();
        if (rows == 2)
            dialog->findChild<QCheckBox *>()->click();
        const QString chosen = m_folder.filePath(u"rows%1.json"_s.arg(rows));
        dialog->selectFile(chosen);
        static_cast<QDialog *>(dialog)->accept();
        QTRY_COMPARE(QJsonDocument::fromJson(bytesInFile(chosen)).array().size(), rows);
    }

    the<SessionPage>()->commands()->exportTo(m_folder.filePath(u"none/shown.csv"_s), {});
    QTRY_VERIFY(textIn(m_window.get()).contains(u"shown.csv can't be written"_s));
}

void TestMainWindow::goesStaleAndRecovers_data()
{
    QTest::addColumn<bool>("hangs");
    QTest::addColumn<QString>("cause");
    QTest::newRow("gone") << false << u"Can't connect to "_s;
    QTest::newRow("hangs") << true << u"Timed out waiting for "_s;
}

/// What was seen stays in sight, and is not taken for what is.
void TestMainWindow::goesStaleAndRecovers()
{
    QFETCH(bool, hangs);
    QFETCH(QString, cause);
    EtcdCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    QVERIFY(cluster.put(Api::V3, u"services/a/b/1"_s, "{}", 60));
    connectTo(cluster.connectionString(u"?api=v3"_s));
    the<InstancePanel>()->select({m_window->session()->registries().own(), u"services/a/b/1"_s});
    auto *line = the<StatusLine>();
    const auto state = [this] {
        return textIn(the<DetailsPanel>()->findChild<QWidget *>(u"details"_s));
    };
    QTRY_VERIFY(textIn(line).contains(u"Connected,"_s));
    QVERIFY(!state().contains(u"Unknown"_s));
    QTest::mouseMove(table()->viewport());
    the<NoticeBar>(u"trouble"_s)->show(u"An unread notice"_s, {}, {}); // it must hide nothing
    if (hangs)
        cluster.suspend(0);
    else
        QVERIFY(cluster.kill(0));
    QTRY_VERIFY(state().contains(u"Unknown since"_s));
    QVERIFY(!textIn(line).contains(u"Connected,"_s));
    QVERIFY2(textIn(line).contains(u"Last response from"_s), qPrintable(textIn(line)));
    QCOMPARE(table()->model()->rowCount(), 1);
    QCOMPARE(textAt(0, InstanceModel::LivesOn), QString());
    const auto *trouble = the<Banner>()->findChild<NoticeBar *>();
    QTRY_VERIFY(trouble->isVisible());
    QTRY_VERIFY(trouble->mapToGlobal(trouble->rect().bottomLeft()).y()
                < table()->mapToGlobal(QPoint()).y());
    QTest::mouseMove(line);
    QTRY_VERIFY(textIn(line).contains(u"Stale since"_s));
    const QString told = cause + cluster.endpoints().first().authority();
    QTRY_VERIFY2(textIn(trouble).contains(told), qPrintable(textIn(trouble)));
    QTRY_VERIFY2(!textIn(line).contains(u": "_s), qPrintable(textIn(line))); // no second reason
    QCOMPARE(textIn(m_window.get()).count(told), 1);
    QCOMPARE(retryButtonsIn(*m_window), 1);
    if (hangs)
        cluster.resume(0);
    else
        QVERIFY(cluster.restart(0));
    if (QPushButton *retry = buttonIn(trouble, u"Retry now"_s)) // else the node is heard already
        QTest::mouseClick(retry, Qt::LeftButton);
    QTRY_VERIFY(textIn(line).contains(u"Connected,"_s));
    QTRY_VERIFY(!the<Banner>()->isAboutCluster());
    QTRY_VERIFY(!state().contains(u"Unknown"_s));
    QVERIFY(!buttonIn(line, u"Retry"_s)->isVisible());
    QCOMPARE(m_resets, 0);
}

/// Changes wait, are counted, and are shown when the view goes on.
void TestMainWindow::pausesWithABacklog()
{
    connectTo(m_cluster.connectionString(u"/paused?api=v3"_s));
    action("pauseAction")->trigger();
    for (int i = 1; i <= 3; ++i)
        QVERIFY(m_cluster.put(Api::V3, u"services/paused/web/%1"_s.arg(i), "{}"));
    const auto *page = the<SessionPage>();
    QTRY_VERIFY(textIn(page).contains(u"Paused: 3 pending changes."_s));
    QCOMPARE(action("pauseAction")->text(), u"&Resume the view"_s);
    QCOMPARE(table()->model()->rowCount(), 0);
    QTest::mouseClick(buttonIn(page, u"Resume view"_s), Qt::LeftButton);
    QVERIFY(!textIn(page).contains(u"Paused"_s));
    QCOMPARE(action("pauseAction")->text(), u"&Pause the view"_s);
    QVERIFY(waitForRows(3));
    QVERIFY(textIn(the<StatusLine>()).contains(u"Connected,"_s));
    QCOMPARE(m_resets, 0);
}

/// Each connection has its own scope, filter and tab.
void TestMainWindow::comesBackAsItWas()
{
    const QString connection = m_cluster.connectionString(u"/was?api=v3"_s);
    QVERIFY(m_cluster.put(Api::V3, u"services/was/web/1"_s, "{}"));
    connectTo(connection);
    choose(u"was"_s, u"web"_s);
    the<FilterField>()->setText(u"web"_s);
    the<Browser>()->showNodes();
    const QStringList columns{u"zone"_s};
    the<InstancePanel>()->columns()->setFields(columns);
    m_window->close();
    m_window = std::make_unique<MainWindow>(*m_settings);
    m_window->show();
    connectTo(connection);
    QCOMPARE(the<ServiceTree>()->scope(),
             (Scope{u"was"_s, u"web"_s, m_window->session()->registries().own()}));
    QCOMPARE(the<FilterField>()->text(), u"web"_s);
    QVERIFY(the<NodesPanel>()->isVisible());
    QCOMPARE(the<InstancePanel>()->model().fields(), columns);
    connectTo(m_cluster.connectionString(u"/other?api=v3"_s));
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    QCOMPARE(the<ServiceTree>()->scope(), Scope());
    QCOMPARE(the<FilterField>()->text(), QString());
    QVERIFY(!the<NodesPanel>()->isVisible());
}

/// An entry of the journal leads to the instance that it speaks of, and the filter field keeps what
/// is being typed meanwhile.
void TestMainWindow::followsTheJournal()
{
    connectTo(m_cluster.connectionString(u"/told?api=v3"_s));
    m_window->findChild<FilterField *>()->setText(u"we"_s);
    QVERIFY(m_cluster.put(Api::V3, u"services/told/web/1"_s, "{}"));
    QVERIFY(m_cluster.put(Api::V3, u"services/told/web/2"_s, "{}"));
    QVERIFY(m_cluster.put(Api::V3, u"services/told/web/2"_s, R"({"weight":2})"));
    QVERIFY(waitForRows(2));
    auto *journal = the<JournalPanel>();
    auto *entries = journal->findChild<TableView *>();
    const auto latest = [entries] {
        return entries->model()->index(0, JournalModel::Text).data().toString();
    };
    QTRY_VERIFY2(latest().contains(u"weight"_s), qPrintable(latest()));
    QVERIFY(entries->model()->rowCount() >= 4);
    entries->setCurrentIndex(entries->model()->index(0, 0));
    QTRY_COMPARE(the<InstancePanel>()->selectedRows().size(), 1);
    QCOMPARE(the<InstancePanel>()->selectedRows().first().instance->key(),
             u"services/told/web/2"_s);
    QCOMPARE(m_window->findChild<FilterField *>()->text(), u"we"_s);
    QCOMPARE(m_resets, 0);
}

void TestMainWindow::asksBeforeClosing()
{
    connectTo(m_cluster.connectionString(u"/closing?api=v3"_s));
    join(u"closing"_s, u"web"_s, 80, u"60"_s);
    QVERIFY(waitForRows(1));
    const QString key = table()->model()->index(0, 0).data(InstanceModel::KeyRole).toString();

    QVERIFY(!m_window->close());
    auto *dialog = the<CloseDialog>();
    QVERIFY(dialog && dialog->isVisible());
    dialog->reject(); // neither
    QVERIFY(m_window->isVisible());
    QVERIFY(m_cluster.get(Api::V3, key));

    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    QVERIFY(!m_window->close());
    QVERIFY(the<CloseDialog>());
    Q_EMIT the<CloseDialog>()->leaveChosen();
    QTRY_VERIFY(!m_window->isVisible());
    QVERIFY(!m_cluster.get(Api::V3, key));
}

void TestMainWindow::remembersWithoutPasswords()
{
    QString connection = m_cluster.connectionString(u"/?api=v3"_s);
    connectTo(connection.replace(u"://"_s, u"://someone:secret@"_s));
    const QStringList recent = m_settings->recent.value();
    QCOMPARE(recent.size(), 1);
    QVERIFY(recent[0].contains(u"someone"_s));
    QVERIFY(!recent[0].contains(u"secret"_s));
    QVERIFY(m_window->findChild<QLineEdit *>(u"connectionField"_s)->text().isEmpty());
    m_window.reset();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    const QStringList journals = QDir(m_folder.filePath(u"journal"_s)).entryList(QDir::Files);
    QVERIFY(!journals.isEmpty());
    QVERIFY2(!journals.join(u' ').contains(u"someone"_s), qPrintable(journals.join(u' ')));
}

void TestMainWindow::asksBeforeItTakesAKey_data()
{
    QTest::addColumn<QString>("shown");
    QTest::addColumn<QByteArray>("document");
    QTest::addColumn<QString>("said");
    const QByteArray small = R"({"owner":"prod"})";
    const QByteArray large = R"({"owner":")" + QByteArray(2000, 'x') + R"("})";
    QTest::newRow("of a row in sight") << u"/taken?api=v3"_s << small << u"owner removed"_s;
    QTest::newRow("out of sight") << u"/elsewhere?api=v3"_s << small << u"owner removed"_s;
    QTest::newRow("a large one") << u"/elsewhere?api=v3"_s << large << u"a different document. "_s;
    QTest::newRow("v2") << u"/elsewhere?api=v2"_s << small << u"owner removed"_s;
}

/// Joining over a live key of somebody else asks first, and writes nothing meanwhile.
void TestMainWindow::asksBeforeItTakesAKey()
{
    QFETCH(QString, shown);
    QFETCH(QByteArray, document);
    QFETCH(QString, said);
    const Api api = shown.endsWith(u"v2"_s) ? Api::V2 : Api::V3;
    const bool isInSight = shown.contains(u"/taken"_s);
    const Service theirs{.name = u"web"_s,
                         .nameSpace = u"taken"_s,
                         .document = document,
                         .hostname = u"10.9.8.7"_s,
                         .port = 80};
    const Layout::Record record = nativeLayout().encode(theirs).value();
    QVERIFY(m_cluster.put(api, record.key, record.value));
    connectTo(m_cluster.connectionString(shown));
    QVERIFY(waitForRows(isInSight ? 1 : 0));
    action("joinAction")->trigger();
    const QPointer<JoinDialog> dialog = the<JoinDialog>();
    const auto type = [&](const QString &field, const QString &text) {
        dialog->findChild<QLineEdit *>(field)->setText(text);
    };
    type(u"name"_s, u"web"_s);
    type(u"nameSpace"_s, u"taken"_s);
    type(u"hostname"_s, u"10.9.8.7"_s);
    type(u"port"_s, u"80"_s);
    QTest::mouseClick(buttonIn(dialog, u"Join"_s), Qt::LeftButton);
    auto *takeOver = buttonIn(dialog, u"Take over"_s);
    QTRY_VERIFY(takeOver->isVisible());
    QVERIFY2(textIn(dialog).contains(said), qPrintable(textIn(dialog)));
    QCOMPARE(m_cluster.get(api, record.key), record.value);
    QVERIFY(m_window->session()->registry().registrations().isEmpty());

    auto *elsewhere = buttonIn(dialog, u"Join on port 81"_s);
    QVERIFY(elsewhere && elsewhere->isVisible());
    QTest::mouseClick(elsewhere, Qt::LeftButton);
    QTRY_VERIFY(!dialog);
    QCOMPARE(m_cluster.get(api, record.key), record.value);
    QVERIFY(m_cluster.remove(api, record.key));
    QVERIFY(await(m_window->session()->registry().leaveAll())); // or the next row finds its key
}

void TestMainWindow::disconnectsWithoutAsking()
{
    connectTo(m_cluster.connectionString(u"/first?api=v3"_s));
    const QPointer<Session> session = m_window->session();
    action("disconnectAction")->trigger();
    QVERIFY(!m_window->session());
    QVERIFY(the<StartPage>()->isVisible());
    QCOMPARE(m_window->focusWidget(), m_window->findChild<QLineEdit *>(u"connectionField"_s));
    QTRY_VERIFY(!session);
}

void TestMainWindow::cancelsConnecting()
{
    QTcpServer silent;
    QVERIFY(silent.listen(QHostAddress::LocalHost));
    auto *field = m_window->findChild<QLineEdit *>(u"connectionField"_s);
    auto *cancel = m_window->findChild<QPushButton *>(u"cancelButton"_s);
    QSignalSpy failed(m_window.get(), &MainWindow::connectingFailed);
    QSignalSpy connected(m_window.get(), &MainWindow::connected);
    for (const bool byKey : {false, true}) {
        field->setText(u"127.0.0.1:%1"_s.arg(silent.serverPort()));
        QTest::keyClick(field, Qt::Key_Return);
        QVERIFY(cancel->isVisible());
        QCOMPARE(m_window->focusWidget(), cancel);
        if (byKey)
            QTest::keyClick(cancel, Qt::Key_Escape);
        else
            QTest::mouseClick(cancel, Qt::LeftButton);
        QVERIFY(!cancel->isVisible());
        QVERIFY(field->isEnabled());
        QCOMPARE(m_window->focusWidget(), field);
    }
    drainEvents();
    QCOMPARE(m_window->findChildren<InstancePanel *>().size(), 0);
    QCOMPARE(failed.size() + connected.size(), 0);
}

/// What the command line said is for the first connection.
void TestMainWindow::choosesOnce()
{
    QVERIFY(m_cluster.put(Api::V3, u"services/first/web/1"_s, "{}"));
    m_window->chooseWhenConnected(u"first/web"_s);
    connectTo(m_cluster.connectionString(u"?api=v3"_s));
    QCOMPARE(the<ServiceTree>()->scope(),
             (Scope{u"first"_s, u"web"_s, m_window->session()->registries().own()}));
    connectTo(m_cluster.connectionString(u"/first?api=v3"_s));
    QCOMPARE(the<ServiceTree>()->scope(), Scope());
}

void TestMainWindow::hasRoomForLongNames()
{
    m_window->resize(1024, 700);
    connectTo(m_cluster.connectionString(
        u"/production/eu-central-1/shop/a-rather-long-name-of-a-namespace?api=v3"_s));
    drainEvents();
    auto *bar = m_window->findChild<QToolBar *>(u"toolBar"_s);
    QVERIFY(m_window->findChild<FilterField *>()->isVisible());
    QVERIFY(m_window->findChild<StateChips *>()->isVisible());
    for (QAction *each : bar->actions())
        QTRY_VERIFY(bar->widgetForAction(each)->isVisible());
    const auto *filter = m_window->findChild<FilterField *>();
    QTRY_VERIFY(filter->mapTo(m_window.get(), QPoint()).y() < bar->geometry().bottom());
    m_window->resize(800, 500);
    drainEvents();
    QVERIFY(filter->isVisible());
    m_window->resize(1280, 700);
    QTRY_VERIFY(filter->mapTo(m_window.get(), QPoint()).y() < bar->geometry().bottom());
    QVERIFY(m_window->tabs()->bar()->accessibleTabName(0).contains(u"shop"_s));
}

/// Each control can be told by who can't see it, and each button has a key.
void TestMainWindow::namesEveryControl()
{
    QStringList missing;
    const auto walk = [&](const QWidget *window) {
        for (QWidget *each : window->findChildren<QWidget *>()) {
            const QString name = each->objectName();
            const bool internal =
                name.startsWith(u"qt_") || each->inherits("QLineEditIconButton")
                || (each->parentWidget() && each->parentWidget()->inherits("QTabBar"));
            if (!each->isVisible() || each->window() != window || internal)
                continue;
            const auto *button = qobject_cast<QAbstractButton *>(each);
            if (each->focusPolicy() == Qt::NoFocus && !button)
                continue;
            QAccessibleInterface *face = QAccessible::queryAccessibleInterface(each);
            const QString what = u"%1 %2 in %3: "_s.arg(
                QLatin1StringView(each->metaObject()->className()), name, window->windowTitle());
            if (!each->inherits("QTabBar") && !qobject_cast<const QSplitter *>(each)
                && (!face || face->text(QAccessible::Name).isEmpty()))
                missing += what + u"name"_s;
            const bool isInMenu = name.endsWith(u"Tab") || name == "more"_L1
                                  || each->property("link").toBool()
                                  || each->parent()->inherits("EtcdRegistry::ViewSwitch");
            const QAction *action = each->actions().value(0);
            const bool hasActionKey = action && !action->shortcut().isEmpty();
            if (button && button->shortcut().isEmpty() && !hasActionKey && !isInMenu)
                missing += what + u"key of "_s + button->text();
        }
    };
    m_window->resize(1280, 800);
    walk(m_window.get());
    QVERIFY(m_cluster.put(Api::V3, u"services/first/web/1"_s, "{}"));
    connectTo(m_cluster.connectionString(u"/first?api=v3"_s));
    join(u"first"_s, u"held"_s, 80, u"60"_s);
    QVERIFY(waitForRows(m_window->session()->rows().size() > 1 ? table()->model()->rowCount() : 2));
    auto *tabs = m_window->findChild<QTabWidget *>();
    table()->setCurrentIndex(table()->model()->index(0, 0));
    for (int i = 0; i < tabs->count(); ++i) {
        tabs->setCurrentIndex(i);
        walk(m_window.get());
        if (QKeySequence::mnemonic(tabs->tabText(i)).isEmpty())
            missing += tabs->tabText(i);
    }
    const auto walkDialogs = [&] {
        for (QDialog *dialog : m_window->findChildren<QDialog *>()) {
            if (dialog->isVisible()) {
                walk(dialog);
                dialog->deleteLater();
            }
        }
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    };
    for (const char *name :
         {"joinAction", "joinLikeAction", "inspectAction", "leaveAction", "disconnectAction",
          "settingsAction", "shortcutsAction", "aboutAction"}) {
        action(name)->trigger();
        QVERIFY2(!m_window->findChildren<QDialog *>().isEmpty(), name);
        walkDialogs();
    }
    action("editScenarioAction")->trigger();
    auto *scenario = the<ScenarioDialog>();
    walk(scenario);
    scenario->findChild<QPlainTextEdit *>()->insertPlainText(u" "_s);
    scenario->reject();
    auto *box = scenario->findChild<QMessageBox *>();
    QVERIFY(box && box->isVisible());
    walk(box);
    QVERIFY2(missing.isEmpty(), qPrintable(missing.join(u'\n')));
    QTest::mouseClick(buttonIn(box, u"Discard"_s), Qt::LeftButton);
}

/// A key that edits text does nothing else while one types in another field.
void TestMainWindow::takesNoKeysFromTextFields()
{
    QSet<QKeySequence> editing;
    for (int key = QKeySequence::Copy; key <= QKeySequence::Backspace; ++key) {
        const auto standard = QKeySequence::StandardKey(key);
        static const QSet<int> others{
            QKeySequence::Find,         QKeySequence::Open,      QKeySequence::New,
            QKeySequence::Print,        QKeySequence::Refresh,   QKeySequence::Quit,
            QKeySequence::Close,        QKeySequence::Save,      QKeySequence::Replace,
            QKeySequence::ZoomIn,       QKeySequence::AddTab,    QKeySequence::Italic,
            QKeySequence::Bold,         QKeySequence::Underline, QKeySequence::FullScreen,
            QKeySequence::Back,         QKeySequence::Forward,   QKeySequence::NextChild,
            QKeySequence::PreviousChild};
        if (others.contains(key))
            continue;
        for (const QKeySequence &each : QKeySequence::keyBindings(standard))
            editing.insert(each);
    }
    editing.insert(QKeySequence(u"Ctrl+Backspace"_s));
    for (const QAction *each : m_window->findChildren<QAction *>()) {
        if (each->shortcutContext() == Qt::WidgetShortcut
            || each == action("undoAction")) // see tst_selection
            continue;
        for (const QKeySequence &key : each->shortcuts())
            QVERIFY2(!editing.contains(key), qPrintable(each->text() + u' ' + key.toString()));
    }
}

/// By the keyboard alone: a service, an action, and the connection that was there before.
void TestMainWindow::findsAnything()
{
    const QString connection = m_cluster.connectionString(u"/find?api=v3"_s);
    connectTo(connection);
    const auto rows = m_window->session()->rows().size();
    for (const QString &name : {u"orders"_s, u"order tracking"_s})
        QVERIFY(await(m_window->session()->registry().join(
            {.name = name, .nameSpace = u"find"_s, .hostname = u"h"_s, .port = 1})));
    QTRY_COMPARE(m_window->session()->rows().size(), rows + 2);
    const auto find = [this](const QString &text, int down = 0) {
        action("findAction")->trigger();
        QPointer<Palette> palette = m_window->findChild<Palette *>();
        auto *field = palette->findChild<QLineEdit *>();
        QTest::keyClicks(field, text);
        for (int i = 0; i < down; ++i)
            QTest::keyClick(field, Qt::Key_Down);
        QTest::keyClick(field, Qt::Key_Return);
        QTRY_VERIFY(!palette);
    };
    const auto *tree = m_window->findChild<ServiceTree *>();
    find(u"ordr"_s);
    QCOMPARE(tree->scope(),
             (Scope{u"find"_s, u"orders"_s, m_window->session()->registries().own()}));
    find(u"orde"_s, 1);
    QCOMPARE(tree->scope(),
             (Scope{u"find"_s, u"order tracking"_s, m_window->session()->registries().own()}));
    find(u"up"_s);
    QCOMPARE(tree->scope(), (Scope{u"find"_s, {}, m_window->session()->registries().own()}));

    action("findAction")->trigger();
    QPointer<Palette> palette = m_window->findChild<Palette *>();
    auto *field = palette->findChild<QLineEdit *>();
    QTest::keyClicks(field, u"qqq"_s);
    for (const Qt::Key key : {Qt::Key_Up, Qt::Key_Down, Qt::Key_Return}) // there is nothing to do
        QTest::keyClick(field, key);
    QVERIFY(palette->isVisible());
    QTest::keyClick(field, Qt::Key_Escape);
    QTRY_VERIFY(!palette);

    action("findAction")->trigger();
    palette = m_window->findChild<Palette *>();
    QVERIFY(palette->windowFlags().testFlag(Qt::FramelessWindowHint));
    QTRY_COMPARE(QApplication::activeWindow(), palette.data());
    QVERIFY(m_window->geometry().contains(palette->geometry()));
    m_window->activateWindow(); // as a click beside the popup does
    QTRY_VERIFY(!palette);
}

void TestMainWindow::enablesWhatThereIsToActOn()
{
    const auto enabled = [this] {
        QStringList names;
        for (const char *name : {"connectAction", "joinAction", "inspectAction", "openUrlAction",
                                 "stopScenarioAction", "saveHeldAction", "shortcutsAction"}) {
            if (action(name)->isEnabled())
                names.append(QString::fromLatin1(name).chopped(6));
        }
        return names.join(u' ');
    };
    QCOMPARE(enabled(), u"connect shortcuts"_s);
    connectTo(m_cluster.connectionString(u"/enabled?api=v3"_s));
    QCOMPARE(enabled(), u"connect join shortcuts"_s);
    join(u"enabled"_s, u"web"_s, 80, u"10"_s);
    QTRY_COMPARE(enabled(), u"connect join inspect openUrl saveHeld shortcuts"_s); // it is chosen
    table()->clearSelection();
    QCOMPARE(enabled(), u"connect join saveHeld shortcuts"_s);
    table()->selectAll();
    QCOMPARE(enabled(), u"connect join inspect openUrl saveHeld shortcuts"_s);
    action("connectAction")->trigger(); // the start page is in front
    QCOMPARE(enabled(), u"connect shortcuts"_s);
}

void TestMainWindow::namesANodeOfAnotherCluster()
{
    EtcdCluster other;
    QVERIFY2(other.start(), qPrintable(other.error()));
    const QUrl stranger = other.endpoints().first();
    connectTo(m_cluster.endpoints().first().toString() + u',' + stranger.toString()
              + u"/?api=v3"_s);
    auto *notice = the<NoticeBar>(u"trouble"_s);
    QTRY_VERIFY(notice->isVisible());
    QVERIFY2(textIn(notice).contains(stranger.authority() + u" belongs to another cluster"_s),
             qPrintable(textIn(notice)));
    QPushButton *show = buttonIn(notice, u"Show the nodes"_s);
    QTRY_VERIFY(!show->visibleRegion().isEmpty()); // the notice has its room in the next turn
    QTest::mouseClick(show, Qt::LeftButton);
    QVERIFY2(!notice->isVisible(), qPrintable(textIn(notice)));
    QVERIFY(the<NodesPanel>()->isVisible());
    // It is reported once, however often the nodes are queried.
    Registry &registry = m_window->session()->registry();
    const QSignalSpy queried(&registry, &Registry::nodesChanged);
    registry.setNodesInterval(100ms);
    QTRY_VERIFY(queried.size() >= 10);
    QVERIFY2(!notice->isVisible(), qPrintable(textIn(notice)));
}

void TestMainWindow::saysWhereElseSomethingIs()
{
    const QString key = u"/services/hidden/web/1"_s;
    QVERIFY(m_cluster.put(Api::V3, key, R"({"name":"web"})"));
    connectTo(m_cluster.connectionString(u"/hidden?api=v3"_s));
    QTRY_VERIFY2(textIn(the<InstancePanel>()).contains(u"because of the leading slash"_s),
                 qPrintable(textIn(the<InstancePanel>())));
    QVERIFY(m_cluster.remove(Api::V3, key));
}

/// While programs move from one store to the other, some are in each.
void TestMainWindow::saysWhatTheOtherStoreHas()
{
    QFETCH(QString, api);
    if (!m_cluster.servesV2())
        QSKIP("This etcd does not serve the v2 API");
    const bool isV2 = api == "v2"_L1;
    const Api other = isV2 ? Api::V3 : Api::V2;
    const QString nameSpace = u"moving-from-"_s + api, key = u"services/%1/web/"_s.arg(nameSpace);
    // A broken instance would be an alarm, which outranks this notice.
    const auto own = nativeLayout().encode({.name = u"web"_s, .nameSpace = nameSpace, .port = 80});
    QVERIFY(m_cluster.put(isV2 ? Api::V2 : Api::V3, own->key, own->value, 600));
    QVERIFY(m_cluster.put(other, key + u'2', R"({"name":"web"})"));
    connectTo(m_cluster.connectionString(u"/%1?api=%2"_s.arg(nameSpace, api)));
    const auto *notice = the<OtherStoreNotice>();
    QTRY_VERIFY(notice->isVisible());
    QVERIFY(textIn(notice).contains(isV2 ? u"only in the cluster's v3 keyspace"_s
                                         : u"only in the cluster's v2 keyspace"_s));
    QSignalSpy connected(m_window.get(), &MainWindow::connected);
    QTest::mouseClick(buttonIn(notice, u"Show them"_s), Qt::LeftButton);
    QVERIFY(connected.wait(hangLimit));
    QCOMPARE(m_window->session()->cluster()->api, other);
    QTRY_VERIFY(shows(key + u'2'));
}

/// An alarm stands above the rows for as long as it is raised.
void TestMainWindow::tellsAnAlarm()
{
    EtcdCluster full;
    QVERIFY2(full.start(), qPrintable(full.error()));
    connectTo(full.connectionString(u"/?api=v3"_s));
    const auto alarm = [&](const char *action) {
        const QByteArray body =
            QByteArray(R"({"action":"%","alarm":"NOSPACE","memberID":"0"})").replace('%', action);
        return full.request(Api::V3, "POST", u"/v3/maintenance/alarm"_s, body).status == 200;
    };
    QVERIFY(alarm("ACTIVATE"));
    const auto *notice = the<Banner>()->findChild<NoticeBar *>();
    QTRY_VERIFY(notice->isVisible());
    QVERIFY2(textIn(notice).contains(u"Storage quota exceeded"_s), qPrintable(textIn(notice)));
    QVERIFY(alarm("DEACTIVATE"));
    QTRY_VERIFY(!notice->isVisible());
}

void TestMainWindow::tellsOfTwoOwners()
{
    connectTo(m_cluster.connectionString(u"/fought?api=v3"_s));
    const Service ours{.name = u"web"_s,
                       .nameSpace = u"fought"_s,
                       .hostname = u"10.9.8.7"_s,
                       .port = 80,
                       .ttl = 2s,
                       .heartbeat = 500ms};
    const Layout::Record record = nativeLayout().encode(ours).value();
    m_window->session()->model().join({ours});
    QTRY_COMPARE(m_cluster.get(Api::V3, record.key), record.value);
    auto *notice = the<NoticeBar>(u"trouble"_s);
    // The window would yield to a permanent key, or to a client that renews its key.
    const auto overwrite = [this] {
        Cli rival({u"-e"_s, m_cluster.connectionString(u"/fought?api=v3"_s), u"join"_s, u"web"_s,
                   u"-h10.9.8.7"_s, u"-p80"_s, u"--field=owner=prod"_s, u"--write-only"_s});
        return rival.runAside().status();
    };
    for (int turn = 0; turn < 5 && !notice->isVisible(); ++turn) {
        QCOMPARE(overwrite(), 0);
        QTRY_COMPARE(m_cluster.get(Api::V3, record.key), record.value);
    }
    QTRY_VERIFY(notice->isVisible());
    QVERIFY2(textIn(notice).contains(u"Write conflict on web"_s), qPrintable(textIn(notice)));
    QTest::mouseClick(buttonIn(notice, u"Show the journal"_s), Qt::LeftButton);
    QVERIFY(the<JournalPanel>()->isVisible());
    QVERIFY(!notice->isVisible());

    for (int turn = 0; turn < 2; ++turn) { // it goes on, and is told already
        QCOMPARE(overwrite(), 0);
        QTRY_COMPARE(m_cluster.get(Api::V3, record.key), record.value);
    }
    QVERIFY(!notice->isVisible());
}

void TestMainWindow::endsWhateverIsHeld_data()
{
    QTest::addColumn<bool>("unsaved");
    QTest::newRow("held") << false;
    QTest::newRow("and a scenario that is not saved") << true;
}

/// A signal ends the program although leaving fails, and windows would ask.
void TestMainWindow::endsWhateverIsHeld()
{
    QFETCH(bool, unsaved);
    EtcdCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    connectTo(cluster.connectionString(u"/held?api=v3"_s));
    join(u"held"_s, u"web"_s, 80, u"60"_s);
    if (unsaved) {
        action("editScenarioAction")->trigger();
        the<ScenarioDialog>()->findChild<QPlainTextEdit *>()->insertPlainText(u" "_s);
    }
    QVERIFY(cluster.kill(0));
    QTimer::singleShot(0, this, [this] { leaveAndExit(m_window->sessions()); });
    QTimer late;
    connect(&late, &QTimer::timeout, this, [] { QCoreApplication::exit(1); });
    late.start(8000);
    QCOMPARE(QCoreApplication::exec(), 0);
}

QTEST_MAIN(TestMainWindow)

} // namespace MainWindowTests

#include "tst_mainwindow.moc"
