// SPDX-License-Identifier: MIT
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/joindialog.h"
#include "gui/document/detailspanel.h"
#include "gui/document/documentview.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/editcommands.h"
#include "gui/keys/restoredialog.h"
#include "isolatedtest.h"
#include "rawkeys.h"
#include "seededrandom.h"
#include "testmain.h"
#include "testwindow.h"

#include <QLabel>
#include <QMessageBox>
#include <QScrollBar>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace RollbackTests {

/// The revisions of one value, which differ in a level and a secret.
class Sample
{
public:
    Sample(QRandomGenerator &random, bool isInstance)
    {
        const QByteArrayList texts{
            "log:\n  level: LEVEL\ndatabase:\n  host: caf\xc3\xa9\t \n  Password: SECRET\n",
            "[db]\nlevel=LEVEL\n\napi_token=SECRET\nurl=pg://app:SECRET@db/x",
            "{\n\t\"level\" : \"LEVEL\",\n\t\"n\": 1.50,\"db\":{\"secret\":\"SECRET\"}\n}\n"};
        m_form = isInstance
                     ? "{\"id\":\"1\", \"name\":\"NAME\",\n\"endpoints\":[\"grpc:\\/\\/a:1\"],\n"
                       "\t\"metadata\":{\"level\":\"LEVEL\",\"token\":\"SECRET\"}}\n"_ba
                     : texts[random.bounded(texts.size())];
        const int returns = random.bounded(3); // no line has one, some, or all
        for (qsizetype at = m_form.size() - 1; at >= 0; --at) {
            if (m_form[at] == '\n' && random.bounded(2) < returns)
                m_form.insert(at, '\r');
        }
        if (!isInstance && random.bounded(2) == 1)
            m_form.prepend("\xef\xbb\xbf");
    }

    void setName(const QByteArray &name) { m_form.replace("NAME", name); }
    QByteArray value(const char *level, const char *secret) const
    {
        return QByteArray(m_form).replace("LEVEL", level).replace("SECRET", secret);
    }

private:
    QByteArray m_form;
};

/// Editing, restoring and copying values: etcd gets no mask unasked, and untouched bytes stay.
class TestRollback : public IsolatedTest
{
    Q_OBJECT

    template <typename T = QWidget>
    T *part(const char *name = "") const
    {
        return child<T>(*m_window->operator->(), *name ? QString::fromLatin1(name) : QString());
    }
    template <typename Dialog>
    [[nodiscard]] bool closes() const
    {
        return eventually([this] { return !(*m_window)->findChild<Dialog *>(); });
    }
    [[nodiscard]] bool click(const char *name) const
    {
        auto *target = part<QAbstractButton>(name);
        if (!eventually([target] { return target->isVisible() && target->isEnabled(); }))
            return false;
        target->click();
        drainEvents();
        return true;
    }
    [[nodiscard]] bool shows(const QString &text) const
    {
        return eventually(
            [&] { return part<DocumentView>("value")->toPlainText().contains(text); });
    }
    [[nodiscard]] bool openKey(const QByteArray &key, const QString &text) const
    {
        m_window->trigger("showKeys");
        part<QLineEdit>("keySearch")->setText(QString::fromUtf8(key));
        QTest::keyClick(part("keySearch"), Qt::Key_Return);
        return shows(text);
    }
    DocumentEdit &editor() const { return part<InspectDialog>()->details()->document().edit(); }
    [[nodiscard]] bool type(const QString &before, const QString &after) const
    {
        editor().moveCursor(QTextCursor::Start);
        if (editor().isReadOnly() || !editor().find(before))
            return false;
        QTest::keyClicks(&editor(), after);
        return true;
    }
    void pasteOverAll() const
    {
        editor().selectAll();
        editor().paste();
    }
    [[nodiscard]] bool save() const { return click("saveValue") && closes<InspectDialog>(); }
    /// False: there was no question about a mask.
    [[nodiscard]] bool answer(const QString &choice) const
    {
        const auto *box = (*m_window)->findChild<QMessageBox *>();
        if (!box || !box->text().contains("in place of a secret"_L1))
            return false;
        button(*box, choice)->click();
        return closes<QMessageBox>();
    }
    [[nodiscard]] bool startNewKey(const QByteArray &key) const
    {
        m_window->trigger("newKey");
        part<QLineEdit>("newKey")->setText(QString::fromUtf8(key));
        return click("nextButton");
    }
    QByteArray stored(const QByteArray &key) { return RawKeys::get(m_etcd, key).value_or("none"); }
    qint64 leaseOf(const QByteArray &key)
    {
        return RawKeys::range(m_etcd, key).value(u"kvs")[0][u"lease"].toString().toLongLong();
    }

    EtcdCluster m_etcd{{.v2 = false}};
    std::optional<TestWindow> m_window;

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void init()
    {
        IsolatedTest::init();
        QVERIFY(m_window.emplace().open(m_etcd.connectionString(u"?api=v3"_s)));
    }
    void cleanup() { m_window.reset(); }

    void inKeys_data()
    {
        QTest::addColumn<quint32>("seed");
        QRandomGenerator random = seededRandom();
        for (int i = 0; i < std::max(qEnvironmentVariableIntValue("SAMPLES"), 6); ++i)
            QTest::addRow("%d", i) << random.generate();
    }

    void inKeys()
    {
        QFETCH(const quint32, seed);
        QRandomGenerator random(seed);
        const Sample sample(random, false);
        const QByteArray key = "/config/" + QByteArray::number(seed);
        const QByteArray first = sample.value("info", "hunter2");
        const qint64 lease = random.bounded(2) * RawKeys::grant(m_etcd, 900);
        QVERIFY(RawKeys::put(m_etcd, key, first));
        QVERIFY(RawKeys::put(m_etcd, key, sample.value("debug", "swordfish"), lease));

        QVERIFY(openKey(key, u"debug"_s));
        QCOMPARE(part<QPushButton>("restoreButton")->text(), u"Restore previous..."_s);
        m_window->trigger("editKey");
        QVERIFY(type(u"debug"_s, u"trace"_s) && save());
        const QByteArray edited = sample.value("trace", "swordfish");
        QCOMPARE(stored(key), edited);

        QVERIFY(shows(u"trace"_s) && click("earlierButton") && click("earlierButton"));
        QVERIFY(shows(u"info"_s) && click("copyValueButton"));
        m_window->trigger("editKey");
        pasteOverAll();
        QVERIFY(click("saveValue") && answer(u"Keep editing"_s));
        QCOMPARE(stored(key), edited);
        part<InspectDialog>()->done(QDialog::Rejected);
        QVERIFY(closes<InspectDialog>());

        QVERIFY(click("restoreButton"));
        const QString changes = part<DocumentView>("restoreChanges")->toPlainText();
        QVERIFY2(changes.contains("(changes)"_L1) && changes.contains("info"_L1)
                     && !changes.contains("hunter2"_L1) && !changes.contains("swordfish"_L1),
                 qPrintable(changes));
        QVERIFY(click("confirmButton") && closes<RestoreDialog>());
        QCOMPARE(stored(key), first);
        QCOMPARE(leaseOf(key), lease);

        QTRY_VERIFY(!part("laterButton")->isEnabled());
        QVERIFY(click("earlierButton") && shows(u"trace"_s));
        m_window->trigger("editKey");
        QVERIFY(type(u"trace"_s, u"warn"_s) && save());
        QCOMPARE(stored(key), sample.value("warn", "swordfish"));

        QVERIFY(shows(u"warn"_s));
        child<QPushButton>(*part("value"), u"revealButton"_s)->click();
        QVERIFY(click("copyValueButton") && startNewKey(key + "-copy"));
        pasteOverAll();
        QVERIFY(save());
        QCOMPARE(stored(key + "-copy"), stored(key));
    }

    void inInspect_data() { inKeys_data(); }
    void inInspect()
    {
        QFETCH(const quint32, seed);
        QRandomGenerator random(seed);
        const QByteArray name = "app" + QByteArray::number(seed);
        const QByteArray key = "/microservices/" + name + "/1";
        Sample sample(random, true);
        sample.setName(name);
        QVERIFY(RawKeys::put(m_etcd, key, sample.value("info", "hunter2"),
                             RawKeys::grant(m_etcd, 900)));
        const auto inspect = [&](const char *level) {
            Rows rows;
            const bool isListed = eventually([&] {
                rows = (*m_window)->session()->rows();
                rows.removeIf([&](const Row &row) {
                    return row.instance->key() != QLatin1StringView(key)
                           || !row.instance->document().contains(level);
                });
                return !rows.isEmpty();
            });
            m_window->page().commands()->edits()->inspect(rows);
            return isListed;
        };
        const auto press = [this](const QString &name) {
            child<QPushButton>(*part<InspectDialog>(), name)->click();
        };
        QVERIFY(inspect("info"));
        press(u"copyDocument"_s);
        press(u"editButton"_s);
        QVERIFY(type(u"info"_s, u"debug"_s) && click("saveValue"));
        QTRY_VERIFY(!part<InspectDialog>()->isEditing());
        const QByteArray edited = sample.value("debug", "hunter2");
        QCOMPARE(stored(key), edited);

        QTRY_VERIFY(editor().text().text().contains("debug"_L1));
        press(u"editButton"_s);
        pasteOverAll();
        QVERIFY(click("saveValue") && answer(u"Keep editing"_s));
        QCOMPARE(stored(key), edited);
        QVERIFY(click("saveValue") && answer(u"Store the asterisks"_s));
        QTRY_COMPARE(stored(key), sample.value("info", "***"));

        QTRY_VERIFY(!part<InspectDialog>()->isEditing());
        part<InspectDialog>()->close();
        QVERIFY(closes<InspectDialog>() && openKey(key, u"info"_s) && click("earlierButton"));
        QVERIFY(click("restoreButton") && click("confirmButton") && closes<RestoreDialog>());
        QCOMPARE(stored(key), edited);
    }

    void restoreInProductionWantsTheName()
    {
        const QByteArray key = "/config/guarded";
        QVERIFY(RawKeys::put(m_etcd, key, "one") && RawKeys::put(m_etcd, key, "two"));
        const QString connection = m_etcd.connectionString(u"?api=v3"_s);
        QVERIFY(m_window.emplace().open(
            connection,
            {.name = u"prod"_s, .environment = Environment::Production, .connection = connection}));
        QVERIFY(openKey(key, u"two"_s) && click("restoreButton"));
        QVERIFY(!textIn(part<RestoreDialog>()).contains("undone"_L1)); // revisions remain
        QVERIFY(!part("confirmButton")->isEnabled());
        part<QLineEdit>("nameField")->setText(u"prod"_s);
        QVERIFY(click("confirmButton") && closes<RestoreDialog>());
        QCOMPARE(stored(key), "one");
    }

    void restoreReplacesOnlyWhatItShowed()
    {
        const QByteArray key = "/config/contested";
        QVERIFY(RawKeys::put(m_etcd, key, "one") && RawKeys::put(m_etcd, key, "two"));
        QVERIFY(openKey(key, u"two"_s) && click("restoreButton"));
        QVERIFY(RawKeys::put(m_etcd, key, "theirs") && click("confirmButton"));
        QTRY_VERIFY(part<DocumentView>("restoreChanges")->toPlainText().contains("- theirs"_L1));
        QCOMPARE(stored(key), "theirs");
        QVERIFY(m_etcd.remove(Api::V3, QString::fromLatin1(key)) && click("confirmButton"));
        QTRY_VERIFY(textIn(part<RestoreDialog>()).contains("not created again"_L1));
        QVERIFY(!part("confirmButton")->isEnabled());
        QCOMPARE(stored(key), "none");
    }

    void showsChangedLines()
    {
        QVERIFY(
            RawKeys::put(m_etcd, "/config/lines", "a: 1\n"_ba.repeated(40) + "Level: info\nb: 2"));
        QVERIFY(openKey("/config/lines", u"info"_s));
        m_window->trigger("editKey");
        QVERIFY(type(u"info"_s, u"debug"_s));
        auto *changes = part<DocumentView>("lineChanges");
        QTRY_VERIFY(changes->toPlainText().contains("- Level: info\n+ Level: debug"_L1));
        drainEvents();
        QVERIFY(changes->isVisible() && changes->edit().verticalScrollBar()->maximum() == 0);
        QVERIFY(save() && shows(u"debug"_s) && click("changesMode"));
        QVERIFY(shows(u"- Level: info\n+ Level: debug"_s));
    }

    void copiesABinaryValue()
    {
        const QByteArray value = "\x00\xff\x01"_ba;
        QVERIFY(RawKeys::put(m_etcd, "/config/binary", value));
        QVERIFY(openKey("/config/binary", u"00 ff 01"_s) && click("copyValueButton"));
        QVERIFY(startNewKey("/config/binary-copy"));
        pasteOverAll();
        QVERIFY(save());
        QCOMPARE(stored("/config/binary-copy"), value);
    }

    void joinAsksAboutAMask()
    {
        m_window->page().commands()->join(
            {.name = u"web"_s, .document = R"({"token":"***"})", .port = 80});
        button(*part<JoinDialog>(), u"Join"_s)->click();
        QVERIFY(answer(u"Keep editing"_s));
        QVERIFY((*m_window)->session()->model().registrations().isEmpty());
        button(*part<JoinDialog>(), u"Join"_s)->click();
        QVERIFY(answer(u"Store the asterisks"_s));
        QTRY_COMPARE((*m_window)->session()->model().registrations().size(), 1);
    }
};

QTEST_MAIN(TestRollback)

} // namespace RollbackTests

#include "tst_rollback.moc"
