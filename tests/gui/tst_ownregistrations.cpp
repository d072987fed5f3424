// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "etcdcluster.h"
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/joindialog.h"
#include "gui/browser/panels.h"
#include "gui/edit/confirmdialog.h"
#include "gui/widgets/tableview.h"
#include "model/base/savefile.h"
#include "model/join/joinlike.h"
#include "model/rows/registrytitles.h"
#include "model/session/previousregistrations.h"
#include "model/session/sessionedits.h"
#include "peer.h"
#include "testmain.h"
#include "testwindow.h"

#include <QComboBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QTabWidget>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace OwnRegistrationTests {

using Action = Edit::Action;

/// The window's test registrations, from the first join on an empty etcd to the next session.
class TestOwnRegistrations : public ApiTest
{
    Q_OBJECT

    EtcdCluster m_etcd;
    std::unique_ptr<TestWindow> m_window;

    Session &session() const { return *m_window->page().session(); }
    Registration last() const { return session().model().registrations().constLast(); }
    PreviousRegistrations &previous() const
    {
        return *child<PreviousRegistrations>(m_window->page(), {});
    }
    std::optional<QByteArray> stored(const Registration &registration)
    {
        return m_etcd.get(*registration.service.api, registration.key);
    }

    bool reopen(const QString &options = {}, const Profile &profile = {})
    {
        if (m_window)
            m_window->restart();
        else
            m_window = std::make_unique<TestWindow>();
        return m_window->open(m_etcd.connectionString(options), profile);
    }

    bool join(const QString &registry, const QString &name)
    {
        const qsizetype before = session().model().registrations().size();
        m_window->trigger("join");
        const QPointer dialog = child<JoinDialog>(m_window->page(), {});
        auto *selector = child<QComboBox>(*dialog, u"registry"_s);
        if (selector->findText(registry) < 0)
            return false;
        Q_EMIT selector->activated(selector->findText(registry));
        child(*dialog, u"name"_s)->setText(name);
        child(*dialog, u"hostname"_s)->setText(u"127.0.0.1"_s);
        child(*dialog, u"port"_s)->setText(u"81"_s);
        child<QPlainTextEdit>(*dialog, u"document"_s)->clear(); // of the last registration
        child(*dialog, u"ttl"_s)->setText(u"600"_s);
        child(*dialog, u"heartbeat"_s)->setText(u"0.2"_s);
        button(*dialog, u"Join"_s)->click();
        return eventually([&] {
            return !dialog && session().model().registrations().size() > before
                   && session().model().row(session().model().instanceOf(last()));
        });
    }

    /// Applies the action to the last registration. Returns why that failed, or an empty text.
    QString apply(Action action)
    {
        SessionEdits &edits = session().edits();
        const auto plan = await(edits.editor().plan(
            edits.completed({.action = action,
                             .instances = {session().model().instanceOf(last())},
                             .fields = {{u"version"_s, u"edited"_s}},
                             .weight = 7,
                             .editId = edits.lastEdit().value_or(Edit()).id})));
        if (!plan)
            return plan.error().message();
        const EditStep step = await(edits.editor().apply(*plan, Consent::Ordinary)).steps.at(0);
        return step.status == EditStep::Status::Done ? QString() : step.message;
    }

    bool awaitHeartbeats()
    {
        return eventually(
            [this, before = last().beatsSent] { return last().beatsSent > before + 2; });
    }

    bool leaveWithSession()
    {
        QSignalSpy left(&session().model(), &RegistryModel::leftAll);
        session().model().leaveAll();
        return left.wait(hangLimit);
    }

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void cleanup()
    {
        if (m_window)
            leaveWithSession();
        m_window.reset();
    }

    void joinStartsFromTheLastRegistration()
    {
        QVERIFY(reopen(u"?api=v3"_s));
        QPointer<JoinDialog> dialog;
        const auto start = [&](const QString &nameSpace, const QString &name) {
            delete dialog;
            m_window->page().commands()->join({.name = name, .nameSpace = nameSpace});
            dialog = child<JoinDialog>(m_window->page(), {});
            return QStringList{child(*dialog, u"name"_s)->text(),
                               child(*dialog, u"hostname"_s)->text(),
                               child(*dialog, u"port"_s)->text(),
                               child<QPlainTextEdit>(*dialog, u"document"_s)->toPlainText()}
                .join(u'|');
        };
        QCOMPARE(start(u"shop"_s, u"web"_s), u"web|||"_s);
        QVERIFY(
            child<QLabel>(*dialog, u"headline"_s)->text().startsWith(u"Register an instance on "));
        child(*dialog, u"hostname"_s)->setText(u"10.9.0.4"_s);
        child(*dialog, u"port"_s)->setText(u"8080"_s);
        child<QPlainTextEdit>(*dialog, u"document"_s)->setPlainText(u"zone=eu-1a\nshard:=5"_s);
        button(*dialog, u"Join"_s)->click();
        QTRY_VERIFY(!dialog && session().model().row(session().model().instanceOf(last())));

        QCOMPARE(start(u"shop"_s, u"web"_s), u"web|10.9.0.4|8081|zone=eu-1a\nshard:=5"_s);
        QCOMPARE(start(u"shop"_s, {}), u"|10.9.0.4|8081|zone=eu-1a\nshard:=5"_s);
        QCOMPARE(start(u"warehouse"_s, u"web"_s), u"web|||"_s);

        const Instance ours = session().model().instanceOf(last());
        QCOMPARE(unusedPortFrom(ours, {}, {ours}, [](quint16) { return false; }), 8081); // expired
        session().model().leave({ours});
        QTRY_VERIFY(!session().model().row(ours) && session().model().registrations().isEmpty());
        QCOMPARE(start(u"shop"_s, u"web"_s), u"web|10.9.0.4|8080|zone=eu-1a\nshard:=5"_s);

        for (const QString &document :
             {uR"({"a":"x\ny"})"_s, uR"({"a=b":"c"})"_s, uR"({"a":{}})"_s})
            QCOMPARE(asFieldLines(document, session().connection()), document);
    }

    void heartbeatsCarryChanges_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("registry");
        QTest::addColumn<Action>("action");
        QTest::newRow("edit v2") << u"?api=v2"_s << u"etcd-registry"_s << Action::Edit;
        QTest::newRow("edit v3") << u"?api=v3"_s << u"etcd-registry"_s << Action::Edit;
        QTest::newRow("weight") << u"?layout=native"_s << u"Kratos"_s << Action::Weight;
        QTest::newRow("drain") << QString() << u"Kratos"_s << Action::Drain;
        QTest::newRow("drain by deleting") << QString() << u"go-micro"_s << Action::Drain;
    }
    void heartbeatsCarryChanges()
    {
        QFETCH(QString, options);
        QFETCH(QString, registry);
        QFETCH(Action, action);
        QVERIFY(reopen(options));
        QVERIFY(join(registry, u"web"_s));
        const auto original = stored(last());
        QCOMPARE(apply(action), QString());
        const auto changed = stored(last());
        QVERIFY(changed != original);
        QVERIFY(awaitHeartbeats());
        QCOMPARE(stored(last()), changed);

        const qint64 lease = last().lease;
        session().model().toggleBeats({idOf(last())});
        QTRY_VERIFY(lease == 0 || last().lease != lease);
        QCOMPARE(stored(last()), changed);
        QCOMPARE(apply(Action::Undo), QString());
        session().model().toggleBeats({idOf(last())});
        QVERIFY(awaitHeartbeats());
        QCOMPARE(stored(last()), original);
        QCOMPARE(last().rejoins, 0);
        QVERIFY(!last().found);

        QCOMPARE(apply(action), QString());
        QCOMPARE(m_etcd.remove(*last().service.api, last().key), changed.has_value());
        QVERIFY(awaitHeartbeats());
        QCOMPARE(stored(last()), changed);
        QCOMPARE(apply(action == Action::Drain ? Action::Undrain : Action::Undo), QString());
        QCOMPARE(stored(last()), original);
    }

    void actsOnTheRegistrationThatWasClicked()
    {
        QVERIFY(reopen());
        QTRY_VERIFY(session().registries().isComplete());
        QVERIFY(join(u"go-micro"_s, u"first"_s));
        QVERIFY(join(u"rpcx"_s, u"second"_s));
        QVERIFY(!session()
                     .model()
                     .row(session().model().instanceOf(last()))
                     ->older); // its join was observed
        SessionPage &page = m_window->page();
        page.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(page.window()));
        page.browser()->panels()->tabs()->setCurrentIndex(1);
        auto *held = child<TableView>(page, u"registrations"_s);
        QTRY_COMPARE(held->model()->rowCount(), 2);
        held->setFocus();
        for (const int row : {0, 1}) {
            held->selectionModel()->select(held->model()->index(row, 0),
                                           QItemSelectionModel::ClearAndSelect
                                               | QItemSelectionModel::Rows);
            QCOMPARE(page.selection().registered().size(), 1);
            QVERIFY(page.selection().registered().at(0).instance->id()
                    == idOf(session().model().registrations().at(row)));
        }
        TableView *table = page.browser()->instances()->table();
        table->clearSelection();
        table->setFocus();
        QTest::keyClick(table, Qt::Key_Down); // it has only one row
        QCOMPARE(page.selection().registered().size(), 1);
        QVERIFY(!held->selectionModel()->hasSelection());
    }

    void npmSeesTheEdit_data() { onlyV2(); }
    void npmSeesTheEdit()
    {
        if (const QString why = NpmPeer::whyNot(); !why.isEmpty())
            QSKIP(qPrintable(why));
        QVERIFY(reopen());
        QVERIFY(join(u"etcd-registry"_s, u"web"_s));
        QCOMPARE(apply(Action::Edit), QString());
        QVERIFY(awaitHeartbeats());
        NpmPeer peer(m_etcd.connectionString());
        QCOMPARE(peer.ask({u"lookup"_s, u"web"_s})["version"_L1].toString(), u"edited"_s);
    }

    void offersThePreviousOnes()
    {
        QVERIFY(reopen());
        for (const QString &registry : {u"etcd-registry"_s, u"Kratos"_s}) {
            QVERIFY(join(registry, u"web"_s));
            QCOMPARE(apply(Action::Edit), QString());
            QVERIFY(withEditedFields(last(), session().model().instanceOf(last()))
                        .service.document.contains("edited"));
        }
        QCOMPARE(apply(Action::Drain), QString());
        const QList<Registration> kept = session().model().registrations();
        QVERIFY(join(u"Kratos"_s, u"unwanted"_s));
        session().model().leave({session().model().instanceOf(last())});
        QTRY_COMPARE(session().model().registrations().size(), 2);
        QVERIFY(leaveWithSession());

        QVERIFY(reopen(u"?readonly=true"_s));
        QTRY_VERIFY(previous().isOffering());
        previous().restore(Consent::Production);
        QTRY_VERIFY(previous().isOffering());

        QVERIFY(reopen({}, {.name = u"eu"_s,
                            .environment = Environment::Production,
                            .connection = m_etcd.connectionString()}));
        QTRY_VERIFY(previous().isOffering());
        QCOMPARE(previous().names().count("web"_L1), 2);
        button(m_window->page(), u"Join again"_s)->click();
        drainEvents();
        QVERIFY(session().model().registrations().isEmpty() && !stored(kept[0])
                && !stored(kept[1]));
        button(*child<ConfirmDialog>(m_window->page(), {}), u"Join again"_s)->click();
        QTRY_COMPARE(session().rows().size(), 2);
        QCOMPARE(session().model().registrations().size(), 2);
        for (const Registration &each : kept)
            QCOMPARE(stored(each), each.document);
        QTRY_COMPARE(session().edits().undoStack().last()->joined.size(), 2);
    }

    void joinsAndRestoresEveryFramework()
    {
        QVERIFY(reopen());
        const RegistryTitles titles(session().registries().joinable());
        for (const RegistryId each : titles.registries())
            QVERIFY2(join(titles.registry(each), each.layout()), qPrintable(each.layout()));
        const QList<Registration> kept = session().model().registrations();
        QVERIFY(leaveWithSession());
        QVERIFY(reopen());
        QTRY_VERIFY(previous().isOffering());
        previous().restore(Consent::Ordinary);
        QTRY_COMPARE(session().rows().size(), kept.size());
        for (const Registration &each : kept)
            QCOMPARE(stored(each), each.document);
    }

    void keepsToItsOwn_data() { stores(); }
    void keepsToItsOwn()
    {
        QFETCH(Api, api);
        const QString options = api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s;
        QVERIFY(reopen(options));
        QVERIFY(join(u"etcd-registry"_s, u"taken"_s));
        const Registration ours = last();
        const QString folder = m_window->settings().servicesFolder();
        const auto files = [&] {
            return QDir(folder + "/registrations"_L1).entryInfoList({u"*.json"_s});
        };
        QTRY_COMPARE(files().size(), 1);
        const QFileInfo file = files().constFirst();
        QVERIFY(!(file.permissions() & (QFile::ReadGroup | QFile::ReadOther)));
        const auto offerToAnother = [&] {
            Session other(session().connection());
            const PreviousRegistrations offer(other, folder, nullptr);
            return QSignalSpy(&offer, &PreviousRegistrations::changed).wait(hangLimit)
                       ? offer.text()
                       : u"timeout"_s;
        };
        QCOMPARE(offerToAnother(), QString()); // its session is still open
        QVERIFY(reopen(options));              // without leaving
        QTRY_VERIFY(previous().isOffering() && session().rows().size() == 1);
        previous().restore(Consent::Ordinary);
        QTRY_COMPARE(session().model().registrations().size(), 1);
        QVERIFY(awaitHeartbeats());
        QCOMPARE(last().takenLease, 0);
        QVERIFY(leaveWithSession());

        QVERIFY(m_etcd.put(api, ours.key, "{}"));
        QVERIFY(reopen(options));
        QTRY_VERIFY(previous().isOffering());
        button(m_window->page(), u"Join again"_s)->click();
        QTRY_VERIFY(previous().text().contains("Could not register taken"_L1));
        QCOMPARE(stored(ours), QByteArray("{}"));
        QVERIFY(m_etcd.remove(api, ours.key));
        button(m_window->page(), u"Forget"_s)->click();
        QVERIFY(reopen(options));
        QCOMPARE(offerToAnother(), QString());

        QCOMPARE(saveFile(file.filePath(), R"({"version":2})"), QString());
        QVERIFY(offerToAnother().contains("a newer release wrote it"_L1));
        QCOMPARE(saveFile(file.filePath(), R"({"version":1,"registrations":[{}]})"), QString());
        QVERIFY(offerToAnother().contains("an entry has no registry"_L1));
    }
};

QTEST_MAIN(TestOwnRegistrations)

} // namespace OwnRegistrationTests

#include "tst_ownregistrations.moc"
