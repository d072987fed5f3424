// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "files.h"
#include "gui/browser/commands.h"
#include "gui/browser/joindialog.h"
#include "gui/page/sessionpage.h"
#include "gui/style/theme.h"
#include "gui/window/mainwindow.h"
#include "gui/window/pagetabs.h"
#include "isolatedtest.h"
#include "leasekeeper.h"
#include "model/history/history.h"
#include "model/join/joinlike.h"
#include "model/rows/servicestate.h"
#include "model/session/batch.h"
#include "model/session/previousregistrations.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "model/session/settings.h"
#include "peer.h"
#include "rawkeys.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace OwnershipTests {

constexpr int ownersPort = 6102;

/// The window beside a real owner of the same key and document: the npm client in v2, and a Kitex
/// document on another lease in v3.
class TestOwnership : public IsolatedTest
{
    Q_OBJECT

    std::optional<EtcdCluster> m_etcd;
    std::optional<Settings> m_settings;
    std::optional<MainWindow> m_window;
    std::optional<NpmPeer> m_npm;
    qint64 m_ownersLease = 0;
    std::optional<LeaseKeeper> m_renewals; ///< of that lease
    Api m_api = Api::V2;

    Session &session() { return *m_window->session(); }
    RegistryModel &model() { return session().model(); }
    UndoStack &undoStack() { return session().edits().undoStack(); }
    PreviousRegistrations &previous()
    {
        return *child<PreviousRegistrations>(*m_window->tabs()->currentPage(), {});
    }
    QString connection() const
    {
        return m_etcd->connectionString(m_api == Api::V2 ? u"?api=v2"_s : u"?layout=kitex"_s);
    }
    Service orders(int port = ownersPort) const
    {
        const QByteArray inNpmsOrder =
            uR"({"hostname":"127.7.0.1","port":%1})"_s.arg(port).toUtf8();
        return {.name = u"orders"_s,
                .document = m_api == Api::V2 ? inNpmsOrder : "{}",
                .hostname = u"127.7.0.1"_s,
                .port = port,
                .ttl = 600s,
                .heartbeat = 200ms,
                .whenThere = WhenThere::Refuse};
    }
    Instance ownersKey() { return plannedInstance(orders(), session().registries().own()); }

    /// Without leaving, as if the earlier one had been killed.
    [[nodiscard]] bool open()
    {
        m_window.reset();
        drainEvents();
        m_window.emplace(*m_settings).show();
        m_window->connectTo(connection());
        return eventually([this] { return m_window->session() && session().knowsPast(); });
    }
    [[nodiscard]] bool quit()
    {
        QSignalSpy left(&model(), &RegistryModel::leftAll);
        model().leaveAll();
        return left.wait(hangLimit);
    }
    /// No value: it has succeeded.
    static std::optional<Error::Code> outcomeOf(const Batch *batch)
    {
        const auto code = std::make_shared<std::optional<Error::Code>>();
        connect(batch, &Batch::failed, batch, [code](const Error &error) { *code = error.code; });
        return QSignalSpy(batch, &QObject::destroyed).wait(hangLimit) ? *code
                                                                      : Error::Code::Timeout;
    }
    [[nodiscard]] bool join(const Service &service)
    {
        return !outcomeOf(model().join({service})) && eventually([this] {
            return std::ranges::any_of(session().rows(), &Row::ours)
                   && model().registrations().constLast().beatsSent > 0;
        });
    }
    bool showsTheOwner()
    {
        const std::optional<Row> row = model().row(ownersKey());
        return row && !row->ours && row->instance->lease == m_ownersLease;
    }
    [[nodiscard]] bool startOwner(const Instance &key)
    {
        if (m_api == Api::V3) {
            m_ownersLease = RawKeys::grant(*m_etcd, 8);
            m_renewals.emplace(m_etcd->endpoints(), QSslConfiguration(), QString(), QString())
                .keep(m_ownersLease, 1500ms); // renewed far more often than its TTL needs
            return RawKeys::put(*m_etcd, key.key.toUtf8(), key.document, m_ownersLease);
        }
        const QJsonObject fields{{u"hostname"_s, u"127.7.0.1"_s}, {u"port"_s, ownersPort}};
        return m_npm.emplace(m_etcd->connectionString())
                   .ask({u"join"_s, u"orders"_s, fields})
                   .isObject()
               && m_etcd->get(Api::V2, key.key) == key.document;
    }
    [[nodiscard]] bool killOwner(const Instance &key)
    {
        if (m_api == Api::V2)
            m_npm->kill();
        else
            m_renewals.reset();
        return eventually([&] { return !m_etcd->get(m_api, key.key); });
    }
    /// With the exit status.
    QString status(const QStringList &more = {})
    {
        Cli command(QStringList{u"-e"_s, connection(), u"status"_s, u"--json"_s} + more);
        QString text = QString::number(command.runAside().status());
        for (const QJsonArray all = QJsonDocument::fromJson(command.output).array();
             const auto &each : all) {
            if (each[u"name"] == "orders"_L1)
                text += u' ' + each[u"state"].toString();
        }
        return text;
    }
    bool windowReportsADeath()
    {
        const ServiceCounts *service =
            findService(session().services(), ServiceId::of(ownersKey()));
        return service && releasedStateOf(*service) == ServiceState::Down;
    }
    bool historyReportsADeath()
    {
        const Result<HistorySpan> span = await(session().history().span({}));
        return span && std::ranges::any_of(span->summaries, [](const HistorySummary &each) {
                   return each.text.endsWith("orders went down"_L1);
               });
    }

    /// The owner's key survives our quitting, and its death is then reported everywhere.
    void outlivesUs()
    {
        const Instance key = ownersKey();
        QTRY_VERIFY(showsTheOwner());
        QVERIFY(quit());
        QCOMPARE(m_etcd->get(m_api, key.key), key.document);
        QVERIFY(open());
        QTRY_VERIFY(showsTheOwner());
        QVERIFY(killOwner(key));
        QTRY_VERIFY(windowReportsADeath());
        QTRY_VERIFY(historyReportsADeath());
        QCOMPARE(status(), u"1 down"_s);
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("isNpm");
        QTest::newRow("npm") << true;
        QTest::newRow("kitex") << false;
    }

    void init()
    {
        IsolatedTest::init();
        QFETCH_GLOBAL(const bool, isNpm);
        m_api = isNpm ? Api::V2 : Api::V3;
        m_ownersLease = 0;
        QVERIFY2(m_etcd.emplace().start(), qPrintable(m_etcd->error()));
        if (const QString why = NpmPeer::whyNot(); isNpm && !why.isEmpty())
            QSKIP(qPrintable(why));
        if (isNpm && !m_etcd->servesV2())
            QSKIP("This etcd has no v2 store.");
        Theme::apply(*qApp, Theme::Scheme::Light);
        m_settings.emplace();
        QVERIFY(open());
        const Instance other =
            plannedInstance({.name = u"web"_s, .hostname = u"127.7.0.2"_s, .port = 80},
                            session().registries().own());
        QVERIFY(m_etcd->put(m_api, other.key, other.document, 600));
    }

    void cleanup()
    {
        m_renewals.reset();
        m_window.reset();
        m_npm.reset();
    }

    void joinAndMoveLeaveItAlone()
    {
        const Instance key = ownersKey();
        QVERIFY(join(orders(6100)));
        const Instance ours = model().instanceOf(model().registrations().constLast());
        // Before the window has seen the owner's key, so that only the write can notice it.
        session().setPaused(true);
        QVERIFY(startOwner(key));
        QCOMPARE(outcomeOf(undoStack().move(ours, orders(), Consent::Ordinary)),
                 Error::Code::Taken);
        QCOMPARE(outcomeOf(model().join({orders()})), Error::Code::Taken);
        QCOMPARE(outcomeOf(model().join({orders()}, {}, RegistryModel::Upkeep::None)),
                 Error::Code::Taken);
        session().setPaused(false);
        QCOMPARE(model().registrations().size(), 1);
        outlivesUs();
    }

    void yieldsWhenItStarts_data()
    {
        QTest::addColumn<QString>("then");
        for (const char *name : {"wait", "quit", "undo", "resume"})
            QTest::newRow(name) << QString::fromLatin1(name);
    }

    void yieldsWhenItStarts()
    {
        QFETCH(const QString, then);
        Service service = orders();
        if (then == "quit"_L1 || then == "undo"_L1) // no heartbeat notices the owner first
            service.heartbeat = 300s;
        QVERIFY(!outcomeOf(model().join({service})));
        QTRY_VERIFY(std::ranges::any_of(session().rows(), &Row::ours));
        if (then == "resume"_L1) {
            const qint64 lease = model().registrations().constLast().lease;
            model().toggleBeats({ownersKey().id()});
            QTRY_VERIFY(lease == 0 || model().registrations().constLast().lease != lease);
        }
        QVERIFY(startOwner(ownersKey()));
        QTRY_VERIFY(showsTheOwner());
        if (then == "undo"_L1)
            undoStack().undo();
        else if (then == "resume"_L1)
            model().toggleBeats({ownersKey().id()});
        QTRY_VERIFY(then == "quit"_L1 || model().registrations().isEmpty());
        outlivesUs();
    }

    void undoOfLeaveLeavesItAlone()
    {
        QVERIFY(join(orders()));
        QVERIFY(
            !outcomeOf(model().leave({model().instanceOf(model().registrations().constLast())})));
        QVERIFY(startOwner(ownersKey()));
        QSignalSpy refused(&undoStack(), &UndoStack::refused);
        undoStack().undo();
        QTRY_COMPARE(refused.size(), 1);
        QVERIFY(model().registrations().isEmpty());
        outlivesUs();
    }

    void joinAgainLeavesItAlone_data()
    {
        QTest::addColumn<bool>("isOwnerFirst");
        QTest::newRow("within the TTL of a killed window") << true;
        QTest::newRow("afterwards") << false;
    }

    void joinAgainLeavesItAlone()
    {
        QFETCH(const bool, isOwnerFirst);
        const Instance key = ownersKey();
        QVERIFY(join(orders()));
        QTRY_VERIFY(
            !QDir(m_settings->servicesFolder() + "/registrations"_L1, u"*.json"_s).isEmpty());
        m_window.reset();
        QVERIFY(!isOwnerFirst || startOwner(key));
        QVERIFY(open());
        QTRY_VERIFY(previous().isOffering() && model().row(key));
        previous().restore(Consent::Ordinary);
        if (isOwnerFirst) {
            QTRY_VERIFY2(previous().text().contains("orders was skipped"_L1),
                         qPrintable(previous().text()));
        } else {
            QTRY_VERIFY(model().row(key)->ours && model().registrations().value(0).beatsSent > 1);
            QVERIFY(startOwner(key));
        }
        QTRY_VERIFY(model().registrations().isEmpty());
        outlivesUs();
    }

    void joinAgainLeavesAPermanentEntryAlone()
    {
        const Instance key = ownersKey();
        QVERIFY(join(orders()));
        QTRY_VERIFY(
            !QDir(m_settings->servicesFolder() + "/registrations"_L1, u"*.json"_s).isEmpty());
        m_window.reset();
        QVERIFY(m_etcd->put(m_api, key.key, key.document));
        QVERIFY(open());
        QTRY_VERIFY(previous().isOffering() && model().row(key));
        previous().restore(Consent::Ordinary);
        QTRY_VERIFY2(previous().text().contains("orders was skipped"_L1),
                     qPrintable(previous().text()));
        QVERIFY(quit());
        QCOMPARE(m_etcd->get(m_api, key.key), key.document);
    }

    /// Only a check from cron sees the owner, between a killed window and its own death.
    void aRecordedOwnerIsNoTest()
    {
        const Instance key = ownersKey();
        QVERIFY(join(orders()));
        m_window.reset();
        QVERIFY(startOwner(key));
        QCOMPARE(status({u"--record"_s}), u"0 healthy"_s);
        QVERIFY(killOwner(key));
        QCOMPARE(status(), u"1 down"_s);
    }

    void yieldsToTheCommand_data()
    {
        QTest::addColumn<QByteArray>("document");
        QTest::newRow("equal") << "{}"_ba;
        QTest::newRow("different") << R"({"zone":"a"})"_ba;
    }

    /// In v2, the command renews or overwrites the key without creating it again.
    void yieldsToTheCommand()
    {
        QFETCH(const QByteArray, document);
        const Instance key = ownersKey();
        Service service = orders();
        service.document = document;
        QVERIFY(join(service));
        Held command({u"-e"_s, connection() + "&ttl=4"_L1, u"join"_s, u"orders"_s, u"-h127.7.0.1"_s,
                      u"-p6102"_s});
        QVERIFY(command.joined);
        QTRY_VERIFY(model().registrations().isEmpty());
        QTRY_VERIFY(model().row(key) && !model().row(key)->ours);
        command.end(SIGKILL);
        QTRY_VERIFY(windowReportsADeath());
        QTRY_COMPARE(status(), u"1 down"_s);
    }

    void yieldsToAPermanentEntry_data()
    {
        QTest::addColumn<QString>("field");
        QTest::addColumn<bool>("quitsAtOnce");
        QTest::newRow("another document") << u"role=primary"_s << false;
        QTest::newRow("the same document") << u"protocol=http"_s << false;
        QTest::newRow("before a heartbeat") << u"role=primary"_s << true;
    }

    void yieldsToAPermanentEntry()
    {
        QFETCH(const QString, field);
        QFETCH(const bool, quitsAtOnce);
        const Instance key = ownersKey();
        Service service = orders();
        service.document = R"({"protocol":"http"})";
        service.heartbeat = quitsAtOnce ? 300s : 200ms;
        QVERIFY(!outcomeOf(model().join({service})));
        Cli command({u"-e"_s, connection(), u"join"_s, u"orders"_s, u"-h127.7.0.1"_s, u"-p6102"_s,
                     u"--no-ttl"_s, u"--take-over"_s, u"--field"_s, field});
        QCOMPARE(command.run().status(), 0);
        const std::optional<QByteArray> permanent = m_etcd->get(m_api, key.key);
        QVERIFY(permanent);
        QTRY_VERIFY(quitsAtOnce || model().registrations().isEmpty());
        QVERIFY(quit());
        QCOMPARE(m_etcd->get(m_api, key.key), permanent);
        QTRY_VERIFY(model().row(key) && !model().row(key)->instance->hasTtl);
    }

    void anEditFromTheShellIsNoNewOwner()
    {
        const Instance key = ownersKey();
        const QString field = m_api == Api::V2 ? u"zone=%1"_s : u"tags.zone=%1"_s;
        QVERIFY(join(orders()));
        for (const QString &zone : {u"c"_s, u"d"_s}) {
            Cli edit({u"-e"_s, connection(), u"edit"_s, u"orders"_s, u"--yes"_s, u"--field"_s,
                      field.arg(zone)});
            QVERIFY2(edit.runAside().status() == 0, edit.error);
            const int beats = model().registrations().value(0).beatsSent;
            QTRY_VERIFY(model().registrations().isEmpty()
                        || model().registrations().constFirst().beatsSent > beats + 2);
            QCOMPARE(model().registrations().size(), 1);
            QVERIFY(m_etcd->get(m_api, key.key)
                        .value()
                        .contains(uR"("zone":"%1")"_s.arg(zone).toUtf8()));
        }
        QVERIFY(quit());
        QVERIFY(!m_etcd->get(m_api, key.key));
        QCOMPARE(status(), u"0"_s);
    }

    void yieldsToTheCommandAfterAnEdit()
    {
        QVERIFY(join(orders()));
        const QString field = m_api == Api::V2 ? u"zone=c"_s : u"tags.zone=c"_s;
        Cli edit({u"-e"_s, connection(), u"edit"_s, u"orders"_s, u"--yes"_s, u"--field"_s, field});
        QCOMPARE(edit.runAside().status(), 0);
        Held command({u"-e"_s, connection() + "&ttl=4"_L1, u"join"_s, u"orders"_s, u"-h127.7.0.1"_s,
                      u"-p6102"_s, u"--field"_s, field});
        QVERIFY(command.joined);
        QTRY_VERIFY(model().registrations().isEmpty());
    }

    void ourOwnExpiryIsNoOutage()
    {
        const Instance key = ownersKey();
        Service service = orders();
        service.ttl = 4s;
        QVERIFY(join(service));
        const QString metrics = m_settings->servicesFolder() + ".prom"_L1;
        Cli exporter({u"-e"_s, connection(), u"watch"_s, u"--metrics"_s, metrics});
        exporter.start();
        QTRY_VERIFY(bytesInFile(metrics).contains("orders"));
        model().toggleBeats({key.id()});
        QTRY_VERIFY(!model().row(key));
        QVERIFY(!windowReportsADeath() && !historyReportsADeath());
        const QRegularExpression hasState(uR"(orders.*state="\w+"\} 1)"_s);
        QTRY_VERIFY2(!QString::fromUtf8(bytesInFile(metrics)).contains(hasState),
                     bytesInFile(metrics));
        QCOMPARE(status(), u"0"_s);
    }

    void takeOverIsAskedFor_data()
    {
        QTest::addColumn<int>("ttl");
        QTest::newRow("with a TTL") << 600;
        QTest::newRow("permanent") << 0;
    }
    void takeOverIsAskedFor()
    {
        QFETCH(int, ttl);
        const Instance key = ownersKey();
        QVERIFY(m_etcd->put(m_api, key.key, key.document, ttl));
        QTRY_VERIFY(model().row(key));
        m_window->tabs()->currentPage()->commands()->join(orders());
        const QPointer dialog = child<JoinDialog>(*m_window, {});
        child(*dialog, u"port"_s)->setText(QString::number(ownersPort));
        button(*dialog, u"Join"_s)->click();
        QTRY_VERIFY(dialog && button(*dialog, u"Take over"_s)
                    && button(*dialog, u"Take over"_s)->isVisible());
        QVERIFY(model().registrations().isEmpty());
        button(*dialog, u"Take over"_s)->click();
        QTRY_VERIFY(model().row(key) && model().row(key)->ours);
        QVERIFY(quit());
        QTRY_VERIFY(findService(session().update()->unlisted, ServiceId::of(key)));
        QTRY_COMPARE(findService(session().update()->unlisted, ServiceId::of(key))->rule,
                     Rule::Ours);
    }
};

QTEST_MAIN(TestOwnership)

} // namespace OwnershipTests

#include "tst_ownership.moc"
