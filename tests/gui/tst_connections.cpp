// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "gui/browser/browser.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/joindialog.h"
#include "gui/browser/leavedialog.h"
#include "gui/browser/servicetree.h"
#include "gui/connections/profiledialog.h"
#include "gui/connections/registriesdialog.h"
#include "gui/connections/savedconnections.h"
#include "gui/connections/startpage.h"
#include "gui/connections/testdialog.h"
#include "gui/page/secretdialog.h"
#include "gui/page/sessionpage.h"
#include "gui/style/theme.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/foldbutton.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/tableview.h"
#include "gui/window/mainwindow.h"
#include "gui/window/pagetabs.h"
#include "isolatedtest.h"
#include "layout/nativelayout.h"
#include "model/base/savefile.h"
#include "model/connections/keychain.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "testclock.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QElapsedTimer>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPointer>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ConnectionsTests {

/// Saved connections, from the first page to a cluster that wants a password, is in production or
/// is only for reading.
class TestConnections : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void savesWhatIsTyped();
    void editsAndFinds();
    void movesSettingsToTheirFields();
    void savesAbsolutePaths();
    void showsErrorsAtTheirFields();
    void keepsEveryField_data();
    void keepsEveryField();
    void fitsASmallScreen();
    void enterConnects();
    void remembersThePassword_data();
    void remembersThePassword();
    void promptsAfterAWrongPassword();
    void testsAConnection();
    void aTestDoesNotCountThePrompt();
    void showsOtherRegistries();
    void showsRegistriesSideBySide();
    void asksForThePassword();
    void signsIn_data();
    void signsIn();
    void readOnlyChangesNothing();
    void production();
    void closesWhileKeysAreToBeDeleted_data();
    void closesWhileKeysAreToBeDeleted();
    void asksForWhatItShows_data();
    void asksForWhatItShows();

private:
    template <typename T>
    T *the() const
    {
        T *inTab = m_window->tabs()->currentTab()->findChild<T *>();
        return inTab ? inTab : m_window->findChild<T *>();
    }
    ProfileDialog *newConnection(const QString &address) const
    {
        button(*the<StartPage>(), u"New..."_s)->click();
        auto *dialog = the<ProfileDialog>();
        child(*dialog, u"address"_s)->setText(address);
        return dialog;
    }
    void connectTo(const QString &connection, const Profile &profile);
    void select(int rows);
    QAction *action(const QString &name) const { return m_window->findChild<QAction *>(name); }

    QTemporaryDir m_folder;
    EtcdCluster m_open;
    EtcdCluster m_locked{{.v2 = false}};
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<MainWindow> m_window;
};

void TestConnections::initTestCase()
{
    Theme::apply(*qApp, Theme::Scheme::Light);
    qputenv("XDG_CONFIG_HOME", m_folder.path().toLocal8Bit());
    // There is no bus at this path, and so no keychain.
    qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=" + m_folder.filePath(u"bus"_s).toLocal8Bit());
    for (EtcdCluster *cluster : {&m_open, &m_locked})
        QVERIFY2(cluster->start(), qPrintable(cluster->error()));
    QVERIFY(m_locked.put(Api::V3, u"services/web/1"_s, "{}"));
    QVERIFY(m_locked.enableAuth(Api::V3, u"ops"_s, u"hunter2"_s));
}

void TestConnections::init()
{
    IsolatedTest::init();
    QFile::remove(Profiles::defaultFile());
    m_settings = std::make_unique<Settings>(m_folder.filePath(u"settings.ini"_s));
    startWithInstances(*m_settings);
    m_settings->journalFolder.set({});
    QDir(m_settings->servicesFolder()).removeRecursively();
    m_window = std::make_unique<MainWindow>(*m_settings);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
}

void TestConnections::cleanup()
{
    m_window.reset();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
}

void TestConnections::connectTo(const QString &connection, const Profile &profile)
{
    QSignalSpy connected(m_window.get(), &MainWindow::connected);
    m_window->connectTo(connection, profile);
    QVERIFY(connected.wait(hangLimit));
}

void TestConnections::savesWhatIsTyped()
{
    const QString text = m_open.connectionString(u"/shop?api=v3"_s);
    QTest::keyClicks(child(*the<StartPage>(), u"connectionField"_s), text);
    QTest::mouseClick(button(*the<StartPage>(), u"Save..."_s), Qt::LeftButton);
    auto *dialog = the<ProfileDialog>();
    QVERIFY(dialog);
    QTest::keyClicks(child(*dialog, u"name"_s), u"My shop"_s);
    const QString expected = m_folder.filePath(u"expected.json"_s);
    QCOMPARE(saveFile(expected, R"({"version":1,"services":[{"name":"never"}]})"), QString());
    QTest::keyClicks(child(*dialog, u"expectations"_s), expected);
    const QPointer<QDialog> open = dialog;
    QTest::mouseClick(button(*dialog, u"Save"_s), Qt::LeftButton);
    QTRY_VERIFY(!open);

    auto *saved = the<SavedConnections>()->findChild<QTreeWidget *>(u"saved"_s);
    QCOMPARE(saved->topLevelItemCount(), 1);
    QCOMPARE(saved->topLevelItem(0)->text(0), u"My shop"_s);
    QSignalSpy connected(m_window.get(), &MainWindow::connected);
    QVERIFY(saved->topLevelItem(0)->isSelected());
    QCOMPARE(saved->topLevelItem(0)->text(1), QString()); // no environment
    QVERIFY(m_window->tabs()->currentTab()->isIdle());
    QTest::keyClick(saved, Qt::Key_Return);
    QVERIFY(connected.wait(hangLimit));
    QCOMPARE(the<SessionPage>()->title(), u"My shop"_s);
    QVERIFY(m_settings->recent.value().isEmpty());
    const Session &session = *m_window->session();
    QTRY_COMPARE(session.counts().downServices, 1);
    QVERIFY(QFile::remove(expected));
    QTRY_VERIFY(session.errors().join(u' ').contains(expected));
    QCOMPARE(session.counts().downServices, 1);
}

void TestConnections::editsAndFinds()
{
    Profiles profiles;
    for (int i = 0; i < 10; ++i) {
        QCOMPARE(profiles.save({.name = u"cluster %1"_s.arg(i),
                                .folder = i % 2 ? u"odd"_s : QString(),
                                .connection = u"http://10.0.0.%1:2379"_s.arg(i)}),
                 QString());
    }
    SavedConnections saved;
    saved.show();
    auto *list = child<QTreeWidget>(saved, u"saved"_s);
    QCOMPARE(list->topLevelItemCount(), 10);
    QTest::keyClicks(saved.findChild<QLineEdit *>(), u"odd"_s);
    QCOMPARE(list->topLevelItemCount(), 5);
    QVERIFY(!button(saved, u"Edit..."_s)->isEnabled());
    list->setCurrentItem(list->topLevelItem(0));
    QVERIFY(button(saved, u"Edit..."_s)->isEnabled());
}

void TestConnections::movesSettingsToTheirFields()
{
    ProfileDialog *dialog = newConnection({});
    const auto text = [dialog](const QString &name) {
        return child<QWidget>(*dialog, name)->property("text").toString();
    };
    auto *address = child(*dialog, u"address"_s);
    QTRY_VERIFY(address->hasFocus());
    QTest::keyClicks(
        address, u"etcdctl --endpoints=b:1 --user ops:hunter2 --cacert /etc/ca.pem --debug=true"_s);
    QTest::keyClick(address, Qt::Key_Tab);
    QCOMPARE(address->text(), u"https://b:1"_s);
    QVERIFY2(text(u"addressMessage"_s).contains(u"--debug"), qPrintable(text(u"addressMessage"_s)));
    QCOMPARE(text(u"password"_s), u"hunter2"_s);
    QCOMPARE(child(*dialog, u"password"_s)->echoMode(), QLineEdit::Password);
    QCOMPARE(child(*dialog, u"name"_s)->placeholderText(), u"b"_s);
    QTRY_COMPARE(text(u"signInValues"_s), u"ops, password will not be saved"_s);
    QCOMPARE(text(u"tlsValues"_s), u"ca.pem"_s);
    QCOMPARE(text(u"routeValues"_s), u"Direct"_s);

    QTest::keyClicks(child(*dialog, u"user"_s), u"2 "_s);
    child<QCheckBox>(*dialog, u"readOnly"_s)->click();
    for (const QString &name : {u"staging"_s, u"production"_s, u"production"_s})
        child<QAbstractButton>(*dialog, name)->click();
    button(*dialog, u"Save"_s)->click();
    QCOMPARE(loadProfile(u"b"_s).value(),
             (Profile{.name = u"b"_s,
                      .connection = u"https://ops2@b:1?ca=/etc/ca.pem&readonly=true"_s}));
    drainEvents();
    button(*newConnection(u"b:2"_s), u"Save"_s)->click();
    QCOMPARE(loadProfile(u"b (2)"_s).value().connection, u"http://b:2"_s);
}

void TestConnections::savesAbsolutePaths()
{
    const QString here = QDir::currentPath();
    ProfileDialog *dialog = newConnection(u"etcdctl --endpoints b:1 --cacert pki/ca.pem"_s);
    child(*dialog, u"certificate"_s)->setText(u"./me.pem"_s);
    child(*dialog, u"key"_s)->setText(u"~/me.key"_s);
    button(*dialog, u"Save"_s)->click();
    QCOMPARE(
        loadProfile(u"b"_s).value().connection,
        connectionTo(u"b:1?ca=%1/pki/ca.pem&cert=%1/me.pem&key=~/me.key"_s.arg(here)).toString());
    drainEvents();

    // Recent connections, and those that signing in saves, are made from the open one.
    m_window->connectTo(u"unixs://none.sock?ca=ca.pem"_s, {});
    QCOMPARE(the<SessionPage>()->identity(),
             connectionTo(u"unixs://%1/none.sock?ca=%1/ca.pem"_s.arg(here)).toString());
}

void TestConnections::showsErrorsAtTheirFields()
{
    QCOMPARE(Profiles().save({.name = u"taken"_s, .connection = u"a:1"_s}), QString());
    the<StartPage>()->setRecent({}); // reads the file again
    ProfileDialog *dialog = newConnection({});
    const auto errors = [dialog] {
        QStringList names;
        for (const auto all = dialog->findChildren<FieldMessage *>(); const auto *each : all) {
            if (each->isVisible() && each->kind() == FieldMessage::Kind::Error)
                names += each->objectName();
        }
        return names.join(u' ');
    };
    const auto errorsWith = [&](const QString &field, const QString &text) {
        child(*dialog, field)->setText(text);
        button(*dialog, u"Save"_s)->click();
        return errors();
    };
    QCOMPARE(errors(), QString());
    QCOMPARE(errorsWith(u"name"_s, u"taken"_s), u"addressMessage"_s);
    QVERIFY(child<QLabel>(*dialog, u"addressMessage"_s)->text().contains(u":2379"));
    QCOMPARE(errorsWith(u"address"_s, u"b:1"_s), u"nameMessage"_s);
    QCOMPARE(errorsWith(u"password"_s, u"x"_s), u"userMessage"_s);
    QCOMPARE(errorsWith(u"proxy"_s, u"ftp://c"_s), u"routeMessage"_s);
    QCOMPARE(errorsWith(u"key"_s, u"client.key"_s), u"tlsMessage"_s);
}

void TestConnections::keepsEveryField_data()
{
    QTest::addColumn<Profile>("profile");
    const auto row = [](const char *name, const QString &connection, Profile profile = {}) {
        profile.name = u" eu "_s;
        profile.connection = connectionTo(connection).toString();
        QTest::newRow(name) << profile;
    };
    row("no port", u"a"_s);
    row("everything",
        u"https://o%40ps@a:1,[::1]:2/shop/eu?refresh=false&api=v3&layout=kratos&root=/r&ca=%20c%26a"
        "&cert=c&key=k&servername=n&tunnel=ops@b&path=/p&readonly=true&history=local&timeout=1000"
        "&ttl=10&heartbeat=2&pin="_s
            + QString(64, u'a'),
        {.folder = u"Shop "_s,
         .color = u"blue"_s,
         .environment = Environment::Staging,
         .expectations = u"~/e.json"_s,
         .isQuiet = true});
    row("unknown colour", u"a:1?proxy=none"_s,
        {.color = u"mauve"_s, .environment = Environment::Development});
    row("Kubernetes", u"etcd:2379?kubecontext=p&kubenamespace=i&kubetarget=svc/etcd"_s,
        {.environment = Environment::Production});
    row("socket", u"unixs://ops@/run/e.sock?namespace=shop&ca=c"_s);
    row("relative paths", u"unixs://e.sock?ca=pki/ca.pem"_s);
    row("discovery", u"discovery+http://d/token?ca=c&proxy=socks5://p:1"_s);
}

void TestConnections::keepsEveryField()
{
    QFETCH(Profile, profile);
    QCOMPARE(Profiles().save(profile), QString());
    the<StartPage>()->setRecent({}); // reads the file again
    the<SavedConnections>()->edit(profile);
    const QPointer dialog = the<ProfileDialog>();
    for (const auto folds = dialog->findChildren<FoldButton *>(); FoldButton * fold : folds)
        fold->click();
    button(*dialog, u"Save"_s)->click();
    QTRY_VERIFY(!dialog);
    const Profile saved = loadProfile(profile.name).value();
    QCOMPARE(Profiles::exported({saved}), Profiles::exported({profile}));
}

void TestConnections::fitsASmallScreen()
{
    const ProfileDialog *dialog =
        newConnection(m_locked.connectionString(u"?api=v3"_s).replace(u"://"_s, u"://ops:x@"_s));
    drainEvents();
    const int untested = dialog->height();
    button(*dialog, u"Test"_s)->click(); // its error takes several lines
    QTRY_COMPARE(child<FieldMessage>(*dialog, u"outcome"_s)->kind(), FieldMessage::Kind::Error);
    const int closed = dialog->height();
    QCOMPARE_GT(closed, untested);
    for (const auto folds = dialog->findChildren<FoldButton *>(); FoldButton * fold : folds) {
        fold->click();
        drainEvents();
        QCOMPARE_GT(dialog->height(), closed);
        QCOMPARE(dialog->focusWidget()->parent()->objectName(), fold->objectName() + u"Fields"_s);
        QCOMPARE_LT(dialog->height(), 668); // with a title bar
        QCOMPARE(dialog->minimumHeight(), dialog->height());
        QTRY_COMPARE(dialog->findChild<ScrollView *>()->verticalScrollBar()->maximum(), 0);
    }
}

void TestConnections::enterConnects()
{
    ProfileDialog *dialog = newConnection(u"http://b:1"_s);
    dialog->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(dialog, hangLimit));
    dialog->disconnect(the<SavedConnections>()); // so that it stays open
    QSignalSpy saved(dialog, &ProfileDialog::saveRequested);
    const QSignalSpy pressed(button(*dialog, u"Connect"_s), &QPushButton::clicked);
    const auto fields = dialog->findChildren<QLineEdit *>();
    for (const bool visitsBrowse : {false, true}) {
        for (QLineEdit *field : fields) {
            if (visitsBrowse)
                button(*dialog, u"Browse..."_s)->setFocus();
            field->setFocus();
            saved.clear();
            QTest::keyClick(field, Qt::Key_Return);
            QCOMPARE(dialog->findChild<QDialog *>(), nullptr);
            QCOMPARE(saved.size(), 1);
        }
    }
    QCOMPARE(pressed.size(), 2 * fields.size());
}

void TestConnections::remembersThePassword_data()
{
    QTest::addColumn<QStringList>("steps");
    QTest::newRow("typed") << QStringList{u"type"_s, u"Connect"_s};
    QTest::newRow("typed and saved") << QStringList{u"type"_s, u"Save"_s};
    QTest::newRow("tested") << QStringList{u"Test"_s, u"Connect"_s};
    QTest::newRow("tested and saved") << QStringList{u"Test"_s, u"Save"_s};
}

/// There is no keychain, and a prompt would keep the window from connecting.
void TestConnections::remembersThePassword()
{
    QFETCH(QStringList, steps);
    const QString address = m_locked.connectionString(u"?api=v3"_s).replace(u"://"_s, u"://ops@"_s);
    const QPointer dialog = newConnection(address);
    if (steps.first() == u"type") {
        child(*dialog, u"password"_s)->setText(u"hunter2"_s);
    } else {
        drainEvents();
        const int height = dialog->height();
        button(*dialog, u"Test"_s)->click();
        QTRY_VERIFY(the<SecretDialog>());
        child(*the<SecretDialog>(), u"secret"_s)->setText(u"hunter2"_s);
        button(*the<SecretDialog>(), u"Connect"_s)->click();
        const auto *outcome = child<QLabel>(*dialog, u"outcome"_s);
        static const QRegularExpression summary(uR"(^etcd 3[\d.]+, 1 instance$)"_s);
        QTRY_VERIFY2(outcome->text().contains(summary), qPrintable(outcome->text()));
        QCOMPARE(dialog->height(), height);
        button(*dialog, u"Details..."_s)->click();
        QVERIFY(the<TestDialog>()->isVisible());
        the<TestDialog>()->close();
    }
    button(*dialog, steps.last())->click();
    QTRY_VERIFY(!dialog);
    if (steps.last() == u"Save") {
        StartPage *start = the<StartPage>();
        QVERIFY(start->withTypedSecrets(connectionTo(address)).credentials);
        QVERIFY(!start->withTypedSecrets(connectionTo(u"ops@elsewhere:1"_s)).credentials);
        ConnectionString otherTrust = connectionTo(address);
        otherTrust.caFile = u"other-ca.pem"_s;
        QVERIFY(!start->withTypedSecrets(otherTrust).credentials);
        button(*start, u"Connect"_s)->click();
    }
    QTRY_VERIFY(m_window->session() && m_window->session()->rows().size() == 1);
    QCOMPARE(the<SessionPage>()->profile().name, connectionTo(address).endpoints.first().host());
    if (steps == QStringList{u"type"_s, u"Connect"_s})
        QTRY_VERIFY(textIn(the<SessionPage>()).contains(u"The secret was not saved"));
}

void TestConnections::promptsAfterAWrongPassword()
{
    const QString address = m_locked.connectionString(u"?api=v3"_s);
    button(*newConnection(QString(address).replace(u"://"_s, u"://ops:x@"_s)), u"Connect"_s)
        ->click();
    QTRY_VERIFY(the<SecretDialog>());
    QVERIFY(the<SecretDialog>()->isRetry());
}

void TestConnections::testsAConnection()
{
    const auto run = [](const QString &text) {
        auto *dialog = new TestDialog(*ConnectionString::parse(text), nullptr);
        dialog->setAttribute(Qt::WA_DeleteOnClose, false);
        return std::unique_ptr<TestDialog>(dialog);
    };
    const auto steps = [](const TestDialog &dialog) {
        return dialog.findChild<QTreeWidget *>()->topLevelItemCount();
    };
    const auto result = [](const TestDialog &dialog) {
        return dialog.findChild<FieldMessage *>()->text();
    };
    const auto good = run(m_open.connectionString(u"?api=v3"_s));
    QTRY_VERIFY(result(*good).contains("The connection works"_L1));
    QCOMPARE(steps(*good), 7); // there are no certificates to agree on

    const auto dead = run(u"http://127.0.0.1:1"_s);
    QTRY_VERIFY(result(*dead).contains("Can't connect"_L1));
    QCOMPARE(steps(*dead), 2);

    const auto login =
        run(m_locked.connectionString(u"?api=v3"_s).replace(u"://"_s, u"://ops:x@"_s));
    QTRY_VERIFY(result(*login).contains("password"_L1));

    const QString segments = u"/a long namespace"_s.repeated(8).replace(u' ', u'-');
    const auto partly = run(m_open.connectionString(u",127.0.0.1:1%1?api=v3"_s.arg(segments)));
    partly->show();
    QTRY_VERIFY(result(*partly).contains("not through every node"_L1));
    QVERIFY2(result(*partly).contains("127.0.0.1:1"_L1), qPrintable(result(*partly)));
    const auto *list = partly->findChild<QTreeWidget *>();
    QCOMPARE(list->topLevelItem(5)->text(1), u"1 of 2 available"_s);
    const auto rowOf = [list](int row) { return list->visualItemRect(list->topLevelItem(row)); };
    QTRY_VERIFY(rowOf(3).height() > rowOf(0).height()); // the key prefix is wrapped
    QTRY_VERIFY(list->viewport()->rect().contains(rowOf(steps(*partly) - 1)));
}

/// From an empty page to another framework's services, and one more joined there.
void TestConnections::showsOtherRegistries()
{
    const QString mine = u"/microservices/web/1"_s;
    const QByteArray value = R"({"id":"1","name":"web","endpoints":["grpc://10.0.0.1:90"]})";
    QVERIFY(m_open.put(Api::V3, mine, value));
    connectTo(m_open.connectionString(u"?api=v3&layout=native"_s), {});
    QTest::mouseClick(button(*the<InstancePanel>(), u"Other registries..."_s), Qt::LeftButton);
    auto *list = the<RegistriesDialog>()->findChild<QTreeWidget *>();
    QTRY_COMPARE(list->topLevelItemCount(), 2);
    QVERIFY(m_window->session()->rows().isEmpty());
    list->setCurrentItem(list->topLevelItem(1));
    QCOMPARE(list->currentItem()->text(0), u"Kratos"_s);
    QCOMPARE(list->currentItem()->text(1), u"/microservices/"_s);
    QSignalSpy connected(m_window.get(), &MainWindow::connected);
    QTest::mouseClick(button(*the<RegistriesDialog>(), u"Show only this one"_s), Qt::LeftButton);
    QVERIFY(connected.wait(hangLimit));
    QTRY_VERIFY(the<SessionPage>()->title().endsWith(u"(Kratos)"_s)); // the former page has gone
    auto *page = the<SessionPage>();
    QVERIFY2(page->identity().endsWith(u"?api=v3&layout=kratos"_s), qPrintable(page->identity()));
    QCOMPARE(page->session()->rows().size(), 1);

    action(u"joinAction"_s)->trigger();
    auto *dialog = the<JoinDialog>();
    child<QLineEdit>(*dialog, u"name"_s)->setText(u"web"_s);
    child<QLineEdit>(*dialog, u"port"_s)->setText(u"91"_s);
    const auto *key = child<QLabel>(*dialog, u"key"_s);
    QVERIFY2(key->text().startsWith(u"/microservices/web/"_s), qPrintable(key->text()));
    QVERIFY(child<FieldMessage>(*dialog, u"others"_s)->text().contains(u"breaks"_s));
    child<QPlainTextEdit>(*dialog, u"document"_s)->setPlainText(u"metadata=none"_s);
    QCOMPARE(child<FieldMessage>(*dialog, u"documentMessage"_s)->kind(), FieldMessage::Kind::Error);
    child<QPlainTextEdit>(*dialog, u"document"_s)->clear();
    QTest::mouseClick(button(*dialog, u"Join"_s), Qt::LeftButton);
    QTRY_COMPARE(page->session()->rows().size(), 2);
    QVERIFY(m_open.remove(Api::V3, mine));
    page->session()->model().leaveAll();
    QTRY_COMPARE(page->session()->rows().size(), 0);
}

/// One tree over both stores: seen, joined and left, each in its own format.
void TestConnections::showsRegistriesSideBySide()
{
    if (!m_open.servesV2())
        QSKIP("This etcd has no v2 API");
    const auto [native, cart] =
        nativeLayout().encode({.name = u"cart"_s, .nameSpace = u"shop"_s, .port = 80}).value();
    const QString kratos = u"/microservices/web/1"_s;
    const QByteArray web = R"({"id":"1","name":"web","endpoints":["grpc://10.0.0.1:90"]})";
    QVERIFY(m_open.put(Api::V2, native, cart) && m_open.put(Api::V3, kratos, web));
    connectTo(m_open.connectionString(u"?api=v2"_s), {});
    action(u"registriesAction"_s)->trigger();
    auto *list = the<RegistriesDialog>()->findChild<QTreeWidget *>();
    QTRY_COMPARE(list->topLevelItemCount(), 2);
    QCOMPARE(list->topLevelItem(0)->checkState(0), Qt::Checked); // it is shown already
    QCOMPARE(list->topLevelItem(1)->text(0), u"Kratos"_s);
    list->topLevelItem(1)->setCheckState(0, Qt::Checked);
    QTest::mouseClick(button(*the<RegistriesDialog>(), u"Close"_s), Qt::LeftButton);

    const auto places = [this] {
        QStringList places;
        for (const Row &row : m_window->session()->rows())
            places += servicePath(ServiceId::of(*row.instance));
        return places;
    };
    QTRY_COMPARE(places(), (QStringList{u"Kratos/web"_s, u"shop/cart"_s}));
    QVERIFY(m_window->tabs()->quit([] {}));
    drainEvents();
    connectTo(m_open.connectionString(u"?api=v2"_s), {}); // where both are shown again
    Session *session = m_window->session();
    QTRY_COMPARE(places(), (QStringList{u"Kratos/web"_s, u"shop/cart"_s}));

    the<Browser>()->setScope({u"Kratos"_s, u"web"_s});
    action(u"joinAction"_s)->trigger();
    auto *dialog = the<JoinDialog>();
    child<QLineEdit>(*dialog, u"port"_s)->setText(u"91"_s);
    const QString key = child<QLabel>(*dialog, u"key"_s)->text();
    QVERIFY2(key.startsWith(u"/microservices/web/"_s), qPrintable(key));
    QTest::mouseClick(button(*dialog, u"Join"_s), Qt::LeftButton);
    QTRY_COMPARE(places().count(u"Kratos/web"_s), 2);
    QCOMPARE(session->registry().registrations().size(), 1);
    QVERIFY(m_open.get(Api::V3, key));

    QList<Instance> all;
    for (const Row &row : session->rows())
        all.append(*row.instance);
    session->model().leave(all);
    QTRY_COMPARE(places(), QStringList());
    QVERIFY(!m_open.get(Api::V3, kratos) && !m_open.get(Api::V2, native));
    QCOMPARE(session->registry().registrations().size(), 0);

    QVERIFY(m_open.put(Api::V3, kratos, "{}"));
    QTRY_COMPARE(places().size(), 1);
    the<Browser>()->setScope({u"Kratos"_s, {}});
    child<QAction>(*m_window, u"hideRegistryAction"_s)->trigger();
    QTRY_VERIFY(the<SessionPage>()->session()->model().labels().contains(u"1 registry is hidden"));
    QTRY_COMPARE(places(), QStringList());
    QCOMPARE(session->registries().shown(), QList{session->registries().own()});
    QVERIFY(m_open.remove(Api::V3, kratos));
}

void TestConnections::aTestDoesNotCountThePrompt()
{
    const QString address = m_locked.connectionString(u"?api=v3"_s).replace(u"://"_s, u"://ops@"_s);
    (new TestDialog(*ConnectionString::parse(address), m_window.get()))->open();
    QTRY_VERIFY(the<SecretDialog>());
    constexpr std::chrono::milliseconds typing = std::chrono::hours(1);
    advanceClock(typing);
    QTest::keyClicks(child(*the<SecretDialog>(), u"secret"_s), u"hunter2"_s);
    QTest::mouseClick(button(*the<SecretDialog>(), u"Connect"_s), Qt::LeftButton);
    const auto *steps = the<TestDialog>()->findChild<QTreeWidget *>();
    QTRY_COMPARE_GT(steps->topLevelItemCount(), 3);
    for (int row = 0; row < steps->topLevelItemCount(); ++row)
        QCOMPARE_LT(steps->topLevelItem(row)->text(2).section(u' ', 0, 0).toInt(), typing.count());
    the<TestDialog>()->close();
}

/// Once, until it is right, for all connections of the session.
void TestConnections::asksForThePassword()
{
    QSignalSpy connected(m_window.get(), &MainWindow::connected);
    m_window->connectTo(m_locked.connectionString(u"?api=v3"_s).replace(u"://"_s, u"://ops@"_s));
    for (const QString &text : {u"wrong"_s, u"hunter2"_s}) {
        QPointer<SecretDialog> dialog;
        QTRY_VERIFY((dialog = the<SecretDialog>()));
        QTest::keyClicks(child(*dialog, u"secret"_s), text);
        QTest::mouseClick(button(*dialog, u"Connect"_s), Qt::LeftButton);
        QTRY_VERIFY(!dialog);
    }
    QVERIFY(!connected.isEmpty() || connected.wait(hangLimit));
    QVERIFY(!the<SecretDialog>());
    QTRY_COMPARE(the<InstancePanel>()->model().rowCount(), 1);
    the<SessionPage>()->browser()->setFilter(InstanceFilter::parse(u"nowhere"_s).value());
    QCOMPARE(the<InstancePanel>()->model().rowCount(), 0);
}

void TestConnections::signsIn_data()
{
    QTest::addColumn<bool>("isSaved");
    QTest::newRow("typed address") << false;
    QTest::newRow("saved without a user") << true;
}

void TestConnections::signsIn()
{
    QFETCH(bool, isSaved);
    const QString address = m_locked.connectionString();
    const Profile profile = isSaved ? Profile{.name = u"eu"_s,
                                              .environment = Environment::Production,
                                              .connection = address}
                                    : Profile();
    QVERIFY(!isSaved || Profiles().save(profile).isEmpty());
    QSignalSpy failed(m_window.get(), &MainWindow::connectingFailed);
    m_window->connectTo(address, profile);
    QTRY_VERIFY(the<SecretDialog>());
    QTest::keyClick(the<SecretDialog>(), Qt::Key_Escape);
    QTRY_VERIFY(!the<SecretDialog>());
    QVERIFY(failed.value(0).value(0).toString().endsWith(u"Connect again to sign in."));

    m_window->connectTo(address, profile);
    for (const QString &user : {u"opps"_s, u"ops"_s}) {
        QPointer<SecretDialog> dialog;
        QTRY_VERIFY((dialog = the<SecretDialog>()));
        QCOMPARE(dialog->isRetry(), user == u"ops");
        child(*dialog, {})->setText(user);
        child(*dialog, u"secret"_s)->setText(u"hunter2"_s);
        QCOMPARE(child(*dialog, u"secret"_s)->echoMode(), QLineEdit::Password);
        child<QCheckBox>(*dialog, {})->setChecked(true);
        QTest::keyClick(dialog, Qt::Key_Return);
        QTRY_VERIFY(!dialog);
    }
    QTRY_VERIFY(m_window->session() && m_window->session()->rows().size() == 1);
    const Profile saved = loadProfile(the<SessionPage>()->profile().name).value();
    QVERIFY2(saved.connection.contains(u"//ops@"), qPrintable(saved.connection));
    QCOMPARE(saved.environment, profile.environment);
    QVERIFY(m_settings->tabs.value().contains(QString(u"profile:"_s + saved.name)));
    QTRY_VERIFY(std::ranges::any_of(m_window->findChildren<QLabel *>(), [](const QLabel *label) {
        return label->isVisible()
               && label->text().contains(Keychain::isBuiltIn() ? u"No system keychain"_s
                                                               : u"no keychain"_s);
    }));
}

void TestConnections::select(int rows)
{
    auto *table = the<SessionPage>()->browser()->instances()->table();
    QTRY_COMPARE(table->model()->rowCount(), rows);
    table->selectAll();
}

/// Whatever the user does: the store is what it was.
void TestConnections::readOnlyChangesNothing()
{
    QVERIFY(m_open.put(Api::V3, u"services/web/1"_s, "{}"));
    const auto before = m_open.get(Api::V3, u"services/web/1"_s);
    connectTo(m_open.connectionString(u"?api=v3&readonly=true"_s), {});
    select(1);
    for (const QString &name : {u"joinAction"_s, u"joinLikeAction"_s, u"leaveAction"_s,
                                u"openScenarioAction"_s, u"editScenarioAction"_s}) {
        QVERIFY2(!action(name)->isEnabled(), qPrintable(name));
        QCOMPARE(action(name)->toolTip(), u"This connection is read-only."_s);
    }
    QVERIFY(action(u"inspectAction"_s)->isEnabled());
    for (QAction *each : m_window->findChildren<QAction *>()) {
        if (!each->objectName().endsWith("Action"_L1) || each->objectName() == "quitAction"_L1
            || each->objectName() == "demoAction"_L1 || each->objectName() == "openUrlAction"_L1)
            continue;
        each->trigger();
        if (each->objectName() == "disconnectAction"_L1 || each->objectName() == "connectAction"_L1)
            break; // there is no page any more
    }
    QTest::qWait(500);
    QCOMPARE(m_open.get(Api::V3, u"services/web/1"_s), before);
    QVERIFY(m_open.remove(Api::V3, u"services/web/1"_s));
}

/// Emptying a service takes the connection's name, and can be undone for a while.
void TestConnections::production()
{
    for (const char *key : {"services/pay/1", "services/pay/2"})
        QVERIFY(m_open.put(Api::V3, QString::fromLatin1(key), "{}"));
    const Profile profile{.name = u"Shop"_s, .environment = Environment::Production};
    connectTo(m_open.connectionString(u"?api=v3"_s), profile);
    QCOMPARE(the<SessionPage>()->title(), u"Shop (production)"_s);
    select(2);

    const auto leave = [this] {
        action(u"leaveAction"_s)->trigger();
        auto *dialog = the<LeaveDialog>();
        auto *go = button(*dialog, u"Leave (2 instances)"_s);
        QVERIFY(!go->isEnabled());
        QTest::keyClicks(dialog->findChild<QLineEdit *>(), u"Shop"_s);
        QVERIFY(go->isEnabled());
        QTest::mouseClick(go, Qt::LeftButton);
    };
    leave();
    QTest::mouseClick(button(*m_window, u"Undo"_s), Qt::LeftButton);
    QTest::qWait(5500);
    QVERIFY(m_open.get(Api::V3, u"services/pay/1"_s));
    QElapsedTimer undoPeriod;
    undoPeriod.start();
    leave();
    QTRY_VERIFY(!m_open.get(Api::V3, u"services/pay/1"_s));
    QVERIFY(undoPeriod.elapsed() >= 4500); // a lower bound holds under any load
    QTRY_VERIFY(!m_open.get(Api::V3, u"services/pay/2"_s));
}

void TestConnections::closesWhileKeysAreToBeDeleted_data()
{
    QTest::addColumn<QString>("answer");
    QTest::addColumn<int>("left");
    QTest::newRow("deleted") << u"Delete them"_s << 0;
    QTest::newRow("kept") << u"Keep them"_s << 25;
}

/// What the user has confirmed is neither dropped nor hastened without a word.
void TestConnections::closesWhileKeysAreToBeDeleted()
{
    QFETCH(QString, answer);
    QFETCH(int, left);
    QStringList keys;
    for (int i = 0; i < 25; ++i) {
        keys.append(u"services/bulk/%1"_s.arg(i));
        QVERIFY(m_open.put(Api::V3, keys.last(), "{}"));
    }
    connectTo(m_open.connectionString(u"?api=v3"_s),
              {.name = u"Shop"_s, .environment = Environment::Production});
    select(25);
    action(u"leaveAction"_s)->trigger();
    QPointer<LeaveDialog> dialog = the<LeaveDialog>();
    QTest::keyClicks(dialog->findChild<QLineEdit *>(), u"Shop"_s);
    QTest::mouseClick(button(*dialog, u"Leave (25 instances)"_s), Qt::LeftButton);
    QTRY_VERIFY(!dialog);
    m_window->close();
    QVERIFY(m_window->isVisible());
    QTest::mouseClick(button(*m_window, answer), Qt::LeftButton);
    QTRY_VERIFY(!m_window->isVisible());
    int there = 0;
    for (const QString &key : std::as_const(keys)) {
        there += m_open.get(Api::V3, key).has_value();
        m_open.remove(Api::V3, key);
    }
    QCOMPARE(there, left);
}

void TestConnections::asksForWhatItShows_data()
{
    QTest::addColumn<QString>("name");
    QTest::newRow("long") << QString(100, u'x');
    QTest::newRow("a mnemonic") << u"salt & pepper"_s;
    QTest::newRow("turned around") << u"a\u202eb"_s;
}

/// Names are others' texts: whoever reads the question can answer it.
void TestConnections::asksForWhatItShows()
{
    QFETCH(QString, name);
    Session session(*ConnectionString::parse(m_open.connectionString()));
    session.setGuards({.isProduction = true});
    session.writeGuard().setNames(name, name);
    session.setPaused(true); // so any instance may be the last one
    LeaveDialog dialog(session, QList<Instance>(2));
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    QVERIFY(!button(dialog, u"Leave (2 instances)"_s)->isEnabled());
    auto *field = dialog.findChild<QLineEdit *>();
    static const QRegularExpression mnemonic(u"&(.)"_s); // "&&" is shown as "&"
    QString question;
    for (const QLabel *label : dialog.findChildren<QLabel *>()) {
        if (label->buddy() == field)
            question = label->text().replace(mnemonic, u"\\1"_s);
    }
    field->setText(question.section(u'"', 1, -2)); // between the quotes
    QVERIFY2(button(dialog, u"Leave (2 instances)"_s)->isEnabled(), qPrintable(question));
}

QTEST_MAIN(TestConnections)

} // namespace ConnectionsTests

#include "tst_connections.moc"
