// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "gui/browser/browser.h"
#include "gui/browser/joindialog.h"
#include "gui/browser/leavedialog.h"
#include "gui/browser/panels.h"
#include "gui/document/documentview.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/instancelist.h"
#include "gui/edit/plandialog.h"
#include "gui/edit/probedialog.h"
#include "gui/overview/summaryview.h"
#include "gui/widgets/fieldmessage.h"
#include "isolatedtest.h"
#include "model/session/sessionedits.h"
#include "process/freeport.h"
#include "rawkeys.h"
#include "referencecluster.h"
#include "testmain.h"
#include "testwindow.h"

#include <QCheckBox>
#include <QJsonArray>
#include <QLayout>
#include <QPlainTextEdit>
#include <QTreeWidget>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace EditWindowTests {

/// Editing, draining and undoing in the window, on the reference cluster.
class TestEditWindow : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error())); }
    void init()
    {
        IsolatedTest::init();
        m_window = std::make_unique<TestWindow>();
    }
    void cleanup() { m_window.reset(); }

    void editsThroughAConflict();
    void drainsAndReportsItsEnd();
    void drainsAHostInProduction();
    void undoesFromTheJournal();
    void showsAddressAndWarningsInFull();
    void saysWhyItCannot();
    void marksWhatIsNotReachable();
    void duplicatesAndLeavesInPlace();
    void readOnlyChangesNothing();

private:
    bool open(const Profile &profile = {}, const QString &options = {})
    {
        return m_window->open(m_cluster.connectionString(options), profile);
    }
    QWidget &window() const { return *m_window->operator->(); }
    Session &session() const { return *m_window->page().session(); }
    ReferenceCluster::Instance kratos(int index) const
    {
        return m_cluster.instances().at(ReferenceCluster::instancesPerLayout + index);
    }
    QByteArray value(const QString &key)
    {
        return m_cluster.etcd().get(Api::V3, key).value_or(QByteArray());
    }
    Row row(const QString &key) const
    {
        const Rows rows = session().rows();
        const auto found =
            std::ranges::find(rows, key, [](const Row &each) { return each.instance->key(); });
        return found == rows.end() ? Row{LiveInstance{std::make_shared<const Instance>()}} : *found;
    }
    bool select(const QString &key) const
    {
        return eventually([&] {
            m_window->page().browser()->chooseJoined(*row(key).instance);
            return m_window->page().selection().rows.size() == 1
                   && m_window->page().selection().rows.constFirst().instance->key() == key;
        });
    }
    /// Presses the button of the open PlanDialog, and waits until that has closed.
    bool confirm() const
    {
        const QPointer dialog = child<PlanDialog>(window(), {});
        auto *apply = child<QPushButton>(*dialog, u"confirmButton"_s);
        if (!eventually([apply] { return apply->isEnabled(); }))
            return false;
        apply->click();
        return eventually([&] { return !dialog; });
    }
    bool selectEntry(const QString &key, JournalEntry::Kind kind) const
    {
        m_window->page().browser()->panels()->setTabsOpen(true);
        auto *table = child<TableView>(window(), u"journal"_s);
        return eventually([&] {
            for (int i = 0; i < session().journal().rowCount(); ++i) {
                if (session().journal().entry(i).key == key
                    && session().journal().entry(i).kind == kind) {
                    table->setCurrentIndex(table->model()->index(i, 0));
                    return child<QPushButton>(window(), u"undoButton"_s)->isVisible();
                }
            }
            return false;
        });
    }
    bool shows(const QString &text) const
    {
        return std::ranges::any_of(window().findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }

    ReferenceCluster m_cluster;
    std::unique_ptr<TestWindow> m_window;
};

void TestEditWindow::editsThroughAConflict()
{
    const auto target = kratos(0);
    QVERIFY(open() && select(target.key));
    m_window->trigger("edit");
    const QPointer dialog = child<InspectDialog>(window(), {});
    auto *editor = child<QPlainTextEdit>(*dialog, u"documentText"_s);
    auto *next = child<QPushButton>(*dialog, u"saveValue"_s);
    QVERIFY(shows(u"stays until the owner restarts"_s));
    const QString original = editor->toPlainText();
    editor->setPlainText(QString(original).replace("\"version\":"_L1, "\"version\""_L1));
    next->click();
    QVERIFY(editor->isVisible());
    QVERIFY2(shows(u"Line %1, column"_s.arg(editor->textCursor().blockNumber() + 1)),
             qPrintable(original));

    const QString typed = QString(original).replace("grpc://"_L1, "grpcs://"_L1);
    editor->setPlainText(typed);
    QTRY_VERIFY(shows(u"endpoints."_s) && shows(u" → grpcs://"_s));
    const QByteArray theirs =
        QByteArray(target.value).replace("grpc://", "tcp://").insert(1, "\"beat\":1,");
    QVERIFY(RawKeys::put(m_cluster.etcd(), target.key.toUtf8(), theirs, target.lease));
    next->click();
    auto *conflict = child<DocumentView>(*dialog, u"conflict"_s);
    QTRY_VERIFY(conflict->isVisible());
    QVERIFY(conflict->toPlainText().contains(u"+     \"tcp://"_s));
    QCOMPARE(editor->toPlainText(), QString(typed).insert(2, "  \"beat\": 1,\n"_L1));
    QCOMPARE(value(target.key), theirs);
    // The next heartbeat is no conflict either.
    QVERIFY(RawKeys::put(m_cluster.etcd(), target.key.toUtf8(),
                         QByteArray(theirs).replace("\"beat\":1", "\"beat\":2"), target.lease));
    next->click();
    QTRY_VERIFY(!dialog);
    QTRY_COMPARE(row(target.key).instance->document(),
                 QByteArray(target.value).replace("grpc://", "grpcs://").insert(1, "\"beat\":2,"));
    QCOMPARE(row(target.key).instance->lease, target.lease);
}

void TestEditWindow::drainsAndReportsItsEnd()
{
    const auto target = kratos(1);
    QVERIFY(open() && select(target.key));
    const QString url = row(target.key).instance->url();
    m_window->trigger("drain");
    QVERIFY(confirm());
    m_window->restart();
    QVERIFY(open());
    QTRY_COMPARE(row(target.key).state, InstanceState::Drained);
    QCOMPARE(row(target.key).instance->url(), url);
    QVERIFY(m_cluster.restartInstance(ReferenceCluster::instancesPerLayout + 1));
    QTRY_VERIFY(shows(u"ended the drain"_s));
    QTRY_COMPARE(std::ranges::count(session().journal().entries(), JournalEntry::What::DrainEnded,
                                    &JournalEntry::what),
                 1);
}

void TestEditWindow::drainsAHostInProduction()
{
    const QString key = u"/microservices/orders/other"_s;
    const QByteArray document =
        R"({"id":"other","name":"orders","endpoints":["grpc://127.0.0.2:1"]})";
    QVERIFY(m_cluster.etcd().put(Api::V3, key, document, 900));
    QVERIFY(m_cluster.etcd().put(Api::V3, u"orders.rpc/1"_s, "127.0.0.2:2", 900));
    QVERIFY(open({.name = u"prod"_s,
                  .environment = Environment::Production,
                  .connection = m_cluster.connectionString()}));
    QTRY_VERIFY(session().guards().isProduction && session().accessRefusal().isEmpty());
    m_window->trigger("showHosts");
    auto *hosts = child<SummaryView>(window(), u"hosts"_s);
    const auto selectHost = [&] {
        for (int i = 0; i < hosts->summaries().rows().size(); ++i) {
            if (hosts->summaries().rows().at(i).totals.service == "127.0.0.2"_L1)
                hosts->setCurrentIndex(hosts->model()->index(i, 0));
        }
        return m_window->page().selection().registered().size() == 2;
    };
    for (const char *action : {"drain", "undrain"}) {
        QTRY_VERIFY(selectHost());
        m_window->trigger(action);
        if (action == "drain"_ba) {
            QTRY_VERIFY(shows(u"1 of go-zero / orders.rpc"_s)
                        && shows(u"The framework has no drain."_s));
            QVERIFY(shows(u"Drain 1 of the 2 instances on 127.0.0.2"_s));
            QVERIFY(shows(u"1 instance stays in traffic."_s));
        } else {
            QVERIFY(shows(u"Undrain Kratos / orders at 127.0.0.2:1"_s));
        }
        QVERIFY(!child(window(), u"nameField"_s)->isVisible()); // other instances stay in traffic
        QVERIFY(confirm());
        QTRY_COMPARE(row(key).instance->isDrained, action == "drain"_ba);
    }
    QCOMPARE(value(key), document);
}

void TestEditWindow::undoesFromTheJournal()
{
    const auto target = kratos(2);
    QVERIFY(open() && select(target.key));
    m_window->trigger("weight");
    child(window(), u"weight"_s)->setText(u"42"_s);
    QVERIFY(confirm());
    QVERIFY(value(target.key).contains(R"("weight":"42")"));
    QVERIFY(selectEntry(target.key, JournalEntry::Kind::Changed));
    child<QPushButton>(window(), u"undoButton"_s)->click();
    QVERIFY(confirm());
    QTRY_COMPARE(row(target.key).instance->document(), target.value);

    QVERIFY(select(target.key));
    m_window->trigger("leave");
    child<QPushButton>(window(), u"confirmButton"_s)->click();
    QTRY_VERIFY(row(target.key).instance->key().isEmpty());
    QTRY_VERIFY(std::ranges::count(session().journal().entries(), JournalEntry::What::LeftHere,
                                   &JournalEntry::what)
                == 1);
    QVERIFY(
        selectEntry(target.key, std::ranges::find(session().journal().entries(),
                                                  JournalEntry::What::LeftHere, &JournalEntry::what)
                                    ->kind));
    child<QPushButton>(window(), u"undoButton"_s)->click();
    QVERIFY(confirm());
    QTRY_COMPARE(row(target.key).instance->document(), target.value);
    QCOMPARE(row(target.key).instance->lease, target.lease);
}

void TestEditWindow::showsAddressAndWarningsInFull()
{
    const QString name(100, u'w'); // makes the warning wrap
    const QString key = u"/microservices/%1/a"_s.arg(name), url = u"grpc://127.0.0.1:1"_s;
    QVERIFY(m_cluster.etcd().put(
        Api::V3, key, uR"({"id":"a","name":"%1","endpoints":["%2"]})"_s.arg(name, url).toUtf8(),
        900));
    QVERIFY(open() && select(key));
    m_window->trigger("drain");
    const PlanDialog *dialog = child<PlanDialog>(window(), {});
    QTRY_VERIFY(consequencesIn(*dialog).endsWith(u"Last instance"));
    const int height = dialog->height();
    child<FieldMessage>(*dialog, u"outcome"_s)
        ->say(FieldMessage::Kind::Error, u"word "_s.repeated(150));
    QTRY_VERIFY(dialog->height() > height);
    QTRY_VERIFY(dialog->height() >= dialog->layout()->totalHeightForWidth(dialog->width()));
    QVERIFY(confirm());
    QTRY_COMPARE(row(key).state, InstanceState::Drained);
    QTRY_VERIFY(child<QAction>(window(), u"undrainAction"_s)->isEnabled());
    m_window->trigger("undrain");
    QVERIFY(confirm());
    QTRY_VERIFY(!row(key).instance->isDrained);

    QTRY_VERIFY(child<QAction>(window(), u"undoAction"_s)->isEnabled());
    m_window->trigger("undo");
    const QTreeWidgetItem *item =
        child<InstanceList>(*child<PlanDialog>(window(), {}), {})->topLevelItem(0);
    QCOMPARE(item->text(1), url.section(u"://"_s, 1));
    QVERIFY(item->toolTip(0).remove(u'\n').endsWith(name));
}

void TestEditWindow::saysWhyItCannot()
{
    QVERIFY(open() && select(m_cluster.instances().constLast().key));
    const auto *drain = child<QAction>(window(), u"drainAction"_s);
    QVERIFY(!drain->isEnabled() && !child<QAction>(window(), u"weightAction"_s)->isEnabled());
    QVERIFY2(drain->toolTip().startsWith("go-zero can't be drained"_L1),
             qPrintable(drain->toolTip()));
    QVERIFY(child<QAction>(window(), u"editAction"_s)->isEnabled());
}

void TestEditWindow::marksWhatIsNotReachable()
{
    const QString key = u"/microservices/closed/a"_s;
    QVERIFY(m_cluster.etcd().put(Api::V3, key,
                                 R"({"id":"a","name":"closed","endpoints":["grpc://127.0.0.1:)"
                                     + QByteArray::number(freePort()) + "\"]}",
                                 900));
    QVERIFY(open() && select(key));
    m_window->trigger("probe");
    QCOMPARE(row(key).reach, Reach::Unknown);
    child<QPushButton>(window(), u"checkButton"_s)->click();
    QTRY_COMPARE(row(key).reach, Reach::Unreachable);
    QTRY_VERIFY(shows(u"Unreachable: registered"_s));
    child<QCheckBox>(window(), u"grpc"_s)->click();
    child<QPushButton>(window(), u"checkButton"_s)->click();
    QTRY_VERIFY(shows(u"0 serving"_s));
}

void TestEditWindow::duplicatesAndLeavesInPlace()
{
    const auto target = kratos(3);
    QVERIFY(open() && select(target.key));
    m_window->trigger("joinLike");
    const QPointer dialog = child<JoinDialog>(window(), {});
    child(*dialog, u"port"_s)->setText(QString::number(target.port));
    QVERIFY(shows(u"is already registered"_s));
    child(*dialog, u"port"_s)->setText(u"1"_s);
    QVERIFY(!shows(u"is already registered"_s));
    child<QCheckBox>(*dialog, u"leftInPlace"_s)->click();
    child(*dialog, u"ttl"_s)->clear();
    button(*dialog, u"Join"_s)->click();
    QTRY_COMPARE(session().counts()[InstanceState::NoTtl], 1);
    QVERIFY(session().model().registrations().isEmpty());
}

void TestEditWindow::readOnlyChangesNothing()
{
    const auto target = kratos(4);
    QVERIFY(open() && select(target.key));
    m_window->trigger("weight"); // so that there is something to undo
    child(window(), u"weight"_s)->setText(u"42"_s);
    QVERIFY(confirm());
    m_window->restart();
    QVERIFY(open({}, u"?readonly=true"_s) && select(target.key));
    const auto state = [this] {
        const QJsonObject leases = m_cluster.etcd().post(u"/v3/lease/leases"_s, {}).json();
        return std::pair(m_cluster.etcd()
                             .post(u"/v3/kv/range"_s, {{u"key"_s, u"AA=="_s}})
                             .json()["header"_L1]
                             .toObject()["revision"_L1]
                             .toString(),
                         leases["leases"_L1].toArray().size());
    };
    QTRY_VERIFY(session().edits().lastEdit());
    const auto before = state();
    for (const char *id : {"join", "joinLike", "leave", "beat", "edit", "weight", "drain",
                           "undrain", "undo", "openScenario"})
        QVERIFY2(!child<QAction>(window(), QLatin1StringView(id) + "Action"_L1)->isEnabled(), id);

    // Below the window, as if an action had been enabled by mistake
    Editor &editor = session().edits().editor();
    for (const Edit::Action action :
         {Edit::Action::Edit, Edit::Action::Weight, Edit::Action::Drain, Edit::Action::Undo}) {
        const Result<EditPlan> plan = await(editor.plan({.action = action,
                                                         .instances = {*row(target.key).instance},
                                                         .fields = {{u"version"_s, u"9"_s}},
                                                         .weight = 9,
                                                         .editId = editor.edits().constLast().id}));
        QCOMPARE(plan.value().count(EditStep::Status::Planned), 1);
        QCOMPARE(await(editor.apply(*plan, Consent::Production)).count(EditStep::Status::Failed),
                 1);
    }
    QCOMPARE(state().first, before.first);
    QVERIFY(state().second <= before.second); // an abandoned lease of an earlier test may expire
}

QTEST_MAIN(TestEditWindow)

} // namespace EditWindowTests

#include "tst_editwindow.moc"
