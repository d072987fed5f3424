// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "gui/connections/startpage.h"
#include "gui/style/colors.h"
#include "gui/style/theme.h"
#include "gui/widgets/factsview.h"
#include "gui/widgets/fieldmessage.h"
#include "isolatedtest.h"
#include "model/connections/profiles.h"
#include "testmain.h"
#include "testwindow.h"
#include "waiting.h"
#include "widgets.h"

#include <QApplication>
#include <QLabel>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace StartPageTests {

namespace {

/// All that is written anywhere in a window, except in fields that the user fills in.
QString shownTexts(const QWidget &window)
{
    QStringList texts{window.windowTitle()};
    for (const QWidget *widget : window.findChildren<QWidget *>()) {
        texts += widget->toolTip();
        texts += widget->accessibleDescription();
        if (const auto *label = qobject_cast<const QLabel *>(widget))
            texts += label->text();
        if (const auto *facts = qobject_cast<const FactsView *>(widget))
            texts += facts->toPlainText();
        if (const auto *button = qobject_cast<const QAbstractButton *>(widget))
            texts += button->text();
    }
    return texts.join(u'\n');
}

} // namespace

class TestStartPage : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        Theme::apply(*qApp, Theme::Scheme::Light);
        qputenv("XDG_CONFIG_HOME", m_folder.path().toLocal8Bit());
    }

    void followsTheScheme()
    {
        StartPage page;
        page.show();
        const auto *examples = child<QLabel>(page, u"examples"_s);
        for (const Theme::Scheme scheme : {Theme::Scheme::Dark, Theme::Scheme::Light}) {
            Theme::apply(*qApp, scheme);
            QVERIFY(examples->text().contains(
                Theme::color(Theme::Role::Dim, QApplication::palette()).name()));
        }
    }

    void startValidates_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("text"); // of the message, or else of what was understood
        using Kind = FieldMessage::Kind;
        const auto row = [](const char *tag, const QString &typed, Kind kind, const QString &text) {
            QTest::newRow(tag) << typed << int(kind) << text;
        };
        row("nothing", u""_s, Kind::Help, u""_s);
        row("nodes", u"10.0.0.1:2379, 10.0.0.2"_s, Kind::Help,
            u"http://10.0.0.1:2379, http://10.0.0.2:4001"_s);
        row("namespace", u"localhost/shop/eu/"_s, Kind::Help, u"shop/eu"_s);
        row("no namespace", u"localhost"_s, Kind::Help, u"the whole registry"_s);
        row("api", u"localhost?api=v3"_s, Kind::Help, u"v3"_s);
        row("no api", u"localhost"_s, Kind::Help, u"v2 and v3"_s);
        row("login", u"ops:hunter2@localhost"_s, Kind::Help, u"ops, with a password"_s);
        row("discovery", u"https://discovery.etcd.io/0123abcd"_s, Kind::Help,
            u"discovered through https://discovery.etcd.io/0123abcd"_s);
        row("port", u"localhost:99999"_s, Kind::Error, u"1 to 65535"_s);
        row("protocol", u"ftp://localhost"_s, Kind::Error, u"ftp"_s);
        row("unknown option", u"localhost?refesh=true"_s, Kind::Warning, u"refesh"_s);
    }
    void startValidates()
    {
        QFETCH(QString, typed);
        QFETCH(int, kind);
        QFETCH(QString, text);

        StartPage page;
        page.show();
        QSignalSpy requested(&page, &StartPage::connectRequested);
        QTest::keyClicks(child(page, u"connectionField"_s), typed);
        const auto *message = child<FieldMessage>(page, u"connectionMessage"_s);
        QCOMPARE(int(message->kind()), kind);
        const auto *understood = child<FactsView>(page, u"understood"_s);
        const bool isGood = !typed.isEmpty() && message->kind() != FieldMessage::Kind::Error;
        QCOMPARE(understood->isVisible(), isGood);
        QCOMPARE(child<QLabel>(page, u"examples"_s)->isVisible(), !isGood);
        const QString said =
            message->text().isEmpty() ? understood->toPlainText() : message->text();
        QVERIFY2(said.contains(text), qPrintable(said));

        QTest::keyClick(child(page, u"connectionField"_s), Qt::Key_Return);
        QCOMPARE(requested.size(), isGood ? 1 : 0);
        if (isGood)
            QCOMPARE(requested.first().first().toString(), typed);
        else
            QVERIFY(message->isVisible());
    }

    void startNeverShowsThePassword_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::newRow("good") << u"https://ops:hunter2@localhost/shop?refesh=1"_s;
        QTest::newRow("bad port") << u"ops:hunter2@localhost:x"_s;
        QTest::newRow("slash in it") << u"ops:hunter2/x@localhost"_s;
        QTest::newRow("no host yet") << u"ops:hunter2@"_s;
    }
    void startNeverShowsThePassword()
    {
        QFETCH(QString, typed);
        StartPage page;
        page.show();
        auto *field = child(page, u"connectionField"_s);
        for (qsizetype i = typed.indexOf(u'@') + 1; i <= typed.size(); ++i) {
            field->setText(typed.first(i));
            QTest::keyClick(field, Qt::Key_Return);
            QVERIFY2(!shownTexts(page).contains(u"hunter2"), qPrintable(shownTexts(page)));
            page.showError(u"It failed."_s);
        }
    }

    void startTriesAgain()
    {
        StartPage page;
        page.show();
        QSignalSpy connecting(&page, &StartPage::connectRequested);
        QSignalSpy demo(&page, &StartPage::demoRequested);
        child(page, u"connectionField"_s)->setText(u"localhost"_s);
        auto *connectButton = child<QPushButton>(page, u"connectButton"_s);
        connectButton->click();
        QCOMPARE(connecting.size(), 1);
        QCOMPARE(connectButton->text(), u"Connecting..."_s);
        QVERIFY(!connectButton->isEnabled());
        page.showError(u"Can't connect."_s);
        QVERIFY(connectButton->isEnabled());
        QCOMPARE(child<QLabel>(page, u"outcome"_s)->text(), u"Can't connect."_s);
        connectButton->click();
        QCOMPARE(connecting.size(), 2);
        QVERIFY(!child<QLabel>(page, u"outcome"_s)->isVisible());
        page.setBusy(false);

        child<QPushButton>(page, u"demoButton"_s)->click();
        QCOMPARE(demo.size(), 1);
        page.showError(u"No etcd."_s);
        QCOMPARE(page.focusWidget()->objectName(), u"demoButton"_s);
        child<QPushButton>(page, u"demoButton"_s)->click();
        QCOMPARE(demo.size(), 2);
        QCOMPARE(connecting.size(), 2);

        page.setConnecting(u"elsewhere/shop"_s); // asked for on the command line, say
        QVERIFY(!connectButton->isEnabled());
        page.showError(u"Can't connect."_s);
        connectButton->click();
        QCOMPARE(connecting.last().first().toString(), u"elsewhere/shop"_s);
    }

    /// A node that accepts connections and says nothing.
    void tellsHowFarItGets()
    {
        QTcpServer silent;
        QVERIFY(silent.listen(QHostAddress::LocalHost));
        StartPage page;
        page.show();
        page.setConnecting(u"127.0.0.1:%1"_s.arg(silent.serverPort()));
        const auto *outcome = child<FieldMessage>(page, u"outcome"_s);
        QTRY_COMPARE(outcome->text(), u"DNS lookup: 127.0.0.1\nTCP connect: yes\n"
                                      "etcd version and API..."_s);
        QVERIFY(outcome->isVisible() && outcome->isEnabled());
        QTest::keyClick(&page, Qt::Key_Escape);
        page.setBusy(false);
        QVERIFY(!outcome->isVisible());
        QVERIFY(child<FactsView>(page, u"understood"_s)->isVisible());
    }

    void listsSavedAndRecentOnce()
    {
        const Profile shop{.name = u"shop"_s, .connection = u"http://a:4001"_s};
        QCOMPARE(Profiles().save(shop), QString());
        StartPage page;
        page.setRecent({shop.connection, u"http://ops@b:4001/shop"_s, u"http://c:4001"_s});
        page.resize(1024, 700);
        page.show();
        QVERIFY(QTest::qWaitForWindowActive(&page));
        QSignalSpy connecting(&page, &StartPage::connectRequested);
        QSignalSpy opening(&page, &StartPage::profileRequested);
        QSignalSpy removed(&page, &StartPage::recentRemoved);
        auto *list = child<QTreeWidget>(page, u"saved"_s);
        QCOMPARE(list->topLevelItemCount(), 3);
        QVERIFY(list->isColumnHidden(1)); // none has an environment
        const auto click = [list](int row) {
            QTest::mouseClick(list->viewport(), Qt::LeftButton, {},
                              list->visualItemRect(list->topLevelItem(row)).center());
        };
        click(0);
        button(page, u"Connect"_s)->click();
        QCOMPARE(opening.takeFirst().constFirst().value<Profile>(), shop);
        page.setBusy(false);
        page.setTyped(u"other"_s);
        QVERIFY(list->selectedItems().isEmpty());
        button(page, u"New..."_s)->click();
        QCOMPARE(child(page, u"address"_s)->text(), u"other"_s);
        delete child(page, u"address"_s)->window();
        page.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&page));

        click(1); // its password is asked for when the cluster wants it
        QTest::keyClick(list, Qt::Key_Return);
        QCOMPARE(connecting.takeFirst().first().toString(), u"http://ops@b:4001/shop"_s);
        page.setBusy(false);

        click(2);
        QTest::keyClick(list, Qt::Key_Delete);
        QCOMPARE(removed.takeFirst().first().toString(), u"http://c:4001"_s);
        QCOMPARE(list->topLevelItemCount(), 2);
        QCOMPARE(page.typed(), QString());
        QCOMPARE(connecting.size() + opening.size(), 0);
    }

    void aTlsErrorLeadsToItsFields()
    {
        EtcdCluster etcd({.tls = true});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const ConnectionString right = connectionTo(etcd.connectionString());
        const TestWindow window;
        QSignalSpy failed(window.operator->(), &MainWindow::connectingFailed);
        window->connectTo(right.endpoints.constFirst().toString());
        QTRY_COMPARE(failed.size(), 1);
        const auto *page = window->findChild<StartPage *>();
        auto *tls = child<QPushButton>(*page, u"tlsButton"_s);
        QVERIFY(tls->isVisible());
        tls->click();
        QLineEdit *ca = child(*window.operator->(), u"ca"_s);
        const QWidget &dialog = *ca->window();
        QVERIFY(ca->isVisible());
        QCOMPARE(dialog.focusWidget(), ca);
        ca->setText(right.caFile);
        child(dialog, u"certificate"_s)->setText(right.certFile);
        child(dialog, u"key"_s)->setText(right.keyFile);
        child<QPushButton>(dialog, u"connectButton"_s)->click();
        QTRY_VERIFY(window->session() && window->session()->isComplete());

        QVERIFY(etcd.kill(0));
        window->connectTo(right.endpoints.constFirst().toString());
        QTRY_COMPARE(failed.size(), 2);
        QVERIFY(std::ranges::none_of(window->findChildren<QPushButton *>(u"tlsButton"_s),
                                     &QWidget::isVisible));
    }

private:
    QTemporaryDir m_folder;
};

QTEST_MAIN(TestStartPage)

} // namespace StartPageTests

#include "tst_startpage.moc"
