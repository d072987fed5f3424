// SPDX-License-Identifier: MIT
#include "await.h"
#include "gui/browser/commands.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/confirmdialog.h"
#include "gui/edit/editcommands.h"
#include "gui/keys/keycommands.h"
#include "isolatedtest.h"
#include "layout/nativelayout.h"
#include "model/session/sessionedits.h"
#include "rawkeys.h"
#include "seededrandom.h"
#include "testmain.h"
#include "testwindow.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QSignalSpy>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace UndoTests {

/// The window's Undo. The oracle is a stack of snapshots, whose keys are read without our client.
class TestUndo : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void init();
    void cleanup();
    void takesBackTheLastActionOrSaysWhy();
    void cancelsOnlyTheLastPendingLeave();
    void staysAtAnOverwrittenChange();
    void keepsADrainThroughLaterUndos();
    void onlyOffersAChangeOfAnEarlierSession();
    void anIrreversibleSaveNeedsTheName();
    void namesWhatItTakesBack();
    void asksBeforeItRemovesAMinimum();
    void neverDeletesAKeyThatWasTakenOver();

private:
    enum Kind {
        Join,
        Pause,
        Rewrite,
        Weight,
        Drain,
        Leave,
        LeaveSoon,
        Minimum,
        NewKey,
        DeleteKey,
        Revoke,
        KindCount
    };

    Session &session() const { return *m_window->page().session(); }
    Commands &commands() const { return *m_window->page().commands(); }
    QList<Instance> instances() const { return instancesOf(session().rows()); }
    ConfirmDialog *dialog() const { return m_window->page().findChild<ConfirmDialog *>(); }
    bool shows(const QString &text) const
    {
        return std::ranges::any_of(m_window->page().findChildren<QLabel *>(),
                                   [&](const QLabel *label) {
                                       return label->isVisible() && label->text().contains(text);
                                   });
    }
    QStringList storedKeys();
    QStringList snapshot();
    void open(const Profile &profile = {});
    void settle();
    void confirm(const QString &name = {});
    void save(const QByteArray &value);
    void perform(Kind kind, const QList<Instance> &targets, int serial);
    void undo();

    EtcdCluster m_etcd{{.v2 = false}};
    std::unique_ptr<TestWindow> m_window;
    std::unique_ptr<ClusterKeys> m_keys;
    const Profile m_production{.name = u"prod"_s, .environment = Environment::Production};
    const QJsonObject m_allKeys{{u"key"_s, u"AA=="_s}, {u"range_end"_s, u"AA=="_s}};
};

void TestUndo::init()
{
    IsolatedTest::init();
    const QByteArray document =
        "{\"id\":\"#\",\"name\":\"web\",\"endpoints\":[\"grpc://127.0.0.1:#\"]}";
    for (const char *id : {"1", "2", "3"})
        QVERIFY(RawKeys::put(m_etcd, "/microservices/web/"_ba + id,
                             QByteArray(document).replace('#', id)));
    m_window = std::make_unique<TestWindow>();
}

void TestUndo::cleanup()
{
    m_keys.reset();
    m_window.reset();
    m_etcd.post(u"/v3/kv/deleterange"_s, m_allKeys);
    RawKeys::compact(m_etcd);
}

void TestUndo::open(const Profile &profile)
{
    QVERIFY(m_window->open(m_etcd.connectionString(u"?layout=kratos"_s), profile));
    m_keys = std::make_unique<ClusterKeys>(session());
    QTRY_VERIFY(session().accessRefusal().isEmpty() && session().knowsPast());
}

/// "KEY VALUE", sorted.
QStringList TestUndo::storedKeys()
{
    QStringList keys;
    const QJsonArray all = m_etcd.post(u"/v3/kv/range"_s, m_allKeys).json().value(u"kvs").toArray();
    for (const auto &each : all) {
        const auto text = [entry = each.toObject()](QStringView field) {
            return QString::fromUtf8(QByteArray::fromBase64(entry[field].toString().toLatin1()));
        };
        keys += text(u"key") + u' ' + text(u"value");
    }
    keys.sort();
    return keys;
}

QStringList TestUndo::snapshot()
{
    QStringList facts = storedKeys();
    for (const auto all = session().model().registrations(); const Registration &each : all)
        facts += (each.state == Registration::State::Paused ? u"paused "_s : u"ours "_s) + each.key;
    for (const ServiceCounts &each : session().services()) {
        if (each.expectation.minimum > 0)
            facts += u"minimum %1"_s.arg(each.expectation.minimum);
    }
    facts.sort();
    return facts;
}

/// Waits until the window shows what etcd has.
void TestUndo::settle()
{
    const auto isShown = [this](const Instance &each) {
        const QJsonValue stored = RawKeys::range(m_etcd, each.key.toUtf8()).value(u"kvs")[0];
        return stored[u"mod_revision"].toString().toLongLong() == each.modRevision;
    };
    QTRY_VERIFY(!commands().isLeaving());
    const QFuture<void> flushed = session().flush();
    QTRY_VERIFY(flushed.isFinished() && std::ranges::all_of(instances(), isShown)
                && storedKeys().filter(u"/microservices/"_s).size() == session().rows().size());
}

void TestUndo::confirm(const QString &name)
{
    QTRY_VERIFY(dialog() && !shows(u"Reading the"_s));
    auto *field = child(*dialog(), u"nameField"_s);
    QCOMPARE(field->isVisible(), !name.isEmpty());
    field->setText(name);
    QVERIFY(child<QPushButton>(*dialog(), u"confirmButton"_s)->isEnabled());
    QTest::keyClick(dialog(), Qt::Key_Return);
    QTRY_VERIFY(!dialog());
}

/// By keyboard.
void TestUndo::save(const QByteArray &value)
{
    auto *editor = child<InspectDialog>(m_window->page(), {});
    QTRY_COMPARE(QApplication::activeWindow(), editor);
    child<QPlainTextEdit>(*editor, u"documentText"_s)->setPlainText(QString::fromUtf8(value));
    QTest::keyClick(editor->focusWidget(), Qt::Key_Return, Qt::ControlModifier);
}

/// `serial` makes each written value a new one.
void TestUndo::perform(Kind kind, const QList<Instance> &targets, int serial)
{
    KeyCommands keys(*m_keys, m_window->page());
    const Instance first = targets.value(0);
    const QString number = QString::number(serial);
    switch (kind) {
    case Join:
        QVERIFY(QSignalSpy(session().model().join({{.name = u"web"_s,
                                                    .hostname = u"127.0.0.1"_s,
                                                    .port = 1000 + serial,
                                                    .ttl = 900s}}),
                           &Batch::finished)
                    .wait(hangLimit));
        return;
    case Pause:
        return session().model().toggleBeats(session().model().ourInstances().values());
    case Rewrite:
        commands().edits()->run(Edit::Action::Edit, {first});
        save(first.document.chopped(1) + ",\"n" + number.toLatin1() + "\":1}");
        QTRY_VERIFY(!m_window->page().findChild<InspectDialog *>());
        return;
    case Weight:
        commands().edits()->run(Edit::Action::Weight, targets);
        child(*dialog(), u"weight"_s)->setText(number);
        return confirm();
    case Drain:
        commands().edits()->run(first.isDrained ? Edit::Action::Undrain : Edit::Action::Drain,
                                {first});
        return confirm();
    case Leave:
    case LeaveSoon:
        m_window->settings().confirmLeaving.set(kind == Leave);
        commands().leave(targets);
        return kind == Leave ? confirm() : void();
    case Minimum:
        return session().health().answer({ServiceId::of(first)}, Expectation{.minimum = serial});
    case NewKey:
        QVERIFY(await(m_keys->write(Api::V3, {.key = u"raw"_s + number}, "1", Consent::Ordinary)));
        return;
    default:
        const qint64 lease = RawKeys::grant(m_etcd, 900);
        QVERIFY(RawKeys::put(m_etcd, "scratch/1", "1", lease));
        keys.remove({kind == Revoke ? Removal::Kind::Lease : Removal::Kind::Prefix,
                     Api::V3,
                     {.key = u"scratch/"_s, .lease = lease}});
        confirm();
    }
}

void TestUndo::undo()
{
    const QSignalSpy done(&commands(), &Commands::done);
    QTRY_VERIFY(child<QAction>(*m_window->operator->(), u"undoAction"_s)->isEnabled());
    m_window->trigger("undo");
    QTRY_VERIFY(dialog() || !done.isEmpty() || shows(u"can't be undone"_s));
    if (dialog())
        confirm();
}

void TestUndo::takesBackTheLastActionOrSaysWhy()
{
    constexpr int rounds = 3;
    open();
    QRandomGenerator random = seededRandom();
    QList<std::pair<Kind, QStringList>> past; // each action, and the snapshot before it
    const auto takeBack = [&] {
        const Kind kind = past.constLast().first;
        const QStringList earlier = past.takeLast().second, before = snapshot();
        qInfo("undo %d", int(kind));
        const bool isFinal = kind >= NewKey;
        for (int press = 0; press < (isFinal ? 2 : 1); ++press) {
            undo();
            QCOMPARE(shows(u"Your last action can't be undone."_s), isFinal);
        }
        settle();
        QTRY_COMPARE(snapshot(), isFinal ? before : earlier);
        if (!isFinal)
            return;
        button(m_window->page(), u"Skip it"_s)->click();
        for (const QString &fact : before) { // a new key, which earlier snapshots lack
            if (!earlier.contains(fact))
                QVERIFY(m_etcd.remove(Api::V3, fact.section(u' ', 0, 0)));
        }
    };
    QList<Kind> kinds;
    for (int i = 0; i < rounds * KindCount; ++i)
        kinds.insert(random.bounded(i + 1), Kind(i % KindCount));
    for (int i = 0; i < kinds.size() && !QTest::currentTestFailed(); ++i) {
        QList<Instance> targets = instances();
        std::shuffle(targets.begin(), targets.end(), random);
        const bool lacksTarget =
            kinds.at(i) == Pause ? session().model().registrations().isEmpty() : targets.isEmpty();
        const Kind kind = lacksTarget ? Join : kinds.at(i);
        qInfo("action %d", int(kind));
        past.append({kind, snapshot()});
        perform(kind, targets.mid(0, random.bounded(1, 3)), i + 1);
        kind == LeaveSoon ? takeBack() : settle();
        while (!past.isEmpty() && random.bounded(3) == 0 && !QTest::currentTestFailed())
            takeBack();
    }
    while (!past.isEmpty() && !QTest::currentTestFailed())
        takeBack();
    QTRY_VERIFY(!child<QAction>(*m_window->operator->(), u"undoAction"_s)->isEnabled());
}

void TestUndo::cancelsOnlyTheLastPendingLeave()
{
    open(m_production);
    perform(Weight, instances(), 7);
    settle();
    const QList<Instance> all = instances();
    commands().leave(all.mid(1));
    QCOMPARE(consequencesIn(m_window->page()), u"web, 2, 3 → 1"_s);
    confirm();
    commands().leave({all.first()});
    QCOMPARE(consequencesIn(m_window->page()), u"web, 1, 1 → 0, Last instance"_s);
    confirm(u"prod"_s);
    undo();
    session().edits().undoStack().startPendingLeaves();
    settle();
    QCOMPARE(storedKeys().size(), 1);
    QCOMPARE(RawKeys::get(m_etcd, all.first().key.toUtf8()), all.first().document);
    undo();
    QCOMPARE(storedKeys().filter(u"weight"_s).size(), 3);
}

void TestUndo::staysAtAnOverwrittenChange()
{
    open();
    const QList<Instance> all = instances();
    perform(Weight, {all.first()}, 7);
    perform(Weight, {all.last()}, 8);
    const QByteArray key = all.last().key.toUtf8();
    QVERIFY(RawKeys::put(
        m_etcd, key, RawKeys::get(m_etcd, key).value_or(QByteArray()).replace("\"8\"", "\"9\"")));
    QTRY_COMPARE(session().edits().editor().edits().constLast().state, Edit::State::Overwritten);
    m_window->trigger("undo");
    QTRY_VERIFY(shows(u"would overwrite a newer value"_s));
    dialog()->reject();
    QTRY_VERIFY(!dialog());
    button(m_window->page(), u"Skip it"_s)->click();
    undo();
    QCOMPARE(RawKeys::get(m_etcd, all.first().key.toUtf8()), all.first().document);
}

void TestUndo::keepsADrainThroughLaterUndos()
{
    open();
    const QStringList before = storedKeys();
    for (const Kind kind : {Drain, Leave, Weight, Drain}) { // the second one undrains
        const QList<Instance> all = instances();
        perform(kind, {std::ranges::min(all, {}, &Instance::key)}, 7);
        settle();
        if (kind == Leave) {
            undo();
            settle();
        }
    }
    for (int i = 0; i < 3; ++i)
        undo();
    QCOMPARE(storedKeys(), before);
}

void TestUndo::onlyOffersAChangeOfAnEarlierSession()
{
    open();
    const QStringList before = storedKeys();
    perform(Weight, instances(), 7);
    m_keys.reset();
    m_window->restart();
    open();
    m_window->trigger("undo");
    QVERIFY(!dialog() && shows(u"Nothing to undo in this session"_s));
    button(m_window->page(), u"Undo it..."_s)->click();
    confirm();
    QCOMPARE(storedKeys(), before);
}

void TestUndo::anIrreversibleSaveNeedsTheName()
{
    open(m_production);
    QVERIFY(RawKeys::put(m_etcd, "flag", "on"));
    KeyCommands keys(*m_keys, m_window->page());
    keys.edit(Api::V3, *await(m_keys->keyspace(Api::V3).get(u"flag"_s)).value());
    save("off");
    QCOMPARE(RawKeys::get(m_etcd, "flag"), "on"_ba);
    confirm(u"prod"_s);
    QTRY_VERIFY(!m_window->page().findChild<InspectDialog *>());
    QCOMPARE(RawKeys::get(m_etcd, "flag"), "off"_ba);
}

void TestUndo::namesWhatItTakesBack()
{
    open();
    const auto *entry = child<QAction>(*m_window->operator->(), u"undoAction"_s);
    QCOMPARE(entry->text(), u"&Undo last change"_s);
    perform(Weight, instances(), 7);
    QTRY_COMPARE(entry->text(), u"&Undo Set weight (3 instances)"_s);
    settle();
    perform(Leave, {instances().constFirst()}, 0);
    QTRY_COMPARE(entry->text(), u"&Undo Leave (web at 127.0.0.1:1)"_s);
    session().model().join({{.name = u"R&D"_s, .hostname = u"127.0.0.1"_s, .port = 80}});
    QTRY_COMPARE(entry->text(), u"&Undo Join (R&&D at 127.0.0.1:80)"_s);
    QTRY_COMPARE(session().model().ourInstances().size(), 1);
    perform(Pause, {}, 0);
    QTRY_COMPARE(entry->text(), u"&Undo Pause heartbeat (R&&D at 127.0.0.1:80)"_s);
    perform(Minimum, {instances().constLast()}, 2);
    QTRY_COMPARE(entry->text(), u"&Undo Monitoring (web)"_s);
}

void TestUndo::asksBeforeItRemovesAMinimum()
{
    open();
    perform(Minimum, instances(), 5);
    QTRY_VERIFY(snapshot().contains(u"minimum 5"));
    m_window->trigger("undo");
    QTRY_VERIFY(dialog() && shows(u"takes back the minimum of 5"_s));
    dialog()->reject();
    QTRY_VERIFY(!dialog());
    QVERIFY(session().edits().undoStack().last());
    undo();
    QTRY_VERIFY(!snapshot().contains(u"minimum 5"));

    session().health().answer({ServiceId::of(instances().constFirst())},
                              Expectation{.isOptional = true});
    session().edits().undoStack().undo(); // this can only bring alarms back
    QVERIFY(!dialog() && !session().edits().undoStack().last());
}

void TestUndo::neverDeletesAKeyThatWasTakenOver()
{
    const Service service{.name = u"cart"_s,
                          .hostname = u"127.0.0.1"_s,
                          .port = 80,
                          .whenThere = WhenThere::TakeOver};
    const Layout::Record record = nativeLayout().encode(service).value();
    QVERIFY(RawKeys::put(m_etcd, record.key.toUtf8(), record.value));
    QVERIFY(m_window->open(m_etcd.connectionString(u"?layout=native"_s)));
    QTRY_COMPARE(session().rows().size(), 1);
    QVERIFY(QSignalSpy(session().model().join({service}), &Batch::finished).wait(hangLimit));
    QTRY_VERIFY(!session().edits().undoStack().last()->batch);
    const QSignalSpy refused(&session().edits().undoStack(), &UndoStack::refused);
    session().edits().undoStack().undo();
    QCOMPARE(refused.size(), 1);
    QCOMPARE(RawKeys::get(m_etcd, record.key.toUtf8()), record.value);
}

QTEST_MAIN(TestUndo)

} // namespace UndoTests

#include "tst_undo.moc"
