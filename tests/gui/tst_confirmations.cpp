// SPDX-License-Identifier: MIT
#include "await.h"
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/edit/confirmdialog.h"
#include "gui/edit/editcommands.h"
#include "gui/keys/keycommands.h"
#include "isolatedtest.h"
#include "leasekeeper.h"
#include "model/history/history.h"
#include "model/session/sessionedits.h"
#include "rawkeys.h"
#include "testmain.h"
#include "testwindow.h"

#include <QLabel>
#include <QPointer>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ConfirmationsTests {

/// Every confirmation by keyboard alone, and what follows from it.
class TestConfirmations : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void init();
    void cleanup();
    void keysDoWhatItSays_data();
    void keysDoWhatItSays();
    void enterKeepsAnInvalidWeightOpen();
    void undoesTheWholeAction_data();
    void undoesTheWholeAction();

private:
    Session &session() const { return *m_window->page().session(); }
    bool open(bool isProduction);
    void ask(const QByteArray &action);
    QPushButton *confirmButton() const { return child<QPushButton>(*m_dialog, u"confirmButton"_s); }
    void press(Qt::Key key) const { QTest::keyClick(m_dialog->focusWidget(), key); }
    void type(const QString &text) const { QTest::keyClicks(m_dialog->focusWidget(), text); }
    bool shows(const QString &text) const
    {
        return std::ranges::any_of(m_window->page().findChildren<QLabel *>(),
                                   [&](const QLabel *label) {
                                       return label->isVisible() && label->text().contains(text);
                                   });
    }
    qsizetype entries(OwnChange change) const
    {
        return std::ranges::count(session().journal().entries(), change, &JournalEntry::ownChange);
    }

    EtcdCluster m_etcd{{.v2 = false}};
    qint64 m_lease = 0;
    std::unique_ptr<TestWindow> m_window;
    std::unique_ptr<ClusterKeys> m_keys;
    std::unique_ptr<KeyCommands> m_keyCommands;
    QPointer<ConfirmDialog> m_dialog;
};

void TestConfirmations::init()
{
    IsolatedTest::init();
    m_lease = RawKeys::grant(m_etcd, 900);
    for (const QByteArray &id : {"1"_ba, "2"_ba})
        QVERIFY(RawKeys::put(
            m_etcd, "/microservices/web/" + id,
            R"({"id":"#","name":"web","endpoints":["grpc://127.0.0.1:#"]})"_ba.replace('#', id),
            m_lease));
    m_window = std::make_unique<TestWindow>();
}

void TestConfirmations::cleanup()
{
    delete m_dialog;
    m_keyCommands.reset();
    m_keys.reset();
    m_window.reset();
    m_etcd.post(u"/v3/lease/revoke"_s, {{u"ID"_s, QString::number(m_lease)}});
    RawKeys::compact(m_etcd);
}

bool TestConfirmations::open(bool isProduction)
{
    const Profile production{.name = u"prod"_s, .environment = Environment::Production};
    if (!m_window->open(m_etcd.connectionString(), isProduction ? production : Profile()))
        return false;
    m_keys = std::make_unique<ClusterKeys>(session());
    m_keyCommands = std::make_unique<KeyCommands>(*m_keys, m_window->page());
    return eventually(
        [this] { return session().accessRefusal().isEmpty() && session().knowsPast(); });
}

/// Opens the dialog for all instances, and waits until it can be confirmed.
void TestConfirmations::ask(const QByteArray &action)
{
    using Action = Edit::Action;
    Commands &commands = *m_window->page().commands();
    if (action == "leave")
        commands.leave(instancesOf(session().rows()));
    else if (action == "undo")
        m_window->trigger("undo");
    else if (action == "delete")
        m_keyCommands->remove({Removal::Kind::Prefix, Api::V3, {.key = u"/microservices/"_s}});
    else if (action == "revoke")
        m_keyCommands->remove({Removal::Kind::Lease, Api::V3, {.lease = m_lease}});
    else
        commands.edits()->run(action == "weight"  ? Action::Weight
                              : action == "drain" ? Action::Drain
                                                  : Action::Undrain,
                              instancesOf(session().rows()));
    QTRY_VERIFY(m_window->page().findChild<ConfirmDialog *>());
    m_dialog = child<ConfirmDialog>(m_window->page(), {});
    QVERIFY(QTest::qWaitForWindowActive(m_dialog, hangLimit));
    if (action == "weight")
        type(u"10"_s);
    QTRY_VERIFY(!shows(u"Reading the"_s) && !shows(u"Nothing can be"_s));
}

void TestConfirmations::keysDoWhatItSays_data()
{
    QTest::addColumn<QByteArray>("action");
    QTest::addColumn<bool>("isProduction");
    for (const char *action : {"leave", "drain", "undrain", "weight", "undo", "delete", "revoke"}) {
        QTest::newRow(action) << QByteArray(action) << false;
        QTest::addRow("%s in production", action) << QByteArray(action) << true;
    }
}

void TestConfirmations::keysDoWhatItSays()
{
    QFETCH(QByteArray, action);
    QFETCH(bool, isProduction);
    QVERIFY(open(isProduction));
    if (action.startsWith("un")) {
        Editor &editor = session().edits().editor();
        const auto plan = await(editor.plan(
            {.action = Edit::Action::Drain, .instances = instancesOf(session().rows())}));
        QCOMPARE(
            await(editor.apply(plan.value(), Consent::Production)).count(EditStep::Status::Done),
            2);
    }
    const bool isRaw = action == "delete" || action == "revoke";
    const qint64 revision = RawKeys::revision(m_etcd);
    for (const Qt::Key answer : {Qt::Key_Escape, Qt::Key_Return}) {
        ask(action);
        const bool isHarmful = isRaw || action == "leave" || action == "drain";
        QCOMPARE(confirmButton()->property("destructive").toBool(), isHarmful);
        QCOMPARE(consequencesIn(*m_dialog) == u"Kratos / web, 2, 2 → 0, Last instances",
                 isHarmful && !isRaw);
        QCOMPARE(consequencesIn(*m_dialog) == u"Kratos / web, 2, 0 → 2", action.startsWith("un"));
        if (isProduction && isHarmful) {
            for (const QString &wrong : {QString(), u"web"_s, u"2"_s, u"prod (production)"_s}) {
                type(wrong);
                press(Qt::Key_Return);
                QVERIFY(shows(u"Nothing was changed. Type"_s));
            }
            type(u"prod"_s);
        }
        QVERIFY(confirmButton()->isEnabled() && confirmButton()->isDefault());
        QCOMPARE(RawKeys::revision(m_etcd), revision);
        QVERIFY(!m_window->page().commands()->isLeaving());
        press(answer);
        QTRY_VERIFY(!m_dialog);
    }
    QTRY_COMPARE(RawKeys::revision(m_etcd), revision + (isRaw ? 1 : 2));
    if (!isRaw)
        QTRY_COMPARE(entries(action == "leave"    ? OwnChange::Deregistered
                             : action == "drain"  ? OwnChange::Drained
                             : action == "weight" ? OwnChange::Edited
                                                  : OwnChange::Restored),
                     2);
}

void TestConfirmations::enterKeepsAnInvalidWeightOpen()
{
    QVERIFY(open(false));
    ask("weight");
    type(u"x"_s);
    press(Qt::Key_Enter);
    QVERIFY(shows(u"Nothing can be changed"_s)
            && confirmButton()->text().endsWith(u" 0 instances"_s));
}

void TestConfirmations::undoesTheWholeAction_data()
{
    QTest::addColumn<QByteArray>("action");
    QTest::addColumn<int>("changed");
    QTest::newRow("drain") << "drain"_ba << 3;
    QTest::newRow("leave") << "leave"_ba << 4;
}

void TestConfirmations::undoesTheWholeAction()
{
    QFETCH(QByteArray, action);
    QFETCH(int, changed);
    QVERIFY(RawKeys::put(m_etcd, "mail/a", R"({"Op":0,"Addr":"127.0.0.1:25"})", m_lease));
    QVERIFY(
        RawKeys::put(m_etcd, "user.rpc/" + QByteArray::number(m_lease), "127.0.0.1:26", m_lease));
    QVERIFY(open(false));
    const QList<Instance> before = instancesOf(session().rows());
    QCOMPARE(before.size(), 4);
    ask(action);
    QCOMPARE(confirmButton()->text().remove(u'&') == u"Drain 3 instances", action == "drain");
    press(Qt::Key_Return);
    QTRY_VERIFY(!m_dialog);
    QCOMPARE(shows(u"Drained 3 of 4 instances. 1 instance stays in traffic."_s), action == "drain");
    QTRY_COMPARE(entries(OwnChange::Drained) + entries(OwnChange::Deregistered), changed);

    ask("undo");
    press(Qt::Key_Return);
    QTRY_VERIFY(shows(u"Waiting for a heartbeat"_s));
    QVERIFY(!RawKeys::get(m_etcd, "mail/a"));
    LeaseKeeper owner(m_etcd.endpoints(), {}, {}, {});
    owner.keep(m_lease, std::chrono::seconds(1));
    QTRY_VERIFY(!m_dialog);
    for (const Instance &each : before)
        QCOMPARE(RawKeys::get(m_etcd, each.key.toUtf8()), each.document);
    QVERIFY(!session().edits().lastEdit());
    QVERIFY(!shows(u"Drained 3 of 4"_s));
    QTRY_COMPARE(entries(OwnChange::Restored), changed);
    QCOMPARE(std::ranges::count(session().journal().entries(), JournalEntry::What::PutBack,
                                &JournalEntry::what),
             0);
    const HistorySpan span = await(session().history().span({})).value();
    QCOMPARE(std::ranges::count(span.events, OwnChange::Restored, &HistoryEvent::ownChange),
             changed);
    QVERIFY(
        std::ranges::count(span.summaries, HistorySummary::Kind::OwnAction, &HistorySummary::kind)
        >= 2);
    for (const HistorySummary &summary : span.summaries) {
        // Only the first instances are not our doing. A drain of all of them is an incident.
        const bool isStart = summary.kind == HistorySummary::Kind::Count && !summary.when.isExact();
        QVERIFY2(summary.text.contains(isStart              ? u"went from 0 to"
                                       : summary.isIncident ? u"drained by this app; "
                                                            : u"by this app"),
                 qPrintable(summary.text));
    }
}

QTEST_MAIN(TestConfirmations)

} // namespace ConfirmationsTests

#include "tst_confirmations.moc"
