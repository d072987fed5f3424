// SPDX-License-Identifier: MIT
#include "await.h"
#include "etcdcluster.h"
#include "gui/actions/palette.h"
#include "gui/connections/startpage.h"
#include "gui/document/documentedit.h"
#include "gui/edit/confirmdialog.h"
#include "gui/page/closedialog.h"
#include "gui/scenario/scenariodialog.h"
#include "gui/style/theme.h"
#include "gui/window/mainwindow.h"
#include "gui/window/statusline.h"
#include "isolatedtest.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "scenario/scenario.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QFileDialog>
#include <QLabel>
#include <QMessageBox>
#include <QMimeData>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ScenariosTests {

/// The menu Scenario of the window, on a real etcd.
class TestScenarios : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void opensAndRuns();
    void onlyOpensAChosenFile();
    void thePaletteAsksBeforeItStops();
    void onlyOpensADroppedFile();
    void runsAnotherOne();
    void leavesAnotherOwnersKey();
    void savesWhatIsHeld();
    void leavesAllWhenItCloses();
    void asksAboutTheText();

private:
    QAction *action(const char *name) const
    {
        return m_window->findChild<QAction *>(QString::fromLatin1(name));
    }
    ScenarioDialog *dialog() const { return m_window->findChild<ScenarioDialog *>(); }
    QString progress() const { return child<QLabel>(*dialog(), u"progress"_s)->text(); }
    Registry &registry() const { return m_window->session()->registry(); }
    QStringList shown() const
    {
        QStringList names;
        for (const Row &row : m_window->session()->rows())
            names += row.instance->service;
        return names;
    }
    /// In the file dialog that the action opens.
    void choose(const char *actionName, const QString &file);
    void run(const QString &file);
    QString file(const QByteArray &scenario);

    EtcdCluster m_cluster;
    QTemporaryDir m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<MainWindow> m_window;
};

void TestScenarios::initTestCase()
{
    Theme::apply(*qApp, Theme::Scheme::Light);
    QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
    m_settings = std::make_unique<Settings>(m_folder.filePath(u"settings.ini"_s));
    startWithInstances(*m_settings);
    m_settings->journalFolder.set(m_folder.filePath(u"journal"_s));
}

void TestScenarios::init()
{
    IsolatedTest::init();
    m_window = std::make_unique<MainWindow>(*m_settings);
    m_window->show();
    QSignalSpy connected(m_window.get(), &MainWindow::connected);
    m_window->connectTo(m_cluster.connectionString(u"/base?api=v3&ttl=3"_s));
    QVERIFY(connected.wait(hangLimit));
}

void TestScenarios::cleanup()
{
    m_window.reset();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
}

QString TestScenarios::file(const QByteArray &scenario)
{
    QFile file(m_folder.filePath(u"%1.json"_s.arg(qHash(scenario))));
    return file.open(QIODevice::WriteOnly) && file.write(scenario) > 0 ? file.fileName()
                                                                       : QString();
}

void TestScenarios::choose(const char *actionName, const QString &file)
{
    action(actionName)->trigger();
    auto *files = m_window->findChild<QFileDialog *>();
    QVERIFY(files);
    Q_EMIT files->fileSelected(file);
    files->close();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
}

void TestScenarios::run(const QString &file)
{
    choose("openScenarioAction", file);
    dialog()->run();
}

/// In the file dialog, a double click chooses a file whose content the user has not seen.
void TestScenarios::onlyOpensAChosenFile()
{
    const QSignalSpy writes(&m_window->session()->writeGuard(), &WriteGuard::aboutToWrite);
    choose("openScenarioAction", file(R"({"registrations": [{"name": "chosen"}]})"));
    QVERIFY(dialog()->findChild<DocumentEdit *>()->toPlainText().contains(u"chosen"));
    QCOMPARE(writes.size(), 0);
}

void TestScenarios::thePaletteAsksBeforeItStops()
{
    run(file(R"({"registrations": [{"name": "web"}]})"));
    QTRY_VERIFY(progress().contains(u"1 alive"));
    action("findAction")->trigger();
    QLineEdit *field = child(*child<Palette>(*m_window, {}), {});
    field->setText(u"stop"_s);
    QTest::keyClick(field, Qt::Key_Return);
    auto *question = m_window->findChild<ConfirmDialog *>();
    QVERIFY(question && progress().contains(u"1 alive"));
    QTest::keyClick(question, Qt::Key_Return);
    QTRY_COMPARE(shown(), QStringList());
}

void TestScenarios::onlyOpensADroppedFile()
{
    const auto drop = [this](const QList<QUrl> &urls) {
        QMimeData data;
        data.setUrls(urls);
        const Qt::DropActions actions = Qt::CopyAction | Qt::MoveAction;
        QDragEnterEvent enter(QPoint(), actions, &data, Qt::LeftButton, Qt::ShiftModifier);
        QCoreApplication::sendEvent(m_window.get(), &enter);
        QDropEvent release({}, actions, &data, Qt::LeftButton, Qt::ShiftModifier);
        if (enter.isAccepted())
            QCoreApplication::sendEvent(m_window.get(), &release);
        return release.isAccepted() ? release.dropAction() : Qt::IgnoreAction;
    };
    const QUrl scenario = QUrl::fromLocalFile(file(R"({"registrations": [{"name": "dropped"}]})"));
    QCOMPARE(drop({scenario, scenario}), Qt::IgnoreAction);
    QCOMPARE(drop({QUrl(u"about:blank"_s)}), Qt::IgnoreAction);
    QVERIFY(!dialog());
    QCOMPARE(drop({scenario}), Qt::CopyAction);
    QVERIFY(dialog()->isVisible());
    QVERIFY(dialog()->findChild<DocumentEdit *>()->toPlainText().contains(u"dropped"));
    QVERIFY(!action("stopScenarioAction")->isEnabled() && registry().registrations().isEmpty());
}

void TestScenarios::opensAndRuns()
{
    QVERIFY(!action("stopScenarioAction")->isEnabled());
    run(file(R"({"registrations": [
        {"name": "crashing", "behaviour": {"crashAfter": 1}},
        {"name": "web", "port": 80, "count": 2, "behaviour": {"flap": {"every": 2, "for": 1}}}
    ]})"));
    QVERIFY(dialog()->isVisible());
    QVERIFY(action("stopScenarioAction")->isEnabled());
    QVERIFY(button(*m_window->findChild<StatusLine *>(), u"Stop running scenario"_s)->isVisible());
    QTRY_COMPARE(shown(), (QStringList{u"crashing"_s, u"web"_s, u"web"_s}));
    QCOMPARE(registry().registrations().size(), 3); // which is what the held panel shows
    QTRY_VERIFY(progress().contains(u"2 offline now. 3 of 3 joined; crashes: 1"_s));
    QTRY_VERIFY(!shown().contains(u"crashing"_s));
    QTRY_VERIFY(progress().contains(u"2 alive now"_s) && progress().contains(u"flaps: "_s));
    QTest::mouseClick(button(*dialog(), u"&Stop"_s), Qt::LeftButton);
    QTRY_VERIFY(progress().startsWith(u"Stopped. 3 of 3 joined; crashes: 1, flaps: "_s));
    QVERIFY(!action("stopScenarioAction")->isEnabled());
    QCOMPARE(registry().registrations().size(), 0);
    QTRY_COMPARE(shown(), QStringList());
}

/// What another one has joined is left first.
void TestScenarios::leavesAnotherOwnersKey()
{
    Registry owner(registry().connection());
    Service service = owner.makeService(u"owned"_s);
    service.ttl = service.heartbeat = std::chrono::hours(1);
    const auto theirs = await(owner.join(service));
    QVERIFY(theirs);
    run(file(R"({"registrations": [{"name": "owned"}, {"name": "b"}]})"));
    QTRY_VERIFY(progress().contains(u"1 of 2 joined; left to another owner: 1. Skipped "_s));
    QTest::mouseClick(button(*dialog(), u"&Stop"_s), Qt::LeftButton);
    QTRY_VERIFY(progress().startsWith(u"Stopped."_s));
    QCOMPARE(await(owner.list(service.name))->instances.value(0).lease, theirs->lease);

    m_window->session()->model().join({service}); // unlike a scenario, a join takes the key
    const auto warns = [](const QLabel *label) {
        return label->isVisible() && label->text().contains("taken from another client"_L1);
    };
    QTRY_VERIFY(std::ranges::any_of(m_window->findChildren<QLabel *>(), warns));
    QVERIFY(await(registry().leaveAll()));
}

void TestScenarios::runsAnotherOne()
{
    const QString one = file(R"({"registrations": [{"name": "a", "count": 3, "port": 1}]})");
    const QString two = file(R"({"registrations": [{"name": "a", "port": 1}, {"name": "b"}]})");
    run(one);
    QTRY_VERIFY(progress().contains(u"3 alive now. 3 of 3 joined."_s));
    run(two);
    QTRY_VERIFY2(progress().contains(u"2 alive now. 2 of 2 joined."_s), qPrintable(progress()));
    QTRY_COMPARE(shown(), (QStringList{u"a"_s, u"b"_s}));
    action("stopScenarioAction")->trigger();
    run(one); // while the other one is still being left
    QTRY_VERIFY2(progress().contains(u"3 alive now. 3 of 3 joined."_s), qPrintable(progress()));
    action("stopScenarioAction")->trigger();
    QTRY_COMPARE(shown(), QStringList());
}

void TestScenarios::savesWhatIsHeld()
{
    QVERIFY(!action("saveHeldAction")->isEnabled());
    Service service{.name = u"web"_s, .nameSpace = u"base/eu"_s, .port = 80};
    service.ttl = registry().connection().ttl;
    service.heartbeat = registry().connection().heartbeat;
    m_window->session()->model().join({service});
    QTRY_COMPARE(shown(), QStringList{u"web"_s});
    QVERIFY(action("saveHeldAction")->isEnabled());
    const QString path = m_folder.filePath(u"saved.json"_s);
    choose("saveHeldAction", path);
    QFile saved(path);
    QVERIFY(saved.open(QIODevice::ReadOnly));
    const auto parsed = Scenario::parse(saved.readAll());
    QVERIFY(std::holds_alternative<Scenario>(parsed));
    const QList<Scenario::Group> groups = std::get<Scenario>(parsed).groups;
    QCOMPARE(groups.size(), 1);
    QVERIFY(groups[0].services(registry().connection()) == QList{service});
    m_window->session()->model().leaveAll();
    QTRY_COMPARE(shown(), QStringList());
}

/// And what flaps does not come back.
void TestScenarios::leavesAllWhenItCloses()
{
    run(file(R"({"registrations": [
        {"name": "web", "port": 1, "count": 20, "behaviour": {"flap": {"every": 0.2, "for": 0.1}}}
    ]})"));
    QTRY_VERIFY(progress().contains(u"flaps: "_s));
    QTRY_VERIFY(!registry().registrations().isEmpty());
    QVERIFY(!m_window->close()); // at once: all instances may be away a moment later
    auto *question = m_window->findChild<CloseDialog *>();
    QVERIFY(question);
    Q_EMIT question->leaveChosen();
    QTRY_VERIFY(!m_window->isVisible());
    const auto left = m_cluster.request(Api::V3, "POST", u"/v3/kv/range"_s,
                                        R"({"key":"AA==","range_end":"AA==","keys_only":true})");
    QCOMPARE(left.status, 200);
    QVERIFY2(!left.json().contains("count"_L1), left.body);
}

void TestScenarios::asksAboutTheText()
{
    action("editScenarioAction")->trigger();
    QVERIFY(!child<DocumentEdit>(*dialog(), {})->toPlainText().contains(u"orders")); // the demo's
    child<DocumentEdit>(*dialog(), {})->insertPlainText(u"// mine\n"_s);
    QVERIFY(!m_window->close());
    auto *box = dialog()->findChild<QMessageBox *>();
    QVERIFY(box);
    QTest::mouseClick(box->button(QMessageBox::Cancel), Qt::LeftButton);
    QVERIFY(m_window->isVisible());
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    QVERIFY(!m_window->close());
    box = dialog()->findChild<QMessageBox *>();
    QVERIFY(box);
    QTest::mouseClick(box->button(QMessageBox::Discard), Qt::LeftButton);
    QTRY_VERIFY(!m_window->isVisible());
}

QTEST_MAIN(TestScenarios)

} // namespace ScenariosTests

#include "tst_scenarios.moc"
