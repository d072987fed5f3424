// SPDX-License-Identifier: MIT
#include "await.h"
#include "etcdcluster.h"
#include "gui/browser/browser.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/joindialog.h"
#include "gui/connections/profiledialog.h"
#include "gui/connections/startpage.h"
#include "gui/edit/confirmdialog.h"
#include "gui/page/sessionpage.h"
#include "gui/scenario/scenariodialog.h"
#include "gui/scenario/scenarios.h"
#include "gui/widgets/tableview.h"
#include "gui/window/mainwindow.h"
#include "gui/window/pagetabs.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "model/base/savefile.h"
#include "model/connections/profiles.h"
#include "model/session/batch.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "process/freeport.h"
#include "proxyserver.h"
#include "referencecluster.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QCheckBox>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace WindowGuardsTests {

/// Production and read-only follow the cluster, from the moment they are saved.
class TestWindowGuards : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void connectOpensWhatWasSaved();
    void followTheCluster_data();
    void followTheCluster();
    void recogniseAnAddressThatNoMemberAdvertises();
    void askAboutATwinAndSpareOtherClusters();
    void askOnceAboutAnUnidentifiedCluster();
    void followTheReferenceCluster();
    void askInASecondProfile();
    void anInvalidFileBlocksChanges();
    void applyToAnOpenSession();
    void productionJoinNeedsAPortAndAConfirmation();
    void readOnlyLayoutsDisableWriting();
    void guardScenarios();

private:
    template <typename T>
    T *the() const
    {
        return m_window->findChild<T *>();
    }
    QAction *action(const QString &id) const { return child<QAction>(*m_window, id + u"Action"_s); }
    Session &session() const { return *m_window->session(); }
    QString member(int index) const { return m_cluster.endpoints().at(index).toString(); }
    bool isLocked() const { return session().guards() == Guards{true, Guards::Access::ReadOnly}; }
    bool canJoin() const { return action(u"join"_s)->isEnabled(); }
    bool open(const QString &connection, const Profile &profile = {})
    {
        if (!m_window->tabs()->quit([] {})) // an open tab would only be selected
            return false;
        drainEvents();
        QSignalSpy connected(m_window.get(), &MainWindow::connected);
        m_window->connectTo(connection, profile);
        return connected.wait(timeout);
    }
    static bool saveProduction(const QString &connection)
    {
        return Profiles()
            .save({.name = u"prod"_s,
                   .environment = Environment::Production,
                   .connection = connection},
                  u"prod"_s)
            .isEmpty();
    }

    static constexpr int timeout = 30'000;
    const QString m_key = u"services/web/1"_s;
    EtcdCluster m_cluster{{.members = 2, .v2 = false}};
    std::optional<QTemporaryDir> m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<MainWindow> m_window;
};

void TestWindowGuards::initTestCase()
{
    QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
    QVERIFY(m_cluster.put(Api::V3, m_key, "{}"));
}

void TestWindowGuards::init()
{
    IsolatedTest::init();
    m_folder.emplace();
    qputenv("XDG_CONFIG_HOME", m_folder->path().toLocal8Bit());
    m_settings = std::make_unique<Settings>(m_folder->filePath(u"settings"_s));
    startWithInstances(*m_settings);
    m_settings->journalIsKept.set(false);
    m_window = std::make_unique<MainWindow>(*m_settings);
    m_window->show();
}

void TestWindowGuards::cleanup()
{
    m_window.reset();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    m_settings.reset();
}

void TestWindowGuards::connectOpensWhatWasSaved()
{
    the<StartPage>()->setTyped(member(0));
    button(*the<StartPage>(), u"Save..."_s)->click();
    auto *dialog = the<ProfileDialog>();
    child(*dialog, u"name"_s)->setText(u"prod"_s);
    child<QAbstractButton>(*dialog, u"production"_s)->click();
    child<QCheckBox>(*dialog, u"readOnly"_s)->click();
    button(*dialog, u"Save"_s)->click();
    QVERIFY(QFile::exists(Profiles::defaultFile()));
    button(*the<StartPage>(), u"Connect"_s)->click();
    QTRY_VERIFY(m_window->session());
    QCOMPARE(the<SessionPage>()->title(), u"prod (read-only) (production)"_s);
    QVERIFY(isLocked() && !canJoin());
}

void TestWindowGuards::followTheCluster_data()
{
    QTest::addColumn<QString>("address");
    QTest::newRow("same address") << member(0);
    QTest::newRow("namespace") << member(0) + u"/shop"_s;
    QTest::newRow("layout") << member(0) + u"?layout=kratos&readonly=false"_s;
    QTest::newRow("host name") << member(0).replace("127.0.0.1"_L1, "LocalHost"_L1);
    QTest::newRow("another member") << member(1);
}

void TestWindowGuards::followTheCluster()
{
    QFETCH(QString, address);
    QVERIFY(saveProduction(member(0) + u"?readonly=true"_s));
    const QSignalSpy enabled(action(u"join"_s), &QAction::enabledChanged);
    QVERIFY(open(address));
    QVERIFY(!session().writeGuard().check(Consent::Production));
    QTRY_VERIFY(isLocked());
    QVERIFY(m_window->windowTitle().contains("(read-only) (production)"_L1));
    QVERIFY(!canJoin() && enabled.isEmpty()); // not even for a moment
}

void TestWindowGuards::recogniseAnAddressThatNoMemberAdvertises()
{
    ProxyServer proxy(ProxyServer::Kind::Socks5);
    QVERIFY(saveProduction(member(0).replace("127.0.0.1"_L1, "prod.test"_L1)
                           + u"?readonly=true&proxy="_s + proxy.address()));
    QVERIFY(open(member(1)));
    QVERIFY(!canJoin());
    QTRY_VERIFY(isLocked());
    proxy.close(); // the ID is remembered
    QVERIFY(open(member(1)));
    QTRY_VERIFY(isLocked());
}

void TestWindowGuards::askAboutATwinAndSpareOtherClusters()
{
    const LocalEtcdOptions alike{.peerPort = freePort()};
    std::optional<LocalEtcd> etcd;
    const auto restart = [&] {
        QSignalSpy started(&etcd.emplace(alike), &LocalEtcd::started);
        etcd->start();
        return started.wait(timeout);
    };
    QVERIFY(restart());
    QVERIFY(saveProduction(etcd->clientUrl().toString() + u"?readonly=true"_s));
    QVERIFY(open(member(0)));
    QTRY_VERIFY(canJoin());
    QCOMPARE(session().guards(), Guards());

    QVERIFY(restart()); // another cluster with the same ID
    QVERIFY(open(etcd->clientUrl().toString()));
    QTRY_VERIFY(isLocked());
    button(*m_window, u"It is a different cluster"_s)->click();
    QCOMPARE(session().guards(), Guards());
}

void TestWindowGuards::askOnceAboutAnUnidentifiedCluster()
{
    QTcpServer silent;
    QVERIFY(silent.listen(QHostAddress::LocalHost));
    QVERIFY(saveProduction(
        u"127.0.0.1:%1?readonly=true&timeout=100&deadline=200"_s.arg(silent.serverPort())));
    QVERIFY(open(member(0)));
    QTRY_VERIFY(session().guards().isProduction);
    QVERIFY(!canJoin());
    button(*m_window, u"It is a different cluster"_s)->click();
    QVERIFY(canJoin());
    QVERIFY(open(member(0)));
    QTRY_VERIFY(canJoin());
}

void TestWindowGuards::followTheReferenceCluster()
{
    ReferenceCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    const int dead = cluster.killLeader();
    QVERIFY(dead >= 0);
    ConnectionString saved = connectionTo(cluster.connectionString(u"?readonly=true"_s));
    ConnectionString typed = connectionTo(cluster.connectionString(u"?layout=kratos"_s));
    saved.endpoints = {saved.endpoints.at(dead)};
    typed.endpoints.removeAt(dead);
    QVERIFY(saveProduction(saved.toString()));
    QVERIFY(open(typed.toString().replace(u'@', u":%1@"_s.arg(ReferenceCluster::password))));
    QVERIFY(!canJoin());
    QTRY_VERIFY(isLocked());
}

void TestWindowGuards::askInASecondProfile()
{
    QVERIFY(saveProduction(member(0) + u"?readonly=true"_s));
    QVERIFY(open(member(0), {.name = u"admin"_s, .environment = Environment::Production}));
    QVERIFY(isLocked());
    button(*m_window, u"Ignore for this session"_s)->click();
    QCOMPARE(session().guards(), Guards{.isProduction = true});
}

void TestWindowGuards::anInvalidFileBlocksChanges()
{
    QVERIFY(saveProduction(member(0)));
    QCOMPARE(saveFile(Profiles::defaultFile(), "{"), QString());
    QVERIFY(open(member(0)));
    QVERIFY(!canJoin());
    button(*m_window, u"Allow changes"_s)->click();
    QVERIFY(canJoin());
}

void TestWindowGuards::applyToAnOpenSession()
{
    using namespace std::chrono_literals;
    QVERIFY(open(member(0)));
    QTRY_VERIFY(session().rows().size() == 1);
    const Instance web = *session().rows().front().instance;
    session().model().join({{.name = u"own"_s, .port = 80, .ttl = 2s, .heartbeat = 500ms}});
    QTRY_VERIFY(session().rows().size() == 2);

    QSignalSpy refused(session().model().leave({web}), &Batch::failed); // requested, not yet sent
    QVERIFY(saveProduction(member(0) + u"?readonly=true"_s));
    QVERIFY(refused.wait(timeout));
    QVERIFY(isLocked() && !canJoin());
    QVERIFY(
        QSignalSpy(session().model().join({{.name = u"late"_s}}), &Batch::failed).wait(timeout));
    session().model().toggleBeats(session().model().ourInstances().values());
    QTRY_VERIFY(session().rows().size() == 1); // ours has expired
    QVERIFY(m_cluster.get(Api::V3, m_key));
}

void TestWindowGuards::productionJoinNeedsAPortAndAConfirmation()
{
    QVERIFY(saveProduction(member(0)));
    QVERIFY(open(member(0) + u"?layout=kratos"_s));
    action(u"join"_s)->trigger();
    auto *dialog = the<JoinDialog>();
    child(*dialog, u"name"_s)->setText(u"checkout"_s);
    QTest::keyClick(dialog, Qt::Key_Return);
    QVERIFY(!the<ConfirmDialog>());
    child(*dialog, u"port"_s)->setText(u"9000"_s);
    QTest::keyClick(dialog, Qt::Key_Return);
    QVERIFY(the<ConfirmDialog>());
    QVERIFY(child<QLabel>(*dialog, u"question"_s)->text().contains(":9000"_L1));
    QTest::keyClick(the<ConfirmDialog>(), Qt::Key_Escape);
    QTRY_VERIFY(!the<ConfirmDialog>());
    QVERIFY(session().model().registrations().isEmpty());
    QTest::keyClick(dialog, Qt::Key_Return);
    button(*the<ConfirmDialog>(), u"Join"_s)->click();
    QTRY_VERIFY(session().rows().size() == 1);
    // Later tests would detect this registry and count its row.
    QVERIFY(await(session().registry().leaveAll()));
}

void TestWindowGuards::readOnlyLayoutsDisableWriting()
{
    QVERIFY(m_cluster.put(Api::V3, u"/service/db/members/a"_s, "{}"));
    const QString patroni = member(0) + u"?layout=patroni"_s;
    QVERIFY(open(patroni));
    const auto selectAll = [this](int rows) {
        auto *table = the<InstancePanel>()->table();
        table->selectAll();
        return table->selectionModel()->selectedRows().size() == rows;
    };
    QTRY_VERIFY(selectAll(1));
    for (const QString &id :
         {u"join"_s, u"joinLike"_s, u"leave"_s, u"openScenario"_s, u"editScenario"_s}) {
        QVERIFY(!action(id)->isEnabled());
        QCOMPARE(action(id)->toolTip(), u"The Patroni layout is read-only."_s);
    }

    QVERIFY(open(member(0)));
    const RegistryId added(Api::V3, u"patroni"_s);
    session().registries().setShown(added, true);
    QTRY_VERIFY(selectAll(2));
    QVERIFY(canJoin() && action(u"leave"_s)->isEnabled()); // it spares the read-only one
    the<Browser>()->setScope({u""_s, {}, added});
    QTRY_VERIFY(selectAll(1));
    QVERIFY(!action(u"leave"_s)->isEnabled());
    QVERIFY(canJoin() && the<Browser>()->joinRegistry() != added);
}

void TestWindowGuards::guardScenarios()
{
    QVERIFY(saveProduction(member(0)));
    QVERIFY(open(member(0) + u"/scenario"_s));
    the<Scenarios>()->edit();
    the<ScenarioDialog>()->loadExample();
    the<ScenarioDialog>()->run();
    QVERIFY(!the<Scenarios>()->isRunning());
    button(*m_window, u"Run scenario"_s)->click();
    QTRY_VERIFY(!session().rows().isEmpty());
    QVERIFY(saveProduction(member(0) + u"?readonly=true"_s));
    QTRY_VERIFY(!the<Scenarios>()->isRunning());
    the<ScenarioDialog>()->run();
    QVERIFY(!the<Scenarios>()->isRunning());
    const auto isPaused = [](const Registration &each) {
        return each.state == Registration::State::Paused;
    };
    QTRY_VERIFY(std::ranges::all_of(session().registry().registrations(), isPaused));
    QVERIFY(!session().registry().registrations().isEmpty());
}

QTEST_MAIN(TestWindowGuards)

} // namespace WindowGuardsTests

#include "tst_windowguards.moc"
