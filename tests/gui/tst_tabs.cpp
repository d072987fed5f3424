// SPDX-License-Identifier: MIT
#include "await.h"
#include "conditions.h"
#include "doctor/healthfindings.h"
#include "etcdcluster.h"
#include "gui/actions/palette.h"
#include "gui/browser/browser.h"
#include "gui/browser/joindialog.h"
#include "gui/connections/profiledialog.h"
#include "gui/connections/startpage.h"
#include "gui/page/closedialog.h"
#include "gui/page/secretdialog.h"
#include "gui/scenario/scenariodialog.h"
#include "gui/settings/appearance.h"
#include "gui/window/clustertabbar.h"
#include "gui/window/notifier.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"
#include "model/connections/profiles.h"
#include "testmain.h"
#include "testwindow.h"

#include <QContextMenuEvent>
#include <QDBusConnection>
#include <QProcess>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTest>
#include <QTreeWidget>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace TabsTests {

/// Stands in for the desktop's notification service, on a real bus.
class Desktop : public QObject
{
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.Notifications")
public:
    QStringList shown; ///< without the banner's sentences, which have times

public Q_SLOTS:
    // NOLINTNEXTLINE(readability-identifier-naming): the name is the protocol's
    QStringList GetCapabilities() { return {u"body-markup"_s}; }
    // NOLINTNEXTLINE(readability-identifier-naming): the name is the protocol's
    uint Notify(const QString &, uint replaces, const QString &, const QString &title,
                const QString &body, const QStringList &, const QVariantMap &, int)
    {
        if (replaces == 0)
            shown.append(QString());
        QStringList lines = QString(title + u'\n' + body).split(u'\n', Qt::SkipEmptyParts);
        lines.removeIf([](const QString &line) { return line.endsWith(u'.'); });
        shown.last() = lines.join(u'\n');
        return uint(shown.size());
    }
};

class TestTabs : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();
    void actsOnTheVisibleClusterOnly();
    void closesOntoATabThatWasNeverShown();
    void closesUnderAContextMenu();
    void watchesHiddenTabs();
    void notifiesOfLostQuorumAndRegistrations();
    void reopensInParallel();
    void promptsInTheVisibleTabOnly();
    void searchesAllTabs();
    void searchesALargeCluster();
    void savesTheOpenConnection();
    void asksForEachTabBeforeQuitting();
    void checksAgainBeforeClosingAnyway_data();
    void checksAgainBeforeClosingAnyway();
    void closesAgainWhileLeaving_data();
    void closesAgainWhileLeaving();
    void ignoresAFailureAfterClosing();
    void followsARenamedProfile();
    void appliesQuietAtOnce();
    void advisesWithItsOwnActions();
    void reopensAnotherRegistryOfAProfile();
    void notifiesWhilePaused();
    void sharesTheJournalOfOneCluster();
    void followsTheZoom();

private:
    static Service service(const QString &name)
    {
        return {.name = name,
                .nameSpace = QString::fromLatin1(QTest::currentTestFunction()),
                .hostname = u"h"_s,
                .port = 80,
                .ttl = 6s};
    }
    static QString keyOf(const QString &name) { return nativeLayout().encode(service(name))->key; }
    static bool put(EtcdCluster &etcd, const QString &name, int ttl = 600)
    {
        return etcd.put(Api::V3, keyOf(name), nativeLayout().encode(service(name))->value, ttl);
    }
    static QString at(const EtcdCluster &etcd)
    {
        return etcd.connectionString(u"/%1?api=v3"_s.arg(service({}).nameSpace));
    }
    static TabLabel label(const TestWindow &window, int tab)
    {
        return window->tabs()->bar()->tabData(tab).value<TabLabel>();
    }

    EtcdCluster m_first;
    EtcdCluster m_second;
    QProcess m_bus;
    Desktop m_desktop;
};

void TestTabs::initTestCase()
{
    if (QStandardPaths::findExecutable(u"dbus-daemon"_s).isEmpty())
        QSKIP("dbus-daemon is not installed");
    QVERIFY(m_first.start() && m_second.start());
    m_bus.start(u"dbus-daemon"_s, {u"--session"_s, u"--nofork"_s, u"--print-address"_s});
    QVERIFY(m_bus.waitForReadyRead(hangLimit));
    const QByteArray address = m_bus.readLine().trimmed();
    qputenv("DBUS_SESSION_BUS_ADDRESS", address);
    auto bus = QDBusConnection::connectToBus(QString::fromLatin1(address), u"desktop"_s);
    QVERIFY(bus.registerService(u"org.freedesktop.Notifications"_s));
    QVERIFY(bus.registerService(u"org.freedesktop.portal.Desktop"_s)); // so that none is started
    QVERIFY(bus.registerService(u"org.freedesktop.secrets"_s));
    QVERIFY(bus.registerObject(u"/org/freedesktop/Notifications"_s, &m_desktop,
                               QDBusConnection::ExportAllSlots));
}

void TestTabs::cleanupTestCase()
{
    m_bus.terminate();
    QVERIFY(m_bus.state() == QProcess::NotRunning || m_bus.waitForFinished());
}

void TestTabs::actsOnTheVisibleClusterOnly()
{
    const TestWindow window;
    QVERIFY(window.open(at(m_first)) && window.open(at(m_second)));
    const QList<SessionPage *> pages = window->tabs()->pages();
    QCOMPARE(pages.size(), 2);
    for (int i = 0; i < 100; ++i)
        window.trigger("nextTab");
    window.trigger("pause");
    QVERIFY(!pages[0]->session()->isPaused() && pages[1]->session()->isPaused());
    window.trigger("pause");

    window.trigger("editScenario");
    Q_EMIT pages[1]->joinRequested();
    QCOMPARE(window->findChildren<JoinDialog *>().size(), 1);
    const auto *dialog = child<JoinDialog>(*pages[1], {});
    child(*dialog, u"name"_s)->setText(u"web"_s);
    child(*dialog, u"hostname"_s)->setText(u"h"_s);
    child(*dialog, u"port"_s)->setText(u"80"_s);
    window.trigger("previousTab");
    QCOMPARE(&window.page(), pages[0]);
    QVERIFY(!child<ScenarioDialog>(*pages[1], {})->isVisible());
    button(*dialog, u"Join"_s)->click();
    QTRY_VERIFY(m_second.get(Api::V3, keyOf(u"web"_s)));
    QVERIFY(!m_first.get(Api::V3, keyOf(u"web"_s)));

    QVERIFY(window.open(at(m_second))); // selects its tab
    QCOMPARE(window->tabs()->pages(), pages);
    QVERIFY(child<ScenarioDialog>(window.page(), {})->isVisible());
}

/// The Keys view is made when it is first shown, and reports its selection at once.
void TestTabs::closesOntoATabThatWasNeverShown()
{
    const TestWindow window;
    window->connectTo(at(m_first));
    window->connectTo(at(m_second));
    QTRY_COMPARE(window->tabs()->pages().size(), 2);
    const SessionPage *hidden = window->tabs()->pages().constFirst();
    hidden->browser()->setPage(Browser::Page::Keys);
    window.trigger("disconnect");
    QCOMPARE(&window.page(), hidden);
    QVERIFY(child<QAction>(*window->window(), u"newKeyAction"_s)->isEnabled());
}

/// As when a tab closes once its registrations are removed.
void TestTabs::closesUnderAContextMenu()
{
    const TestWindow window;
    QVERIFY(window.open(at(m_first)));
    window.trigger("showNodes");
    const auto *table = child<QTreeView>(window.page(), u"nodes"_s);
    const qsizetype actionCount = table->actions().size();
    qsizetype menuEntries = -1;
    QTimer::singleShot(0, window->window(), [&] {
        if (const QWidget *menu = QApplication::activePopupWidget())
            menuEntries = menu->actions().size();
        window.trigger("disconnect");
    });
    QContextMenuEvent click(QContextMenuEvent::Mouse, {5, 5}, table->mapToGlobal(QPoint(5, 5)));
    QCoreApplication::sendEvent(table->viewport(), &click);
    QTRY_VERIFY(!window->session());
    QCOMPARE(menuEntries, actionCount);
    QVERIFY(!QApplication::activePopupWidget());
}

void TestTabs::watchesHiddenTabs()
{
    const TestWindow window;
    QVERIFY(window.open(at(m_first), {.name = u"eu"_s}));
    Session &hidden = *window->session();
    const QString nameSpace = service({}).nameSpace;
    for (const QString &name : {u"a"_s, u"<b>"_s}) {
        window.page().browser()->setScope({nameSpace, name, hidden.registries().own()});
        window.trigger("notifyService");
    }
    QVERIFY(await(hidden.registry().join(service(u"mine"_s))));
    QVERIFY(window.open(at(m_second)));
    QVERIFY(put(m_first, u"a"_s, 6) && put(m_first, u"unwatched"_s, 6)
            && put(m_first, u"<b>"_s, 10));
    QVERIFY(put(m_second, u"a"_s, 6));
    QTRY_COMPARE(m_desktop.shown, QStringList{u"Down on eu: %1 / <b>, %1 / a"_s.arg(nameSpace)});
    QTRY_COMPARE(label(window, 0).health.sign, InstanceState::Down);
    QVERIFY(m_first.get(Api::V3, keyOf(u"mine"_s)));
    QVERIFY(put(m_first, u"<b>"_s));
    QTRY_COMPARE(
        m_desktop.shown,
        QStringList{u"Down on eu: %1 / a\nRecovered on eu: %1 / &lt;b&gt;"_s.arg(nameSpace)});
}

void TestTabs::notifiesOfLostQuorumAndRegistrations()
{
    m_desktop.shown.clear();
    EtcdCluster etcd({.members = 3});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    TestWindow window;
    QVERIFY(window.open(at(etcd), {.name = u"eu"_s}));
    window.trigger("notify");
    window.restart();
    QVERIFY(window.open(at(etcd), {.name = u"renamed"_s}));
    QVERIFY(await(window->session()->registry().join(service(u"mine"_s))));
    QVERIFY(etcd.kill(1) && etcd.kill(2));
    QTRY_COMPARE(
        m_desktop.shown,
        QStringList{
            u"Quorum lost on renamed\nYour registration was lost on renamed: %1 / mine"_s.arg(
                service({}).nameSpace)});
    QCOMPARE(label(window, 0).health.sign, InstanceState::Broken);
}

void TestTabs::reopensInParallel()
{
    TestWindow window;
    const Profile production{.name = u"prod"_s,
                             .environment = Environment::Production,
                             .connection = at(m_second) + "&readonly=true"_L1};
    const Profile removed{.name = u"removed"_s, .connection = at(m_second)};
    QCOMPARE(Profiles().save(production), QString());
    QVERIFY(window.open(at(m_first)) && window.open(removed.connection, removed)
            && window.open(production.connection, production));
    window.trigger("previousTab");
    QVERIFY(window->close());

    window.restart();
    m_first.suspend(0);
    const auto resume = qScopeGuard([this] { m_first.resume(0); });
    window->tabs()->restore();
    QCOMPARE(window->tabs()->count(), 3);
    QTRY_VERIFY(label(window, 2).isReadOnly && label(window, 2).isProduction);
    QCOMPARE(label(window, 2).name, production.name);
    QCOMPARE(label(window, 2).color, u"purple"_s);
    QVERIFY(label(window, 0).health.sign != InstanceState::Alive);
    QVERIFY(label(window, 1).health.text.startsWith(u"No saved connection"));
    QCOMPARE(window->tabs()->bar()->currentIndex(), 1);
    window->connectTo(u"127.0.0.1:1"_s); // does not replace the tab that failed
    QCOMPARE(window->tabs()->count(), 4);
    window->tabs()->closeTab(1);
    QCOMPARE(
        window.settings().tabs.value(),
        (QStringList{"connection:"_L1 + connectionTo(at(m_first)).toString(), u"profile:prod"_s}));
}

void TestTabs::promptsInTheVisibleTabOnly()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY(etcd.start() && etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    const TestWindow window;
    window.settings().tabs.set({"connection:"_L1 + at(m_first),
                                "connection:"_L1 + at(etcd).insert("http://"_L1.size(), u"ops@")});
    window->tabs()->restore();
    QTRY_VERIFY(window->session() && label(window, 1).needsSignIn);
    QVERIFY(waitForTtl(m_first, Api::V3, 12s)); // longer than any request may take
    QVERIFY(!window->findChild<SecretDialog *>());
    window.trigger("nextTab");
    auto *dialog = window->findChild<SecretDialog *>();
    QVERIFY(dialog);
    QTest::keyClicks(child(*dialog, u"secret"_s), u"secret"_s);
    QTest::keyClick(child(*dialog, {}), Qt::Key_Return);
    QTRY_COMPARE(window->sessions().size(), 2);
    QVERIFY(!window.settings().tabs.value().join(u' ').contains(u"secret"));
}

void TestTabs::searchesAllTabs()
{
    const TestWindow window;
    QVERIFY(put(m_first, u"billing"_s));
    QVERIFY(window.open(at(m_first), {.name = u"eu"_s}) && window.open(at(m_second)));
    window.trigger("find");
    const Palette &palette = *window->findChild<Palette *>();
    const auto best = [&](const QString &text, int role = Qt::DisplayRole) {
        child(palette, {})->setText(text);
        return child<QTreeWidget>(palette, {})->model()->index(0, 0).data(role).toString();
    };
    QCOMPARE(best(u"register"_s), u"Join"_s);
    QCOMPARE(best(u"deregister"_s), u"Leave"_s);
    QCOMPARE(child<QLabel>(palette, u"paletteHint"_s)->text(),
             u"Select an instance, service or host first."_s);
    QCOMPARE(best(u"billing"_s, TableModel::PlaceRole), u"eu / searchesAllTabs"_s);
    QTest::keyClick(child(palette, {}), Qt::Key_Return);
    QCOMPARE(window.page().name(), u"eu"_s);
    QCOMPARE(window.page().browser()->instances()->model().scope().service, u"billing"_s);
}

/// Its places are listed in a thread. Meanwhile Enter must not run an action that fits less well.
void TestTabs::searchesALargeCluster()
{
    const TestWindow window;
    for (size_t i = 0; i <= RowJob::maxInlineRows; ++i)
        QVERIFY(put(m_first, u"web%1"_s.arg(i)));
    QVERIFY(put(m_first, u"sett"_s) && window.open(at(m_first)));
    window.trigger("find");
    const Palette &palette = *window->findChild<Palette *>();
    child(palette, {})->setText(u"sett"_s);
    QCOMPARE(child<QLabel>(palette, u"paletteHint"_s)->text(), u"Searching..."_s);
    QTest::keyClick(child(palette, {}), Qt::Key_Return);
    QTRY_COMPARE(window.page().browser()->instances()->model().scope().service, u"sett"_s);
}

void TestTabs::savesTheOpenConnection()
{
    const TestWindow window;
    QVERIFY(window.open(at(m_first)));
    window.trigger("saveConnection");
    Q_EMIT window->findChild<ProfileDialog *>()->saveRequested(
        {.name = u"prod"_s,
         .environment = Environment::Production,
         .connection = at(m_first) + "&readonly=true"_L1},
        {});
    QCOMPARE(label(window, 0).name, u"prod"_s);
    QVERIFY(label(window, 0).isProduction && window->session()->isReadOnly());
    QCOMPARE(window.settings().tabs.value(), QStringList{u"profile:prod"_s});
}

void TestTabs::asksForEachTabBeforeQuitting()
{
    const TestWindow window;
    for (const EtcdCluster *etcd : {&m_first, &m_second}) {
        QVERIFY(window.open(at(*etcd)));
        QVERIFY(await(window->session()->registry().join(service(u"mine"_s))));
    }
    QVERIFY(!window->close());
    window->findChild<CloseDialog *>()->reject();
    drainEvents();
    QCOMPARE(window->sessions().size(), 2);
    QVERIFY(!window->close());
    button(window.page(), u"Leave and quit"_s)->click();
    drainEvents();
    child<CloseDialog>(window.page(), {})->reject(); // that of the second tab
    drainEvents();
    QCOMPARE(window->sessions().size(), 2);
    for (const auto sessions = window->sessions(); const Session *session : sessions)
        QVERIFY(session->model().registrations().constFirst().state
                != Registration::State::Leaving);
    QVERIFY(!window->close());
    for (int tab = 0; tab < 2; ++tab) {
        QCOMPARE(window->tabs()->bar()->currentIndex(), tab);
        button(window.page(), u"Leave and quit"_s)->click();
    }
    QTRY_COMPARE(window->sessions().size(), 0);
    QVERIFY(!window->isVisible());
    QVERIFY(!m_first.get(Api::V3, keyOf(u"mine"_s)) && !m_second.get(Api::V3, keyOf(u"mine"_s)));
    QCOMPARE(window.settings().tabs.value().size(), 2);
}

void TestTabs::checksAgainBeforeClosingAnyway_data()
{
    QTest::addColumn<QString>("verb");
    QTest::addColumn<bool>("joinsAgain");
    for (const char *verb : {"Disconnect", "Quit"}) {
        QTest::addRow("%s at once", verb) << QString::fromLatin1(verb) << false;
        QTest::addRow("%s after another join", verb) << QString::fromLatin1(verb) << true;
    }
}

void TestTabs::checksAgainBeforeClosingAnyway()
{
    QFETCH(QString, verb);
    QFETCH(bool, joinsAgain);
    const TestWindow window;
    QVERIFY(window.open(at(m_first) + "&timeout=600000"_L1));
    Session &session = *window->session();
    QVERIFY(await(session.registry().join(service(u"mine"_s))));
    m_first.suspend(0);
    const auto resume = qScopeGuard([this] { m_first.resume(0); });
    window.trigger(verb == "Quit"_L1 ? "quit" : "disconnect");
    QSignalSpy failed(&session.model(), &RegistryModel::leavingFailed);
    button(window.page(), u"Leave and "_s + verb.toLower())->click();
    QVERIFY(failed.wait(hangLimit));
    drainEvents();
    if (joinsAgain) {
        m_first.resume(0);
        QVERIFY(await(session.registry().join(service(u"later"_s))));
    }
    button(window.page(), verb + " anyway"_L1)->click();
    QCOMPARE(window->sessions().size(), joinsAgain ? 1 : 0);
    QCOMPARE(window->findChild<CloseDialog *>() != nullptr, joinsAgain);
    drainEvents(); // an ended session goes before its journal's folder
}

void TestTabs::closesAgainWhileLeaving_data()
{
    QTest::addColumn<QByteArrayList>("actions");
    for (const char *first : {"disconnect", "quit"}) {
        for (const char *second : {"disconnect", "quit"})
            QTest::addRow("%s, %s", first, second) << QByteArrayList{first, second};
    }
}

void TestTabs::closesAgainWhileLeaving()
{
    QFETCH(const QByteArrayList, actions);
    const TestWindow window;
    QVERIFY(window.open(at(m_second)) && window.open(m_first.connectionString())
            && window.open(at(m_first)));
    QList<SessionPage *> others = window->tabs()->pages();
    const QPointer page = others.takeLast();
    QVERIFY(await(page->session()->registry().join(service(u"mine"_s))));
    for (const QByteArray &action : actions) { // etcd's answer has to wait for the event loop
        window.trigger(action.constData());
        button(*page, u"Leave and "_s + QString::fromLatin1(action))->click();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
    QTRY_VERIFY(!page);
    const bool quits = actions.contains("quit");
    QTRY_COMPARE(window->isVisible(), !quits);
    QCOMPARE(window->tabs()->pages(), quits ? QList<SessionPage *>() : others);
    QVERIFY(!m_first.get(Api::V3, keyOf(u"mine"_s)));
    drainEvents(); // an ended session goes before its journal's folder
}

void TestTabs::ignoresAFailureAfterClosing()
{
    const TestWindow window;
    QVERIFY(window.open(at(m_first)));
    const QPointer page = &window.page();
    RegistryModel &model = page->session()->model();
    QVERIFY(await(page->session()->registry().join(service(u"mine"_s))));
    window.trigger("disconnect");
    button(*page, u"Leave and disconnect"_s)->click();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    window.trigger("disconnect");
    Q_EMIT child<CloseDialog>(*page, {})->expireChosen();
    Q_EMIT model.leavingFailed(u"No answer."_s); // before the session has been deleted
    QTRY_VERIFY(!page);
    QVERIFY(window->sessions().isEmpty());
}

void TestTabs::followsARenamedProfile()
{
    TestWindow window;
    Profile profile{.name = u"eu"_s, .connection = at(m_first)};
    QCOMPARE(Profiles().save(profile), QString());
    const Bookmark notOpen{profile.name, u"http://host:1?layout=kratos"_s};
    window.settings().tabs.set({notOpen.toString()});
    QVERIFY(window.open(profile.connection, profile));
    window.trigger("connect");
    const StartPage &start = *window->tabs()->currentTab()->startPage();
    auto *saved = child<QTreeWidget>(start, u"saved"_s);
    saved->setCurrentItem(saved->topLevelItem(0));
    button(start, u"Edit..."_s)->click();
    profile.name = u"europe"_s;
    Q_EMIT window->findChild<ProfileDialog *>()->saveRequested(profile, {});
    QCOMPARE(label(window, 0).name, profile.name);
    QVERIFY(window->close());

    window.restart();
    window->tabs()->restore();
    QTRY_COMPARE(window->sessions().size(), 2);
    QCOMPARE(label(window, 0).name, u"europe (Kratos)"_s);
    QCOMPARE(label(window, 1).name, u"europe"_s);
}

void TestTabs::appliesQuietAtOnce()
{
    const TestWindow window;
    QVERIFY(put(m_first, u"web"_s) && window.open(at(m_first)));
    const QPointer<Session> session = window->session();
    QTRY_VERIFY(session->knowsPast());
    QVERIFY(put(m_first, u"pay"_s, 2));
    QTRY_COMPARE(session->counts().downServices, 1);
    const auto shows = [&](bool isQuiet) {
        return session && label(window, 0).isQuiet == isQuiet
               && session->counts().questions == int(isQuiet)
               && session->counts().downServices == int(!isQuiet);
    };

    Profile profile{.name = u"dev"_s, .connection = at(m_first), .isQuiet = true};
    window.trigger("saveConnection");
    Q_EMIT window->findChild<ProfileDialog *>()->saveRequested(profile, {});
    QTRY_VERIFY(shows(true));
    drainEvents();

    window.trigger("connect"); // saved connections are edited in another tab
    const StartPage &start = *window->tabs()->currentTab()->startPage();
    auto *saved = child<QTreeWidget>(start, u"saved"_s);
    saved->setCurrentItem(saved->topLevelItem(0));
    button(start, u"Edit..."_s)->click();
    profile.isQuiet = false;
    Q_EMIT window->findChild<ProfileDialog *>()->saveRequested(profile, {});
    QTRY_VERIFY(shows(false));

    profile.isQuiet = true; // as by another window
    QCOMPARE(Profiles().save(profile, profile.name), QString());
    QTRY_VERIFY(shows(true));
    profile.isQuiet = false;
    QCOMPARE(Profiles().save(profile, profile.name), QString());
    QTRY_VERIFY(shows(false));

    // The name now stands for another cluster, whose setting must not silence this one.
    profile.connection = at(m_second);
    profile.isQuiet = true;
    QCOMPARE(Profiles().save(profile, profile.name), QString());
    Q_EMIT session->ticked();
    const QFuture<void> flushed = session->flush();
    QTRY_VERIFY(flushed.isFinished());
    QVERIFY(shows(false));
}

void TestTabs::advisesWithItsOwnActions()
{
    const TestWindow window;
    QVERIFY(put(m_first, u"web"_s) && window.open(at(m_first)));
    window->session()->health().answer({window->session()->services().constFirst().id()},
                                       Expectation{.minimum = 2});
    QTRY_COMPARE(window->session()->counts().shortServices, 1);
    QCOMPARE(serviceFinding(window->session()->services().constFirst())->advice,
             u"Start more instances, or lower the minimum with \"Must run\"."_s);
}

void TestTabs::reopensAnotherRegistryOfAProfile()
{
    TestWindow window;
    const Profile profile{.name = u"eu:1"_s, .connection = at(m_first)};
    QCOMPARE(Profiles().save(profile), QString());
    QVERIFY(window.open(profile.connection, profile));
    const QString kratos = u"?api=v3&layout=kratos&root=/a:b"_s;
    Q_EMIT window.page().registryRequested(connectionTo(m_first.connectionString(kratos)));
    QTRY_COMPARE(window->sessions().size(), 2);
    QVERIFY(window->close());

    Profile moved = profile;
    moved.connection = at(m_second) + "&readonly=true"_L1;
    QCOMPARE(Profiles().save(moved, profile.name, profile), QString());
    window.restart();
    window->tabs()->restore();
    QTRY_COMPARE(window->sessions().size(), 2);
    QCOMPARE(label(window, 0).address, connectionTo(moved.connection).toString());
    QCOMPARE(label(window, 1).address,
             connectionTo(m_second.connectionString(kratos + "&readonly=true"_L1)).toString());
    QCOMPARE(window.page().name(), u"eu:1 (Kratos)"_s);
}

void TestTabs::notifiesWhilePaused()
{
    m_desktop.shown.clear();
    const TestWindow window;
    QVERIFY(put(m_first, u"web"_s));
    QVERIFY(window.open(at(m_first), {.name = u"eu"_s}));
    const Session &session = *window->session();
    QSignalSpy raised(window.page().alerts(), &Alerts::raised);
    window.trigger("notify");
    window.trigger("pause");
    const QString web = service({}).nameSpace + " / web"_L1;
    QVERIFY(put(m_first, u"web"_s, 2));
    QTRY_COMPARE(m_desktop.shown, QStringList{"Down on eu: "_L1 + web});
    QVERIFY(put(m_first, u"web"_s, 10)); // a third lease would be a restart loop
    QTRY_COMPARE(m_desktop.shown, QStringList{"Recovered on eu: "_L1 + web});
    QTRY_COMPARE(m_desktop.shown, QStringList{"Down on eu: "_L1 + web});
    QCOMPARE(session.counts().downServices, 0); // the view stands still
    window.trigger("pause");
    QTRY_COMPARE(session.counts().downServices, 1);
    QCOMPARE(raised.size(), 3);
}

void TestTabs::sharesTheJournalOfOneCluster()
{
    TestWindow window;
    const auto count = [](Session *session, auto value, auto field) {
        return std::ranges::count(session->journal().entries(), value, field);
    };
    const QString all = m_first.connectionString(u"?api=v3"_s);
    const auto kratos =
        layoutOf(RegistryId(Api::V3, u"kratos"_s)).encode({.name = u"a"_s, .port = 1});
    const QString kratosKey = kratos->key;
    QVERIFY(m_first.put(Api::V3, kratosKey, kratos->value));
    QVERIFY(window.open(all + "&layout=native"_L1) && window.open(all + "&readonly=true"_L1));
    QVERIFY(m_first.remove(Api::V3, kratosKey)); // only the second tab sees it
    QTRY_COMPARE(count(window->session(), kratosKey, &JournalEntry::key), 1);
    QVERIFY(put(m_first, u"web"_s));
    for (Session *session : window->sessions()) {
        QTRY_COMPARE(count(session, keyOf(u"web"_s), &JournalEntry::key), 1);
        QCOMPARE(count(session, JournalEntry::What::NotWritten, &JournalEntry::what), 0);
    }
    window.restart();
    QVERIFY(window.open(all));
    QTRY_COMPARE(count(window->session(), kratosKey, &JournalEntry::key), 1);
    QTRY_COMPARE(count(window->session(), keyOf(u"web"_s), &JournalEntry::key), 1);
}

void TestTabs::followsTheZoom()
{
    const TestWindow window;
    QVERIFY(window.open(at(m_first), {.name = u"eu"_s, .environment = Environment::Production}));
    const QTabBar &bar = *window->tabs()->bar();
    for (const int percent : {200, 100}) {
        window.settings().zoom.set(percent);
        applyAppearance(window.settings());
        drainEvents();
        QVERIFY(!window.page().asksBeforeClosing());
        QTRY_VERIFY(bar.rect().contains(bar.tabButton(0, QTabBar::RightSide)->geometry()));
    }
}

QTEST_MAIN(TestTabs)

} // namespace TabsTests

#include "tst_tabs.moc"
