// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "gui/browser/browser.h"
#include "gui/browser/servicetree.h"
#include "gui/style/colors.h"
#include "gui/style/motion_dbus.h"
#include "gui/wall/wall.h"
#include "gui/window/notification.h"
#include "isolatedtest.h"
#include "layout/nativelayout.h"
#include "testmain.h"
#include "testwindow.h"

#include <QDBusContext>
#include <QDBusMessage>
#include <QDBusMetaType>
#include <QDBusVariant>
#include <QProcess>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DesktopTests {

// NOLINTBEGIN(readability-identifier-naming): the names are those of the protocols

class Portal : public QObject
{
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.portal.Settings")
public Q_SLOTS:
    EtcdRegistry::Motion::Settings ReadAll(const QStringList &)
    {
        return {{u"org.freedesktop.appearance"_s, {{u"color-scheme"_s, 1U}}}};
    }

Q_SIGNALS:
    void SettingChanged(const QString &group, const QString &key, const QDBusVariant &value);
};

class Notifications : public QObject, protected QDBusContext
{
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.Notifications")
public:
    static constexpr uint id = 7;
    QString title, body;
    QStringList actions;
    QVariant urgency;
    QStringList capabilities{u"body"_s, u"body-markup"_s}; ///< empty: the call fails

public Q_SLOTS:
    QStringList GetCapabilities()
    {
        if (capabilities.isEmpty())
            sendErrorReply(QDBusError::UnknownMethod);
        return capabilities;
    }
    uint Notify(const QString &, uint, const QString &, const QString &newTitle,
                const QString &newBody, const QStringList &newActions, const QVariantMap &hints,
                int)
    {
        title = newTitle;
        body = newBody;
        actions = newActions;
        urgency = hints.value(u"urgency"_s);
        return id;
    }

Q_SIGNALS:
    void ActionInvoked(uint id, const QString &action);
};

/// It replies only when the test says so.
class ScreenSaver : public QObject, protected QDBusContext
{
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.ScreenSaver")
public:
    QList<QDBusMessage> requests;
    QList<uint> released;

public Q_SLOTS:
    uint Inhibit(const QString &, const QString &)
    {
        setDelayedReply(true);
        requests += message();
        return 0;
    }
    void UnInhibit(uint cookie) { released += cookie; }
};

// NOLINTEND(readability-identifier-naming)

/// The desktop's services, on a private session bus.
class TestDesktop : public IsolatedTest
{
    Q_OBJECT

    static QDBusConnection desktop() { return QDBusConnection(u"desktop"_s); }
    static bool isDark() { return Theme::isDark(QApplication::palette()); }

    QTemporaryDir m_folder;
    QProcess m_bus;
    EtcdCluster m_etcd;
    Portal m_portal;
    Notifications m_notifications;
    ScreenSaver m_screenSaver;

private Q_SLOTS:
    void initTestCase()
    {
        QFile config(m_folder.filePath(u"bus.conf"_s)); // without services that it could start
        QVERIFY(config.open(QFile::WriteOnly));
        config.write("<busconfig><type>session</type><listen>unix:tmpdir=/tmp</listen>"
                     "<policy context='default'><allow own='*'/><allow receive_sender='*'/>"
                     "<allow send_destination='*'/></policy></busconfig>");
        config.close();
        m_bus.start(u"dbus-daemon"_s,
                    {u"--config-file="_s + config.fileName(), u"--nofork"_s, u"--print-address"_s});
        if (!m_bus.waitForStarted())
            QSKIP("There is no dbus-daemon");
        QVERIFY(m_bus.waitForReadyRead(hangLimit));
        const QByteArray address = m_bus.readLine().trimmed();
        qputenv("DBUS_SESSION_BUS_ADDRESS", address);
        qDBusRegisterMetaType<Motion::Settings>();
        auto bus = QDBusConnection::connectToBus(QString::fromLatin1(address), u"desktop"_s);
        const auto serve = [&bus](const QString &name, QObject *object) {
            const QString path =
                u"/org/freedesktop/"_s + QString(name).replace(u".Desktop"_s, u"/desktop"_s);
            return bus.registerObject(path, object, QDBusConnection::ExportAllContents)
                   && bus.registerService(u"org.freedesktop."_s + name);
        };
        QVERIFY(serve(u"portal.Desktop"_s, &m_portal));
        QVERIFY(serve(u"Notifications"_s, &m_notifications));
        QVERIFY(serve(u"ScreenSaver"_s, &m_screenSaver));
        QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    }

    void cleanupTestCase()
    {
        m_bus.terminate();
        QVERIFY(m_bus.state() == QProcess::NotRunning || m_bus.waitForFinished());
    }

    void followsTheColorScheme()
    {
        const auto prefer = [this](uint scheme) {
            Q_EMIT m_portal.SettingChanged(u"org.freedesktop.appearance"_s, u"color-scheme"_s,
                                           QDBusVariant(scheme));
        };
        Theme::apply(*qApp, Theme::Scheme::System);
        QVERIFY(!isDark()); // the portal shares this thread, and the start did not wait for it
        QTRY_VERIFY(isDark());
        prefer(0);
        QTRY_VERIFY(!isDark());
        prefer(1);
        QTRY_VERIFY(isDark());

        Theme::apply(*qApp, Theme::Scheme::Light);
        QVERIFY(!isDark());
        Theme::apply(*qApp, Theme::Scheme::System);
        QVERIFY(isDark());
    }

    void aNotificationIsUrgentAndOpensItsService()
    {
        const Layout::Record record = *nativeLayout().encode({.name = u"<b>pay"_s, .port = 80});
        QVERIFY(m_etcd.put(Api::V3, record.key, record.value, 600));
        const TestWindow window;
        QVERIFY(window.open(m_etcd.connectionString(u"?api=v3"_s), {.name = u"eu"_s}));
        SessionPage &page = window.page();
        page.session()->health().setDevelopment(false);
        window.trigger("notify");
        window.trigger("showKeys");
        window.trigger("connect");
        const auto click = [this] {
            Q_EMIT m_notifications.ActionInvoked(Notifications::id, u"default"_s);
        };

        QVERIFY(m_etcd.put(Api::V3, record.key, record.value, 2));
        QTRY_COMPARE(m_notifications.title, u"Down on eu: <b>pay"_s);
        QVERIFY2(m_notifications.body.startsWith(u"&lt;b&gt;pay is down. Its only instance"),
                 qPrintable(m_notifications.body));
        QCOMPARE(m_notifications.urgency, QVariant::fromValue(uchar(2)));
        QCOMPARE(m_notifications.actions.value(0), u"default"_s);
        window->showMinimized();
        click();
        QTRY_COMPARE(window->tabs()->currentPage(), &page);
        QVERIFY(!window->isMinimized());
        QCOMPARE(page.browser()->page(), Browser::Page::Services);
        QCOMPARE(page.findChild<ServiceTree *>()->scope().service, u"<b>pay"_s);

        QVERIFY(m_etcd.put(Api::V3, record.key, record.value, 600));
        QTRY_COMPARE(m_notifications.title, u"Recovered on eu: <b>pay"_s);
        QCOMPARE(m_notifications.urgency, QVariant::fromValue(uchar(1)));

        QVERIFY(m_etcd.kill(0));
        QTRY_COMPARE(m_notifications.title, u"Connection to eu lost"_s);
        QVERIFY2(m_notifications.body.contains(u"Showing data from"),
                 qPrintable(m_notifications.body));
        QCOMPARE(m_notifications.urgency, QVariant::fromValue(uchar(2)));
        click();
        QTRY_COMPARE(page.browser()->page(), Browser::Page::Nodes);
        QVERIFY(m_etcd.restart(0));
    }

    void escapesUnlessTheServerLacksMarkup()
    {
        QObject context;
        const QString text = uR"("a" & <b>)"_s;
        for (const auto &server :
             {std::pair(QStringList{u"body"_s}, text),
              std::pair(QStringList(), text.toHtmlEscaped()),
              std::pair(QStringList{u"body"_s, u"body-markup"_s}, text.toHtmlEscaped())}) {
            m_notifications.capabilities = server.first;
            m_notifications.body.clear();
            showNotification({.title = u"title"_s, .text = text, .clicked = {}}, 0, &context,
                             [](auto) {});
            QTRY_COMPARE(m_notifications.body, server.second);
        }
    }

    void theWallKeepsTheScreenAwake()
    {
        const TestWindow window;
        QVERIFY(window.open(m_etcd.connectionString()));
        const auto grant = [this](uint cookie) {
            return desktop().send(m_screenSaver.requests.takeFirst().createReply(cookie));
        };
        window.trigger("present");
        QTRY_COMPARE(m_screenSaver.requests.size(), 1);
        QVERIFY(grant(41));
        QTest::keyClick(window->findChild<Wall *>(), Qt::Key_Escape);
        QTRY_COMPARE(m_screenSaver.released, QList<uint>{41});
        QTRY_VERIFY(!window->findChild<Wall *>());

        // The tab closes before the reply arrives.
        window.trigger("present");
        QTRY_COMPARE(m_screenSaver.requests.size(), 1);
        window.trigger("disconnect");
        QTRY_VERIFY(!window->findChild<Wall *>());
        QVERIFY(grant(42));
        QTRY_COMPARE(m_screenSaver.released, (QList<uint>{41, 42}));
    }
};

QTEST_MAIN(TestDesktop)

} // namespace DesktopTests

#include "tst_desktop.moc"
