// SPDX-License-Identifier: MIT
#include "await.h"
#include "gui/browser/commands.h"
#include "gui/browser/joindialog.h"
#include "gui/overview/banner.h"
#include "gui/page/secretdialog.h"
#include "gui/page/sessionpage.h"
#include "isolatedtest.h"
#include "registryaccess.h"
#include "testmain.h"
#include "testwindow.h"
#include "wrongserver.h"

#include <QMessageBox>
#include <QSignalSpy>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace PasswordWindowTests {

class TestPasswordWindow : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void keepsThePasswordFromWrongServers_data()
    {
        QTest::addColumn<QByteArray>("kind");
        for (const QByteArray &kind : WrongServer::kinds())
            QTest::newRow(kind) << kind;
    }
    void keepsThePasswordFromWrongServers()
    {
        QFETCH(QByteArray, kind);
        WrongServer server;
        RecordingRelay relay;
        relay.setTarget(server.start(kind));
        const TestWindow window;
        SessionPage page(window.settings());
        QSignalSpy failed(&page, &SessionPage::failed);
        page.open(
            connectionTo(WrongServer::login() + relay.url().authority() + "?deadline=300"_L1));
        QTRY_VERIFY(!failed.isEmpty() && !relay.sent().isEmpty());
        QVERIFY2(!WrongServer::hasPassword(relay.sent()), relay.sent());
    }

    void keepsThePasswordFromASecondHost()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        WrongServer server;
        RecordingRelay relay;
        relay.setTarget(server.start("200"));
        const TestWindow window;
        QVERIFY(window.open(WrongServer::login() + etcd.endpoints().constFirst().authority() + u','
                            + relay.url().authority()));
        QVERIFY(await(window->session()->registry().members()));
        QVERIFY(relay.sent().contains("/version"));
        QVERIFY2(!WrongServer::hasPassword(relay.sent()), relay.sent());
    }

    void offersSignInWhileItIsOpen()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const TestWindow window;
        QVERIFY(window.open(etcd.endpoints().constFirst().authority()));
        QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
        QPushButton *offer = button(*window->findChild<Banner *>(), u"Sign in..."_s);
        QTRY_VERIFY(offer->isVisible());

        offer->click();
        QTRY_VERIFY(window->findChild<SecretDialog *>());
        const auto answer = [&window](const QString &password) {
            auto *dialog = window->findChild<SecretDialog *>();
            dialog->findChild<QLineEdit *>()->setText(u"ops"_s);
            child(*dialog, u"secret"_s)->setText(password);
            password.isEmpty() ? dialog->reject() : dialog->accept();
            drainEvents();
        };
        answer(u"secret"_s);
        const auto isCurrent = [&] {
            return window->session() && window->session()->registries().isCurrent();
        };
        QTRY_VERIFY(isCurrent());
        const Session *session = window->session();
        QCOMPARE(session->connection().user, u"ops"_s);

        QVERIFY(etcd.changePassword(Api::V3, u"ops"_s, u"second"_s));
        offer = button(*window->findChild<Banner *>(), u"Sign in..."_s);
        const QSignalSpy messages(window->findChild<SessionPage *>(), &SessionPage::done);
        for (const QString &typed : {QString(), u"wrong"_s, u"second"_s}) {
            QTRY_VERIFY(offer->isVisible());
            offer->click();
            answer(typed);
            QTRY_COMPARE(messages.isEmpty(), typed.isEmpty());
        }
        QTRY_VERIFY(isCurrent() && !offer->isVisible());
        QCOMPARE(window->session(), session);
    }

    void asksForTheStoreBeforeItWrites()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        if (!etcd.servesV2())
            QSKIP("This etcd has no v2.");
        QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
        const QString key = u"services/old/1"_s;
        QVERIFY(etcd.put(Api::V2, key, R"({"name":"old","hostname":"10.0.0.9","port":80})"));
        const TestWindow window;
        QVERIFY(window.open("ops:secret@"_L1 + etcd.endpoints().constFirst().authority()));
        Session &session = *window->session();
        QTRY_COMPARE(session.rows().size(), 1);
        const Instance old = *session.rows().constFirst().instance;
        const auto answer = [&](const QString &text) {
            QMessageBox *box = nullptr;
            if (!eventually([&] { return (box = window->findChild<QMessageBox *>()) != nullptr; }))
                return false;
            button(*box, text)->click();
            drainEvents();
            return true;
        };
        const auto join = [&](const QString &name) {
            window.page().commands()->join({.name = name, .hostname = u"10.0.0.1"_s}, old.registry);
            auto *dialog = window->findChildren<JoinDialog *>().constLast();
            child(*dialog, u"port"_s)->setText(u"9000"_s);
            QTest::keyClick(dialog, Qt::Key_Return);
        };
        const auto isIn = [&](Api api, const QString &name) {
            return std::ranges::any_of(session.registry().registrations(), [&](const auto &each) {
                return each.service.name == name && etcd.get(api, each.key);
            });
        };

        // Every other write to the v2 registry is refused below the window.
        const auto removed = await(RegistryAccess::remove(session.registry(), old));
        QVERIFY(!removed && removed.error().message().contains("api=v3"_L1));
        window.page().commands()->leave({old});
        QVERIFY(answer(u"Cancel"_s));
        QVERIFY(!window.page().commands()->isLeaving() && etcd.get(Api::V2, key));

        join(u"safe"_s);
        QVERIFY(answer(u"Cancel"_s));
        QVERIFY(session.registry().registrations().isEmpty());
        QTest::keyClick(window->findChild<JoinDialog *>(), Qt::Key_Return);
        QVERIFY(answer(u"Write to v3"_s));
        QTRY_VERIFY(isIn(Api::V3, u"safe"_s));
        QTRY_COMPARE(session.rows().size(), 2);

        join(u"open"_s);
        QVERIFY(answer(u"Write to v2"_s));
        QTRY_VERIFY(isIn(Api::V2, u"open"_s));
        join(u"unasked"_s);
        QTRY_VERIFY(isIn(Api::V2, u"unasked"_s));
    }
};

QTEST_MAIN(TestPasswordWindow)

} // namespace PasswordWindowTests

#include "tst_passwordwindow.moc"
